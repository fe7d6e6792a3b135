import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import { usePoolsWords } from './words.ts'

/** The parts of each premium that depositors do not earn, added up by kind. */
export function PremiumShares({ pool: { shares } }: { pool: PoolDescription }) {
  const { say, locale } = usePoolsWords()
  if (shares.length === 0) return null
  const rows = [...new Set(shares.map(({ kind }) => kind))].map(kind => {
    const bps = shares.reduce((sum, share) => sum + (share.kind === kind ? share.bps : 0), 0)
    return [say(`shares.${kind}`), formats.percent(locale, BigInt(bps) * 10n ** 14n)] as const
  })
  return (
    <section>
      <h3>{say('shares.title')}</h3>
      <Facts isAmounts rows={rows} />
    </section>
  )
}
