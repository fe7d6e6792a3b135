/** The smallest and the largest payment that a provider makes. Amounts are in the currency's smallest unit. */

import { WAD } from '@nexus/kit/bigint'
import { scaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { currencyDecimals } from '../../formats/currency.ts'
import { isBank, paysVouchers, type Template } from '../../formats/template.ts'
import type { StatedLimits } from '../../transfers/connections/provider.ts'

export interface PayoutLimits {
  /** 0 if there is none. */
  minAmount: bigint
  maxAmount: bigint | undefined
}

/** Takes the strictest of a template's limits and those that the provider states. It rounds them inwards to whole units, which every phone company takes. */
export function toLimits(template: Template, stated: readonly StatedLimits[] = []): PayoutLimits {
  const unit = 10n ** BigInt(currencyDecimals(template.currency))
  const all: StatedLimits[] = [isBank(template) ? { maxAmount: template.maxAmount } : template.file, ...stated]
  const ascending = (field: keyof StatedLimits) =>
    all.flatMap(({ [field]: text }) => (text === undefined ? [] : scaleDecimal(text, 18))).sort((a, b) => Number(a - b))
  const min = ascending('minAmount').at(-1) ?? 0n
  const [max] = ascending('maxAmount')
  return { minAmount: ((min + WAD - 1n) / WAD) * unit, maxAmount: max && (max / WAD) * unit }
}

/** Tells the officers' side the limits of the book's provider, in place of earlier ones. */
export function recordLimits(store: Store, provider: string, { minAmount, maxAmount }: PayoutLimits): void {
  store.atomically(() => {
    store.run('DELETE FROM provider_limits')
    store.run(
      'INSERT INTO provider_limits (provider, minAmount, maxAmount) VALUES (?, ?, ?)',
      provider.toLowerCase(),
      `${minAmount}`,
      maxAmount?.toString() ?? null,
    )
  })
}

function findRecorded(store: Store, provider?: string): PayoutLimits | undefined {
  const row = store.get<{ provider: string; minAmount: string; maxAmount: string | null }>(
    'SELECT * FROM provider_limits',
  )
  if (!row || (provider && row.provider !== provider.toLowerCase())) return undefined
  return { minAmount: BigInt(row.minAmount), maxAmount: row.maxAmount === null ? undefined : BigInt(row.maxAmount) }
}

/** The minimum of the book's provider. It is 0 if none is recorded, or if another provider is named. */
export const findMinAmount = (store: Store, provider?: string): bigint => findRecorded(store, provider)?.minAmount ?? 0n

/** The limits within which officers order. A cash voucher has its own amount. */
export function findLimits(store: Store | undefined, provider: string, template: Template): PayoutLimits {
  if (paysVouchers(template)) return { minAmount: 0n, maxAmount: undefined }
  return (store && findRecorded(store, provider)) ?? toLimits(template)
}
