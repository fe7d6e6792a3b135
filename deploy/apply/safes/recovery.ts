/** Changes a Safe's owners through its timelock, when they do not sign. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import {
  listOperations,
  type Operation,
  RECOVERY_SECONDS,
  recoveryAbi,
  toModuleCall,
} from '@nexus/governance/officers/recovery'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, concat, encodeFunctionData, type Hex, keccak256, stringify, stringToHex, zeroHash } from 'viem'
import type { SafeEntry } from '../schema.ts'
import { type Item, planDecision, send, toCall, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { createOwnerCalls, ownersText, type Safe } from './safe.ts'
import { createAccessRepairs } from './timelock.ts'

const RECOVERY_GAS = 400_000n
const abi = recoveryAbi

export const DELAY_TEXT = durationText(RECOVERY_SECONDS)

const toBatch = ({ calls, salt }: Pick<Operation, 'calls' | 'salt'>) =>
  [calls.map(({ to }) => to), calls.map(({ value }) => value), calls.map(({ data }) => data), zeroHash, salt] as const

/**
 * The day in `recovery` names one attempt, so apply never proposes again what the officer has cancelled. It withdraws every pending
 * operation that the file does not ask for, such as one that an earlier admin or owner has left behind.
 * @returns with `isRecovering`, the timelock changes the owners, and they are not asked to sign for that
 */
export async function planRecovery(world: World, name: string, safe: Safe, wanted: SafeEntry, timelock: Address) {
  const operations = await listOperations(world, timelock)
  const salt = stringToHex(wanted.recovery ?? '', { size: 32 })
  // A Safe ignores the failure of a module's call. Each call is kept small, so an executor who starves one has no gas left to finish.
  const calls = createOwnerCalls(safe, wanted).map(toModuleCall)
  const attempts = operations.filter(one => one.salt === salt)
  const isRecovering =
    wanted.recovery !== undefined && calls.length > 0 && !attempts.some(({ state }) => state === 'done')
  const own = isRecovering ? attempts.find(one => stringify(one.calls) === stringify(calls)) : undefined
  const isCancelled = isRecovering && (own ?? attempts.at(-1))?.state === 'cancelled'
  const text = `recover the Safe "${name}" for ${ownersText(wanted)}`

  const proposals: Proposal[] = operations
    .filter(one => one.state === 'pending' && one !== own)
    .map(({ id, readyAt }) => ({
      label: `cancel the recovery ${id} of the Safe "${name}", which the file does not ask for, and which anybody can complete from ${formatUtcSeconds(readyAt)}`,
      data: encodeFunctionData({ abi, functionName: 'cancel', args: [id] }),
    }))
  if (isRecovering && !own && !isCancelled) {
    const args = [...toBatch({ calls, salt }), BigInt(RECOVERY_SECONDS)] as const
    proposals.push({
      label: `${text} in ${DELAY_TEXT}, unless it cancels`,
      data: encodeFunctionData({ abi, functionName: 'scheduleBatch', args }),
    })
  }
  const manager = { address: world.manifest.accessManager, abi: accessManagerAbi, functionName: 'execute' }
  const items = planManagerCalls(world, safe.address, [
    ...(await createAccessRepairs(world, name, timelock)),
    ...proposals.map(({ label, data }) => ({ ...manager, label, args: [timelock, data] })),
  ])
  if (isCancelled)
    items.push(
      warning(
        `the recovery of the Safe "${name}" was cancelled: put its owners back, and remove safes.${name}.recovery. Another day there starts a new attempt`,
      ),
    )
  else if (own) items.push(planCompletion(world, timelock, own, text))
  return { items, isRecovering }
}

interface Proposal {
  label: string
  /** A call of the timelock. */
  data: Hex
}

function planManagerCalls(world: World, safe: Address, calls: PlannedCall[]): Item[] {
  const topic = `recovery-${safe.slice(0, 10)}`
  if (calls.length === 0) return planDecision(world, topic)
  return planDecision(world, topic, {
    text: calls.map(({ label }) => label).join(', and '),
    subject: keccak256(concat(calls.map(call => toCall(call).data))),
    gas: RECOVERY_GAS,
    createCalls: async () => calls,
  })
}

function planCompletion({ now }: World, timelock: Address, operation: Operation, text: string): Item {
  if (now < operation.readyAt)
    return wait(`apply from ${formatUtcSeconds(operation.readyAt)}, to ${text}. Until then, its owners can cancel`)
  const call = { label: text, address: timelock, abi, functionName: 'executeBatch', args: toBatch(operation) }
  return { kind: 'change', text, gas: RECOVERY_GAS, run: admin => send(admin, [call]) }
}
