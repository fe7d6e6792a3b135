/** An insurer's book with many policies, which all pay: `node scripts/bench/book.ts [POLICIES...]`. It reads no chain. */
import assert from 'node:assert/strict'
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readClosed } from '../../services/payments/src/accounts/seal.ts'
import { createProgrammeReader } from '../../services/payments/src/desk/programme-settings.ts'
import { defaultSettings } from '../../services/payments/src/desk/settings.ts'
import { monthEndMs, monthStartMs } from '../../services/payments/src/store/calendar.ts'
import { exportStatement } from '../../services/practice/src/sandbox/pawapay-statements.ts'
import { openDesk } from '../../test/services/payments/desk-world.ts'
import { farmerPhone, openSeasonBook, type SeasonBook } from '../../test/services/payments/season-book.ts'
import { describeMachine } from './machine.ts'
import { inTemporaryFolder, usageOf } from './usage.ts'

const BATCH = 10_000
const LOOKUPS = 50
const FIRST_NAMES = ['Akinyi', 'Baraka', 'Chebet', 'Wanjiru', 'Otieno', 'Mwangi', 'Amina']
const SYLLABLES = ['ka', 'mo', 'ri', 'nya', 'we', 'lu', 'ta', 'chi', 'bo', 'ge']

const nameOf = (n: number) =>
  `${FIRST_NAMES[n % FIRST_NAMES.length]} O${`${n % 10_000}`.replace(/\d/g, digit => SYLLABLES[Number(digit)] ?? '')}`

/** Sells in February, and pays 40 % in March. @returns the policy numbers */
function fill(book: SeasonBook, count: number): string[] {
  const numbers: string[] = []
  book.pawapay.wallet.book({ id: 'top-up', phone: '', cents: count * 200_000 })
  book.settle('2027-03-20', 40)
  for (let first = 0; first < count; first += BATCH) {
    const farmers = Array.from({ length: Math.min(BATCH, count - first) }, (_, n) => first + n)
    const sales = book.store.atomically(() => farmers.map(n => book.sell(n, 5_000, '2027-02-10', { name: nameOf(n) })))
    book.pay(
      '2027-03-22',
      '112.5',
      sales.map(sale => ({ sale, shillings: 2_000 })),
    )
    numbers.push(...sales.map(({ policy }) => policy))
  }
  book.setTime('2027-04-02')
  return numbers
}

async function measurePages(book: SeasonBook, policies: readonly string[]): Promise<void> {
  const payouts = {
    connect: () => assert.fail('a page asked the chain'),
    openVault: () => book.vault,
    hasAccount: false,
  }
  const desk = openDesk(book.store, {
    ...defaultSettings(),
    payouts,
    readProgramme: createProgrammeReader(book.configFile),
  })
  const clerk = await desk.logIn('clerk', 'officer')
  const pages = {
    "a farmer's page": (n: number) => clerk.get(`/farmers/${policies[n]}`),
    'search by phone': (n: number) => clerk.post('/farmers', { q: farmerPhone(n) }),
    'search by policy number': (n: number) => clerk.post('/farmers', { q: policies[n] ?? '' }),
    'search by name': (n: number) => clerk.post('/farmers', { q: nameOf(n) }),
  }
  for (const [title, open] of Object.entries(pages)) {
    await open(0)
    const before = process.cpuUsage()
    for (let lookup = 1; lookup <= LOOKUPS; lookup++) {
      const n = Math.floor((lookup * (policies.length - 1)) / LOOKUPS)
      assert((await open(n)).body.includes(nameOf(n)), `${title} lacks ${nameOf(n)}`)
    }
    const { user, system } = process.cpuUsage(before)
    console.log(`  ${title}: ${((user + system) / 1_000 / LOOKUPS).toFixed(1)} ms of CPU`)
  }
  await desk.server.close()
}

/** The command, with the statement as a file, and with all documents. */
function measureClose(book: SeasonBook, folder: string, month: string, title: string): void {
  const [statement, config] = [path.join(folder, 'statement.csv'), path.join(folder, 'offline.json')]
  writeFileSync(statement, exportStatement(book.pawapay.wallet, monthStartMs(month), monthEndMs(month) - 1))
  writeFileSync(
    config,
    JSON.stringify({
      ...JSON.parse(readFileSync(book.configFile, 'utf8')),
      payments: { template: 'pawapay', folder: 'payments' },
    }),
  )
  const options = [
    '--config',
    config,
    '--statement',
    statement,
    '--allow-unknown',
    '--by',
    'officer',
    '--out',
    path.join(folder, 'out'),
  ]
  const { cpuMs, memoryMiB } = usageOf(['services/cli/src/main.ts', 'pay', 'close', month, ...options], folder)
  assert.equal(readClosed(book.deps(), month).summary.unexplainedAmount, 0n)
  console.log(`  ${title}: ${(cpuMs / 1_000).toFixed(1)} s of CPU, ${Math.round(memoryMiB)} MB`)
}

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [10_000, 100_000]
assert(
  sizes.every(size => Number.isInteger(size) && size > 0),
  'give numbers of policies, such as 1000',
)
console.log(describeMachine())
for (const size of sizes)
  await inTemporaryFolder(async folder => {
    const book = await openSeasonBook(folder)
    try {
      console.log(`${size.toLocaleString('en')} policies`)
      await measurePages(book, fill(book, size))
      measureClose(book, folder, '2027-02', 'posting the season, and closing the month of the sales')
      measureClose(book, folder, '2027-03', 'closing the month of the payouts')
      console.log(`  the book: ${Math.round(statSync(path.join(folder, 'book/payments.db')).size / 2 ** 20)} MB`)
    } finally {
      await book.close()
    }
  })
