import type { Ask, PlannedPayment, StatedLimits } from '@nexus/payments/provider'
import { forEachRow } from './payouts.ts'
import { amountProblem, boundsOf, findWallet, operationOf, readActiveConf, WALLET_PROBLEMS } from './phone-companies.ts'

export async function readLimits(ask: Ask, currency: string): Promise<StatedLimits[]> {
  const { companies } = await readActiveConf(ask, 'PAYOUT')
  return companies.flatMap(company => operationOf(company, 'PAYOUT', currency) ?? []).map(boundsOf)
}

/** @throws NexusError a retryable one without a clear answer */
export async function checkLimits(ask: Ask, currency: string, payments: Iterable<PlannedPayment>) {
  const { companies } = await readActiveConf(ask, 'PAYOUT')
  const candidates = companies.filter(({ currencies }) => currencies.some(one => one.currency === currency))
  // An amount that every phone company takes needs no request.
  const doubtful = Iterator.from(payments).filter(
    ({ network, amount }) =>
      network !== '' ||
      candidates.length === 0 ||
      candidates.some(one => amountProblem(one, 'PAYOUT', amount, currency)),
  )
  const problems: { row: number; text: string }[] = []
  const { failed } = await forEachRow([...doubtful], async ({ row, to, network, amount }) => {
    const wallet = await findWallet(ask, async () => companies, { phone: to.replace('+', ''), network })
    if (typeof wallet === 'string') return void problems.push({ row, text: WALLET_PROBLEMS[wallet] })
    const company = companies.find(({ provider }) => provider === wallet.provider)
    const text = company
      ? amountProblem(company, 'PAYOUT', amount, currency)
      : `your account has no payouts at ${wallet.provider}: ask pawaPay`
    if (text !== null) problems.push({ row, text })
  })
  if (failed[0]) throw failed[0].error
  return problems
}
