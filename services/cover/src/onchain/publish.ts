import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { inputError, NexusError } from '@nexus/kit/errors'
import { feedSpecBytes } from '@nexus/kit/feed'
import { encodeFormula } from '@nexus/kit/formula'
import { bytesToHex } from 'viem'
import type { TermsDocument } from '../terms/terms.ts'

/** Whether a store has an item. Stores revert with `…Unknown…` for one that they lack; any other revert is an error. */
export const isPublished = (read: () => Promise<unknown>): Promise<boolean> =>
  withChainErrors(read).then(
    () => true,
    error => {
      if (error instanceof NexusError && /Unknown/.test(String(error.details['reason']))) return false
      throw error
    },
  )

/**
 * The calls that publish the feed and the formula of terms, unless the chain has them.
 * @throws NexusError `feed-unknown`
 */
export async function planFeedAndFormula(
  { client, manifest }: Readable,
  document: TermsDocument,
): Promise<PlannedCall[]> {
  const store = { address: manifest.termsStore, abi: termsStoreAbi } as const
  const { feedId, formulaId } = document.terms
  const [hasFeed, hasFormula] = await Promise.all([
    isPublished(() => client.readContract({ ...store, functionName: 'feedPublishedIn', args: [feedId] })),
    isPublished(() => client.readContract({ ...store, functionName: 'formulaOf', args: [formulaId] })),
  ])
  const calls: PlannedCall[] = []
  if (!hasFeed) {
    if (!document.feed)
      throw inputError(
        'feed-unknown',
        `feed ${feedId} is not published yet: put its whole specification into the terms document, in place of its ID`,
        { feedId },
      )
    const args = [bytesToHex(feedSpecBytes(document.feed))]
    calls.push({ label: `publish feed ${feedId}`, ...store, functionName: 'publishFeed', args })
  }
  if (!hasFormula) {
    const { header, words } = encodeFormula(document.formula)
    calls.push({
      label: `publish formula ${formulaId}`,
      ...store,
      functionName: 'publishFormula',
      args: [header, words],
    })
  }
  return calls
}
