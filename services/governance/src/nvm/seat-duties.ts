/** Terms that end, holders that are replaced, and transactions that go past the NVM. */

import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { nexusGuardAbi } from '@nexus/chain/abi/NexusGuard'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { isAddressEqual } from 'viem'
import { governanceOf } from '../contracts.ts'
import { listAnnouncements } from '../decisions.ts'
import { asNvmReads, callLines, decodeCalls } from '../decode.ts'
import { warningLines } from '../effects/read.ts'
import { readReplacement } from '../lost-seats.ts'
import type { SeatView } from '../seats.ts'
import { describeAct } from './acts.ts'
import { say } from './messages.ts'
import { openAction } from './propose.ts'
import { completeReplacementAction, keepSeatAction, renewSeatAction } from './seat-actions.ts'
import { isProposed, type Queue } from './standing.ts'

/** A renewal can take 28 days. The holder hears of it first, and the others while there is still time. */
const [OWN_TERM_SECONDS, OTHER_TERM_SECONDS] = [90 * DAY, 45 * DAY]
const PAGE = '#/decisions/seats'

const renew: DutyKind = { name: 'nvm.renewSeat', role: 'seat', action: renewSeatAction }
const keep: DutyKind = { name: 'nvm.keepSeat', role: 'seat', action: keepSeatAction }
const check: DutyKind = { name: 'nvm.checkReplacement', role: 'seat', action: keepSeatAction, hasOwnForm: true }
const complete: DutyKind = { name: 'nvm.completeReplacement', role: 'seat', action: completeReplacementAction }
/** No call stops an announcement. A seat withholds its signature, and can propose a decision against it. */
const announcement: DutyKind = {
  name: 'nvm.checkAnnouncement',
  role: 'seat',
  action: openAction,
  hasOwnForm: true,
  async explain(chain, { id }) {
    const found = await (await listAnnouncements(chain)).findLast(one => id.includes(one.id))?.read()
    const calls = found ? [found.call] : []
    return [...warningLines(calls).map(line => `Warning: ${line}`), ...callLines(calls)]
  },
}
export const seatKinds = [renew, keep, check, complete, announcement]

const CHANGES_TERM = /^NexusValidationModule\.(renew|replace|vacate)Seat$/

export function findTermDuties({ now }: DutyContext, own: SeatView, seats: readonly SeatView[], queue: Queue): Duty[] {
  return seats
    .filter(
      ({ seatId, termEndsAt }) => termEndsAt - now <= (seatId === own.seatId ? OWN_TERM_SECONDS : OTHER_TERM_SECONDS),
    )
    .filter(({ seatId }) => !isProposed(queue, (act, first) => CHANGES_TERM.test(act) && Number(first) === seatId))
    .map(({ seatId, owner, termEndsAt, lapsed }) =>
      toDuty(renew, `${seatId}-${termEndsAt}`, {
        task: say(lapsed ? 'lapsedTask' : 'termTask', {
          seat: seatId,
          owner: { account: owner },
          at: { at: termEndsAt },
        }),
        headline: say('termOn', { owner: { account: owner } }),
        ifSilent: say('termSilent'),
        deadline: lapsed ? null : termEndsAt,
        page: PAGE,
        input: { seat: `${seatId}` },
      }),
    )
}

/** Also for a stand-in and a successor, who hold no seat. */
export async function findReplacementDuties({ chain, account }: DutyContext, own: SeatView | undefined) {
  const replacement = await readReplacement(chain)
  if (!replacement) return []
  const { successor, owner, standIn, from, until, state } = replacement
  const named = { seat: successor.seatId, successor: { account: successor.owner } }
  const subject = `${successor.seatId}-${from}`
  const facts = { page: PAGE, input: {} }
  const waiting = { ...facts, ifSilent: say('keepSeatSilent', { ...named, at: { at: from } }), deadline: from }
  if (own?.seatId === successor.seatId || (standIn && isAddressEqual(standIn, account)))
    return [toDuty(keep, subject, { ...waiting, task: say('keepSeatTask', named), headline: say('keepSeatOn') })]
  if (state === 'ready' && (own || isAddressEqual(successor.owner, account))) {
    const task = say('completeCall', named)
    return [toDuty(complete, subject, { ...facts, task, ifSilent: say('completeSilent'), deadline: until })]
  }
  const task = say('replacementTask', { ...named, owner: { account: owner } })
  return own ? [toDuty(check, subject, { ...waiting, task })] : []
}

export async function findAnnouncementDuties({ chain, now, readItem }: DutyContext): Promise<Duty[]> {
  const { client, manifest } = chain
  const guard = { address: governanceOf(manifest).nvmGuard, abi: nexusGuardAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const announced = await readEvents(client, { ...guard, eventName: 'Announced', fromBlock, strict: true })
  const found = announced
    .filter(({ args }) => now < args.usableUntil)
    .map(({ args: { id, by, to, value, data, usableFrom, usableUntil } }) =>
      readItem(`announcement ${id}`, async () => {
        const [[from], calls] = await Promise.all([
          client.readContract({ ...guard, functionName: 'announcementOf', args: [id] }),
          decodeCalls(asNvmReads(chain), [{ to, value, data }]),
        ])
        if (from !== usableFrom) return undefined // it was used
        return toDuty(announcement, `${id}-${usableFrom}`, {
          task: say('announcementTask', { by: { account: by }, act: describeAct(calls) }),
          ifSilent: say('announcementSilent', { from: { at: usableFrom }, until: { at: usableUntil } }),
          deadline: usableFrom,
          page: '#/decisions',
          input: {},
        })
      }),
    )
  return (await Promise.all(found)).filter(duty => duty !== undefined)
}
