/** People know a reading by its value and its index, and not by its hash. */
import type { Duty, DutyContext } from '@nexus/actions/duty'
import { nameValue, replaceValues } from '@nexus/actions/names'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { deriveReason, findClaimedValue } from '@nexus/evidence/relayer/disputes/reason'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { messageText } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import { readPack } from '../covers.ts'
import { eventsNamed, readDisputeLog } from '../log.ts'
import { say } from '../messages.ts'
import { describePayout, listPayoutsAtStake } from '../payouts.ts'

async function readName(chain: ChainReader, aepId: Hex) {
  const [feedId, { value }] = await readPack(chain, aepId)
  const feed = await readFeed(chain, feedId)
  if (!feed) return undefined
  // Few accounts have such a duty, so pages load the names of indexes only for them.
  const { nameIndex } = await import('@nexus/cover/wording/index-name')
  const index = nameValue(nameIndex(feed, 'en', true), feedId)
  const name = say('readingOf', { value: unscaleDecimal(value, feed.decimals), index })
  return { name, reading: { aepId, feedId, value: `${value}` } }
}

/** Names the reading in the headlines. The tasks keep its ID, which commands take. So does a reading whose feed nobody has published. */
export async function nameReading({ chain, readItem }: DutyContext, aepId: Hex, duties: Duty[]): Promise<Duty[]> {
  const found = duties.length > 0 && (await readItem(`the feed of ${aepId}`, () => readName(chain, aepId)))
  if (!found) return duties
  return duties.map(duty => ({
    ...duty,
    reading: found.reading,
    headline: replaceValues(duty.headline ?? duty.task, value => (value === aepId ? found.name : undefined)),
  }))
}

/** What holders would get on the value that the objector names. A relayer's reason is only a hash, and finding its value takes up to a second. */
export async function explainClaim(chain: ChainReader, { reading, untrusted }: Duty): Promise<string[]> {
  if (!reading) return []
  const { aepId, feedId } = reading
  const [log, feed, [, { value, eql }]] = await Promise.all([
    readDisputeLog(chain),
    readFeed(chain, feedId),
    readPack(chain, aepId),
  ])
  const hash = eventsNamed(log, 'AepDisputed').find(({ args }) => args.aepId === aepId)?.args.reasonHash
  if (!hash || !feed) return []
  const signed = { value, eql, decimals: feed.decimals }
  const claim = untrusted ? findClaimedValue(untrusted, signed) : (await deriveReason(hash, signed))?.value
  if (claim === undefined) return []
  const payout = describePayout(await listPayoutsAtStake(chain, aepId), claim)
  const claimed = unscaleDecimal(claim, feed.decimals)
  return [`The objector claims ${claimed}, which nobody has checked. ${messageText(payout)}`]
}
