import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { AnchorState } from '@nexus/chain/states'
import { readFeed } from '@nexus/evidence/onchain/feed'
import type { FeedSpec } from '@nexus/kit/feed'
import { ReportFlag, unpackHeader } from '@nexus/kit/report'
import { parseUtcSeconds } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { readPastAnchors } from '../report/anchors.ts'
import { blocksOf } from '../report/blocks.ts'
import type { Blocks, Chain } from '../report/facts.ts'

/** An anchored report, as it stood at one block. Times are unix seconds. */
export interface ExportedReport {
  aepId: Hex
  feedId: Hex
  /** Null if it is not published, or unreadable. A stranger may have written it. */
  feed: FeedSpec | null
  /** Scaled by the feed's decimals. */
  value: bigint
  from: number
  to: number
  sequence: number
  eql: number
  isProvisional: boolean
  state: AnchorState
  finalAt: number
  provedFalseAt: number | null
  voidedAt?: number | null
  tx: Hex
}

/** All blocks since the deployment. @param to a UTC date or time, exclusive. Default: up to the newest block */
export const findBlocksBefore = (chain: Chain, to: string | undefined): Promise<Blocks> =>
  blocksOf(chain, 0, to === undefined ? Number.POSITIVE_INFINITY : parseUtcSeconds(to))

/** Replays the registry's events, so that a past block needs no archive node. */
export async function listReadings(chain: Chain, blocks: Blocks): Promise<ExportedReport[]> {
  const { client, manifest } = chain
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock: blocks.last.number, strict: true } as const
  const blockTime = blockTimes(chain)
  const feeds = new Map<Hex, FeedSpec | null>()
  const readings = new Map<Hex, ExportedReport>()
  const { events, anchors } = await readPastAnchors(chain, blocks)
  for (const log of events) {
    if (log.eventName !== 'AepAnchored') continue
    const { aepId, feedId, header } = log.args
    const anchor = anchors.get(aepId)
    if (!anchor) throw new Error(`the replay lost ${aepId}`)
    const { value, from, to, sequence, eql, flags } = unpackHeader(header)
    if (!feeds.has(feedId)) feeds.set(feedId, await readFeed(chain, feedId))
    readings.set(aepId, {
      aepId,
      feedId,
      feed: feeds.get(feedId) ?? null,
      value,
      from,
      to,
      sequence,
      eql,
      isProvisional: (flags & ReportFlag.provisional) !== 0,
      state: anchor.state,
      finalAt: anchor.finalAt,
      provedFalseAt: anchor.provedFalseAt,
      voidedAt: anchor.voidedAt,
      tx: log.transactionHash,
    })
  }
  if (hasEvidenceBonds(manifest)) {
    const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi } as const
    for (const log of await readEvents(client, { ...bonds, eventName: 'EvidenceProvedFalse', ...range })) {
      const reading = readings.get(log.args.aepId)
      if (reading) reading.provedFalseAt ??= await blockTime(log.blockNumber)
    }
  }
  return [...readings.values()]
}
