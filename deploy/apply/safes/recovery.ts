/** Gives a Safe its timelock, and changes its owners through that when they do not sign. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Call } from '@nexus/governance/call'
import {
  listOperations,
  type Operation,
  RECOVERY_SECONDS,
  recoveryAbi,
  type Timelock,
  toModuleCall,
} from '@nexus/governance/officers/recovery'
import { safeAbi } from '@nexus/governance/safe'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { isDeployed, placed, SINGLETON_FACTORY } from '@nexus/runtime/create2'
import {
  type Address,
  concat,
  encodeFunctionData,
  type Hex,
  keccak256,
  type PublicClient,
  size,
  stringify,
  stringToHex,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import type { SafeEntry } from '../schema.ts'
import { type Item, planDecision, send, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { createOwnerCalls, ownersText, type Safe } from './safe.ts'

const RECOVERY_GAS = 400_000n
const abi = recoveryAbi

export const DELAY_TEXT = durationText(RECOVERY_SECONDS)

const { resolve } = createRequire(import.meta.url)
const readArtifact = () =>
  JSON.parse(readFileSync(resolve('@openzeppelin/contracts/build/contracts/TimelockController.json'), 'utf8'))

/** A byte of code costs 200 gas to store, and up to 40 to send and log. The rest is for the roles and the Safe. */
export const estimateOptInGas = (): bigint => 240n * BigInt(size(readArtifact().bytecode)) + 400_000n

/**
 * The Safe creates the timelock in the transaction that enables it, which fails if that timelock exists already. So nobody can have
 * started the delay, or shortened it, before the Safe was watching.
 */
export async function createOptInCalls({ client, manifest }: World, safe: Address): Promise<Call[]> {
  // Proposers can cancel, which is why the Safe is one. Anybody executes, and the timelock has no admin.
  const args = [RECOVERY_SECONDS, [manifest.accessManager, safe], [zeroAddress], zeroAddress]
  const artifact = readArtifact()
  for (let salt = 0; ; salt++) {
    const { address, data } = placed(artifact, args, toHex(salt, { size: 32 }))
    if (await isDeployed({ client: client as PublicClient }, address)) continue // it only reads
    return [
      { to: SINGLETON_FACTORY, value: 0n, data },
      {
        to: safe,
        value: 0n,
        data: encodeFunctionData({ abi: safeAbi, functionName: 'enableModule', args: [address] }),
      },
    ]
  }
}

export const createOptOutCall = (safe: Address, { previous, address }: Timelock): Call => ({
  to: safe,
  value: 0n,
  data: encodeFunctionData({ abi: safeAbi, functionName: 'disableModule', args: [previous, address] }),
})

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
  const items = planProposals(world, safe.address, timelock, proposals)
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

function planProposals(world: World, safe: Address, timelock: Address, proposals: readonly Proposal[]): Item[] {
  const topic = `recovery-${safe.slice(0, 10)}`
  if (proposals.length === 0) return planDecision(world, topic)
  const manager = { address: world.manifest.accessManager, abi: accessManagerAbi, functionName: 'execute' }
  return planDecision(world, topic, {
    text: proposals.map(({ label }) => label).join(', and '),
    subject: keccak256(concat([timelock, ...proposals.map(({ data }) => data)])),
    gas: RECOVERY_GAS,
    createCalls: async () => proposals.map(({ label, data }) => ({ ...manager, label, args: [timelock, data] })),
  })
}

function planCompletion({ now }: World, timelock: Address, operation: Operation, text: string): Item {
  if (now < operation.readyAt)
    return wait(`apply from ${formatUtcSeconds(operation.readyAt)}, to ${text}. Until then, its owners can cancel`)
  const call = { label: text, address: timelock, abi, functionName: 'executeBatch', args: toBatch(operation) }
  return { kind: 'change', text, gas: RECOVERY_GAS, run: admin => send(admin, [call]) }
}
