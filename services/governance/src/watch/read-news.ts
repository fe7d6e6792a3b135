/** Reads the news for seats. */
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { Finding } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import { type DecisionView, listAnnouncements, listDecisions } from '../decisions.ts'
import { readReplacement } from '../lost-seats.ts'
import { type DecisionDescription, describeDecision, readDecisionDescription } from '../nvm/describe.ts'
import { readQueue, readStanding } from '../nvm/standing.ts'
import { findHearingNotices } from './hearings.ts'
import { announcementNotices, answerNotice, executedNotice, type Reader, replacementNotice } from './news.ts'

type Chain = GovernedNetwork & SmallChainReader

export interface News extends Finding {
  /** The message with the simulated effects. They are costly, so they are read only for a notice that is sent. */
  readInFull?(): Promise<string>
}

/** An executed decision is reported until this long after it would have expired. */
const EXECUTED_SECONDS = 7 * 86_400

const isRecent = ({ state, expiresAt }: Pick<DecisionView, 'state' | 'expiresAt'>, now: number): boolean =>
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

const DECISIONS_PER_STEP = 16

/** From the newest back, until a whole step is old. */
async function listExecuted(chain: Chain, now: number): Promise<Hex[]> {
  const events = await readEvents(chain.client, {
    address: governanceOf(chain.manifest).nvm,
    abi: nexusValidationModuleAbi,
    eventName: 'DecisionExecuted',
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  const ids: Hex[] = []
  while (events.length > 0) {
    const step = await Promise.all(events.splice(-DECISIONS_PER_STEP).map(({ args }) => readStanding(chain, args.id)))
    const recent = step.filter(one => isRecent(one, now))
    if (recent.length === 0) break
    ids.push(...recent.map(({ id }) => id))
  }
  return ids
}

async function listRecent(chain: Chain, now: number, readItem: ReadItem) {
  const [all, { live }, executed] = await Promise.all([
    listDecisions(chain),
    readQueue(chain, now, readItem),
    listExecuted(chain, now),
  ])
  return all.filter(({ id }) => executed.includes(id) || live.some(one => one.id === id))
}

/** The decisions that are open, or were executed lately. */
export const readRecentDecisions = (chain: Chain, now: number, readItem: ReadItem): Promise<DecisionView[]> =>
  readEach(readItem, 'decision', () => listRecent(chain, now, readItem))

export function decisionNews(
  chain: Chain,
  view: DecisionView,
  noticesOf: (decision: DecisionDescription) => Finding[],
): News[] {
  return noticesOf(describeDecision(view, [])).map(notice => ({
    ...notice,
    async readInFull() {
      const full = noticesOf(await readDecisionDescription(chain, view.id))
      return (full.find(({ subject }) => subject === notice.subject) ?? notice).message
    },
  }))
}

export async function readSeatNews(chain: Chain, now: number, reader: Reader, readItem: ReadItem): Promise<News[]> {
  const [decisions, announcements, replacement] = await Promise.all([
    readRecentDecisions(chain, now, readItem),
    readEach(readItem, 'announcement', () => listAnnouncements(chain)),
    readItem('the replacement of seats', () => readReplacement(chain)),
  ])
  const noticesOf = (one: DecisionDescription) => [...answerNotice(one, reader), ...executedNotice(one, reader)]
  return [
    ...decisions.flatMap(view => decisionNews(chain, view, noticesOf)),
    ...announcementNotices(announcements),
    ...(replacement ? [replacementNotice(replacement, reader)] : []),
    ...(await findHearingNotices(chain, reader, readItem, decisions)),
  ]
}
