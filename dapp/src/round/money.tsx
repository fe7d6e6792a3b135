import { type MoneyEntry, sumMoney } from '@nexus/funding/chain/money'
import { getToken } from '@nexus/funding/chain/tokens'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

/** Who got how much, and what the round still has to pay. It shows nothing without entries. */
export function Money({ state, entries }: { state: RoundState; entries: readonly MoneyEntry[] }) {
  const { say, locale } = useRoundWords()
  if (entries.length === 0) return null
  const time = formats.moment(locale, state.round.terms.payoutUntil)
  return (
    <Card className="round-money" title={say('money.title')}>
      <Facts
        isAmounts
        rows={sumMoney(entries).map(({ kind, token, assets }) => [
          say(`money.${kind}`, { time }),
          formats.amount(locale, assets, getToken(state, token)),
        ])}
      />
    </Card>
  )
}
