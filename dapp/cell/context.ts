import { inputError } from '@nexus/kit/errors'
import type { Breach } from '@nexus/payments/transfers/cash/log'
import type { VoucherBook } from '@nexus/payments/transfers/cash/phone'
import { createContext, useContext } from 'react'
import type { Stored } from './storage.ts'
import type { Words } from './words.ts'

export interface Cell extends Words {
  phone: Stored
  /** Resolves once the change is stored. */
  change<T>(work: (phone: Stored) => T): Promise<T>
  /** Runs what the cashier asked for, and shows why it failed. A second tap meanwhile is ignored. */
  attempt(work: () => Promise<unknown>): void
}

export const CellContext = createContext<Cell | null>(null)

export function useCell(): Cell {
  const cell = useContext(CellContext)
  if (!cell) throw new Error('useCell is called outside the app')
  return cell
}

/** A change of one list, which fails if the rules forbid it. */
export const inBook =
  (id: string, work: (book: VoucherBook) => Breach | null) =>
  ({ books }: Stored): void => {
    const book = books.find(one => one.id === id)
    const breach = book ? work(book) : 'unknown-code'
    if (breach !== null) throw inputError(breach, breach)
  }
