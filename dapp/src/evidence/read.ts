import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { type AnchorState, isUpheldButHeld } from '@nexus/chain/states'
import { stateOf } from '@nexus/cover/onchain/evidence'
import type { Terms } from '@nexus/cover/terms/terms'
import { unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { unpackHeader } from '@nexus/kit/report'
import { type AnchorFact, bookFactsOf } from '@nexus/payout/reconstruct/book'
import { type ChainFacts, chainFactsOf } from '@nexus/payout/reconstruct/chain-facts'
import { signersOf } from '@nexus/payout/reconstruct/committee'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { loadPlaces } from '../index/places.ts'
import { isVerdict } from './summary.ts'

/** Another measurement of the same time. */
export interface Revision {
  aepId: Hex
  sequence: number
  value: bigint
}

export interface DisputeStep {
  kind: 'disputed' | 'extended' | 'upheld' | 'voided'
  /** Unix seconds. */
  at: number
}

export interface Evidence {
  aepId: Hex
  /** For the checks. */
  facts: ChainFacts
  /** Null if nobody has published a readable specification. Such a reading can still be disputed. */
  feed: FeedSpec | null
  /** It is a verdict on payments, which has no feed. */
  isVerdict: boolean
  anchor: AnchorFact
  state: AnchorState
  /** Unix seconds: when it becomes final, or became so. A dispute moves it. */
  finalAt: number
  /** A ruling upheld it, but a hold keeps it open until `finalAt`. */
  isStillHeld: boolean
  signers: readonly Address[]
  operators: number
  /** Oldest first, this one included. */
  revisions: readonly Revision[]
  disputes: readonly DisputeStep[]
}

function unlessUnpublished(error: unknown): null {
  const isMissing =
    error instanceof NexusError && error.code === 'not-on-chain' && error.exitCode === ExitCode.verification
  return isMissing ? null : unlessUnreadable(error)
}

/** @throws NexusError `no-such-evidence` */
export async function readEvidence(suite: Suite, id: string): Promise<Evidence> {
  const { client, chain, manifest } = suite
  const aepId = id.toLowerCase() as Hex
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const state = isHash(aepId) ? await stateOf(suite, aepId) : undefined
  if (!state || state === 'none') throw inputError('no-such-evidence', `there is no evidence ${id}`)

  // either contract names the registry
  const book = manifest.contracts?.['CoverProducts'] ?? requirePolicyBook(manifest)
  const known = bookFactsOf(chain, { book, blockNumber: await client.getBlockNumber() })
  const anchor = await known.anchorOf(aepId)
  const terms = async () => ({ feedId: anchor.feedId }) as Terms // only the feed is read of them here
  const facts = chainFactsOf({ known, aepId, terms })
  const [feed, configurations, anchors, disputes, [{ finalAt, flags }]] = await Promise.all([
    facts.feed().then(({ spec }) => spec, unlessUnpublished),
    known.configurations(),
    readEvents(client, {
      ...{ ...registry, eventName: 'AepAnchored', args: { feedId: anchor.feedId } },
      ...{ fromBlock: chain.firstBlock, strict: true },
    } as const),
    readDisputes(suite, aepId),
    client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] }),
  ])
  if (feed) await loadPlaces(feed)
  const committee = configurations.find(({ configVersion }) => configVersion === anchor.configVersion)
  return {
    ...{ aepId, facts, feed, anchor, state },
    isVerdict: await isVerdict(suite, anchor.feedId, feed),
    finalAt,
    isStillHeld: isUpheldButHeld(state, flags),
    signers: committee ? signersOf(committee, anchor.signers).map(({ operator }) => operator) : [],
    operators: committee?.operators.length ?? 0,
    revisions: anchors
      .map(({ args }) => ({ aepId: args.aepId, ...unpackHeader(args.header) }))
      .filter(({ from, to }) => from === anchor.from && to === anchor.to)
      .sort((a, b) => a.sequence - b.sequence),
    disputes,
  }
}

const kinds = {
  AepDisputed: 'disputed',
  DisputeExtended: 'extended',
  AepUpheld: 'upheld',
  AepVoided: 'voided',
} as const

async function readDisputes({ client, chain, manifest }: Suite, aepId: Hex) {
  const names = Object.keys(kinds) as (keyof typeof kinds)[]
  const range = { address: manifest.registry, abi: evidenceRegistryAbi, fromBlock: chain.firstBlock } as const
  const found = await Promise.all(
    names.map(eventName => readEvents(client, { ...range, eventName, args: { aepId }, strict: true })),
  )
  const logs = found.flat().sort((a, b) => Number(a.blockNumber - b.blockNumber) || a.logIndex - b.logIndex)
  return Promise.all(
    logs.map(async ({ eventName, blockNumber }): Promise<DisputeStep> => {
      const { timestamp } = await client.getBlock({ blockNumber })
      return { kind: kinds[eventName], at: Number(timestamp) }
    }),
  )
}
