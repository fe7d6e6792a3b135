import { ExitCode } from '@nexus/kit/errors'
import { problemAdvice } from '@nexus/kit/remedies'
import { moneyText } from '@nexus/payments/formats/currency'
import { exposureText } from '@nexus/payments/policies/local-currency/exposure'
import type { Started } from '@nexus/payments/policies/premiums/sales-request'
import type { ListResult } from '@nexus/payments/policies/sell-list'
import { count, lines, people } from '../pay/shared.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'

const MAX_SHOWN = 20

function rowLines(notes: readonly { row: number | null; problem: string }[], noun: string): (string | false)[] {
  return [
    ...notes.slice(0, MAX_SHOWN).map(({ row, problem }) => (row === null ? problem : `row ${row}: ${problem}`)),
    notes.length > MAX_SHOWN && `and ${count(notes.length - MAX_SHOWN, `more ${noun}`)}: add --json`,
  ]
}

const objectionText = (found: Extract<Started, { problem: string }>): string =>
  `${found.isHeld ? 'held, because ' : ''}${commandText(problemAdvice(found))}`

/** Prints what `fiat sell` did, and sets the exit code. */
export function reportSale(
  result: ListResult,
  { paidBy: payer, dryRun = false, json }: { paidBy?: string | undefined; dryRun?: boolean; json?: boolean },
  columns: string | false = false,
): void {
  const { rows, counts, currency, missing, smsCount } = result
  const sales = rows.flatMap(({ row, outcome, sumAmount }) => {
    if (!('sale' in outcome)) return []
    const { remedies, ...sale } = outcome
    return {
      row,
      ...sale,
      ...(sale.warning && { warning: commandText({ reason: sale.warning, remedies }) }),
      sumAmount,
    }
  })
  const problems = rows.flatMap(({ row, outcome }) =>
    'problem' in outcome ? { row, problem: objectionText(outcome) } : [],
  )
  const warnings = sales.flatMap(({ row, warning }) => (warning ? { row, problem: warning } : []))
  const started = sales.filter(({ kind }) => kind === 'started').length
  const ended = sales.filter(({ state, warning }) => !warning && (state === 'declined' || state === 'refunded')).length
  const { unchanged: known, unknown, 'number-pending': corrected } = counts
  const [sum, price] = [result.sumAmount, result.priceAmount].map(amount => moneyText(amount, currency))
  const document = {
    started,
    known,
    unknown,
    counts,
    currency,
    sales,
    problems,
    dryRun,
    ...(smsCount ? { smsCount } : {}),
    ...(payer && { corrected, missing }),
  }
  emit(json === true, document, () =>
    lines(
      payer
        ? `${people(started)} to be insured for ${sum}. ${payer} pays you ${price}`
        : `${people(started)} to be asked for ${price}, to insure ${sum}`,
      columns,
      known > 0 && `${people(known)} enrolled before: not asked again`,
      counts['top-up'] > 0 && `${count(counts['top-up'], 'sum')} topped up`,
      counts.corrected > 0 && `${count(counts.corrected, 'sale')} corrected`,
      result.creditAmount > 0n && `${moneyText(result.creditAmount, currency)} of earlier prices are no longer due`,
      corrected > 0 &&
        `${count(corrected, 'number')} corrected, once the approver signs: nexus fiat approve --payees --initiator ADDRESS`,
      sales[0]?.row === null && `Policy ${sales[0].policy}`,
      missing.length > 0 &&
        `${people(missing.length)} missing from this list, and still insured: ${missing.slice(0, MAX_SHOWN).join(', ')}`,
      ended > 0 && `${count(ended, 'sale')} declined or refunded: add --retry to ask again`,
      ...rowLines(problems, 'problem'),
      ...rowLines(warnings, 'note'),
      unknown > 0 && `${people(unknown)} not enrolled for lack of an answer: repeat the command`,
      dryRun && started > 0 && exposureText(result),
      Boolean(smsCount) && `Their confirmations take ${smsCount} SMS, as gateways bill them`,
      dryRun ? 'Nothing was written' : started > 0 && 'Next: nexus fiat sales',
    ),
  )
  if (unknown > 0) process.exitCode = ExitCode.tryAgain
  else if (sales.length === 0 && problems.length > 0) process.exitCode = ExitCode.input
}
