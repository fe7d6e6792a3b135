/** docs/how-to/cash.md at full size. The test keeps its own account of the cash that crosses each counter. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { ListStatus } from '@nexus/payments/transfers/cash/status'
import { printedCodes } from '@nexus/practice/local/cut-off/field'
import { simulateGauge } from '@nexus/practice/local/cut-off/gauge'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { nexus } from '../support/nexus.ts'
import { compileCache } from '../support/process.ts'
import { decode, type Handset, photograph, serve, switchOn } from './cash/handset.ts'

const CELLS = ['Bridge', 'Island', 'Market'] as const
type Cell = (typeof CELLS)[number]
const households = Array.from({ length: 500 }, (_, n) => ({
  id: `HH-${n}`,
  cell: CELLS[n % 3],
  amount: 3_000 + (n % 7) * 250,
  code: '',
  received: 0,
}))
type Household = (typeof households)[number]
const livingAt = (cell: Cell) => households.filter(one => one.cell === cell)
const sum = (some: Household[], field: 'amount' | 'received') => some.reduce((total, one) => total + one[field], 0)

describe('500 households at three cells, in Chromium without a network', function () {
  this.bail(true)
  let folder = ''
  let origin = ''
  let server: ChildProcess | undefined
  let phone: Handset
  const gauge = simulateGauge()
  const at = (name: string) => path.join(folder, name)
  const place = () => ({ cwd: folder, env: { ...compileCache, PATH: process.env['PATH'], HOME: folder } })
  async function office(line: string) {
    const { status, stdout, stderr } = await nexus(['pay', ...line.split(' '), '--json'], place())
    expect(status, `${line}: ${stderr}${stdout}`).to.equal(0)
    return JSON.parse(stdout)
  }
  async function startServer() {
    const child = spawn(
      process.execPath,
      [path.resolve('services/cli/src/main.ts'), 'pay', 'serve', '--listen', new URL(origin).host],
      place(),
    )
    server = child
    await once(child.stdout, 'data')
  }
  async function stopServer() {
    if (server?.kill()) await once(server, 'exit')
    server = undefined
  }
  async function pickUp(cell: Cell) {
    await phone?.context.close()
    phone = await switchOn(at(cell), `${origin}/cash/`, server === undefined)
  }
  async function loadList(cell: Cell) {
    await phone.page.getByLabel('Load a list').setInputFiles(at(`${cell}-1.age`))
    await phone.see(`Vouchers: ${livingAt(cell).length}`)
    await phone.press('Pay')
  }
  async function release(cell: Cell) {
    const { codes } = await office(`cash release 1 --cell ${cell} --reason flood --by officer --approved-by manager`)
    expect(await serve(phone.page, [codes[0].code.toLowerCase()])).to.deep.equal(['Released by the office'])
  }
  /** The cashier gives what the screen says. */
  function handOver(one: Household, screen: string | null | undefined) {
    one.received += Number(/^✓Pay ([\d,]+)/.exec(screen ?? '')?.[1]?.replace(',', '') ?? 0)
  }
  async function queue(some: Household[], page = phone.page) {
    const screens = await serve(
      page,
      some.map(({ code }) => code),
    )
    for (const [n, one] of some.entries()) handOver(one, screens[n])
    return screens
  }
  async function end(cell: Cell) {
    await phone.press('Report')
    await phone.page.getByText('Final report').click()
    await phone.enter(
      'Count the cash',
      (sum(livingAt(cell), 'amount') - sum(livingAt(cell), 'received')).toLocaleString('en'),
    )
    await phone.see('The cash adds up')
  }
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-cash-'))
    origin = `http://127.0.0.1:${await freePorts(1)}`
  })
  after(async () => {
    await phone?.context.close()
    await stopServer()
    rmSync(folder, { recursive: true })
  })

  it('each phone opens the app once, and the officer issues the lists', async () => {
    const rows = households.map(
      ({ id, cell, amount }, n) => `${id},Household ${n},${cell},${amount},0712${340_000 + n}`,
    )
    writeFileSync(at('flood.csv'), ['id,name,place,amount,phone', ...rows].join('\n'))
    await office('import flood.csv --provider cash --by officer')
    await office('approve 1 --by manager')
    await startServer()
    for (const cell of CELLS) {
      await pickUp(cell)
      await phone.see('Works without a network')
      await phone.save(at(`${cell}.txt`))
    }
    const session = await phone.context.newCDPSession(phone.page)
    const { errors, data = '' } = await session.send('Page.getAppManifest')
    const { display, icons } = JSON.parse(data)
    expect([errors, display]).to.deep.equal([[], 'standalone'])
    for (const { src } of icons)
      expect((await fetch(`${origin}/cash/${src}`)).headers.get('content-type')).to.equal('image/png')
    await phone.inspect('phone')
    await stopServer()
    for (const cell of CELLS) await office(`cash cell ${cell} ${cell}.txt --by officer`)
    writeFileSync(at('devices.json'), JSON.stringify({ devices: [gauge.device] }))
    writeFileSync(at('island.json'), /```json([^`]*)/.exec(readFileSync('docs/how-to/cash.md', 'utf8'))?.[1] ?? '')
    await office(`cash issue 1 --expires 2099-06-30 --local Island=island.json --url ${origin} --by officer`)
    await office('cash vouchers 1 --payer Relief --ask 0800 --out .')
    for (const cell of CELLS) {
      const codes = printedCodes(at(`${cell}-1-vouchers.html`))
      for (const [n, one] of livingAt(cell).entries()) one.code = codes[n] ?? ''
    }
  })

  it('Bridge scans and types, through a reload, a crash, two windows and a full disk', async () => {
    const own = livingAt('Bridge')
    const [first = expect.fail()] = own
    await pickUp('Bridge')
    await loadList('Bridge')
    await release('Bridge')
    const paper = await phone.context.newPage()
    await paper.setContent(readFileSync(at('Bridge-1-vouchers.html'), 'utf8'))
    const voucher = await photograph(paper.locator('svg').first())
    await paper.close()
    expect(decode(voucher)).to.equal(first.code)
    phone.holdUp([voucher])
    await phone.press('Scan')
    await phone.see('Record it before you pay')
    await phone.inspect('amount')
    await phone.page.getByText('Record payment').dblclick()
    handOver(first, await phone.page.locator('.verdict.pay').textContent())
    await phone.inspect('pay')
    await phone.page.reload()
    await phone.press('Scan')
    await phone.see(/Voucher 1 was paid on .*\d:\d\d/)
    await phone.inspect('stop')
    await phone.press('Next')
    await queue(own.slice(0, 80))
    await phone.crash()
    await pickUp('Bridge')
    await phone.see('Last recorded: voucher 80,')
    await phone.inspect('home')
    const second = await phone.context.newPage()
    await second.goto(phone.page.url())
    await Promise.all([queue(own.slice(70, 100)), queue(own.slice(70, 100), second)])
    await second.close()
    await queue(own.slice(100, 160))

    await phone.enter('Or type a voucher', `${own[160]?.code}`)
    await phone.see('Record it before you pay')
    await phone.page.evaluate(`{
      const { put } = IDBObjectStore.prototype
      IDBObjectStore.prototype.put = function (...values) {
        const request = put.apply(this, values)
        request.addEventListener('success', () => this.transaction.abort())
        return request
      }
    }; 0`)
    await phone.press('Record payment')
    await phone.see('That failed. Do not pay')
    expect(await phone.page.locator('.verdict.pay').count()).to.equal(0)
    await phone.page.reload()

    await phone.press('Report')
    await phone.save(at('bridge-early.txt'))
    await phone.page.getByText('A household has moved').click()
    await phone.enter('Number of its voucher', '#167')
    await phone.see('Handed back: 167')
    await end('Bridge')
    await phone.press('Send now')
    await phone.see('The office did not confirm it')
    await phone.inspect('report')
  })

  it('Market reports once, pays on, and loses all that its phone stored', async () => {
    await pickUp('Market')
    await loadList('Market')
    await release('Market')
    await queue([...livingAt('Market').slice(0, 100), ...livingAt('Bridge').slice(155)])
    await phone.press('Report')
    await phone.save(at('market.txt'))
    await phone.press('Pay')
    await queue(livingAt('Market').slice(95, 140))
    const session = await phone.context.newCDPSession(phone.page)
    await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' })
    await phone.page.reload()
    await phone.page.getByLabel('Load a list').setInputFiles(at('Market-1.age'))
    await phone.see('This is no list for this phone')
  })

  it('Island releases by itself, and its final report travels as QR codes on the phone of Bridge', async () => {
    const own = livingAt('Island')
    await pickUp('Island')
    await loadList('Island')
    await phone.page.getByText('Release without the office').click()
    writeFileSync(at('readings.json'), gauge.measure(['3.20', '4.35'], Date.now()))
    await phone.page.getByLabel('Load readings').setInputFiles(at('readings.json'))
    await phone.see('24 h: 1. Needed: 1')
    for (const [n, card] of printedCodes(at('Island-1-cards.html')).slice(0, 2).entries()) {
      await phone.enter('card’s code', card)
      await phone.page.getByText('✓').nth(n).waitFor()
    }
    await phone.inspect('local')
    await phone.page.getByText('Release up to').click()
    await phone.see('Released here')
    expect((await queue(own.slice(0, 5))).at(-1)).to.contain('local limit')
    expect(sum(own, 'received')).to.equal(3_250 + 4_000)
    await release('Island')
    await queue(own.slice(0, 150))
    await end('Island')
    await phone.press('QR codes')
    const parts = Number((await phone.page.locator('figcaption').textContent())?.split(' ').at(-1))
    const frames: Buffer[] = []
    while (frames.length < parts) {
      await phone.press('Next')
      frames.unshift(await photograph(phone.page.locator('figure img')))
    }
    console.log(`      150 payments take ${parts} QR codes`)
    await phone.inspect('codes')
    await pickUp('Bridge')
    phone.holdUp(frames)
    await phone.press('Report')
    await phone.press('Scan')
    await phone.see(`scanned ${parts} of ${parts}`)
    await phone.press('Stop scanning')
    await phone.save(at('carried.txt'), phone.page.getByText('Save file').last())
  })

  it('Bridge reports by itself when the network returns', async () => {
    await startServer()
    await phone.context.setOffline(false)
    await phone.see('The office has everything')
    await stopServer()
  })

  it('each household was paid once, is still owed, or is named as unknown, and the cash adds up', async () => {
    await office('cash read carried.txt bridge-early.txt')
    await office('cash close Market --reason lost --by officer')
    await office('cash read market.txt carried.txt market.txt')
    const { lists }: { lists: ListStatus[] } = await office('cash show 1 --out households.csv')
    const rows = readFileSync(at('households.csv'), 'utf8')
      .split('\n')
      .map(line => line.split(','))
    const unreported = livingAt('Market').slice(100)
    for (const one of households) {
      expect(one.received, one.id).to.be.oneOf([0, one.amount])
      const state = unreported.includes(one) ? 'unknown' : one.received > 0 ? 'paid' : 'refused'
      expect(rows.find(row => row[2] === one.id)?.[5], one.id).to.equal(state)
    }
    for (const [n, cell] of CELLS.entries()) {
      const given = sum(livingAt(cell), 'amount')
      const paidOut = sum(
        livingAt(cell).filter(one => !unreported.includes(one)),
        'received',
      )
      const rest = `${given - paidOut}.00`
      const left = cell === 'Market' ? { counted: null, unaccounted: rest } : { counted: rest, unaccounted: '0.00' }
      expect(lists[n]).to.deep.include({
        problems: [],
        cash: { given: `${given}.00`, paidOut: `${paidOut}.00`, repeated: '0.00', overruled: '0.00', ...left },
      })
    }
    const { paid, owed, unknown } = (await office('report 1')).totals[0].figures
    expect([paid.payments, owed.payments, unknown.payments]).to.deep.equal([410, 24, 66])
    expect(await office('import flood.csv --provider mobile-money --retry --by officer')).to.include({ people: 24 })
  })

  it("the cashier's sheet prints on one page in each language", async () => {
    await phone.press('Help')
    for (const language of ['en', 'fr', 'es', 'sw', 'ar']) {
      await phone.page.locator('select').selectOption(language)
      await phone.page.locator(`html[lang=${language}]`).waitFor()
      const pdf = await phone.page.pdf({ format: 'A4' })
      expect(pdf.toString('latin1').match(/\/Type \/Page\b/g), language).to.have.length(1)
    }
    await phone.inspect('arabic')
    await phone.page.locator('select').selectOption('en')
    await phone.page.locator('html[lang=en]').waitFor()
    await phone.page.setViewportSize({ width: 703, height: 820 })
    await phone.page.emulateMedia({ media: 'print' })
    await phone.inspect('sheet')
  })
})
