/** How long it takes to pay many people: `node scripts/bench/payments.ts`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { eachPayment, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { statement } from '@nexus/practice/sandbox/bank/messages'
import { account, iban } from '../../test/services/payments/iso20022/bank-world.ts'
import { startPostgres } from '../../test/support/postgres.ts'
import { describeUsage, sumUsage, type Usage, usageOf } from './usage.ts'

const PEOPLE = 400_000
/** With a ledger in PostgreSQL. */
const SHARED_PEOPLE = 40_000
const ANSWERS = 5_000
const REFUSED = 100
const ENTRIES = 100_000
const WORKERS = 4
const command = ['services/cli/src/main.ts', 'pay']
const text = (ms: number) => `${(ms / 1_000).toFixed(1)} s`

const sumOf = (runs: readonly Usage[]) => describeUsage(sumUsage(runs))

export function writeList(file: string, people: number, corrected = 0): void {
  const phone = (n: number) => `07${(n < corrected ? 20_000_000 : 10_000_000) + n}`
  const rows = Array.from({ length: people }, (_, n) => `P${n},Household ${n},${phone(n)},"4,500"`)
  writeFileSync(file, `id,name,phone,amount\n${rows.join('\n')}\n`)
}

/** From a spreadsheet to the files of a provider, with the steps of `nexus pay`. */
async function paying(folder: string, ledger: string, people: number): Promise<{ before: Usage[]; send: string[] }> {
  const list = path.join(folder, 'list.csv')
  writeList(list, people)
  const run = (...args: string[]) => usageOf([...command, ...args, '--ledger', ledger], folder)
  const before = [
    run('import', list, '--provider', 'mobile-money', '--by', 'officer'),
    run('approve', '1', '--by', 'manager'),
  ]
  return { before, send: ['send', '1', '--ledger', ledger, '--out', path.join(folder, 'files')] }
}

/** After `paying`: the provider refuses some of its first file, the officer exports the reasons, and imports the whole list with new numbers. */
function correcting(folder: string, ledger: string): [what: string, rate: string][] {
  const [list, results] = [path.join(folder, 'list.csv'), path.join(folder, 'results.csv')]
  const store = openLedger(ledger)
  const answers = eachPayment(store, 1)
    .take(ANSWERS)
    .map(({ id }, n) => `${id},${n < REFUSED ? 'Failed' : 'Completed'},4500.00,`)
  writeFileSync(results, ['Reference,Status,Amount,Reason', ...answers].join('\n'))
  store.close()
  writeList(list, PEOPLE, REFUSED)
  const run = (...args: string[]) => sumOf([usageOf([...command, ...args, '--ledger', ledger], folder)])
  return [
    [`results for ${ANSWERS.toLocaleString('en')} of them`, run('results', '1', results)],
    ['all of them as a table, by `nexus pay show --out`', run('show', '1', '--out', path.join(folder, 'payments.csv'))],
    [
      `the same list again, with ${REFUSED} numbers corrected`,
      run('import', list, '--provider', 'mobile-money', '--by', 'officer'),
    ],
  ]
}

/** A bank's answers on all payments of an import, in one statement. */
function readingStatement(folder: string): Usage {
  const ledger = path.join(folder, 'bank-ledger')
  const [settings, list, file] = ['bank.json', 'rent.csv', 'statement.xml'].map(name => path.join(folder, name)) as [
    string,
    string,
    string,
  ]
  const rows = Array.from({ length: ENTRIES }, (_, n) => `P${n},Household,${iban(`${n}00`)},450`)
  writeFileSync(settings, JSON.stringify(account))
  writeFileSync(list, `id,name,iban,amount\n${rows.join('\n')}\n`)
  const run = (...args: string[]) => usageOf([...command, ...args, '--ledger', ledger], folder)
  run('import', list, '--provider', settings, '--by', 'officer')
  run('approve', '1', '--by', 'manager')
  run('send', '1', '--out', path.join(folder, 'bank'))
  const store = openLedger(ledger)
  const debtor = account.debtor.account.replaceAll(' ', '')
  const bookings = paymentsOf(store, 1).map(({ id, amount, destination }, n) => ({
    order: { group: '', debtor, id, account: destination, amount: BigInt(amount), currency: 'EUR' },
    isReturn: false,
    reference: () => `B${n}`,
  }))
  store.close()
  const sum = bookings.reduce((total, { order }) => total + order.amount, 0n)
  const about = { day: '2026-03-02', account: debtor, currency: 'EUR', opening: sum, closing: 0n, bookings }
  writeFileSync(file, statement('S1', about))
  return run('results', file)
}

async function paymentRates(): Promise<[what: string, rate: string][]> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-payments-'))
  const shared = path.join(folder, 'shared')
  mkdirSync(shared)
  process.env['NEXUS_LEDGER_KEY_FILE'] = path.join(folder, 'ledger.key')
  const database = await startPostgres()
  try {
    const alone = await paying(folder, path.join(folder, 'ledger'), PEOPLE)
    const sent = usageOf([...command, ...alone.send], folder)
    const corrected = correcting(folder, path.join(folder, 'ledger'))
    const { before, send } = await paying(shared, database.url, SHARED_PEOPLE)
    const began = performance.now()
    const workers = Array.from({ length: WORKERS }, () =>
      once(spawn(process.execPath, [...command, ...send], { stdio: ['ignore', 'ignore', 'inherit'] }), 'exit'),
    )
    for (const [status] of await Promise.all(workers))
      if (status !== 0) throw new Error(`a worker ended with ${status}`)
    const workersMs = performance.now() - began
    const [people, sharedPeople] = [PEOPLE, SHARED_PEOPLE].map(count => count.toLocaleString('en'))
    const entries = ENTRIES.toLocaleString('en')
    return [
      [`${people} payments from spreadsheet to the provider's files, by \`nexus pay\``, sumOf([...alone.before, sent])],
      ...corrected,
      [`${sharedPeople} payments with a ledger in PostgreSQL, before the files`, sumOf(before)],
      [`its files, by ${WORKERS} processes at once`, text(workersMs)],
      [`a bank statement with ${entries} entries, by \`nexus pay results\``, sumOf([readingStatement(folder)])],
    ]
  } finally {
    await database.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

if (import.meta.main) for (const rate of await paymentRates()) console.log(rate.join(': '))
