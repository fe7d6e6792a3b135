import { withChainErrors } from '@nexus/actions/reading'
import { sendCalls } from '@nexus/actions/send-calls'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Report, ReportFlag, unpackHeader } from '@nexus/kit/report'
import type { PackSource } from '@nexus/payout/reconstruct/store'
import { readEvents } from '@nexus/runtime/events/read'
import { type Client, type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import type { GetCoverErrorCode } from '../actions/get-cover.ts'
import type { Network } from '../connect.ts'
import type { SendErrorCode } from '../errors.ts'
import { requireBoolean, requireNetwork } from '../usage.ts'
import { connectSender, type WriteParameters } from '../write.ts'
import { advanceClock, type SkipErrorCode, skipToFinality } from './clock.ts'
import { readCommitteeVersion, signAnchorCall } from './committee.ts'
import { sealPack } from './seal-pack.ts'
import { resolveSubject, type SubjectParameters } from './subject.ts'

interface ChosenValue {
  /** The index in the feed's unit, such as `'31.5'`. A bigint is the integer on chain, such as `315n`. */
  value: string | number | bigint
  /** The evidence quality level, 1 to 4. Default: 3, or 4 if the cover needs that. */
  eql?: number | undefined
  provisional?: boolean | undefined
  data?: undefined
}

interface MeasuredData {
  /** The content of the feed's data file. The operators' code computes the index, and seals an evidence pack. */
  data: Uint8Array | string
  value?: undefined
  eql?: undefined
  provisional?: undefined
}

export type AnchorReadingParameters = WriteParameters &
  SubjectParameters &
  (ChosenValue | MeasuredData) & {
    /** `false` leaves the reading in its challenge window. */
    finalize?: boolean | undefined
  }

export interface AnchorReadingReturnType {
  aepId: Hex
  feedId: Hex
  from: number
  to: number
  /** The integer on chain. */
  value: bigint
  /** The evidence pack, for `checkPayout`. A chosen `value` has none. */
  packs: PackSource[]
}

export type AnchorReadingErrorCode =
  | SendErrorCode
  | SkipErrorCode
  | GetCoverErrorCode
  | 'other-committee'
  | 'feed-unknown'
  | 'no-index'
  | 'bad-decimal'
  | 'too-many-decimals'

/**
 * Moves the clock to the end of a window, anchors a reading that the committee signs, and moves the clock to its finality. A second
 * reading of a window is a revision.
 * @throws NexusError with an `AnchorReadingErrorCode`
 * @example
 * await anchorReading(client, { manifest, coverId, value: '31.5' })
 * await settleCover(client, { manifest, coverId })
 */
export async function anchorReading(
  client: Client,
  parameters: AnchorReadingParameters,
): Promise<AnchorReadingReturnType> {
  requireNetwork(client, parameters, '{ manifest, coverId, value }')
  requireBoolean('finalize', parameters.finalize)
  requireBoolean('provisional', parameters.provisional)
  if ((parameters.value === undefined) === (parameters.data === undefined))
    throw inputError('usage', 'pass either the `value` of the reading, or the `data` to compute it from')
  const sender = await connectSender(client, parameters)
  const { report, zip } = await createReport(sender.network, parameters)
  const { aepRoot: aepId, feedId, from, to, value } = report
  const call = await signAnchorCall(sender.network, report)
  await advanceClock(client, to)
  await sendCalls(sender, [call])
  if (parameters.finalize !== false) await skipToFinality(client, { manifest: parameters.manifest, aepId })
  return { aepId, feedId, from, to, value, packs: zip ? [{ zip: async id => (id === aepId ? zip : null) }] : [] }
}

async function createReport(
  network: Network,
  parameters: AnchorReadingParameters,
): Promise<{ report: Report; zip?: Uint8Array }> {
  const configVersion = await readCommitteeVersion(network)
  const { feedId, feed, from, to, minEql } = await resolveSubject(network, parameters)
  const anchors = await readAnchors(network, feedId)
  const sequence = (anchors.at(-1)?.sequence ?? 0) + 1
  const revises = anchors.findLast(anchor => anchor.from === from && anchor.to === to)?.aepId ?? null
  if (parameters.data !== undefined) {
    const { timestamp } = await withChainErrors(() => network.client.getBlock())
    return sealPack({
      data: parameters.data,
      feed: requirePublished(feed),
      window: { from, to },
      sequence,
      revises,
      configVersion,
      retrievedAt: Math.max(to, Number(timestamp)),
    })
  }
  const { value, eql = Math.max(3, minEql), provisional } = parameters
  const report = {
    feedId,
    aepRoot: keccak256(stringToHex(`${feedId} ${sequence}`)),
    value: typeof value === 'bigint' ? value : scaleDecimal(`${value}`, requirePublished(feed).decimals),
    from,
    to,
    sequence,
    eql,
    flags: (provisional ? ReportFlag.provisional : 0) | (revises ? ReportFlag.revision : 0),
    receiptsRoot: zeroHash,
    configVersion,
  }
  return { report }
}

function requirePublished(feed: FeedSpec | null): FeedSpec {
  if (feed) return feed
  const message =
    'the feed is not published, so its model and decimals are unknown: pass `value` as a bigint, such as 315n'
  throw inputError('feed-unknown', message)
}

async function readAnchors({ client, manifest }: Network, feedId: Hex) {
  const events = await withChainErrors(() =>
    readEvents(client, {
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepAnchored',
      args: { feedId },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  )
  return events.map(({ args }) => ({ aepId: args.aepId, ...unpackHeader(args.header) }))
}
