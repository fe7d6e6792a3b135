/** One owner's step towards a transaction of a plain Safe. Approvals are on chain, so the owners share no file and need no service. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput, orByInput } from '@nexus/kit/remedies'
import { ensureDeployed, ensureSingletonFactory, placed, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { type Address, concat, type Hex, hashTypedData, zeroAddress } from 'viem'
import { safeTxTypedData } from '../break-glass.ts'
import type { Call } from '../call.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { safeContracts } from '../establish.ts'
import { batchOf, chooseMultiSend, hasDelegateCall, safeAbi } from '../safe.ts'
import { approvalOf, approvalsAbi } from '../safe-abi.ts'
import { readSafe, type TypedData } from './signature.ts'

export interface OwnedSafe {
  address: Address
  owners: readonly Address[]
  threshold: number
  nonce: bigint
}

/** Read it before the calls are planned, so that calls which were just sent get no later nonce. @throws NexusError `not-a-safe` */
export async function requireSafe(network: GovernedNetwork, address: Address): Promise<OwnedSafe> {
  const found = await readSafe(network, address)
  if (!found)
    throw inputError(
      'not-a-safe',
      `there is no Safe at ${address} on chain ${network.manifest.chainId}: check the address`,
    )
  return {
    ...found,
    address,
    nonce: await network.client.readContract({ address, abi: safeAbi, functionName: 'nonce' }),
  }
}

export interface SafeStep {
  address: Address
  nonce: number
  /** The hash of the Safe's transaction, as its app shows it. */
  hash: Hex
  threshold: number
  /** The owners who have approved after this step. */
  approvals: Address[]
  /** No owner had approved before this step. */
  isFirst: boolean
  /** With this step, the Safe makes the calls. */
  executes: boolean
  /** Null if the sender has nothing to add. */
  call: PlannedCall | null
  /**
   * Gives the call with the sender's signature, if the sender is the only one who approves. A Safe takes its sender's word for any
   * nonce, so without a signature an interrupted run could send the calls again after another owner has.
   */
  signCall?: (sign: (typedData: TypedData) => Promise<Hex>) => Promise<PlannedCall>
}

interface StepRequest {
  calls: readonly Call[]
  /** Left out, the step only says how the transaction stands. */
  sender: Address | undefined
  /** The hash that the first owner was given. */
  expected: Hex | undefined
  /** The calls follow from the chain's state, so no finished command plans them again. */
  isRepeatable?: true
}

const [CALL, DELEGATE_CALL] = [0, 1] as const
const readMultiSend = () => safeArtifact(safeContracts.multiSend)

/** It must precede the first approval of a batch: without code there, the Safe would use up its nonce and do nothing. */
export async function ensureMultiSend(wiring: Wiring): Promise<void> {
  await ensureSingletonFactory(wiring)
  await ensureDeployed(wiring, 'multiSend', readMultiSend())
}

/** Several calls are one batch, which succeeds or fails as a whole. The Safe refunds no gas. */
function toTransaction(calls: readonly Call[]) {
  const [only] = calls
  const { to, value, data, operation } =
    only && calls.length === 1 && !hasDelegateCall(calls)
      ? { ...only, operation: CALL }
      : {
          to: chooseMultiSend(calls, placed(readMultiSend()).address),
          value: 0n,
          data: batchOf(calls),
          operation: DELEGATE_CALL,
        }
  return [to, value, data, operation, 0n, 0n, 0n, zeroAddress, zeroAddress] as const
}

export async function listApprovers(
  { client }: GovernedNetwork,
  { address, owners }: OwnedSafe,
  hash: Hex,
): Promise<Address[]> {
  const answers = await Promise.all(
    owners.map(owner =>
      client.readContract({ address, abi: approvalsAbi, functionName: 'approvedHashes', args: [owner, hash] }),
    ),
  )
  return owners.filter((_, n) => answers[n] !== 0n)
}

/**
 * The sender approves the calls, or sends them if that reaches the threshold. Each owner after the first must name the hash. Otherwise
 * two owners who repeat a finished command would pay a second time.
 * @throws NexusError `not-a-safe`, `not-an-owner`, `other-safe-transaction`
 */
export async function planSafeStep(network: GovernedNetwork, safe: OwnedSafe, request: StepRequest): Promise<SafeStep> {
  const { address, owners, threshold, nonce } = safe
  const { sender, expected } = request
  const transaction = toTransaction(request.calls)
  const hash = await network.client.readContract({
    address,
    abi: safeAbi,
    functionName: 'getTransactionHash',
    args: [...transaction, nonce],
  })
  const [to, value, data, operation] = transaction
  const { chainId } = network.manifest
  const typedData = safeTxTypedData({ chainId, safe: address, to, value, data, operation, nonce: Number(nonce) })
  // Earlier versions leave the chain out of this hash. They also report success when their calls fail.
  if (hash !== hashTypedData(typedData))
    throw refusal('not-a-safe', `${address} is no Safe of version 1.3 or later: update it in Safe's app`, {}, [
      orByInput('add', 'unsigned', ' FILE and sign there'),
    ])
  const name = `transaction ${nonce} of the Safe ${address}`
  if (expected && expected.toLowerCase() !== hash)
    throw refusal(
      'other-safe-transaction',
      `this would be ${name}, whose hash is not the one that you gave. The Safe has sent or replaced that one already, or your options, your files or the chain give other calls: look at the Safe's history before you start again`,
      { expected, actual: hash },
      [{ ...byInput('use', 'unsigned', " FILE and Safe's app"), when: 'the calls depend on the present time' }],
    )
  const earlier = await listApprovers(network, safe, hash)
  const approvals = owners.filter(owner => owner === sender || earlier.includes(owner))
  const executes = sender !== undefined && approvals.length >= threshold
  const isNew = approvals.length > earlier.length
  if (sender && !executes && !owners.includes(sender))
    throw inputError(
      'not-an-owner',
      `${sender} is no owner of the Safe ${address}: use the key of ${owners.join(' or ')}`,
    )
  if (isNew && earlier.length > 0 && !expected && !request.isRepeatable)
    throw refusal(
      'other-safe-transaction',
      `${earlier.join(', ')} has approved these calls as ${name}`,
      { actual: hash },
      [{ ...byInput('add', 'safeTx', ` ${hash}`), when: 'they are still to be made' }],
    )
  const step = { address, nonce: Number(nonce), hash, threshold, approvals, isFirst: earlier.length === 0, executes }
  const approval = { label: `approve ${name}`, address, abi: approvalsAbi, functionName: 'approveHash', args: [hash] }
  if (!executes) return { ...step, call: isNew ? approval : null }
  // A Safe takes signatures in the order of their signers' addresses.
  const signatures = concat(approvals.toSorted((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1)).map(approvalOf))
  const execution = { label: `send ${name}`, address, abi: safeAbi, functionName: 'execTransaction' }
  const call = { ...execution, args: [...transaction, signatures] }
  if (approvals.some(owner => owner !== sender)) return { ...step, call }
  return { ...step, call, signCall: async sign => ({ ...execution, args: [...transaction, await sign(typedData)] }) }
}
