import type { Store } from '@nexus/runtime/database/sqlite'
import { changePolicy, getPolicy, type Policy } from './policies.ts'
import type { Sale, SaleState } from './premiums/sale-types.ts'
import type { Reason } from './reasons.ts'

const PENDING: Partial<Record<SaleState, Reason>> = {
  new: 'waiting',
  asked: 'awaiting-pin',
  paid: 'buying',
  buying: 'buying',
}

export const isPending = ({ state }: Sale): boolean => state in PENDING

/** Also if the sale has become unclear since. */
export const isBought = ({ state, boughtMs }: Pick<Sale, 'state' | 'boughtMs'>): boolean =>
  state === 'covered' || typeof boughtMs === 'number'

export const boughtAmount = (sales: readonly Sale[]): bigint =>
  sales.filter(isBought).reduce((sum, sale) => sum + sale.sumAmount, 0n)

/** We cannot tell whether its cover was bought. */
export const isDoubtful = (sale: Sale): boolean =>
  (sale.state === 'unclear' || sale.state === 'closed') && !isBought(sale) && !sale.cause

/** It is a cover, or may become one. */
export const isLive = (sale: Sale): boolean => isBought(sale) || isPending(sale) || isDoubtful(sale)

function deriveStatus({ wantedAmount }: Policy, sales: readonly Sale[]): Pick<Policy, 'status' | 'reason'> {
  if (sales.some(isBought)) return { status: 'insured', reason: '' }
  if (sales.some(isDoubtful)) return { status: 'unclear', reason: 'unclear' }
  const pending = sales.map(({ state }) => PENDING[state]).find(Boolean)
  if (pending) return { status: 'pending', reason: pending }
  const cause = sales.at(-1)?.cause
  if (wantedAmount === 0n) return { status: 'cancelled', reason: cause === 'replaced' ? cause : 'cancelled' }
  return { status: 'not-insured', reason: cause || 'not-bought' }
}

/** Sets a policy's sum and status from all of its sales, oldest first. */
export function updateStatus(store: Store, number: string, sales: readonly Sale[], atMs: number): void {
  const policy = getPolicy(store, number)
  if (!policy) return
  const { status, reason } = deriveStatus(policy, sales)
  const sumAmount = boughtAmount(sales)
  changePolicy(store, number, {
    status,
    reason,
    sumAmount,
    statusMs: status === policy.status ? policy.statusMs : atMs,
  })
}
