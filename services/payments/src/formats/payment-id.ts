import { hash } from 'node:crypto'
import { canonicalJson } from '@nexus/kit/canonical'

/** One ID for ever: the same row of the same payout has it in every ledger. The letter keeps spreadsheets from reading it as a number. */
export function paymentId(
  purpose: string,
  { person, to, bank, amount }: { person: string; to: string; bank: string; amount: bigint },
  replaces: string | null,
): string {
  const content = canonicalJson([purpose, person, to, bank, `${amount}`, replaces])
  return `N${hash('sha256', content).slice(0, 19).toUpperCase()}`
}
