import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { addCallWords } from '@nexus/governance/call-words'
import { contractsOf, governanceOf, railContracts } from '@nexus/governance/contracts'
import { competenceAt } from '@nexus/governance/credentials'
import { asRailReads, type DecodedCall, decodeCalls } from '@nexus/governance/decode'
import { warningLines } from '@nexus/governance/effects/read'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { explainCalls } from '@nexus/governance/sentences/explain'
import { expect } from 'chai'
import { type Address, encodeFunctionData, keccak256, toHex } from 'viem'
import { manifest, network, otherRail, rail, register, round, STRANGERS_TEXT, sampleOf } from './sample-network.ts'
import { ofAnyAccount, ofContracts } from './without-sentence.ts'

const namesIn = (lists: Record<string, string>) =>
  Object.entries(lists).flatMap(([contract, names]) => names.split(' ').map(name => `${contract}.${name}`))

/** Their sentence needs a real proposal: rail-actions.test.ts reads it. */
const CONSENTS = ['RailBook.consent', 'RailBook.withdrawConsent']

describe('the sentences of calls', () => {
  const calls = new Map<string, DecodedCall>()
  const lacksSentence = (name: string) => !calls.get(name)?.words && !CONSENTS.includes(name)

  before(async () => {
    const reading = asRailReads(manifest, rail)
    const contracts = [
      ...contractsOf(manifest, rail),
      ...railContracts(otherRail),
      { name: 'QuadraticRound', address: round, abi: quadraticRoundAbi },
      { name: 'ResidentRegister', address: register, abi: residentRegisterAbi },
    ]
    for (const { name: contract, address: to, abi } of contracts)
      for (const item of abi) {
        if (item.type !== 'function' || item.stateMutability === 'view' || item.stateMutability === 'pure') continue
        const name = `${contract.split(':')[0]}.${item.name}`
        if (!lacksSentence(name)) continue
        const data = encodeFunctionData({ abi: [item], args: item.inputs.map(sampleOf) })
        const decoded = await decodeCalls(reading, [{ to, value: 0n, data }])
        const isOfRail = contract.startsWith('Rail') && contract !== 'RailFactory'
        const [call] = await (isOfRail ? explainCalls(network, decoded, { rail }) : addCallWords(network, decoded))
        calls.set(name, call ?? expect.fail())
      }
  })

  it('cover every function of the ABIs, except those listed with a reason', () => {
    const listed = [...namesIn(ofContracts), ...namesIn(ofAnyAccount)]
    const missing = [...calls.keys()].filter(name => lacksSentence(name) && !listed.includes(name))
    expect(missing, 'add them to sentences/table.ts, or to without-sentence.ts').to.deep.equal([])
    expect(listed.filter(name => !lacksSentence(name))).to.deep.equal([])
  })

  it('cover every power that no contract holds, whatever that list says', () => {
    const powers = roles.flatMap(({ heldBy, functions }: Role) =>
      Object.entries(heldBy ? {} : functions).flatMap(([contract, all]) =>
        all.map(one => `${contract}.${one.split('(')[0]}`),
      ),
    )
    expect(powers).to.have.length.above(50)
    expect(powers.filter(lacksSentence)).to.deep.equal([])
  })

  it('have all their values, and no text of the proposer', () => {
    for (const [name, { words = '' }] of calls)
      expect(words, name)
        .not.to.match(/undefined|NaN|\[object|[{}]| {2}/)
        .and.not.to.include(STRANGERS_TEXT)
  })

  it('give way to a warning where there is none', () => {
    for (const [name, call] of calls)
      if (lacksSentence(name)) expect(warningLines([call])[0], name).to.include('cannot explain call 1')
  })

  it('warn of an issuer of arbiters other than the Safe', async () => {
    async function warningsOf(issuer: Address, field: string, allowed = true) {
      const args = [issuer, keccak256(toHex(field)), allowed] as const
      const data = encodeFunctionData({ ...competenceAt(manifest), functionName: 'setIssuer', args })
      const decoded = await decodeCalls({ contracts: contractsOf(manifest), kindOf: async () => 'plain' }, [
        { to: competenceAt(manifest).address, value: 0n, data },
      ])
      return warningLines(await explainCalls(network, decoded, {})).join()
    }
    const other = '0x00000000000000000000000000000000000000aa'
    expect(await warningsOf(other, 'arbitration')).to.include('alone choose arbiters')
    expect(await warningsOf(other, 'arbitration', false)).to.equal('')
    expect(await warningsOf(other, 'instruments')).to.equal('')
    expect(await warningsOf(governanceOf(manifest).safe, 'arbitration')).to.equal('')
  })

  it('give way to a warning if the chain does not answer', async () => {
    const { words: _, sentence: __, ...call } = calls.get('ActionClasses.setClasses') ?? expect.fail()
    const client = { ...network.client, readContract: () => Promise.reject(new Error('down')) }
    expect(warningLines(await explainCalls({ manifest, client }, [call], {})).join()).to.include('cannot explain')
  })
})
