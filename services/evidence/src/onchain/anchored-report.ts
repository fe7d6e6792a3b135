import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { inputError, verificationError } from '@nexus/kit/errors'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, type PublicClient, slice } from 'viem'
import { carriedSignatures, operatorsBehind, recovery, type SignedReport, signedReport } from './anchor-call.ts'
import { readTransaction } from './transaction.ts'

const SIGNATURE_BYTES = 64

/** The copy that the named operators signed. Liars can put others before it, which are never executed, to escape an accusation. */
async function findGenuine(
  read: PublicClient['readContract'],
  address: Hex,
  report: Omit<SignedReport, 'signatures'>,
  copies: readonly Hex[],
): Promise<SignedReport | null> {
  const { feedId, aepId, receiptsRoot, header } = report
  const { configVersion, signers } = unpackHeader(header)
  const registry = { address, abi: evidenceRegistryAbi } as const
  const [digest, [operators]] = await Promise.all([
    read({ ...registry, functionName: 'reportDigest', args: [feedId, aepId, receiptsRoot, header] }),
    read({ ...registry, functionName: 'configuration', args: [configVersion] }),
  ])
  const named = operators.filter((_, seat) => (signers >>> seat) & 1)
  const whoSigned = recovery(digest)
  for (const copy of copies) {
    const found = await operatorsBehind(copy, named, whoSigned)
    if (named.every((operator, n) => found[n] === operator))
      return { ...report, signatures: slice(copy, 0, named.length * SIGNATURE_BYTES) }
  }
  return null
}

/**
 * The report of an anchor with the signatures that its transaction carries, as `OperatorBonds` and `FeedFees` take it.
 * @throws NexusError `not-anchored`, `no-signatures`
 */
export async function anchoredReport(
  client: Pick<PublicClient, 'getContractEvents' | 'getTransaction'> &
    Partial<Pick<PublicClient, 'readContract' | 'getBlock'>>,
  { registry, deployedAtBlock }: { registry: Hex; deployedAtBlock: number },
  aepId: Hex,
): Promise<SignedReport> {
  const [event] = await readEvents(client, {
    ...{ address: registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', args: { aepId }, strict: true },
    fromBlock: BigInt(deployedAtBlock),
  })
  if (!event) throw inputError('not-anchored', `no report on the pack ${aepId} is anchored`, { aepId })
  const { feedId, header, receiptsRoot } = event.args
  const { input, to } = await readTransaction(client, event.transactionHash, event.blockNumber)
  const report = { feedId, aepId, receiptsRoot, header }
  const copies = carriedSignatures(input, [feedId, aepId, receiptsRoot, header])
  const isDirect = copies.length === 1 && to?.toLowerCase() === registry.toLowerCase()
  const signed =
    isDirect || !client.readContract
      ? signedReport(input, report)
      : await findGenuine(client.readContract, registry, report, copies)
  if (signed) return signed
  throw verificationError(
    'no-signatures',
    `the transaction ${event.transactionHash} does not show the signatures: an operator's relayer has them in its pack`,
    { aepId },
  )
}
