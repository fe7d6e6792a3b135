/** The office and its three cells. The officer types commands, and the phones run the app's code without its screens. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { csvText } from '@nexus/kit/csv'
import { readCode } from '@nexus/payments/formats/cash/codes'
import { splitDocument } from '@nexus/payments/formats/cash/qr-parts'
import { addDays } from '@nexus/payments/formats/day'
import { openLedger } from '@nexus/payments/store/ledger'
import {
  addList,
  makeReport,
  newPhone,
  type Phone,
  pay,
  readGaugeFile,
  record,
  releaseLocally,
  scan,
  unsealList,
} from '@nexus/payments/transfers/cash/phone'
import type { NetworkDeps } from '../network.ts'
import type { Progress } from '../progress.ts'
import { type Command, type Flags, openShell } from '../shell.ts'
import { simulateGauge } from './gauge.ts'

const CELLS = ['Bridge', 'Island', 'Market'] as const
const PER_CELL = 6
export const HOUSEHOLDS = CELLS.length * PER_CELL
/** In KES. */
export const AMOUNT = 3_900n

/** The codes on a printed page. */
export const printedCodes = (file: string): string[] =>
  [...readFileSync(file, 'utf8').matchAll(/<code>(.*?)<\/code>/g)].map(([, code = '']) => code)

/** A cashier with the phone, the cash box, and the households' vouchers in front of the counter. */
async function openCell(phone: Phone, stem: string) {
  const book = addList(phone, await unsealList(phone, readFileSync(`${stem}.age`)))
  const vouchers = printedCodes(`${stem}-vouchers.html`)
  let box = BigInt(book.list.limit)
  return {
    phone,
    book,
    vouchers,
    /** @returns how many got cash */
    serve(codes: readonly string[]): number {
      const paid = codes.map(code => pay(phone, code, Date.now())).filter(one => one.kind === 'pay')
      for (const { units } of paid) box -= units
      return paid.length
    },
    end: () => record(book, { kind: 'end', at: Date.now(), counted: `${box}` }),
    report: () => makeReport(phone, book),
  }
}

export async function prepareField(network: NetworkDeps) {
  const { layout } = network
  const shell = openShell(network)
  const ledger = layout.payments('ledger')
  openLedger(ledger, { keyFile: layout.payments('ledger.key') }).close() // not the key of the user's real ledger
  const office = <T>(command: Command, flags: Flags = {}) =>
    shell.run<T>(command, { ...flags, ledger: shell.relative(ledger) })
  const rows = CELLS.flatMap(cell => Array<string>(PER_CELL).fill(cell)).map((cell, n) => [
    `HH-${n + 1}`,
    `Household ${n + 1}`,
    cell,
    `${AMOUNT}`,
  ])
  const list = shell.write('flood.csv', csvText([['id', 'name', 'place', 'amount'], ...rows]))
  await office(`pay import ${list}`, { provider: 'cash', by: 'officer' })
  await office('pay approve 1', { by: 'manager' })
  const phones = { Bridge: await newPhone(), Island: await newPhone(), Market: await newPhone() }
  for (const cell of CELLS)
    await office(`pay cash cell ${cell} ${shell.write(`phone-${cell}.txt`, phones[cell].enrolment)}`, { by: 'officer' })
  const gauge = simulateGauge()
  shell.write('devices.json', { devices: [gauge.device] })
  const local = shell.write('island.json', {
    funder: 'The donor',
    agreedBy: 'programme director',
    limit: `${3n * AMOUNT}`,
    people: ['chief', 'teacher'],
    gauges: ['devices.json'],
    metric: 'level',
    atLeast: '4.00',
    hours: 24,
  })
  const out = shell.relative(layout.files('cells'))
  const expires = addDays(new Date().toISOString().slice(0, 10), 14)
  await office('pay cash issue 1', { expires, local: `Island=${local}`, out, by: 'officer' })
  await office('pay cash vouchers 1', { payer: 'Example Relief', ask: '0800 720 600', out })
  const stem = (cell: string) => path.join(layout.root, out, `${cell}-1`)
  return {
    shell,
    office,
    gauge,
    cards: printedCodes(`${stem('Island')}-cards.html`).flatMap(card => readCode(card) ?? []),
    bridge: await openCell(phones.Bridge, stem('Bridge')),
    island: await openCell(phones.Island, stem('Island')),
    market: await openCell(phones.Market, stem('Market')),
  }
}
export type Field = Awaited<ReturnType<typeof prepareField>>

/** @returns how many households got cash */
export function payOnIsland({ island, gauge, cards }: Field): number {
  const readings = readGaugeFile(gauge.measure(['3.10', '3.80', '4.35'], Date.now()))
  releaseLocally(island.book, cards, [readings], Date.now())
  return island.serve(island.vouchers)
}

/** @returns how many copied vouchers got cash */
export async function payAndReport(
  { shell, office, bridge, island, market }: Field,
  progress: Progress,
): Promise<number> {
  await progress.step('two people release the lists, and the codes go out by radio', async say => {
    const flags = { reason: 'the orders are in escrow', by: 'officer', 'approved-by': 'manager' }
    const { codes } = await office<{ codes: { code: string }[] }>('pay cash release 1', flags)
    for (const { code } of codes) for (const { phone } of [bridge, island, market]) scan(phone, code, Date.now())
    say(`such as ${codes[0]?.code}`)
  })
  const copiesPaid = await progress.step(
    'the cells pay; one household stays away, and a copied voucher is tried at all three',
    async () => {
      bridge.serve(bridge.vouchers.slice(0, -1))
      island.serve(island.vouchers)
      market.serve(market.vouchers.slice(0, 2))
      return [bridge, island, market].reduce((sum, cell) => sum + cell.serve(bridge.vouchers.slice(0, 1)), 0)
    },
  )
  await progress.step('reports come as files and as QR codes, backwards and twice', async () => {
    const early = shell.write('report-bridge-early.txt', bridge.report())
    bridge.end()
    island.end()
    const files = [
      shell.write('report-bridge.txt', bridge.report()),
      shell.write('scanned-island.txt', splitDocument(island.report()).reverse().join('\n')),
      shell.write('report-market.txt', market.report()),
    ]
    await office(['pay', 'cash', 'read', ...files, early, ...files])
  })
  await progress.step(
    'Market pays two more and loses its phone; the officer closes it, and a household complains',
    async () => {
      market.serve(market.vouchers.slice(2, 4))
      await office('pay cash close Market', { reason: 'the phone fell into the river', by: 'officer' })
      await office(`pay cash complain ${market.vouchers.at(-1)}`, {
        reason: 'the shop had stopped paying',
        by: 'officer',
      })
    },
  )
  return copiesPaid
}
