import { type RoundTerms, variantNames } from '@nexus/funding/chain/terms'
import { parseRoundTerms } from '@nexus/funding/chain/terms-document'
import { assetOf } from '../commons/options.ts'
import { readJson } from '../shared/files.ts'
import type { Network } from '../shared/network.ts'

/** @throws NexusError `bad-terms` */
export async function readTermsFile(network: Network, file: string): Promise<RoundTerms> {
  const terms = parseRoundTerms(file, await readJson(file), network.manifest)
  return { ...terms, asset: (await assetOf(network, { asset: terms.asset })).address }
}

/** The terms in the form of the contract's `openRound`. */
export const termsArgument = (terms: RoundTerms) => ({ ...terms, variant: variantNames.indexOf(terms.variant) })
