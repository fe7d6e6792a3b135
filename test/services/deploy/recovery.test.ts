import { readFileSync } from 'node:fs'
import { planDeclared } from '@nexus/actions/action'
import type { DutyContext } from '@nexus/actions/duty'
import type { Call } from '@nexus/governance/call'
import { cancelRecovery, listRecoveries, officerArea } from '@nexus/governance/officers/duties'
import { listModules, readOwnerChange, readSafeOwners, toModuleCall } from '@nexus/governance/officers/recovery'
import { encodeExecution, safeAbi } from '@nexus/governance/safe'
import { approvalOf } from '@nexus/governance/safe-abi'
import { DAY } from '@nexus/kit/time'
import { ensureDeployed, ensureSingletonFactory, mined, type Wiring } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import {
  type Address,
  createPublicClient,
  createWalletClient,
  encodeFunctionData,
  getAddress,
  http,
  keccak256,
  maxUint64,
  type PublicClient,
  pad,
  slice,
  toEventSelector,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { planRecovery } from '../../../deploy/apply/safes/recovery.ts'
import { deploySafe, locatePart } from '../../../deploy/apply/safes/safe.ts'
import {
  createOptInCalls,
  createOptOutCalls,
  describeExtensions,
  ensureTimelock,
  findUnusedTimelock,
} from '../../../deploy/apply/safes/timelock.ts'
import { networkSchema } from '../../../deploy/apply/schema.ts'
import { toCall } from '../../../deploy/apply/step.ts'
import { listOfficerWaits } from '../../../deploy/apply/steps/officers.ts'
import type { World } from '../../../deploy/apply/world.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const account = privateKeyToAccount(pad('0x77'))
const admin = account.address
const [HEAD, OFFICER, HEIR] = [toHex(1, { size: 20 }), toHex(0x1000, { size: 20 }), toHex(0x2000, { size: 20 })]
const [managerArtifact, timelockArtifact] = ['AccessManager', 'TimelockController'].map(name =>
  JSON.parse(readFileSync(`node_modules/@openzeppelin/contracts/build/contracts/${name}.json`, 'utf8')),
)
const abi = [...managerArtifact.abi, ...timelockArtifact.abi, ...safeAbi]
const call = (to: Address, functionName: string, ...args: unknown[]): Call => ({
  to,
  value: 0n,
  data: encodeFunctionData({ abi, functionName, args }),
})

describe("an officer's recoverable Safe, with only an AccessManager beside it", () => {
  const entry = { owners: [OFFICER, admin], threshold: 1 }
  let node: PlainNode
  let wiring: Wiring
  let manager: Address
  let safe: Address
  let timelock: Address

  /** It has the fields that a recovery reads. */
  const world = (manifest = {}, changes = {}) =>
    ({
      client: node.client,
      manifest: { accessManager: manager, deployedAtBlock: 0, ...manifest },
      file: { admin, safes: { officer: { ...entry, address: safe, recoverable: true, ...changes } } },
      folder: { lock: {}, has: () => false },
      otherAdmins: [],
    }) as unknown as World
  const send = (one: Call) => mined(wiring, 'a call', one)
  const sendAsSafe = (...calls: Call[]) =>
    send({ to: safe, value: 0n, data: encodeExecution(locatePart('multiSend'), calls, approvalOf(admin)) })
  const succeeds = (from: Address, one: Call) => node.client.call({ ...one, account: from }).then(Boolean, () => false)
  const schedule = (to: Address) => call(to, 'scheduleBatch', [to], [0], ['0x'], zeroHash, zeroHash, 90 * DAY)
  async function deployTimelock() {
    await ensureTimelock(world(), wiring, safe)
    return (await findUnusedTimelock(world(), safe)).address
  }

  before(async () => {
    node = await startPlainNode({ rich: [admin], blockTime: 3_600 })
    await node.request('evm_setAutomine', true)
    const client = node.client as PublicClient // it has no account
    wiring = { client, wallet: createWalletClient({ account, chain: foundry, transport: http(node.url) }) }
    await ensureSingletonFactory(wiring)
    manager = await ensureDeployed(wiring, 'the manager', managerArtifact, [admin])
    safe = getAddress(await deploySafe(wiring, 'officer', entry))
  })
  after(() => node?.stop())

  it("takes no successor that is the head of the Safe's own list", () => {
    const takes = (owner: Address) =>
      networkSchema.shape.safes.safeParse({ officer: { ...entry, owners: [owner] } }).success
    expect([HEIR, HEAD].map(takes)).to.deep.equal([true, false])
  })

  it('takes a timelock that anybody has deployed, but none that an owner has prepared', async () => {
    const { address } = await findUnusedTimelock(world(), safe)
    expect(await deployTimelock()).to.equal(address)
    await sendAsSafe(schedule(address))
    timelock = await deployTimelock()
    expect(timelock).not.to.equal(address)
    await sendAsSafe(...createOptInCalls(world(), safe, timelock))
    expect(await succeeds(safe, call(timelock, 'grantRole', zeroHash, HEIR))).to.equal(false)
    expect(await describeExtensions(world(), safe, timelock)).to.deep.equal([])
  })

  it('gives a timelock that was made public and closed back to the role ADMIN', async () => {
    const { data } = schedule(timelock)
    await send(call(manager, 'setTargetFunctionRole', timelock, [slice(data, 0, 4)], maxUint64))
    await send(call(manager, 'setTargetClosed', timelock, true))
    const plan = async () =>
      (await planRecovery(world(), 'officer', { ...entry, address: safe, nonce: 0 }, entry, timelock)).items
    for (const item of await plan())
      if ('calls' in item) for (const one of await item.calls(undefined as never)) await send(toCall(one)) // they need no drafter
    const proposal = call(manager, 'execute', timelock, data)
    expect([await succeeds(admin, proposal), await succeeds(HEIR, proposal)]).to.deep.equal([true, false])
    expect(await plan()).to.deep.equal([])
  })

  it('tells the officer of every timelock, whatever the manifest says', async () => {
    const deployedAtBlock = Number(await node.client.getBlockNumber())
    const second = await deployTimelock()
    await sendAsSafe(...createOptInCalls(world(), safe, second), schedule(timelock), schedule(second))
    const unread: string[] = []
    const readItem: DutyContext['readItem'] = (_, read) => read().catch(error => void unread.push(`${error}`))
    const find = (manifest: object) =>
      officerArea.findDuties({ chain: world(manifest), account: safe, readItem } as never) // it reads no more
    const duties = await find({ accessManager: HEIR })
    expect([duties.length, unread]).to.deep.equal([2, []])
    expect([await listRecoveries(world(), safe), await listRecoveries(world(), HEIR)]).to.deep.equal([duties, []])
    expect(await listRecoveries(world({ deployedAtBlock }), safe).catch(String)).to.include('a recovery may be hidden')
    const findAs = (account: Address) =>
      officerArea.findDuties({ chain: world(), account, readItem, wantedId: duties[0]?.id } as never)
    expect([await findAs(OFFICER), await findAs(HEIR)]).to.deep.equal([duties, []])
    expect(await find({ deployedAtBlock })).to.have.length(1)
    expect(unread.join()).to.include(`lack the creation of the timelock ${timelock}`)
    const context = { chain: world({ deployedAtBlock }), account: safe }
    const plans = await Promise.all(duties.map(({ action }) => planDeclared(context, cancelRecovery, action.input)))
    expect(plans.map(({ calls }) => calls[0]?.address)).to.have.members([timelock, second])
  })

  it("lists a pending recovery that an operator's index leaves out", async () => {
    const indexed = createPublicClient({
      transport: () => ({
        ...http(node.url)({}),
        async request(call: { method: string }) {
          const answer: unknown = await node.client.request(call as never) // any method
          const scheduled = toEventSelector('CallScheduled(bytes32,uint256,address,uint256,bytes,bytes32,uint256)')
          return (Array.isArray(answer) ? answer.filter(log => log.topics?.[0] !== scheduled) : answer) as never
        },
        value: { hints: {}, fullScan: http(node.url) },
      }),
    })
    expect(await listRecoveries({ ...world(), client: indexed } as never, safe)).to.have.length(2) // it reads no more
  })

  it('names other modules and guards, and opts out of all timelocks at once', async () => {
    await node.request('anvil_setStorageAt', safe, keccak256(toHex('module_manager.module_guard.address')), pad(HEIR))
    const modules = await listModules(world(), safe)
    expect((await describeExtensions(world(), safe, timelock)).map(text => text.split(',')[0])).to.deep.equal([
      `the module ${modules[0]?.address}`,
      `the guard ${HEIR}`,
    ])
    await sendAsSafe(...createOptOutCalls(safe, modules))
    expect(await listModules(world(), safe)).to.deep.equal([])
  })

  it('describes a change of owners only if the Safe would accept each call', async () => {
    const owners = await readSafeOwners(world(), safe)
    const read = (one: Call) => readOwnerChange(safe, owners, [one, call(safe, 'changeThreshold', 1)].map(toModuleCall))
    const removal = call(safe, 'removeOwner', OFFICER, admin, 1)
    expect(read(removal)).to.deep.equal({ added: [], removed: [admin], threshold: 1 })
    for (const one of [
      ...[HEAD, OFFICER].flatMap(previous =>
        [OFFICER, admin, HEIR].map(owner => call(safe, 'removeOwner', previous, owner, 1)),
      ),
      ...[zeroAddress, HEAD, safe, admin, HEIR].map(owner => call(safe, 'addOwnerWithThreshold', owner, 1)),
      ...[0, 2, 3, 4].flatMap(threshold => [
        call(safe, 'removeOwner', OFFICER, admin, threshold),
        call(safe, 'addOwnerWithThreshold', HEIR, threshold),
        call(safe, 'changeThreshold', threshold),
      ]),
    ])
      expect(read(one) !== undefined, one.data).to.equal(await succeeds(safe, one))
  })

  it('holds up the hand-over until the admin cannot sign alone, except in an older file', async () => {
    const readWaits = async (changes: object) =>
      (await listOfficerWaits(world({}, changes))).map(({ text }) => text).join()
    expect(await readWaits({})).to.include('take it out of safes.officer.owners')
    expect(await readWaits({ recoverable: undefined })).to.equal('')
    expect(await readWaits({ owners: [OFFICER] })).to.include('complete its change of owners')
    await sendAsSafe(call(safe, 'changeThreshold', 2))
    expect(await readWaits({ threshold: 2 })).to.equal('')
  })
})
