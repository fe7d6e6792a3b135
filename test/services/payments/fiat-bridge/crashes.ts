import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  appendFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { currencyHex, railHex } from '@nexus/payments/formats/orders/order'
import { isBank, readTemplate } from '@nexus/payments/formats/template'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { contradictionsIn, heardOf } from '@nexus/payments/store/heard'
import { ledgerHistory } from '@nexus/payments/store/history'
import { ordersIn } from '@nexus/payments/store/orders'
import { provider } from '@nexus/practice/sandbox/bank/provider'
import { serveBank } from '@nexus/practice/sandbox/bank/serve'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { serveStellarPlatform } from '@nexus/practice/sandbox/stellar-platform'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { openDelivery } from '../../../../services/payments/src/transfers/rail/delivery.ts'
import type { Disk } from '../../../support/power-cut/disk.ts'
import { seededRandom } from '../../../support/power-cut/random.ts'
import { quickly } from '../../../support/process.ts'
import { iban, settings } from '../iso20022/bank-world.ts'
import { bankFolder, openWorld, orderOf } from './world.ts'

/** A bank with ISO 20022 files, a provider of mobile money that takes spreadsheets, or one with an API of its own. */
export type Kind = 'bank' | 'provider' | 'pawapay' | 'stellar'
/** It is asked for each payment. The others give files with answers. */
export const isAsked = (kind: Kind): boolean => kind === 'pawapay' || kind === 'stellar'

const script = path.join(import.meta.dirname, 'crash-process.ts')
/** The faults of the other side, by the last digits of the number: it refuses, refuses later, loses replies, answers twice, late, in part, or takes money back. */
const FAULTS: Readonly<Record<Kind, readonly number[]>> = {
  bank: [0, 1, 2, 3, 4, 5, 6, 7, 8],
  provider: [0, 1, 2, 3, 4, 5, 6, 7, 8],
  pawapay: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 11],
  stellar: [0, 1, 2],
}
const UNPAID: typeof FAULTS = { bank: [1, 2, 7], provider: [1, 2, 7], pawapay: [1, 2, 9], stellar: [1, 2] }
const faultOf = (kind: Kind, n: number): number => FAULTS[kind][n % FAULTS[kind].length] ?? 0
const isPaid = (kind: Kind, n: number): boolean => !UNPAID[kind].includes(faultOf(kind, n))

const phones = readTemplate('mobile-money')
const templateOf = (kind: Kind) => (kind === 'bank' ? settings : kind === 'provider' ? phones : readTemplate(kind))
/** Beside the bridge's folder: it is on another machine, which keeps its power. */
const otherSide = (folder: string) => `${folder}-other-side`
export const connectionFile = (folder: string): string => `${folder}-connection.json`

/** The other side listens at another port after each start. */
export async function serveCounterpart(folder: string, kind: Kind) {
  const institution = kind === 'provider' && !isBank(phones) ? { institution: provider(phones) } : {}
  const served =
    kind === 'pawapay'
      ? await servePawaPay('key', 0, otherSide(folder))
      : kind === 'stellar'
        ? await serveStellarPlatform('key', otherSide(folder), () => Date.now() * 10_000) // passes are minutes apart
        : await serveBank(otherSide(folder), 0, expect.fail, institution)
  const account = kind === 'stellar' ? { assetId: 'usdc', walletId: 'wallet' } : {}
  const more = isAsked(kind) ? { tokenFile: path.join(folder, 'token'), [kind]: account } : {}
  writeFileSync(`${connectionFile(folder)}.new`, JSON.stringify({ url: served.url, timeoutMs: 5_000, ...more }))
  renameSync(`${connectionFile(folder)}.new`, connectionFile(folder))
  return served
}

const MINUTE = 60_000
/** A provider that is asked for each payment repeats a refusal only after 15 minutes. So each pass is that much later than the one before, also after a crash. */
function nextPass(folder: string): () => number {
  const passes = path.join(folder, 'passes')
  appendFileSync(passes, '.')
  const now = Date.parse('2026-03-02T08:00:00Z') + statSync(passes).size * 16 * MINUTE
  return () => now
}

