/** Reads all that concerns one recipient. */

import type { Duty } from '@nexus/actions/duty'
import type { CommandLines } from '@nexus/governance/command-lines'
import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { readSeats } from '@nexus/governance/seats'
import { isForSeats, type WatchConfig } from '@nexus/governance/watch/config'
import type { Contact } from '@nexus/governance/watch/contacts'
import { readOwnNews } from '@nexus/governance/watch/own-news'
import { findRailNotices } from '@nexus/governance/watch/rail'
import { type News, readSeatNews } from '@nexus/governance/watch/read-news'
import { failureCodeOf, type ReadItem } from '@nexus/runtime/alerts/watcher'
import { type Address, getAddress } from 'viem'
import { joinBallots } from '../ballots.ts'
import { listDutiesIn } from '../list.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'

export interface Unread {
  item: string
  code: string
  error?: unknown
}

export interface Gathered {
  duties: (Duty & { account: Address })[]
  news: News[]
  unread: Unread[]
}

function startGathering(snapshot: Snapshot) {
  const found: Gathered = { duties: [], news: [], unread: [] }
  const readItem: ReadItem = (item, read) =>
    read().catch(error => {
      found.unread.push({ item, code: failureCodeOf(error), error })
      return undefined
    })
  /** @param isShared for `listShared`, which needs a dispute's own duty, whoever has voted on its ruling */
  async function readDuties(account: Address, isShared = false): Promise<Gathered['duties']> {
    const list = await listDutiesIn(snapshot, account)
    const { duties, unread } = isShared ? list : joinBallots(list)
    found.unread.push(...unread)
    return duties.map(duty => ({ ...duty, account: getAddress(account) }))
  }
  const readHeldSeats = async () =>
    (snapshot.manifest.governance && (await readItem('the seats', () => readSeats(snapshot)))) ?? []
  return { found, readItem, readDuties, readHeldSeats }
}

export async function gatherForContact(
  snapshot: Snapshot,
  contact: Contact,
  commands: CommandLines,
  page?: string,
): Promise<Gathered> {
  const { found, readItem, readDuties, readHeldSeats } = startGathering(snapshot)
  const seats = await readHeldSeats()
  const [seat] = contact.account ? seatsOf(seats, contact.account) : seats.filter(one => one.seatId === contact.seat)
  const account = contact.account ?? seat?.owner
  const [duties, news = []] = await Promise.all([
    account ? readDuties(account) : [],
    seat &&
      readItem('the news', () => readSeatNews(snapshot, snapshot.now, { seat: seat.seatId, page, commands }, readItem)),
  ])
  return { ...found, duties, news }
}

/** The duties of the NVM that any one seat can do for all. Its others are each seat's own, such as a vote. */
const SHARED_OF_NVM = ['nvm.consent', 'nvm.consentToRecovery', 'nvm.appeal', 'nvm.followAppeal', 'nvm.listPool']

/** Without a seat, nobody is reminded to vote: these are the duties that every seat has alike. */
function listShared(lists: readonly Gathered['duties'][]): Gathered['duties'] {
  const keyOf = ({ kind, page, task }: Duty) => JSON.stringify([kind, page, task])
  const [first = [], ...others] = lists
  return first.filter(
    duty =>
      duty.role === 'seat' &&
      (!duty.kind.startsWith('nvm.') || SHARED_OF_NVM.includes(duty.kind)) &&
      others.every(list => list.some(other => keyOf(other) === keyOf(duty))),
  )
}

/** For the settings `seat`, `account` and `rail`, or none of them. */
export async function gatherForAlerts(
  snapshot: Snapshot,
  config: WatchConfig,
  commands: CommandLines,
): Promise<Gathered> {
  const { found, readItem, readDuties, readHeldSeats } = startGathering(snapshot)
  const { seat, account, rail, page } = config

  /** A seat whose term is over has few duties of its own, and still hears of those that the others share. */
  async function readSeatDuties(): Promise<Gathered['duties']> {
    const seats = await readHeldSeats()
    const own = seats.find(({ seatId }) => seatId === seat)
    const sharing = own && !own.lapsed ? [] : seats.filter(({ lapsed }) => !lapsed)
    const [duties, lists] = await Promise.all([
      own ? readDuties(own.owner) : [],
      Promise.all(sharing.map(({ owner }) => readDuties(owner, true))),
    ])
    return [...listShared(lists), ...duties]
  }
  const readNews = async (read: typeof readSeatNews) =>
    (await readItem('the news', () => read(snapshot, snapshot.now, { seat, page, commands }, readItem))) ?? []

  const [duties, news] = await Promise.all([
    Promise.all([isForSeats(config) ? readSeatDuties() : [], account ? readDuties(account) : []]),
    Promise.all([
      ...(isForSeats(config) ? [readNews(readSeatNews), readNews(readOwnNews)] : []),
      rail ? readItem(`rail ${rail}`, () => findRailNotices(snapshot, rail, commands, readItem)) : [],
    ]),
  ])
  return {
    ...found,
    duties: [...new Map(duties.flat().map(duty => [duty.id, duty])).values()],
    news: news.flatMap(some => some ?? []),
  }
}
