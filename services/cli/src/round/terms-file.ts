import type { RoundTerms } from '@nexus/funding/chain/terms'
import { resolveRoundTerms } from '@nexus/funding/chain/terms-document'
import type { Address } from 'viem'
import { readJson } from '../shared/files.ts'
import type { CommandNetwork } from '../shared/network.ts'

/** @param reviewer for a file that names none. It is also the guard of a COCM round that names none @throws NexusError `bad-terms` */
export async function readTermsFile(network: CommandNetwork, file: string, reviewer?: Address): Promise<RoundTerms> {
  const json = await readJson(file)
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json)
  if (!reviewer || !isObject) return resolveRoundTerms(network, file, json)
  const isCocm = 'variant' in json && json.variant === 'cocm'
  return resolveRoundTerms(network, file, { reviewer, ...(isCocm && { guard: reviewer }), ...json })
}
