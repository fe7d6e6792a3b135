/**
 * The recovery of an officer's Safe. One of its modules is OpenZeppelin's TimelockController, in which the network's AccessManager
 * proposes. Only the role ADMIN can call through the AccessManager, so this power moves with every new admin and with the hand-over.
 */
import type { Readable } from '@nexus/actions/reading'
import { unlessUnknown } from '@nexus/actions/unless-unknown'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events'
import { type Address, encodeFunctionData, type Hex, keccak256, pad, parseAbi, stringToHex, zeroHash } from 'viem'
import type { Call } from '../call.ts'
import { functionCalled } from '../call-data.ts'
import { safeAbi } from '../safe-abi.ts'

export const RECOVERY_SECONDS = 90 * DAY

export const recoveryAbi = parseAbi([
  'function scheduleBatch(address[] targets, uint256[] values, bytes[] payloads, bytes32 predecessor, bytes32 salt, uint256 delay)',
  'function executeBatch(address[] targets, uint256[] values, bytes[] payloads, bytes32 predecessor, bytes32 salt)',
  'function cancel(bytes32 id)',
  'function getTimestamp(bytes32 id) view returns (uint256)',
  'function hasRole(bytes32 role, address account) view returns (bool)',
  'event CallScheduled(bytes32 indexed id, uint256 indexed index, address target, uint256 value, bytes data, bytes32 predecessor, uint256 delay)',
  'event CallSalt(bytes32 indexed id, bytes32 salt)',
])
const moduleAbi = parseAbi([
  'function execTransactionFromModule(address to, uint256 value, bytes data, uint8 operation) returns (bool)',
])

const PROPOSER_ROLE = keccak256(stringToHex('PROPOSER_ROLE'))
const LIST_HEAD = pad('0x01', { size: 20 })
const MAX_MODULES = 100n
/** A proposer can choose any longer delay. This is the end of the year 9999, which every calendar can show. */
const LAST_TIME = 253_402_300_799

export interface Timelock {
  address: Address
  /** The entry before it in the Safe's linked list of modules. */
  previous: Address
}

/** Finds the module through which this network can recover a Safe. Returns undefined if there is none, or the account is no Safe. */
export async function findTimelock({ client, manifest }: Readable, safe: Address): Promise<Timelock | undefined> {
  const list = { abi: safeAbi, functionName: 'getModulesPaginated', args: [LIST_HEAD, MAX_MODULES] } as const
  const ask = { abi: recoveryAbi, functionName: 'hasRole', args: [PROPOSER_ROLE, manifest.accessManager] } as const
  const [modules = []] = (await unlessUnknown(client.readContract({ ...list, address: safe }))) ?? []
  for (const [n, address] of modules.entries())
    if (await unlessUnknown(client.readContract({ ...ask, address })))
      return { address, previous: modules[n - 1] ?? LIST_HEAD }
  return undefined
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
export async function listOperations({ client, manifest }: Readable, timelock: Address): Promise<Operation[]> {
  const contract = { address: timelock, abi: recoveryAbi } as const
  const range = { ...contract, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [scheduled, salted] = await Promise.all([
    readEvents(client, { ...range, eventName: 'CallScheduled' }),
    readEvents(client, { ...range, eventName: 'CallSalt' }),
  ])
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

/** Returns undefined if the calls do anything but change the owners of this Safe, and then set its threshold. */
export function readOwnerChange(safe: Address, calls: readonly Call[]): OwnerChange | undefined {
  const added: Address[] = []
  const removed: Address[] = []
  for (const [n, call] of calls.entries()) {
    // The ABIs give the arguments their types.
    const data = functionCalled(moduleAbi, call.data)?.args[2] as Hex | undefined
    if (!data || call.to !== safe || call.value > 0n || toModuleCall({ ...call, data }).data !== call.data) break
    const { item, args = [] } = functionCalled(safeAbi, data) ?? {}
    if (item?.name === 'addOwnerWithThreshold') added.push(args[0] as Address)
    else if (item?.name === 'removeOwner') removed.push(args[1] as Address)
    else if (item?.name === 'changeThreshold' && n === calls.length - 1)
      return { added, removed, threshold: Number(args[0]) }
    else break
  }
  return undefined
}

/** The values for a sentence in any language. */
export const describeOwnerChange = ({ added, removed, threshold }: OwnerChange) => ({
  added: added.join(', ') || '–',
  removed: removed.join(', ') || '–',
  threshold,
})
