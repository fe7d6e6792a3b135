import { inputError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { type Address, type Hex, keccak256 } from 'viem'
import type { Limits, Settings } from './config.ts'

export const budgetMigration = `
  CREATE TABLE bookings (
    day INTEGER NOT NULL, budget TEXT NOT NULL, account TEXT NOT NULL, data_hash TEXT NOT NULL, gas INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX bookings_budget ON bookings (day, budget, gas);
  CREATE INDEX bookings_account ON bookings (day, account);
  CREATE INDEX bookings_data ON bookings (data_hash);
`

export const budgetNames = ['members', 'strangers', 'stops'] as const
export type BudgetName = (typeof budgetNames)[number] | 'votes'

/** The budgets of a gas payer. Only one that pays for votes has a budget for them. */
export const listBudgets = ({ railFactories }: Pick<Settings['chain'], 'railFactories'>): readonly BudgetName[] =>
  railFactories?.length ? [...budgetNames, 'votes'] : budgetNames

/** A vote is booked under this prefix and its governor. The table stays as it is, so an earlier release can still open it. */
const VOTES_OF = 'votes of '

export interface VotersRail {
  governor: Address
  /** The number of rails that share the budget `votes`, with this one. */
  railCount: number
}

export interface Booking {
  account: Address
  data: Hex
  /** The gas limit of its transaction. What the transaction does not use is not given back. */
  gas: number
  /** The first one that has enough left pays. */
  budgets: readonly BudgetName[]
  /** The rail whose share of the budget `votes` pays. */
  rail?: VotersRail | null
}

/** The gas that was promised, by day. INV-KEY-5. @param scale converts a limit to the chain's gas schedule */
export function openBudget(store: Store, clock: Clock, limits: Limits, scale = (gas: number) => gas) {
  const today = () => Math.floor(clock.nowMs() / DAY_MS)
  const booked = (column: 'budget' | 'account', value: string) =>
    store.get<{ gas: number }>(`SELECT total(gas) AS gas FROM bookings WHERE day = ? AND ${column} = ?`, today(), value)
      ?.gas ?? 0
  const bookedByRails = () =>
    store.all<{ budget: string; gas: number }>(
      'SELECT budget, total(gas) AS gas FROM bookings WHERE day = ? AND budget GLOB ? GROUP BY budget',
      today(),
      `${VOTES_OF}*`,
    )
  const used = (budget: BudgetName) =>
    budget === 'votes' ? bookedByRails().reduce((sum, { gas }) => sum + gas, 0) : booked('budget', budget)
  const left = (budget: BudgetName) => scale(limits[`${budget}PerDay`]) - used(budget)
  const usedByRail = (rail: string) => booked('budget', `${VOTES_OF}${rail}`)
  const leftOfRail = (rail: string) => scale(limits.railPerDay) - usedByRail(rail)

  /** As of the last vote. */
  let railCount = 1
  /** INV-KEY-6: half of the reserve is held for the rails in equal parts, so no number of rails can use up another's part. */
  const heldPerRail = () => Math.floor(scale(Math.min(limits.railPerDay, limits.votesPerDay / 2 / railCount)))
  function leftToShare(): number {
    const held = heldPerRail()
    const beyondHeld = bookedByRails().reduce((sum, { gas }) => sum + Math.max(0, gas - held), 0)
    return Math.max(0, scale(limits.votesPerDay) - railCount * held - beyondHeld)
  }
  function fitsRail({ governor }: VotersRail, gas: number): boolean {
    const leftOfHeld = Math.max(0, heldPerRail() - usedByRail(governor))
    return gas <= leftOfRail(governor) && gas <= leftOfHeld + leftToShare()
  }

  return {
    left,
    leftOfRail,

    /** What is left of `votes` for the rails that have used up the part that is held for them. */
    leftToShare,

    /** The governors of the rails that have booked votes today. */
    listRails: (): string[] => bookedByRails().map(({ budget }) => budget.slice(VOTES_OF.length)),

    /** @throws NexusError `order-too-large`, `account-limit`, `budget-used` */
    book({ account, data, gas, budgets, rail }: Booking): BudgetName {
      if (gas > scale(limits.order))
        throw inputError('order-too-large', `the order needs ${gas} gas, and ${scale(limits.order)} are paid at most`)
      const hasRoom = booked('account', account) + gas <= scale(limits.accountPerDay)
      if (rail) railCount = rail.railCount
      const hasRailRoom = rail ? fitsRail(rail, gas) : false
      const budget = budgets.find(
        one => (hasRoom || one === 'stops') && (one !== 'votes' || hasRailRoom) && gas <= left(one),
      )
      if (!budget)
        throw hasRoom
          ? inputError('budget-used', "today's gas is used up: try again tomorrow, or send the order with a wallet")
          : inputError('account-limit', `${account} has used its gas for today: send the order with a wallet`)
      const name = budget === 'votes' ? `${VOTES_OF}${rail?.governor}` : budget
      store.run('INSERT INTO bookings VALUES (?, ?, ?, ?, ?)', today(), name, account, keccak256(data), gas)
      return budget
    },

    /** Of the newest booking of an order. */
    gasOf: (data: Hex): number | undefined =>
      store.get<{ gas: number }>('SELECT gas FROM bookings WHERE data_hash = ? ORDER BY rowid DESC', keccak256(data))
        ?.gas,
  }
}
export type Budget = ReturnType<typeof openBudget>
