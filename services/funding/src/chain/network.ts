import type { Readable } from '@nexus/actions/reading'
import { listMatchPosts, listRoundFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { missingSystem } from '@nexus/chain/system-choice'
import type { Address } from 'viem'
import type { RoundsOnChain } from './terms.ts'

/** The addresses of the contracts for funding rounds. @throws NexusError `no-funding` */
export function requireFunding({ funding }: Manifest): NonNullable<Manifest['funding']> {
  if (funding) return funding
  throw missingSystem('rounds')
}

/** The gate of rounds whose terms name none: `nexus round gate --save` writes it. */
export const defaultGate = ({ contracts }: Manifest): Address | undefined => contracts?.['AttestationGate']

/** @throws NexusError `no-funding` */
export const roundsOn = ({ client, manifest }: Readable): RoundsOnChain => ({
  client,
  factory: requireFunding(manifest).factory,
  factories: manifest.earlier && listRoundFactories(manifest),
  matchPosts: listMatchPosts(manifest),
  fromBlock: BigInt(manifest.deployedAtBlock),
})
