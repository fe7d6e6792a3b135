import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { reconcile } from '@nexus/payments/transfers/iso20022/reconcile'
import { approve } from '@nexus/payments/transfers/send'
import { expect } from 'chai'
import type { Disk } from '../../../support/power-cut/disk.ts'
import { seededRandom } from '../../../support/power-cut/random.ts'
import { quickly } from '../../../support/process.ts'
import { at, iban, settings } from './bank-world.ts'

const script = path.join(import.meta.dirname, 'crash-process.ts')
/** Faults of the practice bank, by the last digits of the account. Only 1, 2 and 7 leave people without their money. */
const FAULTS = [0, 1, 2, 3, 4, 5, 7]
const isPaid = (n: number) => ![1, 2, 7].includes(FAULTS[n % FAULTS.length] ?? 0)
const centsOf = (n: number) => 100 + (n % 977)

/**
 * Pays people through the practice bank, while the sender and the bank are killed at random steps. Then it compares what left the account, by the bank's
 * statements, with what each person was to get.
 */
export async function payWithCrashes(people: number, crashes: number): Promise<void> {
  const random = seededRandom(7)
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-crash-'))
  try {
    prepare(folder, people)
    for (let n = 0; n < crashes; n++) {
      const [sender, bank] = (['sender', 'bank'] as const).map(role =>
        start(role, folder, 1 + Math.floor(random() * 40)),
      )
      expect(await sender?.exit, 'sender').to.deep.equal([null, 'SIGKILL'])
      bank?.kill() // without a sender it may have nothing left to do
      expect(await bank?.exit, 'bank').to.deep.equal([null, 'SIGKILL'])
    }
    await finish(folder, people)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The same while the sender loses power, and with it what was not synced. The bank is on another machine. */
export async function payWithPowerCuts({ folder, env, syncAll, cut }: Disk, people: number, cuts: number) {
  const random = seededRandom(11)
  let kills = 0
  prepare(folder, people)
  for (let n = 0; n < cuts; n++) {
    syncAll()
    const [status] = await start('sender', folder, 0, env(1 + Math.floor(random() * 40))).exit
    if (status === null) kills++
    else expect(status, 'sender').to.equal(0) // it had less to do
    cut(random)
    if (n % 2 === 1) expect(await start('bank', folder, 0).exit, 'bank').to.deep.equal([0, null])
  }
  expect(kills).to.be.greaterThan(1)
  await finish(folder, people)
}

/** Sends, answers and reads all that is left. */
async function finish(folder: string, people: number): Promise<void> {
  for (const role of ['sender', 'bank', 'sender'] as const)
    expect(await start(role, folder, 0).exit, role).to.deep.equal([0, null])
  check(folder, people)
}

function prepare(folder: string, people: number): void {
  const rows = Array.from({ length: people }, (_, n) => {
    const account = `${n + 1}${`${FAULTS[n % FAULTS.length]}`.padStart(2, '0')}`
    return `P${n},Household ${n},${iban(account)},${(centsOf(n) / 100).toFixed(2)}`
  })
  const template = { ...settings, maxPayments: Math.ceil(people / 8) }
  const read = readPeople(Buffer.from(['id,name,iban,amount', ...rows].join('\n')), template)
  const ledger = openLedger(path.join(folder, 'ledger'))
  ledger.atomically(() => {
    const about = { template, purpose: 'flood', isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    expect(importPeople(ledger, { ...read, ...about })).to.include({ people, number: 1 })
    approve(ledger, 1, 'manager', at)
  })
  ledger.close()
}

function start(role: 'sender' | 'bank', folder: string, steps: number, env = process.env) {
  const args = [...quickly, script, role, folder, `${steps}`]
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] })
  return { exit: once(child, 'exit'), kill: () => child.kill('SIGKILL') }
}

function check(folder: string, people: number): void {
  const out = path.join(folder, 'bank/out')
  const statements = readdirSync(out)
    .filter(name => name.includes('statement'))
    .map(name => readFileSync(path.join(out, name), 'utf8'))
  const ledger = openLedger(path.join(folder, 'ledger'))
  const payments = paymentsOf(ledger, 1)
  const [found] = reconcile(
    ledger,
    statements.map(text => [Buffer.from(text)]),
    Date.parse(at),
  )
  ledger.close()

  /** The amount that each payment took out of the account, in cents, read without the code of the project. */
  const left = new Map<string, number[]>()
  for (const [entry] of statements.join('').matchAll(/<Ntry>.*?<\/Ntry>/gs)) {
    const [, amount = ''] = />([\d.]+)<\/Amt>/.exec(entry) ?? []
    const [, id = ''] = /<EndToEndId>(.*?)</.exec(entry) ?? []
    const cents = Number(amount.replace('.', '')) * (entry.includes('CRDT') ? -1 : 1)
    left.set(id, [...(left.get(id) ?? []), cents])
  }
  const expected = Array.from({ length: people }, (_, n) => (isPaid(n) ? centsOf(n) : 0))
  const total = expected.reduce((sum, cents) => sum + cents, 0)
  const wrong = payments.filter(({ id, state }, n) => {
    const bookings = left.get(id) ?? []
    const sum = bookings.reduce((all, cents) => all + cents, 0)
    return (
      bookings.filter(cents => cents > 0).length > 1 ||
      sum !== expected[n] ||
      state !== (isPaid(n) ? 'paid' : 'refused')
    )
  })
  expect(wrong, 'lost, made twice, or wrong in the ledger').to.deep.equal([])
  expect(payments).to.have.length(people)
  expect(found).to.deep.include({
    problems: [],
    open: [],
    paid: { count: expected.filter(Boolean).length, total: BigInt(total) },
  })
  expect(Number(found?.opening) - Number(found?.closing)).to.equal(total)
}
