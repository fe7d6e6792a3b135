import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { constitutionAbi } from '@nexus/chain/abi/Constitution'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { readConditions } from '@nexus/governance/conditions'
import { roles } from '@nexus/governance/powers/roles'
import { safeAbi } from '@nexus/governance/safe'
import { accounts } from '@nexus/practice/local/accounts'
import { handOver } from '@nexus/practice/local/governance/hand-over'
import { runLayout } from '@nexus/practice/local/layout'
import { type NvmCall, type Seats, seats } from '@nexus/practice/local/nvm'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { LocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { type Abi, encodeFunctionData, type Hex, zeroAddress } from 'viem'
import { startFrozenSuite } from '../../support/frozen/chain.ts'

const DAY = 86_400
const idOf = (name: string) => roles.find(role => role.name === name)?.id ?? -1n

describe('the constitution that the powers are handed over under', () => {
  let folder: string
  let chain: LocalChain
  let rpc: ReturnType<typeof localRpc>
  let handed: Awaited<ReturnType<typeof handOver>>
  let manifest: Manifest
  let nvm: Seats
  let clock: ReturnType<typeof chainClock>
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-constitution-'))
    const layout = runLayout(folder)
    const suite = await startFrozenSuite({ layout })
    chain = suite.chain
    rpc = localRpc(chain.url)
    clock = chainClock(rpc.request)
    handed = await handOver({ rpc, manifest: suite.manifest, layout, clock })
    manifest = readManifest(layout.manifest)
    nvm = seats(rpc, handed.established.nvm)
  })
  after(async () => {
    await chain?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  const call = (to: Hex, abi: Abi, functionName: string, args: readonly unknown[]): NvmCall => ({
    ...{ to, value: 0n, data: encodeFunctionData({ abi, functionName, args }) },
  })
  const onRoles = (functionName: 'grantRole' | 'revokeRole' | 'setRoleAdmin', ...args: readonly unknown[]) =>
    call(manifest.accessManager, accessManagerAbi as Abi, functionName, args)
  const five = Object.fromEntries([0, 1, 2, 3, 4].map(seat => [seat, ['yes', 'agreed'] as ['yes', string]]))
  /** Passes with five of six, and is ready. */
  async function passed(calls: readonly NvmCall[], days = 7) {
    const decision = await nvm.open(0, 'because', calls)
    await nvm.relay(decision, five)
    await clock.moveBy(days * DAY)
    return decision
  }

  it('holds from the start: threshold, what the roles rest on, every pool', async () => {
    const conditions = await readConditions({ client: rpc.client, manifest })
    expect(conditions.map(({ holds }) => holds)).to.deep.equal(conditions.map(() => true))
    expect(conditions.map(({ index }) => index)).to.deep.equal(conditions.map((_, n) => n))
    const reads = handed.conditions.map(one => one.reads)
    const role = (name: string, holder: string, others: string[], admin = true) => [
      `AccessManager.hasRole(roleId: ${name}, account: ${holder}), isMember, is true`,
      `AccessManager.hasRole(roleId: ${name}, account: ${holder}), executionDelay, is 0`,
      ...others.map(one => `AccessManager.getAccess(roleId: ${name}, account: ${one}), since, is 0`),
      ...(admin ? [`AccessManager.getRoleAdmin(roleId: ${name}) is ADMIN`] : []),
    ]
    const former = ['whoever deployed it', 'whoever governed before']
    expect(reads).to.deep.equal([
      'Safe.getThreshold() is 5 to 6',
      'Safe.isModuleEnabled(module: NexusValidationModule) is true',
      'Safe.getStorageAt(offset: guard, length: 1), word 2, is NexusGuard',
      'Safe.getStorageAt(offset: moduleGuard, length: 1), word 2, is NexusGuard',
      ...role('ADMIN', 'Safe', former, false),
      ...role('COMMITTEE', 'OperatorBonds', [...former, 'Safe']),
      ...role('DISPUTER', 'DisputeBond', [...former, 'Safe']),
      ...role('CAPPING', 'ComponentRegistry', [...former, 'Safe']),
      ...role('TEMPLATES', 'ComponentRegistry', [...former, 'Safe']),
      ...role('COMPENSATING', 'GrievanceOrders', [...former, 'Safe']),
      ...role('GRIEVANCE_CASES', 'GrievanceRail', [...former, 'Safe']),
      ...role('GRIEVANCE_LEDGER', 'GrievanceRail', [...former, 'Safe']),
      ...['RiskPool:local', 'SeasonPool:season', 'RiskPool:covers'].map(name => `${name}.isSolvent() is true`),
      ...Object.keys(manifest.assets).map(symbol => `CommonsFund.coversAwards(asset: Asset:${symbol}) is true`),
    ])
  })

  it('lets a decision be executed that breaks none', async () => {
    const [pool] = Object.values(manifest.pools) as [Hex]
    const { underwriter, keeper } = accounts
    const decision = await passed([call(pool, riskPoolAbi as Abi, 'removeUnderwriter', [keeper.address])], 0)
    await nvm.execute(decision)
    expect(underwriter.address).not.to.equal(keeper.address)
    expect((await nvm.decisionOf(decision.id)).state).to.equal(4) // executed
  })

  it('lets three seats remove an underwriter at once, and enable none', async () => {
    const [pool] = Object.values(manifest.pools) as [Hex]
    const three: Parameters<typeof nvm.relay>[1] = { 0: ['yes', ''], 1: ['yes', ''], 2: ['yes', ''] }
    const enable = await nvm.open(0, 'a friend', [
      call(pool, riskPoolAbi as Abi, 'setUnderwriter', [accounts.keeper.address, true]),
    ])
    await nvm.relay(enable, three)
    expect(await nvm.executeRefused(enable)).to.equal('Nvm_NotReady')
    const remove = await nvm.open(0, 'too cheap', [
      call(pool, riskPoolAbi as Abi, 'removeUnderwriter', [accounts.underwriter.address]),
    ])
    await nvm.relay(remove, three)
    await nvm.execute(remove)
    const read = { address: pool, abi: riskPoolAbi, functionName: 'isUnderwriter' } as const
    expect(await rpc.client.readContract({ ...read, args: [accounts.underwriter.address] })).to.equal(false)
  })

  const attacks: [string, () => NvmCall[]][] = [
    ['gives the powers away', () => [onRoles('revokeRole', 0n, handed.established.safe)]],
    ['gives ADMIN back to the deployer', () => [onRoles('grantRole', 0n, accounts.deployer.address, 0)]],
    [
      'gives the Safe a dispute without a bond',
      () => [onRoles('grantRole', idOf('DISPUTER'), handed.established.safe, 0)],
    ],
    [
      'takes caps from the registry of components',
      () => [onRoles('revokeRole', idOf('CAPPING'), manifest.registries?.component)],
    ],
    [
      'has the Safe wait for ever before it uses ADMIN',
      () => [onRoles('grantRole', 0n, handed.established.safe, 2 ** 32 - 1)],
    ],
    [
      'lets another role than ADMIN give disputes',
      () => [onRoles('setRoleAdmin', idOf('DISPUTER'), idOf('UNDERWRITING'))],
    ],
    [
      'takes a guard from the Safe',
      () => [call(handed.established.safe, safeAbi as unknown as Abi, 'setGuard', [zeroAddress])],
    ],
    [
      'lets four owners act for the Safe',
      () => [call(handed.established.safe, safeAbi as unknown as Abi, 'changeThreshold', [4n])],
    ],
  ]
  for (const [name, calls] of attacks)
    it(`reverts a decision of five seats that ${name}, whole`, async () => {
      const harmless = onRoles('grantRole', idOf('UNDERWRITING'), accounts.keeper.address, 0)
      const decision = await passed([harmless, ...calls()])
      expect(await nvm.executeRefused(decision)).to.equal('Constitution_Broken')
      expect((await readConditions({ client: rpc.client, manifest })).every(({ holds }) => holds)).to.equal(true)
      expect((await nvm.decisionOf(decision.id)).state).to.equal(3) // still ready
    })

  it('is changed like everything constitutional: by a decision that says so', async () => {
    const { constitution, safe } = handed.established
    const at =
      handed.conditions.find(({ reads }) => reads.includes('getAccess(roleId: DISPUTER, account: Safe)'))?.index ?? -1
    const remove = call(constitution, constitutionAbi as Abi, 'remove', [[BigInt(at)]])
    const decision = await passed([remove, onRoles('grantRole', idOf('DISPUTER'), safe, 0)])
    await nvm.execute(decision)
    const left = await readConditions({ client: rpc.client, manifest })
    expect(left.map(({ index }) => index))
      .to.have.length(handed.conditions.length - 1)
      .and.not.to.include(at)
  })
})
