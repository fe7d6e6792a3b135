import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import { signBytes, signsDigests } from '@nexus/runtime/signer/account'
import { hexToBytes, type LocalAccount } from 'viem'
import type { PackReport } from '../aep/build.ts'
import type { ReceiptSigner } from '../aep/receipt.ts'
import { operatorOf, prepareReceipt, signReceipt, verifyReceipt } from '../aep/receipt.ts'
import type { OwnInput, StoredReceipt } from './state.ts'

/** The statement of a receipt about its pack, whoever gave it. */
const statement = (report: PackReport, configVersion: number) => ({
  version: 1 as const,
  aepRoot: report.aepRoot,
  feedId: report.feedId,
  from: formatUtcSeconds(report.from),
  to: formatUtcSeconds(report.to),
  sequence: report.sequence,
  configVersion,
  value: report.value.toString(),
  eql: report.eql,
})

/** Our word, under both keys, that we did the work for this pack. */
export function makeReceipt(
  signer: ReceiptSigner,
  report: PackReport,
  configVersion: number,
  inputs: readonly OwnInput[],
): StoredReceipt {
  const operator = operatorOf(signer.ecPublicKey)
  const bytes = signReceipt({ ...statement(report, configVersion), operator, inputs }, signer)
  return { operator: operator.toLowerCase() as Hex, bytes }
}

export type OperatorKeys = ReceiptSigner | (Omit<ReceiptSigner, 'signEs256k'> & { account: LocalAccount })

/** As `makeReceipt`, also for a key that takes its time. */
export async function requestReceipt(
  keys: OperatorKeys,
  report: PackReport,
  configVersion: number,
  inputs: readonly OwnInput[],
): Promise<StoredReceipt> {
  if ('signEs256k' in keys) return makeReceipt(keys, report, configVersion, inputs)
  const { account } = keys
  const receipt = { ...statement(report, configVersion), operator: account.address, inputs }
  const { message, complete } = prepareReceipt(receipt, keys, signsDigests(account) ? 'ES256K' : 'EIP191')
  const bytes = complete(hexToBytes(await signBytes(account, message)).subarray(0, 64)) // r and s
  return { operator: account.address.toLowerCase() as Hex, bytes } // still hex
}

/**
 * An operator's receipt for exactly this pack, signed by the two keys that the committee registered.
 * @param pinned what our own configuration says of its post-quantum key; the chain must say the same
 * @throws NexusError, exit 3: `receipt-differs`, `receipt-foreign`, `receipt-pq-key`, or what verifyReceipt throws
 */
export function requireReceipt(
  bytes: Uint8Array,
  report: PackReport,
  configuration: Configuration,
  pinned?: Hex,
): StoredReceipt {
  const { receipt, operator: checksummed, pqKeyHash } = verifyReceipt(bytes)
  const operator = checksummed.toLowerCase() as Hex
  const index = configuration.operators.indexOf(operator)
  if (index < 0)
    throw verificationError('receipt-foreign', `${operator} is not in configuration ${configuration.version}`, {
      operator,
    })
  const registered = configuration.pqKeyHashes[index]
  if (registered !== pqKeyHash || (pinned ?? registered) !== registered)
    throw verificationError('receipt-pq-key', `${operator} signed with another post-quantum key than it registered`, {
      operator,
      expected: pinned ?? registered,
      actual: pqKeyHash,
    })
  const expected = statement(report, configuration.version)
  for (const [field, mine] of Object.entries(expected)) {
    const theirs = receipt[field as keyof typeof expected] // a key of the object it came from
    if (theirs !== mine)
      throw verificationError('receipt-differs', `${operator}'s receipt has another ${field}`, {
        operator,
        field,
        mine,
        theirs,
      })
  }
  return { operator, bytes }
}
