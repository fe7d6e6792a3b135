import { csvText } from '@nexus/kit/csv'
import { findingAdvice } from '@nexus/payments/formats/finding'
import { askNames, countNames, type NameCheck, type NameCounts } from '@nexus/payments/formats/name-check'
import {
  countStates,
  eachPayment,
  importOf,
  keepName,
  namesOf,
  type Payment,
  paymentsOf,
} from '@nexus/payments/store/ledger'
import { type Connection, openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { checkLimits, findLimitSetter } from '@nexus/payments/transfers/limits'
import type { Input } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import type { checkOptions } from './fields.ts'
import { lines, namesText, numberOf, openLedgerOf, withLedgerOf, writePrivate } from './shared.ts'

/** Opening the ledger takes longer than an answer. */
const KEEP_AFTER = 200

const NAME_COLUMNS = ['ID', 'Name', 'Name at the bank', 'Match']

type CheckOptions = Input<typeof checkOptions>

/** Asks the bank for the names of an import. Who was answered clearly is not asked again. */
export async function checkNames(text: string, options: CheckOptions): Promise<void> {
  const number = numberOf(text)
  if (options.out) await requireAbsent(options.out)
  const connection = readConnection(options.connection)
  if (findLimitSetter(connection)) return checkAmounts(number, connection, options)
  const read = () =>
    withLedgerOf(options, store => {
      importOf(store, number)
      const payments = paymentsOf(store, number)
      const names = namesOf(store, payments)
      return payments.map((payment, n) => ({ ...payment, to: payment.destination, found: names[n] }))
    })
  const payees = read()
  const answers: [Payment, NameCheck][] = []
  const keep = () =>
    withLedgerOf(options, store =>
      store.atomically(() => {
        for (const [payment, found] of answers.splice(0)) keepName(store, payment, found)
      }),
    )
  await askNames(openLink(connection, '.'), payees, (payment, found) => {
    if (answers.push([payment, found]) >= KEEP_AFTER) keep()
  })
  keep()
  await tellNames(
    read().map(({ person, name, found }) => ({ person, name, found })),
    options,
    `Next, by a second person: nexus pay approve ${number} --by NAME`,
  )
}

/** For a provider that knows no names, but has limits. */
async function checkAmounts(number: number, connection: Connection, options: CheckOptions): Promise<void> {
  const store = openLedgerOf(options)
  const check = async () => ({
    findings: (await checkLimits(store, number, connection)) ?? [],
    unknown: Object.values(countStates(store, number)).reduce((sum, count) => sum + count, 0),
  })
  const { findings, unknown } = await check().finally(() => store.close())
  const { out } = options
  const rows = () =>
    withLedgerOf(options, store => [
      ...eachPayment(store, number).map(({ person, name }) => [person, name, '', 'unknown']),
    ])
  if (out) await writePrivate(out, csvText([NAME_COLUMNS, ...rows()]))
  emit(options.json === true, { ...countNames([]), unknown, out: out ?? null, findings }, () =>
    lines(
      ...findings.map(findingAdvice).map(commandText),
      findings.length > 0
        ? `Import ${number} cannot be approved. Next: correct the list, and import it again`
        : `All amounts are within ${findLimitSetter(connection)}'s limits. It cannot check names`,
      findings.length === 0 && `Next, by a second person: nexus pay approve ${number} --by NAME`,
    ),
  )
}

/** Shows how many names match, and writes a table of the others. */
export async function tellNames(
  all: readonly { person: string; name: string; found: NameCheck | undefined }[],
  { out, json }: Pick<CheckOptions, 'out' | 'json'>,
  next: string,
): Promise<void> {
  const counts: NameCounts = countNames(all.map(({ found }) => found?.result))
  const rows = all.flatMap(({ person, name, found }) =>
    found && found.result !== 'match' ? [[person, name, found.name, found.result]] : [],
  )
  if (out) await writePrivate(out, csvText([NAME_COLUMNS, ...rows]))
  emit(json === true, { ...counts, out: out ?? null }, () =>
    lines(
      `Names at the bank: ${namesText(counts)}`,
      rows.length > 0 && (out ? `See ${out}` : 'Add --out FILE for a list of those that do not match'),
      next,
    ),
  )
}
