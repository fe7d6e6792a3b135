import { createInterface } from 'node:readline/promises'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { printable } from '@nexus/kit/printable'
import { currencyDecimals, moneyText } from '@nexus/payments/formats/currency'
import { paysCash } from '@nexus/payments/formats/template'
import { listingTable, overviewOf } from '@nexus/payments/payouts/review/listing'
import { reviewImport, reviewWarnings } from '@nexus/payments/payouts/review/review'
import { importOf, openLedger } from '@nexus/payments/store/ledger'
import { rateText } from '@nexus/payments/store/rates'
import {
  type ApprovalCheck,
  approveImport as approveInLedger,
  requireApprovable,
  requireNoLogin,
  requirePassed,
} from '@nexus/payments/transfers/approval'
import { needsLimitCheck } from '@nexus/payments/transfers/limit-findings'
import { hitsWarning } from '@nexus/payments/transfers/screening/hits'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import {
  existingLedger,
  lines,
  nameOf,
  namesText,
  now,
  numberOf,
  openLedgerOf,
  people,
  type TrialOptions,
  using,
  writePrivate,
} from './shared.ts'

const MAX_SHOWN = 20

/** Shows the second person who gets what, and approves it. */
export async function approveImport(
  text: string,
  options: TrialOptions & { by?: string; out?: string; yes?: true; connection?: string },
): Promise<void> {
  const number = numberOf(text)
  const by = nameOf(options.by)
  const { json, dryRun = false, out } = options
  if (out) await requireAbsent(out)
  if (options.connection !== undefined) await askLimits(number, options.connection, options)
  // An approval lets nothing leave, and whatever sends checks the whole file. So its time need not grow with the ledger.
  const open = () => openLedger(existingLedger(options), { skipsCheck: true })
  const seen = using(open(), store => {
    if (!dryRun) requireNoLogin(store, number)
    requireApprovable(store, number, by)
    const check = reviewImport(store, number, now())
    requirePassed(number, check)
    return {
      ...overviewOf(store, number, MAX_SHOWN),
      check,
      nextStep: paysCash(importOf(store, number).layout) ? `cash issue ${number} --expires DATE` : `send ${number}`,
      hits: hitsWarning(store, number),
      isUnchecked: !options.connection && needsLimitCheck(store, number),
      table: out && listingTable(store, number),
    }
  })
  const { total, names, currency, list, warnings } = seen
  if (out && seen.table) await writePrivate(out, seen.table)
  const whom = `${people(seen.people)}, ${moneyText(total, currency)}`
  const namesLine = names.unchecked < seen.people && `Names at the bank: ${namesText(names)}`
  const cautions = reviewWarnings(seen.check).map(commandText)
  const { numbersFrom } = seen.check
  if (!json && numbersFrom) console.error(lines(`The numbers are from the column "${numbersFrom}"`))
  for (const caution of cautions) console.error(lines(caution))
  if (seen.hits) console.error(seen.hits)
  if (seen.isUnchecked)
    console.error(`The amounts were not checked against the provider's limits: add --connection FILE to check them`)
  const isAsking = !json && !dryRun && !options.yes && process.stdin.isTTY && process.stderr.isTTY
  const isApproved =
    !dryRun && (!isAsking || (await ask(lines(...listText(seen, out), ...passedText(seen.check), namesLine), whom)))
  if (isApproved) using(open(), store => approveInLedger(store, { number, by, at: now(), hasLogin: false }))
  const document = {
    number,
    people: seen.people,
    total: unscaleDecimal(total, currencyDecimals(currency)),
    currency,
    rules: seen.check.rules,
    rates: seen.check.rates,
    numbersFrom,
    cautions,
  }
  emit(
    json === true,
    { ...document, names, changes: list.filter(({ change }) => change !== ''), warnings, dryRun },
    () =>
      lines(
        ...(isAsking ? [] : [...listText(seen, out), ...passedText(seen.check)]),
        `${isApproved ? 'Approved' : dryRun ? 'Would approve' : 'Not approved'}: ${whom}`,
        !isAsking && namesLine,
        isApproved || dryRun
          ? `Next: nexus pay ${options.connection ? `sync ${number} --connection FILE` : seen.nextStep}`
          : 'Nothing was changed',
      ),
  )
}

/** @throws NexusError `not-allowed` */
async function askLimits(number: number, file: string, options: TrialOptions): Promise<void> {
  const [{ readConnection }, { checkLimits }] = await Promise.all([
    import('@nexus/payments/transfers/connections/connection'),
    import('@nexus/payments/transfers/limits'),
  ])
  const connection = readConnection(file)
  const store = openLedgerOf(options)
  const findings = await checkLimits(store, number, connection, { isTrial: options.dryRun === true }).finally(() =>
    store.close(),
  )
  requirePassed(number, { rules: null, rates: [], findings: findings ?? [] })
}

const passedText = ({ rules, rates }: ApprovalCheck): string[] => [
  ...(rules?.sentences ?? []).map(sentence => `Passes the rule "${sentence}"`),
  ...rates.map(rate => `At ${rateText(rate)}`),
]

function listText(
  { list, otherPayees, otherAmounts, people: all, currency }: ReturnType<typeof overviewOf>,
  out?: string,
): string[] {
  const width = Math.max(...list.map(({ name }) => name.length), 0)
  return [
    ...list.map(({ name, to, amount, change }) =>
      [`  ${name.padEnd(width)}  ${to}  ${moneyText(BigInt(amount), currency)}`, change].filter(Boolean).join('  '),
    ),
    ...(all > list.length
      ? [`  and ${people(all - list.length)} more: ${out ? `see ${out}` : 'add --out FILE for all'}`]
      : []),
    ...(otherPayees > 0
      ? [`${people(otherPayees)} with another number or name than before: ask them, on the old number`]
      : []),
    ...(otherAmounts > 0 ? [`${people(otherAmounts)} with another amount than before: check that it is meant`] : []),
  ]
}
async function ask(summary: string, money: string): Promise<boolean> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  try {
    return /^y(es)?$/i.test((await terminal.question(`${summary}\nApprove ${printable(money)}? [y/N] `)).trim())
  } finally {
    terminal.close()
  }
}
