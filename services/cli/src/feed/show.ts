import { type Round, readFeedContract } from '@nexus/cover/onchain/feed-contract'
import { describeCountingDown, describeOtherLengths, isRepeating } from '@nexus/cover/onchain/feeds/weaknesses'
import { describeTolerance, TOLERANCE_MEANING } from '@nexus/evidence/scope/feeds/tolerance'
import { describeWindowLimits } from '@nexus/evidence/scope/feeds/window-limits'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import type { Address } from 'viem'
import { optional, required, withDefault } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { describeReplacing } from './replacing.ts'
import { readStatedFeeds } from './stated.ts'

export const show = query({
  description: 'Show what such a contract answers now: the latest final value, and earlier ones',
  example: '--address 0x5fbdb2315678afecb367f032d93f642f64180aa3',
  options: {
    address: required('address', 'the contract, as `nexus feed open` printed it', parseAddress),
    rounds: withDefault(optional('n', 'how many earlier values to show', parseRounds), '10'),
  },
  read: ({ address, rounds, manifest }, network) => readFeedDocument(network, address, rounds, manifest),
  json: ({ document }) => document,
  text: feedText,
})

function parseRounds(text: string): number {
  if (/^\d{1,4}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid --rounds "${text}": expected a whole number up to 9999`)
}

/** The document has at most `maxRounds` of the `earlierCount` rounds before the latest. */
async function readFeedDocument(
  network: CommandNetwork,
  address: Address,
  maxRounds: number,
  manifestFile: string | undefined,
) {
  const [{ recorded, recordedCount, ...feed }, stated] = await Promise.all([
    readFeedContract(network, address, maxRounds + 1),
    readStatedFeeds(network, manifestFile),
  ])
  const tolerances = stated.find(({ feedId }) => feedId === feed.feedId)?.tolerances
  // Each operator has agreed to its own. They differ until all have taken a change.
  const tolerance = tolerances?.map(one => describeTolerance(one, feed.unit)).join(', or for some operators ') ?? null
  // One replacement mends both.
  const weaknesses = [describeOtherLengths(feed, stated), describeCountingDown(feed)].filter(risk => risk !== null)
  const earlier = recorded.filter(({ roundId }) => roundId !== feed.latest?.roundId)
  return {
    document: {
      ...feed,
      repeats: isRepeating(feed, stated),
      warning: weaknesses[0] ? `${weaknesses.join('. Also, ')}. ${describeReplacing(feed, stated)}` : null,
      tolerance,
      recordedRounds: recordedCount,
      earlier: earlier.slice(0, maxRounds),
    },
    earlierCount: Math.max(earlier.length, recordedCount - (recorded.length - earlier.length)),
  }
}

const packRows = (round: Round | null): Row[] => (round?.aepId ? [['', `evidence pack ${round.aepId}`]] : [])

function feedText({ document, earlierCount }: Awaited<ReturnType<typeof readFeedDocument>>): string {
  const { name, address, feedId, unit, latest, whyNone, waiting, earlier, maxAgeSeconds, tolerance } = document
  const roundText = ({ roundId, value, from, to }: Round) =>
    `${value}${unit ? ` ${unit}` : ''}, ${from} to ${to} (round ${roundId})`
  const lines: Row[] = [
    ['feed', feedId],
    ['latest', latest ? roundText(latest) : `none: ${whyNone}`],
    ...packRows(latest),
  ]
  if (waiting) lines.push(['not final yet', `${roundText(waiting)}: ${waiting.state}, final from ${waiting.finalFrom}`])
  lines.push(...packRows(waiting))
  lines.push(...listed('earlier', earlier.length === 0 ? ['none recorded'] : earlier.map(roundText)))
  if (earlierCount > earlier.length)
    lines.push(['', `and ${earlierCount - earlier.length} more: add --rounds ${earlierCount}`])
  const length = document.windowLimits ? describeWindowLimits(document.windowLimits) : 'any length'
  lines.push([
    'window',
    document.repeats ? `${length}; operators sign only the feed's periods` : `${length}, whenever it starts`,
  ])
  lines.push(['max age', `${maxAgeSeconds / DAY} days after the end of the measured window`])
  lines.push([
    'tolerance',
    tolerance ? `${tolerance}. ${TOLERANCE_MEANING}` : 'unknown: no operator that answers lists it as a repeating feed',
  ])
  if (document.warning) lines.push(['warning', document.warning])
  return rows(`${name}, read at ${address}`, lines)
}
