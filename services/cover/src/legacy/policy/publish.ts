import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { isPublished, planFeedAndFormula } from '../../onchain/publish.ts'
import { bindableTerms, type TermsDocument, termsHash, termsStruct } from '../../terms/terms.ts'

/** The calls that publish what the chain lacks of a policy's terms: feed, formula, terms. @throws NexusError `feed-unknown` */
export async function planTermsCalls(network: Readable, document: TermsDocument): Promise<PlannedCall[]> {
  const store = { address: network.manifest.termsStore, abi: termsStoreAbi } as const
  const terms = bindableTerms(document)
  const hash = termsHash(terms)
  const calls = await planFeedAndFormula(network, document)
  if (await isPublished(() => network.client.readContract({ ...store, functionName: 'termsOf', args: [hash] })))
    return calls
  const publish = { label: `publish terms ${hash}`, ...store, functionName: 'publishTerms', args: [termsStruct(terms)] }
  return [...calls, calls.length > 0 ? { ...publish, afterOthers: true } : publish]
}
