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
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { readPoolHistories, readPoolSources } from '@nexus/cli/pool/pool-file'
import { openCheckpoint } from '@nexus/cover/backtest/node/checkpoint'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import { withCheckpoint } from '@nexus/cover/backtest/node/resume'
import type { Study } from '@nexus/cover/backtest/study'
import { type Offer, offerDesign } from '@nexus/cover/design/offers'
import { poolCapacity } from '@nexus/cover/programme/split'
import { MAX_INPUT_BYTES } from '@nexus/evidence/packs/limits'
import { expect } from 'chai'
import { backtestInThreads } from '../../../services/cover/src/backtest/node/threads.ts'
import { dateOf, listWards, rainMm, serveRain, type Ward, wardsTable } from '../../support/many-places.ts'
import { nexus } from '../../support/nexus.ts'

const YEAR = new Date().getUTCFullYear() + 1
const FROM = `${YEAR - 2}-01`
const SALE = `--year ${YEAR} --starts-at ${YEAR}-02-01 --asset nxUSD --manager 0x${'1'.repeat(40)}`.split(' ')
const COVER = [
  '--index',
  'sum(rain)',
  '--season',
  '03-15..04-15',
  '--pays',
  '250 mm: 0 %, 0 mm: 100 %',
  '--limit',
  '100 USD',
]

