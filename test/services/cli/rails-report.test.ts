import { expect } from 'chai'
import { toHex } from 'viem'
import type { CoverFact, MoneyFact, MoneyKind } from '../../../services/payout/src/report/facts.ts'
import { compareRails, type RailFact } from '../../../services/payout/src/report/rails.ts'

const at = (n: number) => toHex(n, { size: 20 })
const usd = { address: at(90), symbol: 'USD', decimals: 0 }
const eur = { address: at(91), symbol: 'EUR', decimals: 0 }

const rail = (id: number, endorsed: string[], members: number[] = []): RailFact => ({
  id,
  name: `Rail ${id}`,
  timelock: at(id),
  treasury: at(10 + id),
  endorsed: new Set(endorsed),
  members: new Set(members.map(at)),
})
const cover = (n: number, pool: string, sumInsuredAssets: bigint, holders: number[], more: Partial<CoverFact> = {}) =>
  // The comparison reads no other field.
  ({
    id: at(n),
    pool,
    asset: usd,
    from: 100,
    to: 200,
    sumInsuredAssets,
    holderAccounts: holders.map(at),
    ...more,
  }) as CoverFact
const moved = (kind: MoneyKind, n: number, assets: bigint, more: Partial<MoneyFact> = {}): MoneyFact => ({
  kind,
  cover: at(n),
  assets,
  pool: 'shared',
  asset: usd,
  block: 5n,
  tx: '0x',
  ...more,
})

describe('the comparison of rails', () => {
  it('gives each city its own subsidised cover, adds members into their federation, and counts nothing twice', () => {
    const rows = compareRails(
      {
        rails: [rail(1, ['shared']), rail(2, ['shared']), rail(3, [], [1, 2, 3]), rail(4, [])],
        covers: [
          cover(1, 'shared', 100n, [21, 22], { sponsor: at(11) }),
          cover(2, 'shared', 200n, [22, 23], { sponsor: at(12) }),
          cover(3, 'shared', 400n, [24, 29]),
          cover(4, 'only names a sponsor', 800n, [25], { sponsor: at(14) }),
          cover(5, 'shared', 1_600n, [26], { from: 0, to: 100 }),
          cover(6, 'funded', 7n, [27], { asset: eur }),
        ],
        money: [
          moved('subsidy budget', 1, 50n, { block: 1n }),
          moved('subsidy budget', 2, 50n),
          moved('subsidy', 1, 10n),
          moved('subsidy due back', 1, 3n),
          moved('subsidy', 2, 20n),
          moved('payout due', 3, 40n),
          moved('payout due', 5, 1_600n, { block: 4n }),
          moved('deposit', 0, 7n, { pool: 'funded', depositor: at(13) }),
        ],
        lists: new Set([at(29)]),
        waits: new Map(),
      },
      { from: 100, to: 300, first: 5n },
    )
    const columns = ['rail', 'people', 'lists', 'insured', 'subsidy', 'payouts', 'unit']
    expect(rows.map(row => columns.map(column => row[column]))).to.deep.equal([
      [1, 3, 1, '500', '7', '40', 'USD'],
      [2, 3, 1, '600', '20', '40', 'USD'],
      [3, 4, 1, '700', '27', '40', 'USD'],
      [3, 1, 0, '7', '0', '0', 'EUR'],
      [4, 0, 0, '0', '0', '0', null],
      ['all', 4, 1, '700', '27', '40', 'USD'],
      ['all', 1, 0, '7', '0', '0', 'EUR'],
    ])
  })
})
