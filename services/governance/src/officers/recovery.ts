/**
 * The recovery of an officer's Safe. One of its modules is OpenZeppelin's TimelockController, in which the network's AccessManager
 * proposes. Only the role ADMIN can call through the AccessManager, so this power moves with every new admin and with the hand-over.
 */
import type { Readable } from '@nexus/actions/reading'
import { unlessUnknown } from '@nexus/actions/unless-unknown'
import { tryAgainError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import {
  type Address,
  encodeFunctionData,
  type Hex,
  keccak256,
  type PublicClient,
  pad,
  parseAbi,
  stringToHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import type { Call } from '../call.ts'
import { functionCalled } from '../call-data.ts'
import { safeAbi } from '../safe-abi.ts'

export const RECOVERY_SECONDS = 90 * DAY

export const recoveryAbi = parseAbi([
  'function scheduleBatch(address[] targets, uint256[] values, bytes[] payloads, bytes32 predecessor, bytes32 salt, uint256 delay)',
  'function executeBatch(address[] targets, uint256[] values, bytes[] payloads, bytes32 predecessor, bytes32 salt)',
  'function cancel(bytes32 id)',
  'function getTimestamp(bytes32 id) view returns (uint256)',
  'function isOperationPending(bytes32 id) view returns (bool)',
  'function hasRole(bytes32 role, address account) view returns (bool)',
  'event CallScheduled(bytes32 indexed id, uint256 indexed index, address target, uint256 value, bytes data, bytes32 predecessor, uint256 delay)',
  'event CallSalt(bytes32 indexed id, bytes32 salt)',
  'event MinDelayChange(uint256 oldDuration, uint256 newDuration)',
  'event RoleGranted(bytes32 indexed role, address indexed account, address indexed sender)',
  'event RoleRevoked(bytes32 indexed role, address indexed account, address indexed sender)',
])
const moduleAbi = parseAbi([
  'function execTransactionFromModule(address to, uint256 value, bytes data, uint8 operation) returns (bool)',
])

const PROPOSER_ROLE = keccak256(stringToHex('PROPOSER_ROLE'))
const CANCELLER_ROLE = keccak256(stringToHex('CANCELLER_ROLE'))
export const MANAGER_ROLES = [PROPOSER_ROLE, CANCELLER_ROLE]
const LIST_HEAD = pad('0x01', { size: 20 })
const MAX_MODULES = 100n
/** A proposer can choose any longer delay. This is the end of the year 9999, which every calendar can show. */
const LAST_TIME = 253_402_300_799

export interface SafeModule {
  address: Address
  /** The entry before it in the Safe's linked list of modules. */
  previous: Address
}

export const readSafeOwners = ({ client }: Readable, safe: Address) =>
  client.readContract({ address: safe, abi: safeAbi, functionName: 'getOwners' })

/** An account that is no Safe has no modules. */
export async function listModules({ client }: Readable, safe: Address): Promise<SafeModule[]> {
  const list = { abi: safeAbi, functionName: 'getModulesPaginated', args: [LIST_HEAD, MAX_MODULES] } as const
  const [modules = []] = (await unlessUnknown(client.readContract({ ...list, address: safe }))) ?? []
  return modules.map((address, n) => ({ address, previous: modules[n - 1] ?? LIST_HEAD }))
}

/** Returns undefined if the contract has no roles. */
const hasRole = ({ client }: Readable, address: Address, role: Hex, account: Address) =>
  unlessUnknown(client.readContract({ address, abi: recoveryAbi, functionName: 'hasRole', args: [role, account] }))

/** Lists every module in which the Safe can cancel. This does not depend on the manifest, which the admin writes. */
export async function listTimelocks(chain: Readable, safe: Address): Promise<SafeModule[]> {
  const modules = await listModules(chain, safe)
  const canCancel = await Promise.all(modules.map(({ address }) => hasRole(chain, address, CANCELLER_ROLE, safe)))
  return modules.filter((_, n) => canCancel[n])
}

/** Whether this network can propose and cancel in a timelock. */
export const isManaged = async (chain: Readable, timelock: Address): Promise<boolean> =>
  (await Promise.all(MANAGER_ROLES.map(role => hasRole(chain, timelock, role, chain.manifest.accessManager)))).every(
    Boolean,
  )

/** Finds the oldest module through which this network can recover a Safe. */
export async function findTimelock(chain: Readable, safe: Address): Promise<SafeModule | undefined> {
  for (const one of (await listTimelocks(chain, safe)).toReversed()) if (await isManaged(chain, one.address)) return one
  return undefined
}

/**
 * Reads a timelock's events, never through an operator's index: a timelock cannot list its operations, so no state would show that one
 * is left out. Returns undefined if the events do not reach back to its constructor.
 */
export async function readTimelockEvents({ client, manifest }: Readable, address: Address) {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const { withFullScan } = await import('@nexus/runtime/events/reader') // keeps the reader out of a page's first download
  const scanning = withFullScan(client as PublicClient) // any other client is returned as it is
  const events = await readEvents(scanning, { address, abi: recoveryAbi, fromBlock, strict: true })
  return events.some(one => one.eventName === 'MinDelayChange' && one.args.oldDuration === 0n) ? events : undefined
}

export interface Operation {
  id: Hex
  salt: Hex
  calls: Call[]
  state: 'cancelled' | 'done' | 'pending'
  /** From this time on, anybody can execute a pending operation. It does not expire. */
  readyAt: number
}

/** Lists everything that was ever scheduled, whatever it calls. The oldest comes first. */
export async function listOperations(chain: Readable, timelock: Address): Promise<Operation[]> {
  const { client, manifest } = chain
  const contract = { address: timelock, abi: recoveryAbi } as const
  const history = await readTimelockEvents(chain, timelock)
  if (!history)
    throw tryAgainError(
      'chain-unavailable',
      `the events from block ${manifest.deployedAtBlock} on lack the creation of the timelock ${timelock}, so a recovery may be hidden: check "deployedAtBlock" in the manifest, or use another endpoint`,
    )
  const scheduled = history.filter(one => one.eventName === 'CallScheduled')
  const salted = history.filter(one => one.eventName === 'CallSalt')
  const salts = new Map(salted.map(({ args }) => [args.id, args.salt]))
  return Promise.all(
    [...Map.groupBy(scheduled, ({ args }) => args.id)].map(async ([id, events]): Promise<Operation> => {
      // A cancelled operation can be scheduled again, which repeats its events.
      const calls: Call[] = []
      for (const { args } of events) calls[Number(args.index)] = { to: args.target, value: args.value, data: args.data }
      const time = Number(await client.readContract({ ...contract, functionName: 'getTimestamp', args: [id] }))
      const state = (['cancelled', 'done'] as const)[time] ?? 'pending'
      return { id, salt: salts.get(id) ?? zeroHash, calls, state, readyAt: Math.min(time, LAST_TIME) }
    }),
  )
}

/** Wraps a call of a Safe to itself, so that its module can make it. */
export const toModuleCall = ({ to, value, data }: Call): Call => ({
  to,
  value: 0n,
  data: encodeFunctionData({ abi: moduleAbi, args: [to, value, data, 0] }),
})

export interface OwnerChange {
  added: Address[]
  removed: Address[]
  threshold: number
}

/**
 * Returns undefined if the calls do anything but change the owners of this Safe, and then set its threshold. A Safe ignores the
 * failure of a module's call, so each call must also pass the Safe's own checks.
 * @param present the owners, in the Safe's order
 */
export function readOwnerChange(
  safe: Address,
  present: readonly Address[],
  calls: readonly Call[],
): OwnerChange | undefined {
  const owners = [...present]
  for (const [n, call] of calls.entries()) {
    // The ABIs give the arguments their types.
    const data = functionCalled(moduleAbi, call.data)?.args[2] as Hex | undefined
    if (!data || call.to !== safe || call.value > 0n || toModuleCall({ ...call, data }).data !== call.data) break
    const { item, args = [] } = functionCalled(safeAbi, data) ?? {}
    if (!item) break
    const owner = args.at(-2) as Address
    const place = owners.indexOf(owner)
    if (item.name === 'addOwnerWithThreshold' && ![zeroAddress, LIST_HEAD, safe, ...owners].includes(owner))
      owners.unshift(owner)
    else if (item.name === 'removeOwner' && place >= 0 && args[0] === (owners[place - 1] ?? LIST_HEAD))
      owners.splice(place, 1)
    else if (item.name !== 'changeThreshold') break
    const threshold = Number(args.at(-1))
    if (threshold < 1 || threshold > owners.length) break
    if (item.name === 'changeThreshold' && n === calls.length - 1)
      return {
        added: owners.filter(one => !present.includes(one)).toReversed(),
        removed: present.filter(one => !owners.includes(one)),
        threshold,
      }
  }
  return undefined
}

/** The values for a sentence in any language. */
export const describeOwnerChange = ({ added, removed, threshold }: OwnerChange) => ({
  added: added.join(', ') || '–',
  removed: removed.join(', ') || '–',
  threshold,
})