/** A bridge that exchanges its files over HTTP before each pass. */
export function openBridge(folder: string, kind: Kind) {
  const world = openWorld(folder, templateOf(kind))
  return {
    ...world,
    async work(): Promise<void> {
      const clock = isAsked(kind) ? nextPass(folder) : undefined
      const about = { folder: bankFolder(folder), connection: connectionFile(folder) }
      const delivery = openDelivery(about, silentLog, clock, ledgerHistory(world.store))
      await delivery.exchange()
      delivery.close()
      await world.work()
    },
  }
}

function start(role: 'bridge' | 'bank', kind: Kind, folder: string, steps: number, env = process.env) {
  const args = [...quickly, script, role, kind, folder, `${steps}`]
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit'] })
  return { exit: once(child, 'exit'), kill: () => child.kill('SIGKILL') }
}

async function prepare(folder: string, kind: Kind, orders: number): Promise<void> {
  createVaultKey(path.join(folder, 'key'))
  writeFileSync(path.join(folder, 'token'), 'key', { mode: 0o600 })
  const world = openWorld(folder, templateOf(kind))
  const payees: Hex[] = []
  // A file for Stellar has each phone once, so there each person gets two orders.
  const people = FAULTS[kind].length * (kind === 'stellar' ? Math.ceil(orders / 6) : 1)
  for (let n = 0; n < people; n++) {
    const fault = faultOf(kind, n)
    const ending = `${fault}`.padStart(2, '0')
    const to = kind === 'bank' ? iban(`1${ending}`) : `+254712${3_450 + Math.floor(n / FAULTS[kind].length)}${ending}`
    const person = {
      person: `P${kind === 'stellar' ? n : fault}`,
      name: `Household ${fault}`,
      to,
      bank: '',
      town: '',
      country: '',
    }
    payees.push(await world.vault.add({ ...person, consent: 'form', by: 'officer', at: '2026-03-02' }))
  }
  const about =
    kind === 'bank' ? {} : { currency: currencyHex(templateOf(kind).currency), rail: railHex('spreadsheet') }
  world.store.atomically(() => {
    for (let n = 0; n < orders; n++) world.add(n, orderOf(n, payees[n % payees.length] ?? expect.fail(), about))
  })
  world.close()
}

/** Pays orders while the bridge and the other side are killed at random steps, and compares what was paid with what each person was to get. */
export async function payOrdersWithCrashes(kind: Kind, orders: number, crashes: number): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-fiat-crash-'))
  try {
    await prepare(folder, kind, orders)
    await (await serveCounterpart(folder, kind)).close() // the bridge knows an address, also if the other side dies before it serves
    for (let n = 0; n < crashes; n++) {
      const most = kind === 'pawapay' ? orders : 30 // each payment is a request of its own
      const bank = start('bank', kind, folder, 1 + Math.floor(Math.random() * most))
      const bridge = start('bridge', kind, folder, 1 + Math.floor(Math.random() * 2 * most))
      expect(await bridge.exit, 'bridge').to.deep.equal([null, 'SIGKILL'])
      bank.kill()
      await bank.exit
    }
    await finish(folder, kind, orders)
  } finally {
    for (const one of [folder, otherSide(folder), connectionFile(folder)]) rmSync(one, { recursive: true, force: true })
  }
}

/** The same while the bridge loses power, and with it what was not synced. */
export async function payOrdersWithPowerCuts({ folder, env, syncAll, cut }: Disk, kind: Kind, orders: number) {
  const random = seededRandom(17)
  await prepare(folder, kind, orders)
  syncAll()
  for (let n = 0; n < 3; n++) {
    const bank = start('bank', kind, folder, 0)
    const bridge = start('bridge', kind, folder, 0, env(1 + Math.floor(random() * 30)))
    expect(await bridge.exit, 'bridge').to.deep.equal([null, 'SIGKILL'])
    bank.kill()
    await bank.exit
    cut(random)
  }
  await finish(folder, kind, orders)
}

/** Sends, answers and reads all that is left. */
async function finish(folder: string, kind: Kind, orders: number): Promise<void> {
  const bank = await serveCounterpart(folder, kind)
  const bridge = openBridge(folder, kind)
  for (const days of [0, 9, 0]) {
    for (let pass = 0; pass < 4; pass++) await bridge.work()
    if (!isAsked(kind)) await fetch(`${bank.url}/days?count=${days}`, { method: 'POST' })
    else decide(folder, contradictionsIn(bridge.store))
  }
  bridge.close()
  await bank.close()
  check(folder, kind, orders)
}

