/**
 * Types the commands of the guide's pages into bash, with the installed package, takes their numbered steps in Chromium, and expects what they show.
 * `$TOKEN` is replaced by one that behaves as USDT on Ethereum; other tests keep the ordinary token.
 * The CI sells 30 of the 200 rows, and stops after page 6, when the books are closed. The deep tests sell all and go on, in the same run.
 * `NEXUS_GUIDE_DIR=FOLDER` keeps the run with its transcript, and goes on from the step that failed.
 * deep/play.test.ts plays the demo of page 1, tutorial-installed.test.ts runs page 12, and deep/delta.test.ts page 15.
 */
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { wallets } from '../../services/practice/src/world/wallets.ts'
import { computePayout } from '../support/maize.ts'
import { deployMock } from '../support/mocks.ts'
import { readInsured, shortenList, splitCsv, withShortFigures } from './guide/members.ts'
import { readSteps } from './guide/pages.ts'
import { takePictures } from './guide/pictures.ts'
import { openInstalledReader, type Reader } from './guide/reader.ts'

const { NEXUS_GUIDE_DIR: kept, NEXUS_SCREENSHOTS: pictures } = process.env
const isWhole = Boolean(process.env['NEXUS_DEEP'] || pictures)
const PAGES = globSync('docs/guide/[0-9]*.md', { exclude: ['**/{01,12,15}-*'] }).sort()
const SEASON = PAGES.filter(page => /0[56]-/.test(page))
/** For a sum insured of 10,000. */
const PREMIUMS: Record<string, number> = { 'District 01': 1_652.44, 'District 02': 1_311.16, 'District 03': 1_742.49 }
const isMainPath = (page: string) => path.basename(page) < '07'
const splitLines = (text: string) => text.trim().split('\n')
const readRows = (name: string) =>
  splitLines(readFileSync(`examples/maize/${name}`, 'utf8'))
    .slice(1)
    .map(line => line.split(','))
const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)

describe('the guide, with the installed package', function () {
  this.bail(true)
  let folder: string
  let reader: Reader

  before(async () => {
    folder = kept ? path.resolve(kept) : mkdtempSync(path.join(tmpdir(), 'nexus-guide-'))
    mkdirSync(folder, { recursive: true })
    reader = await openInstalledReader(folder)
    await reader.resume()
  })
  after(async () => {
    await reader?.close()
    if (folder && !kept) rmSync(folder, { recursive: true, force: true })
  })

  const follow = (page: string) =>
    it(`works as ${page} says`, () => reader.follow(page, isWhole ? undefined : withShortFigures))

  for (const page of PAGES.filter(isMainPath)) {
    follow(page)
    if (page.endsWith('02-design.md')) it('goes on with a token like USDT', useTetherLike)
    if (page.endsWith('02-design.md') && !isWhole) it('goes on with a short list', () => shortenList(folder))
  }

  async function useTetherLike(): Promise<void> {
    if (reader.read('.shell').includes('\nTOKEN=')) return // in a run that goes on
    const rpcUrl = reader.type('echo $NEXUS_RPC').stdout.trim()
    const token = await deployMock(rpcUrl, (wallets[0] ?? expect.fail()).privateKey, 'TetherLike')
    for (const { address } of wallets) await token.send('mint', address, 10_000_000_000_000n)
    reader.type(`TOKEN=${token.address}`)
  }

  it('needs no command for the season, but for the weather and the clock', () => {
    const typed = SEASON.flatMap(page => readSteps(page)).filter(({ kind }) => kind !== 'browse')
    for (const { text } of typed) expect(text).to.match(/^(weather|nexus clock) \S+$/)
  })

  it('has paid each phone what the term sheet gives for the rain of 2027', () => {
    const readRain = (district: string) => {
      const [, latitude, longitude] = readRows('districts.csv').find(([name]) => name === district) ?? []
      const query = `latitude=${latitude}&longitude=${longitude}&daily=precipitation_sum&start_date=2027-03-01&end_date=2027-07-31`
      const { daily } = JSON.parse(reader.type(`curl -s "$WEATHER/v1/archive?${query}"`).stdout)
      return (first: string, last: string): number[] =>
        daily.precipitation_sum.slice(daily.time.indexOf(`2027-${first}`), daily.time.indexOf(`2027-${last}`) + 1)
    }
    const due = new Map(readRows('districts.csv').map(([name = '']) => [name, computePayout(readRain(name))]))
    const records: { payoutId: string; phone: string; amount: string }[] = splitLines(
      reader.read('world/payouts.jsonl'),
    ).map(line => JSON.parse(line))
    const payouts = [...new Map(records.map(one => [one.payoutId, one])).values()]
    const members = readInsured(folder)
    expect(members).to.have.length(isWhole ? 197 : 27)
    const phones = Map.groupBy(members, ({ phone }) => phone)
    expect([...new Set(payouts.map(({ phone }) => phone))]).to.have.members([...phones.keys()])
    for (const [phone, owners] of phones) {
      const paid = sum(payouts.filter(one => one.phone === phone).map(one => Number(one.amount)))
      const promised = sum(owners.map(one => (Number(due.get(one.district)) * one.sum) / 10_000))
      // A policy's payout rounds down to the cent. The day's rates were 120 and 135.
      expect(paid, phone).to.be.closeTo(promised, 0.011 * owners.length)
    }
  })

  it("has each member in February's bordereau, with her sum and her half of page 2's premium", async () => {
    const [header = [], ...rows] = splitCsv(await reader.download('Olive', '/months/2027-02', 'Premium bordereau'))
    const cells = (some: string[][], title: string) => some.map(row => Number(row[header.indexOf(title)]))
    const byName = Map.groupBy(rows, row => row[header.indexOf('Name')])
    const members = readInsured(folder)
    expect([...byName.keys()]).to.have.members(members.map(({ name }) => name))
    for (const { name, district, sum: insured } of members) {
      const own = byName.get(name) ?? []
      const half = (Number(PREMIUMS[district]) * insured) / 20_000
      expect(sum(cells(own, 'Sum insured')), name).to.equal(insured)
      // Each price is rounded up to a shilling.
      expect(sum(cells(own, "Farmer's part")), name).to.be.within(half, half + own.length)
    }
  })

  describe('after the first season (deep)', () => {
    for (const page of PAGES.filter(one => !isMainPath(one))) {
      follow(page)
      if (pictures && page.endsWith('11-verify.md')) it('takes its screenshots', () => takePictures(reader, pictures))
    }
  })
})
