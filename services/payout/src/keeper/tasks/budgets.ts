import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'

export type Budgets = ReturnType<typeof openBudgets>

/**
 * Daily gas budgets as token buckets: each holds the gas of one day, and refills evenly by the chain's clock.
 * @param perDayOf the size of a budget
 */
export function openBudgets(store: Store, perDayOf: (name: string) => number) {
  function usedGas(name: string, nowSeconds: number): number {
    const row = store.get<{ used_gas: number; at: number }>('SELECT * FROM gas_budgets WHERE name = ?', name)
    return row ? Math.max(0, row.used_gas - (perDayOf(name) * Math.max(0, nowSeconds - row.at)) / DAY) : 0
  }
  return {
    perDayOf,
    /** Seconds until the budget has this much gas; 0 if it has now. */
    secondsUntil(name: string, gas: number, nowSeconds: number): number {
      const lacking = usedGas(name, nowSeconds) + gas - perDayOf(name)
      return lacking <= 0 ? 0 : Math.ceil((lacking * DAY) / perDayOf(name))
    },
    charge: (name: string, gas: number, nowSeconds: number): void =>
      void store.run(
        'INSERT OR REPLACE INTO gas_budgets VALUES (?, ?, ?)',
        name,
        usedGas(name, nowSeconds) + gas,
        nowSeconds,
      ),
  }
}
