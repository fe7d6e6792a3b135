import { unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { currencyDecimals, moneyText } from '@nexus/payments/formats/currency'
import { sizeOf } from '../shared/files.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { count, type LedgerOptions, withFileErrors, withLedgerOf } from './shared.ts'

const MAX_PROBLEMS = 20

/** Compares the ledger with statements of the bank. */
export async function reconcileFiles(files: readonly string[], options: LedgerOptions): Promise<void> {
  if (files.length === 0) throw inputError('usage', 'name the statements of the bank: nexus pay reconcile FILES')
  for (const file of files) await sizeOf(file)
  const { reconcile } = await import('@nexus/payments/transfers/iso20022/reconcile')
  const { chunksOf } = await import('@nexus/payments/formats/iso20022/xml')
  const all = withLedgerOf(options, store =>
    withFileErrors(files.join(', '), () => reconcile(store, files.map(chunksOf), Date.now())),
  )
  // Amounts become decimal text, such as "450.50".
  const documents = all.map(one =>
    JSON.parse(
      JSON.stringify(one, (_, value) =>
        typeof value === 'bigint' ? unscaleDecimal(value, currencyDecimals(one.currency)) : value,
      ),
    ),
  )
  emit(options.json === true, documents, () =>
    all
      .map(
        ({
          account,
          currency,
          from,
          to,
          opening,
          closing,
          sent,
          returned,
          fees,
          others,
          paid,
          paidElsewhere,
          open,
          problems,
        }) => {
          const money = (units: bigint) => (units < 0n ? `-${moneyText(-units, currency)}` : moneyText(units, currency))
          const sum = (what: { count: number; total: bigint }, name = 'payment') =>
            `${money(what.total)}, ${count(what.count, name, name === 'entry' ? 'entries' : `${name}s`)}`
          return rows(`Account ${account}, ${from} to ${to}`, [
            ['opening balance', money(opening)],
            ['- sent', sum(sent)],
            ['+ returned', sum(returned)],
            ...(fees.count > 0 ? [['- kept as fees', sum(fees, 'return')] as const] : []),
            ['+ other entries', sum(others, 'entry')],
            ['= closing balance', money(closing)],
            ['paid, by the ledger', sum(paid)],
            ...(paidElsewhere.count > 0 ? [['  not in these statements', sum(paidElsewhere)] as const] : []),
            ...(open.length === 0 ? [['no answer yet', 'none'] as const] : []),
            ...open.map((age): Row => [`no answer for ${age.days}`, sum(age)]),
            ...problems.slice(0, MAX_PROBLEMS).map((problem): Row => ['look at', problem]),
            ...(problems.length > MAX_PROBLEMS
              ? [['', `and ${problems.length - MAX_PROBLEMS} more: add --json`] as const]
              : []),
            [
              'result',
              problems.length === 0
                ? 'ledger and statements agree to the last cent'
                : count(problems.length, 'difference'),
            ],
          ])
        },
      )
      .join('\n\n'),
  )
}
