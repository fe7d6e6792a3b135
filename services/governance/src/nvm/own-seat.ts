/** The seat for which an account acts: as its owner by a transaction, or as its key by a signature. */
import type { ActionContext } from '@nexus/actions/action'
import { refusal } from '@nexus/kit/refusal'
import { type Address, isAddressEqual } from 'viem'
import type { DecisionView } from '../decisions.ts'
import { readSeats, type SeatView } from '../seats.ts'
import { type Constraints, isFutile, isMoot, restedVotesNeeded } from './constraints.ts'
import type { SeatHolder } from './holder.ts'
import { say } from './messages.ts'

/** The seats for which an account votes, as their owner or their signer. */
export const seatsOf = (seats: readonly SeatView[], account: Address): SeatView[] =>
  seats.filter(
    ({ owner, key }) => isAddressEqual(owner, account) || ('address' in key && isAddressEqual(key.address, account)),
  )

export interface OwnSeat {
  seat: SeatView
  /** Null for the owner, who needs no signature. */
  holder: SeatHolder | null
}

/** A command names its seat, whose key can be a file or a device. Forms and programs act for the seat of their account. */
export interface SeatContext extends ActionContext {
  ownSeat?: OwnSeat
}

/** @throws Refusal `seat-lapsed` */
export function requireInTerm({ lapsed, seatId, termEndsAt }: SeatView): void {
  if (lapsed) throw refusal('seat-lapsed', say('termOver', { seat: seatId, at: { at: termEndsAt } }), { seatId })
}

/** Signs with the account that acts. Its refusal comes only when a signature is needed. */
export const toHolder = ({ account, signer }: ActionContext, { seatId, owner, key }: SeatView): SeatHolder => ({
  by: { kind: 'account', address: account },
  async sign(_, typedData) {
    if (signer && typedData && key.kind !== 'contract') return signer.signTypedData(typedData)
    throw refusal('no-key', say('cannotSign', { seat: seatId, owner: { account: owner } }), { seatId })
  },
})

/** Its term may be over. @throws Refusal `no-seat` */
export async function findOwnSeat(context: SeatContext): Promise<OwnSeat> {
  if (context.ownSeat) return context.ownSeat
  const { chain, account } = context
  const [seat] = chain.manifest.governance ? seatsOf(await readSeats(chain), account) : []
  if (!seat) throw refusal('no-seat', say('noSeat'), { account })
  if (isAddressEqual(seat.owner, account)) return { seat, holder: null }
  const holder = toHolder(context, seat)
  return { seat, holder: seat.key.kind === 'contract' ? { ...holder, by: seat.key } : holder }
}

/** @throws Refusal `no-seat`, `seat-lapsed` */
export async function requireOwnSeat(context: ActionContext): Promise<OwnSeat> {
  const own = await findOwnSeat(context)
  requireInTerm(own.seat)
  return own
}

/** Whether a decision still waits for the vote of a seat. */
export function awaitsSeat(
  decision: Pick<DecisionView, 'state' | 'tally'> & Partial<Pick<DecisionView, 'rule'>> & Constraints,
  { seatId, lapsed }: SeatView,
): boolean {
  const { state, tally, rule } = decision
  const isOver = rule ? isFutile({ ...decision, rule, readyAt: null }) : isMoot(decision)
  const needsVotes = (state === 'open' && !isOver) || restedVotesNeeded(decision, tally.yes) > 0
  return needsVotes && !lapsed && !Object.values(tally).flat().includes(seatId)
}