/** Two people ask the phone company for payments of which pawaPay said both: these people have the money. */
function decide(folder: string, payments: readonly string[]): void {
  const file = path.join(bankFolder(folder), 'decisions.csv')
  if (!existsSync(file)) writeFileSync(file, 'payment,result,reason,by,approved by\n')
  for (const id of payments) appendFileSync(file, `${id},paid,the phone company confirms it,officer,manager\n`)
}

/** The payments and returns of the other side, in the smallest unit, read without code of the project. */
function paidBy(folder: string, kind: Kind): Map<string, number[]> {
  const left = new Map<string, number[]>()
  const book = (id: string, amount: number) => left.set(id, [...(left.get(id) ?? []), amount])
  const texts = (part: string, name: string) =>
    readdirSync(path.join(otherSide(folder), part))
      .filter(file => file.includes(name))
      .map(file => readFileSync(path.join(otherSide(folder), part, file), 'utf8'))
      .join('')
  if (kind === 'pawapay') {
    const lines = readFileSync(otherSide(folder), 'utf8').trim().split('\n')
    const payouts = new Map(lines.map(line => JSON.parse(line)).map(payout => [payout.payoutId, payout]))
    for (const { clientReferenceId, amount, phone } of payouts.values())
      if (!phone.endsWith('01')) book(clientReferenceId, Math.round(Number(amount) * 100))
  } else if (kind === 'stellar') {
    for (const { status, payments } of JSON.parse(readFileSync(otherSide(folder), 'utf8')))
      for (const { phone, amount, external_payment_id: id } of status === 'STARTED' ? payments : [])
        if (!/0[12]$/.test(phone)) book(id, Math.round(Number(amount) * 100))
  } else if (kind === 'bank')
    for (const [entry] of texts('out', 'statement').matchAll(/<Ntry>.*?<\/Ntry>/gs)) {
      const [, amount = ''] = />([\d.]+)<\/Amt>/.exec(entry) ?? []
      const [, id = ''] = /<EndToEndId>(.*?)</.exec(entry) ?? []
      book(id, Number(amount.replace('.', '')) * (entry.includes('CRDT') ? -1 : 1))
    }
  else
    for (const [, id = '', phone = '', amount = ''] of texts('received', '').matchAll(
      /^(N\d+),(\d+),[^,]*,([\d.]+),/gm,
    )) {
      const units = Number(amount.replace('.', ''))
      if (!/0[12]$/.test(phone)) book(id, units)
      if (phone.endsWith('07')) book(id, -units)
    }
  return left
}

function check(folder: string, kind: Kind, orders: number): void {
  const left = paidBy(folder, kind)
  const world = openWorld(folder, templateOf(kind))
  const known = ordersIn(world.store, 'sent', 'returned')
  // pawaPay first says "paid" of these, and "failed" ever after. A bridge that died before it kept the first answer hears only the second.
  for (const { paymentId, state } of known)
    if (kind === 'pawapay' && faultOf(kind, Number(paymentId.slice(1))) === 11 && state === 'returned')
      if (!heardOf(world.store, paymentId).some(({ said }) => said === 'settled')) left.set(paymentId, [])
  world.close()
  const wrong = known.filter(({ paymentId, order, state, isReported }) => {
    const n = Number(paymentId.slice(1))
    const bookings = left.get(paymentId) ?? []
    const sum = bookings.reduce((all, units) => all + units, 0)
    const isOwed = !isPaid(kind, n) || left.get(paymentId)?.length === 0
    const isRight = isOwed ? state === 'returned' : state === 'sent' && isReported
    return !isRight || bookings.filter(units => units > 0).length > 1 || sum !== (isOwed ? 0 : Number(order.amount))
  })
  expect(known.length).to.equal(orders)
  const described = wrong.map(
    ({ paymentId, state, isReported, isHanded }) =>
      `${paymentId}: ${state}, ${isHanded ? '' : 'not '}handed over, ${isReported ? '' : 'not '}reported; paid ${left.get(paymentId) ?? 'nothing'}`,
  )
  expect(described.slice(0, 20), `${wrong.length} lost, made twice, or wrong in the book`).to.deep.equal([])
  const paid = [...left.values()].flat().reduce((sum, units) => sum + units, 0)
  const reported = known
    .filter(({ state }) => state === 'sent')
    .reduce((sum, { order }) => sum + Number(order.amount), 0)
  expect(paid, 'all that was paid').to.equal(reported)
}
