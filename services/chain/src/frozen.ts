import { inputError } from '@nexus/kit/errors'
import type { Manifest } from './manifest.ts'

type Address = `0x${string}`

/** The address of PolicyBook, which only networks with the frozen contracts have. @throws NexusError `no-policy-book` */
export function requirePolicyBook({ policyBook }: Pick<Manifest, 'policyBook'>): Address {
  if (policyBook) return policyBook
  throw inputError(
    'no-policy-book',
    'this network has no PolicyBook, a contract of earlier releases: its manifest lists none. Its covers are sold by pools',
  )
}

/** The address of MatchPosts, which only networks with the frozen contracts have. @throws NexusError `no-posted-results` */
export function requireMatchPosts({ funding }: Pick<Manifest, 'funding'>): Address {
  if (funding?.posts) return funding.posts
  throw inputError(
    'no-posted-results',
    'this network has no MatchPosts, a contract of earlier releases: its manifest lists none. Its rounds compute their match on chain, or have a teller who runs `nexus round post`',
  )
}

/** Whether `operatorBonds` is an EvidenceBonds contract. Otherwise it is the frozen OperatorBonds, or absent. */
export const hasEvidenceBonds = (manifest: Pick<Manifest, 'operatorBonds' | 'compensation' | 'contracts'>): boolean =>
  Boolean(manifest.operatorBonds && (manifest.compensation ?? manifest.contracts?.['PoolCompensation']))
