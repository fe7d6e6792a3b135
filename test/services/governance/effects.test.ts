import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { openNetwork } from '@nexus/cli/shared/network'
import type { Call } from '@nexus/governance/call'
import { encodeCalls } from '@nexus/governance/calls-file'
import { addConditions } from '@nexus/governance/conditions'
import { contractsOf, type GovernedNetwork } from '@nexus/governance/contracts'
import { effectLines } from '@nexus/governance/effects/text'
import { readDraft } from '@nexus/governance/nvm/effects'
import { GRANT } from '@nexus/governance/powers/signatures'
import * as sdk from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, encodeFunctionData, maxUint64, maxUint256, toFunctionSelector, zeroAddress } from 'viem'
import { type GovernanceWorld, holders, startGovernance } from './fixture.ts'

const THIEF: Address = '0x000000000000000000000000000000000000dEaD'
const call = (contract: string, name: string, ...args: unknown[]) => ({ contract, function: name, args })

describe('the effects of a decision (long)', () => {
  let world: GovernanceWorld
  let network: GovernedNetwork
  let asset: Address

  async function effectsOf(calls: readonly sdk.CallInput[], on = network) {
    const { effects } = await readDraft(on, encodeCalls(calls, contractsOf(world.manifest)))
    return { ...effects, ...effectLines(effects) }
  }

  before(async () => {
    world = await startGovernance()
    network = await openNetwork({ rpc: world.url, manifest: world.manifestFile })
    asset = world.manifest.assets['nxUSD'] ?? expect.fail()
    const { safe } = world.established
    const mint = { address: asset, abi: testStablecoinAbi, functionName: 'mint', args: [safe, 1_000_000_000n] } as const
    await world.rpc.send(accounts.deployer, mint)
    const hash = await world.rpc.walletOf(accounts.deployer).sendTransaction({ to: safe, value: 10n ** 18n })
    await world.rpc.client.waitForTransactionReceipt({ hash })
  })
  after(() => world?.stop())

  it('say who can take how much', async () => {
    const { changes, warnings } = await effectsOf([call('Asset', 'approve', THIEF, 250_000_000_000n)])
    expect(warnings).to.deep.equal([])
    expect(changes).to.deep.equal([
      `It lets ${THIEF} take 250000 nxUSD from Safe, at any time.`,
      'Simulated on the latest block: the calls succeed, and the constitution allows them.',
    ])
    expect((await effectsOf([call('Asset', 'approve', THIEF, maxUint256)])).changes).to.include(
      `It lets ${THIEF} take all tokens of Asset:nxUSD from Safe, at any time.`,
    )
  })

  it('add up balances, in tokens and in ether', async () => {
    const pay = call('Asset', 'transfer', THIEF, 300_000_000n)
    const { changes } = await effectsOf([pay, pay, { to: THIEF, value: 10n ** 17n, data: '0x' }])
    expect(changes).to.include.members([
      'The balance of Safe falls by 600 nxUSD.',
      `The balance of ${THIEF} rises by 600 nxUSD.`,
      `The balance of ${THIEF} rises by 0.1 ETH.`,
    ])
  })

  it('name a function that is opened to everyone, roles, code, and all other events', async () => {
    const { commons } = world.manifest
    const { changes } = await effectsOf([
      call('AccessManager', 'labelRole', 999, 'Vote yes'),
      call('AccessManager', 'setRoleAdmin', 51, 5),
      call('AccessManager', 'grantRole', 4, THIEF, 0),
      call('AccessManager', 'setTargetFunctionRole', commons, [toFunctionSelector(GRANT)], maxUint64),
      call('Safe', 'setFallbackHandler', THIEF),
      call('Safe', 'setGuard', zeroAddress),
    ])
    expect(changes.slice(0, -1)).to.deep.equal([
      `It makes Safe run the code at ${THIEF}.`,
      'It lets everyone call grant of CommonsFund.',
      'It removes a guard of Safe.',
      `It gives the role GUARDIAN to ${THIEF}.`,
      'It lets the holders of the role UNDERWRITING give the role GRANTING.',
      'AccessManager records: RoleLabel.',
    ])
  })

  it('name the call that fails after an earlier one, and still show the arguments', async () => {
    const pay = call('Asset', 'transfer', THIEF, 600_000_000n)
    const { simulation, warnings, changes } = await effectsOf([pay, pay])
    expect(simulation).to.equal('fails')
    expect(warnings.join()).to.match(/^Call 2 fails .* ERC20InsufficientBalance\(0x\w+, 400000000, 600000000\)/)
    expect(changes).to.include(`It pays 600 nxUSD to ${THIEF} from Safe.`)
    const ether = await effectsOf([{ to: THIEF, value: 10n ** 19n, data: '0x' }])
    expect(ether.warnings.join()).to.match(/^Call 1 fails .* InsufficientBalance/)
  })

  it('warn of a call that cannot be explained, and show what it does all the same', async () => {
    const unlisted = { ...network, manifest: { ...world.manifest, assets: {} } }
    const { warnings, changes } = await effectsOf([call('Asset', 'mint', THIEF, 7_000_000n)], unlisted)
    expect(warnings.join()).to.include(`Nexus cannot explain call 1, to ${asset}`)
    expect(changes).to.include(`The balance of ${THIEF} rises by 7 of token ${asset}.`)
  })

  it('warn if the endpoint gives no simulation, and show the arguments', async () => {
    const simulateBlocks = () => Promise.reject(new Error('https://rpc.example/secret-key failed'))
    const without = { ...network, client: { ...network.client, simulateBlocks } }
    const effects = await effectsOf([call('Asset', 'approve', THIEF, 250_000_000_000n)], without)
    expect(effects).to.include({ simulation: 'unavailable', constitution: null })
    expect(effects.warnings.join()).to.include('could not be simulated').and.not.to.include('secret-key')
    expect(effects.changes).to.deep.equal([`It lets ${THIEF} take 250000 nxUSD from Safe, at any time.`])
  })

  it('let no flood of one kind hide another', async () => {
    const flood = Array.from({ length: 41 }, (_, n) => call('AccessManager', 'grantRole', 1000 + n, THIEF, 0))
    const { warnings, changes } = await effectsOf([...flood, call('Asset', 'approve', THIEF, 1_000_000n)])
    expect(warnings).to.deep.equal(['More changes are not shown: 2.'])
    expect(changes).to.include(`It lets ${THIEF} take 1 nxUSD from Safe, at any time.`)
  })

  it('say that the NVM would refuse an owner without a seat', async () => {
    const { warnings } = await effectsOf([call('Safe', 'addOwnerWithThreshold', THIEF, 5)])
    expect(warnings.join()).to.include('This would be refused')
  })

  it('say that the constitution would refuse, as it then does', async () => {
    const { manifest, established } = world
    const seat = (n: number) => world.rpc.walletOf(holders[n] ?? expect.fail())
    async function pass(calls: readonly Call[]) {
      const { decisionId } = await sdk.proposeDecision(seat(0), { manifest, calls, rationale: 'Needed' })
      const { rule, effects } = await sdk.getDecision(seat(0), { manifest, decisionId })
      for (let n = 0; n < rule.yes; n++)
        await sdk.voteOnDecision(seat(n), { manifest, decisionId, choice: 'yes', rationale: 'Agreed' })
      await world.clock.moveBy(rule.delaySeconds + 1)
      return { effects, execute: () => sdk.executeDecision(seat(0), { manifest, decisionId }) }
    }
    const manager = manifest.accessManager
    const abi = accessManagerAbi
    const data = encodeFunctionData({ abi, functionName: 'hasRole', args: [4n, established.safe] })
    const condition = { target: manager, gasCap: 50_000, word: 0, data, least: 1n, most: 1n }
    await (await pass([addConditions(established.constitution, [condition])])).execute()

    const revoke = encodeFunctionData({ abi, functionName: 'revokeRole', args: [4n, established.safe] })
    const { effects, execute } = await pass([{ to: manager, value: 0n, data: revoke }])
    expect(effects).to.include({ simulation: 'fails', constitution: 'refuses' })
    expect(effectLines(effects)).to.deep.equal({
      warnings: [
        'The constitution would refuse this. It breaks the condition: AccessManager.hasRole(roleId: GUARDIAN, account: Safe), isMember, is true.',
      ],
      changes: ['It takes the role GUARDIAN from Safe.'],
    })
    expect(await execute().then(String, ({ message }) => message)).to.include('Constitution_Broken')
  })
})
