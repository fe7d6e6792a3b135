import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { type GovernedNetwork, railsOf } from '@nexus/governance/contracts'
import { asRailReads, decodeCalls } from '@nexus/governance/decode'
import { effectsInArguments, warningLines } from '@nexus/governance/effects/read'
import { explainCalls } from '@nexus/governance/sentences/explain'
import { expect } from 'chai'
import {
  type AbiFunction,
  ContractFunctionExecutionError,
  encodeFunctionData,
  getAbiItem,
  type Hex,
  HttpRequestError,
  RpcRequestError,
  zeroHash,
} from 'viem'
import { withConsents } from '../../../services/governance/src/nvm/consent-effects.ts'
import { manifest, network, rail, round, sampleOf } from '../governance/sample-network.ts'
import { failure } from './pool-fixtures.ts'

const request = { url: 'http://node.invalid', body: {} }
const lost = new HttpRequestError(request)
const answer = (message: string) => new RpcRequestError({ ...request, error: { code: -32_000, message } })
const refusalOfView = (message: string) =>
  new ContractFunctionExecutionError(answer(message), { abi: [], functionName: 'matchedOf' })

const failing = (method: keyof GovernedNetwork['client'], error: Error): GovernedNetwork => ({
  manifest,
  client: { ...network.client, [method]: () => Promise.reject(error) },
})
const decode = (to: Hex, data: Hex) => decodeCalls(asRailReads(manifest, rail), [{ to, value: 0n, data }])

describe('a failed request while calls are explained', () => {
  const item: AbiFunction = getAbiItem({ abi: quadraticRoundAbi, name: 'forfeit' })
  const forfeit = encodeFunctionData({ abi: [item], args: item.inputs.map(sampleOf) })
  const explain = async (chain: GovernedNetwork) => explainCalls(chain, await decode(round, forfeit), { rail })

  it('throws, and does not pass for a call that has no explanation', async () => {
    expect(warningLines(await explain(network))).to.deep.equal([])
    expect(await failure(explain(failing('getCode', lost)))).to.equal('chain-unavailable')
    expect(await failure(explain(failing('getCode', answer('rate limit reached'))))).to.equal('chain-refused')
  })

  it('throws for the proposal behind a consent too', async () => {
    const args = [rail.timelock, zeroHash, zeroHash] as const
    const data = encodeFunctionData({ abi: railBookAbi, functionName: 'consent', args })
    const calls = (await decode(railsOf(manifest).book, data)).map(call => ({ ...call, consentsTo: [] }))
    const effects = effectsInArguments([], { calls: [], money: [] }, 'closed')
    expect(await failure(withConsents(failing('getContractEvents', lost), calls, effects))).to.equal(
      'chain-unavailable',
    )
  })

  it('is not the failure of a contract, by which a proposer could hide the proposal', async () => {
    for (const words of [
      'out of gas',
      'invalid opcode: INVALID',
      'invalid jump destination',
      'execution aborted (timeout = 5s)',
    ]) {
      const readContract: GovernedNetwork['client']['readContract'] = call =>
        call.functionName === 'matchedOf' ? Promise.reject(refusalOfView(words)) : network.client.readContract(call)
      const calls = await explain({ manifest, client: { ...network.client, readContract } })
      expect(warningLines(calls).join(), words).to.include('cannot explain call 1')
    }
  })
})
