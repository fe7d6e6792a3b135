import type { Frame } from '@nexus/runtime/service/frame'
import { recordLimits, toLimits } from '../policies/local-currency/minimum.ts'
import { readConnection } from '../transfers/connections/connection.ts'
import { readStatedLimits } from '../transfers/limits.ts'
import type { Parts } from './parts.ts'

const ASK_MS = 6 * 3_600_000

/**
 * Asks the provider which amounts it pays, and notes them in the book for the officers.
 * @returns the minimum, or undefined until the provider has answered. Others can write the book, so the bridge does not read it there
 */
export function followLimits(
  repeat: Frame['repeat'],
  { config, store, provider, template }: Parts,
): () => bigint | undefined {
  const { connection } = config.payments
  let minAmount: bigint | undefined
  repeat('limits', config.chain.pollMs, async () => {
    const stated = connection === undefined ? [] : await readStatedLimits(readConnection(connection), template.currency)
    const limits = toLimits(template, stated)
    recordLimits(store, provider, limits)
    minAmount = limits.minAmount
    return ASK_MS
  })
  return () => minAmount
}
