/** Reads the news for seats, and the effects that a notice of a vote shows. */
import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import type { Hex } from 'viem'
import type { Network } from '../contracts.ts'
import { type DecisionView, listAnnouncements, listDecisions } from '../decisions.ts'
import { readReplacement } from '../lost-seats.ts'
import { describeDecision, readDecisionDescription } from '../nvm/describe.ts'
import { readProposalDescription } from '../rail/describe.ts'
import { createdProposals, resolveRail } from '../rail/read.ts'
import { findHearingNotices } from './hearings.ts'
import { changeLines, indented } from './lines.ts'
import {
  announcementNotices,
  answerNotice,
  contentLines,
  executedNotice,
  type Reader,
  replacementNotice,
} from './news.ts'

type Chain = Network & SmallChainReader

export interface News extends Finding {
  /** The message with the simulated effects. They are costly, so they are read only for a notice that is sent. */
  readInFull?(): Promise<string>
}

/** An executed decision is reported until this long after it would have expired. */
const EXECUTED_SECONDS = 7 * 86_400

export const isRecent = ({ state, expiresAt }: Pick<DecisionView, 'state' | 'expiresAt'>, now: number): boolean =>
  ['open', 'passed', 'ready'].includes(state) || (state === 'executed' && now < expiresAt + EXECUTED_SECONDS)

async function readEach<Item>(
  readItem: ReadItem,
  kind: string,
  list: () => Promise<readonly { id: Hex; read(): Promise<Item> }[]>,
): Promise<Item[]> {
  const listed = (await readItem(`the list of ${kind}s`, list)) ?? []
  const items = await Promise.all(listed.map(({ id, read }) => readItem(`${kind} ${id}`, read)))
  return items.filter(item => item !== undefined)
}

function decisionNews(chain: Chain, view: DecisionView, reader: Reader): News[] {
  const noticesOf = (decision: Parameters<typeof answerNotice>[0]) => [
    ...answerNotice(decision, reader),
    ...executedNotice(decision, reader),
  ]
  return noticesOf(describeDecision(view, [])).map(notice => ({
    ...notice,
    async readInFull() {
      const full = noticesOf(await readDecisionDescription(chain, view.id))
      return (full.find(({ subject }) => subject === notice.subject) ?? notice).message
    },
  }))
}

export async function readSeatNews(chain: Chain, now: number, reader: Reader, readItem: ReadItem): Promise<News[]> {
  const [all, announcements, replacement] = await Promise.all([
    readEach(readItem, 'decision', () => listDecisions(chain)),
    readEach(readItem, 'announcement', () => listAnnouncements(chain)),
    readItem('the replacement of seats', () => readReplacement(chain)),
  ])
  const decisions = all.filter(one => isRecent(one, now))
  return [
    ...decisions.flatMap(view => decisionNews(chain, view, reader)),
    ...announcementNotices(announcements),
    ...(replacement ? [replacementNotice(replacement)] : []),
    ...(await findHearingNotices(chain, reader, readItem, decisions)),
  ]
}

/** What the decision or the proposal on a page would do. Other pages have no such lines. */
export async function readEffectLines(chain: Chain, page: string, reader: Reader): Promise<string[]> {
  const [, decisionId] = /^#\/decision\/(0x[\da-f]{64})/.exec(page) ?? []
  // Its last line is the link, which a duty has already.
  if (decisionId) return contentLines(await readDecisionDescription(chain, decisionId as Hex), reader).slice(0, -1)
  const [, railId, proposalId] = /^#\/proposal\/(\d+)\/(\w+)/.exec(page) ?? []
  if (!railId || !proposalId) return []
  const rail = await resolveRail(chain, Number(railId))
  const created = (await createdProposals(chain, rail)).find(one => one.proposalId === BigInt(proposalId))
  return created ? changeLines(await readProposalDescription(chain, rail, created)).map(indented) : []
}
