import type { Duty, DutyArea } from '@nexus/actions/duty'
import { NexusError } from '@nexus/kit/errors'
import { type Message, messageText } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { explainFailure } from '@nexus/runtime/rpc/failures'
import { type Address, getAddress } from 'viem'
import { listAreas } from './areas.ts'
import { findInGenerations } from './generations.ts'
import { type Snapshot, takeSnapshot } from './snapshot/snapshot.ts'

/** Something that could not be read, and may hide a duty. */
export interface UnreadItem {
  area: Message
  item: string
  /** Only the code: an error's text can hold an endpoint's key. */
  code: string
}

export interface DutyList {
  /** The earliest deadline first. */
  duties: Duty[]
  /** Nothing waits only if this is empty too. */
  unread: UnreadItem[]
  /** The time of the block that was read. */
  now: number
}

export const byDeadline = (a: Duty, b: Duty) =>
  (a.deadline ?? Number.MAX_SAFE_INTEGER) - (b.deadline ?? Number.MAX_SAFE_INTEGER) || a.id.localeCompare(b.id)

/** A proposed ruling is listed twice: as the dispute's duty, and as a ballot. `joinBallots` makes the list that people see. */
export const listDuties = async (chain: ChainReader, account: Address, wantedId?: string): Promise<DutyList> =>
  listDutiesIn(await takeSnapshot(chain), account, wantedId)

/** Lists that are read from one snapshot at the same time share their requests. */
export async function listDutiesIn({ now, ...chain }: Snapshot, holder: Address, wantedId?: string): Promise<DutyList> {
  const account = getAddress(holder)
  const unread: UnreadItem[] = []
  async function readArea(area: DutyArea): Promise<Duty[]> {
    const { title } = area
    async function readItem<T>(item: string, read: () => Promise<T>): Promise<T | undefined> {
      try {
        return await read()
      } catch (error) {
        const known = explainFailure(error)
        unread.push({ area: title, item, code: known instanceof NexusError ? known.code : 'unexpected' })
        return undefined
      }
    }
    return (
      (await readItem(messageText(title), () =>
        findInGenerations(area, { chain, account, now, readItem, wantedId }),
      )) ?? []
    )
  }
  const found = await Promise.all(listAreas(chain.manifest).map(readArea))
  return { duties: found.flat().sort(byDeadline), unread, now }
}
