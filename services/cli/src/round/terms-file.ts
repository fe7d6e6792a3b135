import { roundsOn } from '@nexus/funding/chain/network'
import { canRefundFunders, type RoundTerms } from '@nexus/funding/chain/terms'
import { parseRoundTerms } from '@nexus/funding/chain/terms-document'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { assetOf } from '../commons/options.ts'
import { readJson } from '../shared/files.ts'
import { type Network, reading } from '../shared/network.ts'

/** @param reviewer for a file that names none @throws NexusError `bad-terms` */
export async function readTermsFile(network: Network, file: string, reviewer?: Address): Promise<RoundTerms> {
  const json = await readJson(file)
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json)
  const terms = parseRoundTerms(file, reviewer && isObject ? { reviewer, ...json } : json, network.manifest)
  if (terms.forfeits && !(await reading(() => canRefundFunders(roundsOn(network)))))
    throw inputError(
      'bad-terms',
      `${file}: remove forfeits: this network's rounds are of an earlier release, and send them to the commons`,
      { file },
    )
  return { ...terms, asset: (await assetOf(network, { asset: terms.asset })).address }
}

export { termsArgument } from '@nexus/funding/actions/powers'
