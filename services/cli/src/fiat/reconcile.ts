import { tryAgainError } from '@nexus/kit/errors'
import type { OrderReport } from '@nexus/payments/bridge/reconcile'
import { moneyText } from '@nexus/payments/formats/currency'
import { httpTransport, jsonOf } from '@nexus/runtime/http/transport'
import { count } from '../pay/shared.ts'
import { emit, type Row, rows } from '../shared/output.ts'

const TIMEOUT_MS = 60_000

/** Shows what the chain, a bridge's ledger and the bank say of the same payments. */
export async function reconcileBridge(url: string, { json }: { json?: true }): Promise<void> {
  const transport = httpTransport()
  const address = `${url.replace(/\/+$/, '')}/reconciliation`
  const answer = await transport
    .request({ method: 'GET', url: address, timeoutMs: TIMEOUT_MS, mostBytes: 10_000_000 })
    .finally(() => transport.close())
  const reports = jsonOf(answer) as OrderReport[] | undefined // of a bridge that the caller runs
  if (answer.status !== 200 || !Array.isArray(reports))
    throw tryAgainError('no-report', `${address} gives no report (${answer.status}): is this the URL of a bridge?`, {
      status: answer.status,
    })
  emit(json === true, reports, () => reports.map(textOf).join('\n\n') || 'no orders')
}

function textOf({ currency, chain, paid, booked, returned, fees, unanswered, differences }: OrderReport): string {
  const sum = (what: { count: number; total: string }) =>
    `${moneyText(BigInt(what.total), currency)}, ${count(what.count, 'payment')}`
  return rows(`Orders in ${currency}`, [
    ...Object.entries(chain).map(([state, what]): Row => [`on chain: ${state}`, sum(what)]),
    ['ledger: paid', sum(paid)],
    ['bank: booked', sum(booked)],
    ['bank: returned', sum(returned)],
    // Bridges before this report had fees leave them out.
    ...(fees?.count > 0 ? [['bank: kept as fees', sum(fees)] as const] : []),
    ...unanswered.map((what): Row => [`no answer for ${what.days}`, sum(what)]),
    ...differences.map(
      ({ problem, count, orders, payments = orders }): Row => [
        'look at',
        `${count}: ${problem}. First: ${payments.join(', ')}`,
      ],
    ),
    [
      'result',
      differences.length === 0
        ? 'chain, ledger and bank agree'
        : count(differences.length, 'kind of difference', 'kinds of difference'),
    ],
  ])
}
