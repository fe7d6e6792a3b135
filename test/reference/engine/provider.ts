/** The provider's side, from the raw log of its sandbox. It imports nothing of the product. */
import { existsSync, readFileSync } from 'node:fs'
import { expect } from 'chai'

export const PROVIDER_LOG = 'provider.jsonl'

const TYPES = {
  premiums: /^(Deposit|Refund|Failed refund reversal)$/,
  payouts: /^(Payout|Failed payout refund)$/,
  fees: / fee$/,
  bank: /^Top up$/,
}

export interface Phone {
  paidCents: number
  gotCents: number
}

/** Totals are cents that came into the wallet. A premium that went back counts as not paid. */
export function readProviderLog(file: string) {
  const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []
  const rows = lines.flatMap((line): { type: string; phone: string; cents: number }[] => JSON.parse(line).add)
  for (const { type } of rows)
    if (!Object.values(TYPES).some(one => one.test(type))) expect.fail(`unknown row: ${type}`)
  const total = (pattern: RegExp, some = rows) =>
    some.reduce((sum, one) => sum + (pattern.test(one.type) ? one.cents : 0), 0)
  const phones = [...Map.groupBy(rows, one => one.phone)]
    .map(([phone, own]): [string, Phone] => [
      phone,
      { paidCents: total(TYPES.premiums, own), gotCents: 0 - total(TYPES.payouts, own) },
    ])
    .filter(([, { paidCents, gotCents }]) => paidCents !== 0 || gotCents !== 0)
  return {
    phones: Object.fromEntries(phones),
    wallet: total(/./),
    premiums: total(TYPES.premiums),
    payouts: total(TYPES.payouts),
    fees: total(TYPES.fees),
    bank: total(TYPES.bank),
  }
}

export function comparePhones(file: string, expected: Readonly<Record<string, Phone>>): void {
  const actual = readProviderLog(file).phones
  const describe = (one?: Phone) => `paid ${one?.paidCents ?? 0}, got ${one?.gotCents ?? 0}`
  for (const phone of Object.keys({ ...actual, ...expected }))
    expect(describe(actual[phone]), `the phone ${phone}`).to.equal(describe(expected[phone]))
}
