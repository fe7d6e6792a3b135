/** Reads the news that only a watcher's own `alerts` get: steps on the network that need not be the reader's duty. */
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { GovernedNetwork } from '../contracts.ts'
import { shortId } from '../decision.ts'
import { listOpenHearings, viewHearing } from '../grievance/hearing.ts'
import type { DecisionDescription } from '../nvm/describe.ts'
import { listRails } from '../rail/list.ts'
import { contentLines, type Reader } from './news.ts'
import { findRecoveryNotices } from './rail.ts'
import { decisionNews, type News, readRecentDecisions } from './read-news.ts'

type Chain = GovernedNetwork & SmallChainReader

/** The reminder comes when this part of a decision's delay is left. */
const LAST_PART = 1 / 4

/** Tells of a decision that only vetoes can still stop, also to a reader who has no veto left. */
function passedNotice(decision: DecisionDescription, now: number, reader: Reader): Finding[] {
  const { decisionId, rule, next } = decision
  if (!next || next.kind === 'vote' || next.vetoesToKill === null) return []
  const isWaiting = next.kind === 'wait'
  const isLate = isWaiting && next.endsAt - now < rule.delaySeconds * LAST_PART
  const when = isWaiting ? `from ${formatUtcSeconds(next.endsAt)}` : 'now'
  const first = `${isLate ? 'Last reminder: ' : ''}Decision ${shortId(decisionId)} has enough yes votes and can be carried out ${when}. Vetoes that would stop it: ${next.vetoesToKill}.`
  const message = [first, ...contentLines(decision, reader)].join('\n')
  return [{ kind: isLate ? 'veto-soon' : 'veto', subject: decisionId, message }]
}

/** A lie pays if nobody has the votes counted, so each step of a hearing after its draw is a notice. */
async function findHearingSteps(chain: Chain, readItem: ReadItem): Promise<Finding[]> {
  const open = (await readItem('the list of hearings', () => listOpenHearings(chain))) ?? []
  const hearings = await Promise.all(open.map(id => readItem(`the hearing on ${id}`, () => viewHearing(chain, id))))
  return hearings.flatMap(hearing => {
    if (hearing?.state !== 'sitting') return []
    const { aepId, isCountDue, next } = hearing
    const subject = `${aepId} ${isCountDue ? 'count' : 'sitting'}`
    return { kind: 'hearing', subject, message: `Hearing on evidence pack ${aepId}: ${next}` }
  })
}

export async function readOwnNews(chain: Chain, now: number, reader: Reader, readItem: ReadItem): Promise<News[]> {
  const [decisions, steps, rails = []] = await Promise.all([
    readRecentDecisions(chain, now, readItem),
    findHearingSteps(chain, readItem),
    readItem('the rails', () => listRails(chain)),
  ])
  const recoveries = await Promise.all(rails.map(rail => findRecoveryNotices(chain, rail, reader.commands, readItem)))
  return [
    ...decisions.flatMap(view => decisionNews(chain, view, decision => passedNotice(decision, now, reader))),
    ...steps,
    ...recoveries.flat(),
  ]
}
