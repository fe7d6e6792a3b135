import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { AnchorState } from '@nexus/chain/states'
import { readFeed } from '@nexus/cover/onchain/pools/describe-offer'
import type { FeedSpec } from '@nexus/kit/feed'
import { ReportFlag, unpackHeader } from '@nexus/kit/report'
import { parseUtcSeconds } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'
import { blocksOf } from '../report/blocks.ts'
import type { Blocks, Chain } from '../report/facts.ts'

/** An anchored report, as it stood at one block. Times are unix seconds. */
export interface Reading {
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
  tx: Hex
}

/** All blocks since the deployment. @param to a UTC date or time, exclusive. Default: up to the newest block */
export const findBlocksBefore = (chain: Chain, to: string | undefined): Promise<Blocks> =>
  blocksOf(chain, 0, to === undefined ? Number.POSITIVE_INFINITY : parseUtcSeconds(to))

/** Replays the registry's events, so that a past block needs no archive node. */
export async function listReadings(chain: Chain, { last }: Blocks): Promise<Reading[]> {
  const { client, manifest } = chain
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), toBlock: last.number, strict: true } as const
  const blockTime = blockTimes(chain)
  const feeds = new Map<Hex, FeedSpec | null>()
  const readings = new Map<Hex, Reading>()
  for (const log of await readEvents(client, { address: manifest.registry, abi: evidenceRegistryAbi, ...range })) {
    if (log.eventName === 'AepAnchored') {
      const { aepId, feedId, header, finalAt } = log.args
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
        state: finalAt <= last.timestamp ? 'final' : 'anchored',
        finalAt,
        provedFalseAt: null,
        tx: log.transactionHash,
      })
    }
    const reading = log.args && 'aepId' in log.args && readings.get(log.args.aepId)
    if (!reading) continue
    if (log.eventName === 'AepDisputed' || log.eventName === 'DisputeExtended') {
      reading.finalAt = log.args.upheldAt
      reading.state = reading.finalAt <= last.timestamp ? 'upheld' : 'disputed'
    } else if (log.eventName === 'AepUpheld') {
      reading.finalAt = await blockTime(log.blockNumber)
      reading.state = 'upheld'
    } else if (log.eventName === 'AepVoided') reading.state = 'void'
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
