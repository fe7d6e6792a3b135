/** Reads all that concerns one recipient. */
import type { Duty } from '@nexus/actions/duty'
import { findReleasedNotices, isForInstitutions } from '@nexus/governance/legacy/watch/watch'
import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { readSeats } from '@nexus/governance/seats'
import type { WatchConfig } from '@nexus/governance/watch/config'
import type { Contact } from '@nexus/governance/watch/contacts'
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

export async function gatherForContact(snapshot: Snapshot, contact: Contact, page?: string): Promise<Gathered> {
  const { found, readItem, readDuties, readHeldSeats } = startGathering(snapshot)
  const seats = await readHeldSeats()
  const [seat] = contact.account ? seatsOf(seats, contact.account) : seats.filter(one => one.seatId === contact.seat)
  const account = contact.account ?? seat?.owner
  const [duties, news = []] = await Promise.all([
    account ? readDuties(account) : [],
    seat && readItem('the news', () => readSeatNews(snapshot, snapshot.now, { seat: seat.seatId, page }, readItem)),
  ])
  return { ...found, duties, news }
}

/** Without a seat, nobody is reminded to vote: these are the duties that every seat has alike. */
function listShared(lists: readonly Gathered['duties'][]): Gathered['duties'] {
  const keyOf = ({ kind, page, task }: Duty) => JSON.stringify([kind, page, task])
  const [first = [], ...others] = lists
  return first.filter(
    duty =>
      duty.role === 'seat' &&
      !duty.kind.startsWith('nvm.') &&
      others.every(list => list.some(other => keyOf(other) === keyOf(duty))),
  )
}

/** For the settings `seat`, `account` and `rail`, or none of them. */
export async function gatherForAlerts(snapshot: Snapshot, config: WatchConfig): Promise<Gathered> {
  const { found, readItem, readDuties, readHeldSeats } = startGathering(snapshot)
  const seats = isForInstitutions(config) ? await readHeldSeats() : []
  const owners = seats.filter(({ seatId, lapsed }) => (config.seat === undefined ? !lapsed : seatId === config.seat))
  const [ofSeats, ofAccount, news = []] = await Promise.all([
    Promise.all(owners.map(({ owner }) => readDuties(owner, config.seat === undefined))),
    config.account ? readDuties(config.account) : [],
    readItem('the chain', () => findReleasedNotices(snapshot, config, readItem)),
  ])
  const duties = [...(config.seat === undefined ? listShared(ofSeats) : ofSeats.flat()), ...ofAccount]
  return { ...found, duties: [...new Map(duties.map(duty => [duty.id, duty])).values()], news }
}
