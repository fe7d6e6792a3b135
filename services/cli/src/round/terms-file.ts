import { type RoundTerms, variantNames } from '@nexus/funding/chain/terms'
import { parseRoundTerms } from '@nexus/funding/chain/terms-document'
import type { Address } from 'viem'
import { assetOf } from '../commons/options.ts'
import { readJson } from '../shared/files.ts'
import type { Network } from '../shared/network.ts'

/** @param reviewer for a file that names none @throws NexusError `bad-terms` */
export async function readTermsFile(network: Network, file: string, reviewer?: Address): Promise<RoundTerms> {
  const json = await readJson(file)
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json)
  const terms = parseRoundTerms(file, reviewer && isObject ? { reviewer, ...json } : json, network.manifest)
  return { ...terms, asset: (await assetOf(network, { asset: terms.asset })).address }
}

/** The terms in the form of the contract's `openRound`. */
export const termsArgument = (terms: RoundTerms) => ({ ...terms, variant: variantNames.indexOf(terms.variant) })