describe('a design of many places', () => {
  let cwd: string
  let mirror: Awaited<ReturnType<typeof serveRain>>
  let asked: number[] = []
  let statusFor = (_longitude: number) => 200
  before(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'nexus-places-'))
    mirror = await serveRain(({ longitude }) => {
      asked.push(longitude)
      return statusFor(longitude)
    })
  })
  afterEach(() => {
    asked = []
    statusFor = () => 200
  })
  after(() => {
    mirror.close()
    rmSync(cwd, { recursive: true })
  })

  const at = (name: string) => join(cwd, name)
  const read = (name: string) => readFileSync(at(name), 'utf8')
  const readJson = (name: string) => JSON.parse(read(name))
  const offersIn = (name: string): Offer[] => readJson(name).offers
  const placesIn = (name: string) => offersIn(name).map(({ document }) => document.place.name)
  async function run(...args: string[]) {
    const ran = await nexus(args, { cwd })
    expect(ran.status, ran.stderr).to.equal(0)
    return ran
  }
  const refusal = async (...args: string[]) => JSON.parse((await nexus([...args, '--json'], { cwd })).stderr)
  function newDesign(name: string, wards: readonly Ward[]): string[] {
    writeFileSync(at('places.csv'), wardsTable(wards))
    const source = `--source open-meteo --places places.csv --from ${FROM} --mirror ${mirror.url}`
    return ['cover', 'new', `${name}.json`, ...COVER, ...source.split(' ')]
  }
  /** The history has what the mirror invents, for each day and place. */
  function expectHistory(name: string, wards: readonly Ward[]) {
    const [header, ...rows] = read(name).trim().split('\n')
    const days = Array.from({ length: rows.length / wards.length }, (_, n) => Date.parse(FROM) / 86_400_000 + n)
    expect(header).to.equal('station,date,rain (mm)')
    expect(days).to.have.length.above(350)
    expect(rows).to.deep.equal(
      wards.flatMap(ward => days.map(day => `${ward.name},${dateOf(day)},${rainMm(ward, day)}`)),
    )
  }

  describe('is fetched', () => {
    const wards = listWards(4)

    it('from where it was killed, and a torn place once more', async () => {
      const args = newDesign('killed', wards)
      const child = spawn(process.execPath, [resolve('services/cli/src/main.ts'), ...args], { cwd, stdio: 'ignore' })
      statusFor = longitude => (longitude === 35.75 && child.kill('SIGKILL') ? 503 : 200)
      expect(await once(child, 'exit')).to.deep.equal([null, 'SIGKILL'])
      expect(existsSync(at('killed.csv'))).to.equal(false)
      truncateSync(at(`killed.csv.partial/${readdirSync(at('killed.csv.partial'))[0]}`), 500)
      statusFor = () => 200
      expect((await run(...args)).stdout).to.include('An earlier run had fetched 2 of 4 places')
      expect(asked).to.have.length(4 + 2)
      expectHistory('killed.csv', wards)
      expect(existsSync(at('killed.csv.partial'))).to.equal(false)
    })

    it('beyond a bad place, and then only for places that have moved', async () => {
      statusFor = longitude => (longitude === 35.25 ? 400 : 200)
      const { message } = await refusal(...newDesign('bad', wards))
      expect(message)
        .to.match(/^Ward 2: /)
        .and.include('3 of 4 places are saved')
      const moved = wards.map((ward, n) => (n < 2 ? { ...ward, longitude: 20 + n } : ward))
      await run(...newDesign('bad', moved))
      expect(asked.slice(4)).to.deep.equal([20, 21])
      expectHistory('bad.csv', moved)
    })

    it('no further once the source refuses the user', async () => {
      statusFor = () => 403
      expect((await refusal(...newDesign('refused', wards))).code).to.equal('source-refused')
      expect(asked).to.have.length(1)
    })

    it('only once if the design fails, and never over a table that was edited', async () => {
      const args = newDesign('typo', wards)
      await refusal(...args, '--pays', '250 mm: much')
      const table = read('typo.csv')
      writeFileSync(at('typo.csv'), `${table}\n`)
      expect((await refusal(...args)).code).to.equal('file-exists')
      writeFileSync(at('typo.csv'), table)
      await run(...args)
      expect(asked).to.have.length(4)
    })
  })

  describe('is priced', () => {
    const load = (text = read('some.json')) => loadStudy(text, at('some.json'))
    const price = async (study: Study, onPlace?: (name: string, n: number) => void) =>
      (await offerDesign(study, { year: YEAR }, onPlace)).offers
    let plain: Offer[]
    before(async () => {
      await run(...newDesign('some', listWards(24)))
      plain = await price({ ...(await load()), host: { readHistory: () => expect.fail() } })
      expect(plain).to.have.length(24)
    })

    it('the same in threads, which need the coordinates', async () => {
      const study = await load()
      const backtestInParallel: typeof backtestInThreads = (own, all, onPlace) =>
        backtestInThreads(own, all, onPlace, 0)
      expect(await price({ ...study, host: { ...study.host, backtestInParallel } })).to.deep.equal(plain)
    })

    it('by `cover price`, which leaves no checkpoint', async () => {
      expect((await run('cover', 'price', 'some.json')).stdout).to.include('Ward 24')
      expect(existsSync(at('some.json.partial'))).to.equal(false)
    })

    it('from where it stopped, unless the design or the data have changed', async () => {
      const saving = (study: Study) => withCheckpoint(study, openCheckpoint(at('some.json')))
      const stopFrom = (first: number, study: Study) =>
        price(saving(study), (name, n) => n >= first && expect.fail(name)).catch(({ message }) => message)
      const study = await load()
      await stopFrom(2, study)
      expect(await stopFrom(0, study)).to.equal('Ward 3')
      expect(await stopFrom(0, await load(read('some.json').replace('250 mm', '260 mm')))).to.equal('Ward 1')
      appendFileSync(at('some.csv'), `Ward 24,${YEAR}-01-01,1\n`)
      expect(await stopFrom(0, await load())).to.equal('Ward 1')
      expect(await price(saving(study))).to.deep.equal(plain)
    })
  })

  describe('above 100 places', () => {
    const wards = listWards(101)
    const names = wards.map(({ name }) => name)
    const [first, second] = [`pool-${YEAR}-01.json`, `pool-${YEAR}-02.json`]
    const pool = ['cover', 'pool', 'all.json', ...SALE, '--out', `pool-${YEAR}.json`]
    before(async () => {
      expect((await run(...newDesign('all', wards))).stderr).to.include('Fetching 100 of 101: Ward 100\n')
      const { stdout, stderr } = await run(...pool)
      expect(stderr).to.include('Pricing 100 of 101')
      expect(stdout).to.include(`${second}:\noffer 0: Ward 52:`)
      asked = []
    })

    it('gives pools of even size, each with the histories of its own places', async () => {
      expect([first, second].map(placesIn)).to.deep.equal([names.slice(0, 51), names.slice(51)])
      expect(JSON.stringify(readJson(second).histories).match(/Ward \d+/g)).to.deep.equal(names.slice(51))
      expect(existsSync(at('all.json.partial'))).to.equal(false)
      expect((await refusal(...pool)).code).to.equal('file-exists')
    })

    it('gives a pool no more offers than a transaction can open, or a command can read', () => {
      const [offer] = readJson(first).offers
      const capacity = (change: object) => poolCapacity([{ offer }, { offer: { ...offer, ...change } }], true)
      expect(capacity({ parts: Array(3).fill({}) })).to.equal(100)
      // Measured on the practice chain: the first offer with the pool, and each further one.
      expect(358_054 + 179_039 * (capacity({ parts: Array(12).fill({}) }) - 1)).to.be.within(2 ** 23, 2 ** 24)
      expect(capacity({ terms: 'x'.repeat(2 ** 20) })).to.be.within(8, 15)
    })

    it('completes the files of an interrupted run, and overwrites no edit (deep)', async () => {
      const [one, two] = [read(first), read(second)]
      rmSync(at(first))
      writeFileSync(at(second), two.replace('nxUSD', 'USDC'))
      expect((await refusal(...pool)).message).to.include(`${second} already exists`)
      writeFileSync(at(second), two)
      await run(...pool)
      expect(read(first)).to.equal(one)
    })

    it('rehearses on the rows of its own places, if the history is too large for a reader', async () => {
      const rows = read('all.csv').split(/(?<=\n)/)
      const filler = `${'Elsewhere'.repeat(100)},2000-01-01,0\n`
      writeFileSync(at('large.csv'), rows.join('') + filler.repeat(MAX_INPUT_BYTES / filler.length + 1))
      const rowsOf = (name: string) => rows.filter((row, n) => n === 0 || row.startsWith(`${name},`)).join('')
      const written = JSON.parse(read(second).replaceAll('all.csv', 'large.csv'))
      const histories = await readPoolHistories(at(second), written)
      expect(histories.map(({ data }) => `${Buffer.from(data)}`)).to.deep.equal(names.slice(51).map(rowsOf))
      const offers = [{ terms: { feed: { source: { options: { where: 'station=Ward 7' } } } } }]
      const { rain } = await readPoolSources(at(second), { ...written, offers, sources: { rain: 'large.csv' } }, [])
      expect(rain).to.deep.equal(new TextEncoder().encode(rowsOf('Ward 7')))
    })

    it('renews all pools at once, each with its own places and terms', async () => {
      const edited = { ...readJson(second), seniorPerJunior: 3 }
      edited.offers[0].maxPercent = 7
      writeFileSync(at(second), JSON.stringify(edited))
      const design = readJson('all.json')
      const added = listWards(102).slice(-1)
      design.places.unshift(...added.map(({ name, ...coordinates }) => ({ name, coordinates })))
      writeFileSync(at('all.json'), JSON.stringify(design))
      const renew = ['cover', 'renew', second, '--mirror', mirror.url]
      renameSync(at(first), at('away'))
      expect((await refusal(...renew)).message).to.include(`${first} is missing`)
      renameSync(at('away'), at(first))

      await run(...renew)
      expect(asked).to.have.length(102)
      expectHistory('all.csv', [...added, ...wards])
      const renewed = [`pool-${YEAR + 1}-01.json`, `pool-${YEAR + 1}-02.json`]
      expect(renewed.map(placesIn)).to.deep.equal([names.slice(0, 51), ['Ward 102', ...names.slice(51)]])
      const [one, two] = renewed.map(readJson)
      expect([one.seniorPerJunior, two.seniorPerJunior, two.offers[1].maxPercent]).to.deep.equal([undefined, 3, 7])
      expect(two.origin.pools).to.deep.equal(renewed)
      expect(existsSync(at('all.csv.partial'))).to.equal(false)
    })
  })
})
