import { readPaymentRule } from '@nexus/governance/treasury/safe'
import { useLive } from '../../ui/live.tsx'
import { exactDuration } from '../../words/exact-duration.ts'
import { useTreasuryWords } from './words.ts'

/** How many seats and days a payment from the Safe takes, for each of the network's tokens. */
export function PaymentRules() {
  const { say, locale } = useTreasuryWords()
  const { data, pending } = useLive('rules of payments', suite =>
    Promise.all(
      Object.entries(suite.manifest.assets).map(async ([symbol, token]) => ({
        symbol,
        ...(await readPaymentRule(suite, token)),
      })),
    ),
  )
  if (!data) return pending
  return data.map(({ symbol, yes: seats, delaySeconds }) => (
    <p key={symbol}>
      {delaySeconds > 0
        ? say('rule', { symbol, seats, delay: exactDuration(locale, delaySeconds) })
        : say('rule-now', { symbol, seats })}
    </p>
  ))
}
