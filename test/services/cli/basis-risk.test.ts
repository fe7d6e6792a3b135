import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { backtestCover, backtestPortfolio } from '@nexus/lib/index'
import { expect } from 'chai'
import { readOutlines } from '../../../services/cli/src/cover/backtest/outlines.ts'
import { placesMap } from '../../../services/cover/src/backtest/documents/map.ts'
import { nexus } from '../../support/nexus.ts'

/** The rain of January, 2001 to 2005. The cover pays below 50 mm. */
const PLACES = {
  'Say <&>,13.1,2.35': [10, 90, 20, 90, 90],
  'Kollo,1.33E+01,2.3': [90, 30, 90, 90, 40],
  'Zinder,13.8,8.99': [10, 10, 10, 10, 90],
  'Gaya,,': [90, 90, 90, 90, 90],
}
const rows = Object.entries(PLACES).flatMap(([place, rain]) => rain.map((mm, n) => `${place},${2001 + n}-01,${mm}\n`))
const history = `station,lat,lon,date,rain (mm)\n${rows.join('')}`
const design = { name: 'January', season: '01-01..01-31', pays: 'under 50 mm: 100 %', limit: '100 USD' }
const COVER = ['--season', design.season, '--pays', design.pays, '--limit', design.limit]
/**
 * Say: paid in 2001, not in 2002, and without a loss in 2003. Kollo: paid in 2002, not in 2004, and without a loss in 2005, which only
 * Gaya's row brings into the table. Gaya: not paid in 2005; 2001 is unknown. Zinder has no report.
 */
const losses =
  'village,year,bad\nsay <&>,2001,x\nSay <&>,2002,x\nKollo,2002,x\nKollo,2004,x\nGaya,2001,?\nGaya,2005,x\nKolo,2003,x\n'
const TOGETHER = {
  compared: 14,
  losses: 5,
  unpaid: 3,
  unpaidShare: 0.6,
  payouts: 4,
  withoutLoss: 2,
  withoutLossShare: 0.5,
}

describe('basis risk and the map of a portfolio', () => {
  let folder: string
  let answer: string
  const read = (name: string) => readFileSync(path.join(folder, name), 'utf8')
  const run = (...args: string[]) => nexus(['cover', ...args], { cwd: folder })
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-basis-risk-'))
    writeFileSync(path.join(folder, 'rain.csv'), history)
    writeFileSync(path.join(folder, 'losses.csv'), losses)
    const { stdout, stderr } = await run('backtest', 'rain.csv', ...COVER, '--losses', 'losses.csv', '--out', 'all')
    answer = stdout || expect.fail(stderr)
  })
  after(() => rmSync(folder, { recursive: true, force: true }))

  it('compares each place with its own losses, and says what it leaves out', () => {
    expect(answer)
      .to.include('Basis risk: 3 of 5 losses went unpaid (60 %); 2 of 4 payouts had no loss (50 %), at 3 places\n')
      .and.include('without a result or a report of losses: 1 place\n')
      .and.include('places that this cover does not have: "Kolo"')
      .and.match(/^Kollo .* losses unpaid 1 of 2 +payouts without loss 1 of 2$/m)
    expect(answer.replace(/^This can hardly.*\n/gm, '')).to.match(/^Basis risk: /)
    expect(read('all/rain-places.csv'))
      .to.match(/^Gaya,.*,1,1,0,0\r$/m)
      .and.match(/^Zinder,.*,,,,\r$/m)
    expect(/<header>.*<\/header>/s.exec(read('all/rain.html'))?.[0])
      .to.include('<strong>60 %</strong> <b>of reported losses went unpaid (3 of 5)')
      .and.include('<strong>50 %</strong> <b>of payouts had no loss (2 of 4)')
  })

  it('has the same figures in JSON and in the SDK', async () => {
    const { stdout } = await run('backtest', 'rain.csv', ...COVER, '--losses', 'losses.csv', '--json')
    for (const { basisRisk, places } of [JSON.parse(stdout), await backtestPortfolio({ design, history, losses })]) {
      expect(basisRisk).to.deep.equal({ ...TOGETHER, places: 3, placesLeftOut: 1, unknownPlaces: ['Kolo'] })
      expect(places[2].basisRisk).to.equal(null)
      expect(places[3].basisRisk).to.include({ unpaidShare: 1, withoutLossShare: null })
    }
    expect((await backtestPortfolio({ design, history })).basisRisk).to.equal(null)
  })

  it('takes years without places for every place', async () => {
    const { basisRisk } = await backtestPortfolio({ design, history, losses: 'year\n2001\n2003\n' })
    expect(basisRisk).to.include({ places: 4, losses: 8, unpaid: 4, payouts: 6, withoutLoss: 2 })
  })

  it('is the headline of one place, which takes its own rows', async () => {
    const { stdout } = await run('backtest', 'rain.csv', 'station=Kollo', ...COVER, '--losses', 'losses.csv')
    expect(stdout).to.include(
      'Basis risk: 1 of 2 losses went unpaid (50 %); 1 of 2 payouts had no loss (50 %)\nPaid in',
    )
    expect(read('rain.html')).to.include('<strong>50 %</strong> <b>of reported losses went unpaid (1 of 2)')
    const zinder = { design: { ...design, settings: { station: 'Zinder' } }, history }
    expect(await backtestCover({ ...zinder, losses }).catch(error => error.code)).to.equal('which-place')
    const { basisRisk } = await backtestCover({ ...zinder, losses: 'year\n1990\n' })
    expect(basisRisk).to.include({ compared: 0, unpaidShare: null, withoutLossShare: null })
  })

  it('matches accents however they are stored, and passes over a row of totals', async () => {
    const own = {
      history: history.replaceAll('Gaya', 'Gayé'),
      losses: 'place,year,loss\nGaye\u0301,2005,70\nTotal,,70\n',
    }
    const { basisRisk } = await backtestPortfolio({ design, ...own })
    expect(basisRisk).to.deep.include({ places: 1, unpaid: 1, unknownPlaces: [] })
  })

  it('refuses a loss without a place among those of several', async () => {
    const refused = await backtestPortfolio({ design, history, losses: `${losses},2004,x\n` }).catch(error => error)
    expect(refused.message).to.include('line 9: the place is missing')
  })

  it('is certified, and repeated without the table of losses', async () => {
    const certificate = JSON.parse(read('all/rain-certificate.json'))
    expect(certificate.basisRisk).to.deep.equal(TOGETHER)
    expect(certificate.losses.Gaya).to.deep.equal({ 2001: null, 2005: true })
    const check = (changes: object) => {
      writeFileSync(path.join(folder, 'all/changed.json'), JSON.stringify({ ...certificate, ...changes }))
      return run('verify', 'all/changed.json')
    }
    expect((await check({})).stdout).to.include('Basis risk: 3 of 5 losses went unpaid')
    const flattered = await check({ basisRisk: { ...TOGETHER, unpaid: 0 } })
    expect(flattered.status).to.equal(3)
    expect(flattered.stderr).to.include('basisRisk.unpaid: 0 in the certificate, 3 here')
    expect((await check({ losses: { Gaya: { 2005: 'often' } } })).status).to.equal(2)
  })

  const dotsIn = (svg: string) =>
    Object.fromEntries(
      [...svg.matchAll(/<circle class="([^"]+)" cx="([^"]+)" cy="([^"]+)"[^>]*><title>(\w+)/g)].map(
        ([, style, x, y, name]) => [name, { style, x: Number(x), y: Number(y) }],
      ),
    )

  it('draws each place where it is, with nothing from outside the page', () => {
    const page = read('all/rain.html')
    const { Say, Kollo, Zinder, ...others } = dotsIn(page)
    expect(others).to.deep.equal({})
    // expected losses of 40 % and 80 %, in classes of 20 %
    expect([Say.style, Kollo.style, Zinder.style]).to.deep.equal(['class-1', 'class-1', 'class-3'])
    // Zinder lies 718 km east of Say, and 78 km north
    expect((Zinder.x - Say.x) / (Say.y - Zinder.y)).to.be.closeTo(718 / 78, 0.1)
    expect(Zinder.x).to.be.above(Say.x)
    expect(page)
      .to.include('Not shown, without coordinates: 1 place.')
      .and.include('<path class="border" d="M')
      .and.not.match(/<&>|https?:|href=|src=|url\(|NaN/)
  })

  it('keeps places together across the date line, and draws places that are all in one spot', async () => {
    const place = (name: string, longitude: number) => ({ name, longitude, latitude: -17, share: 0, text: '' })
    const mapOf = async (...places: ReturnType<typeof place>[]) => placesMap(places, await readOutlines()).svg.text
    const { Nadi, Suva, Lakeba } = dotsIn(await mapOf(place('Nadi', 177), place('Suva', 178), place('Lakeba', -179)))
    expect((Lakeba.x - Suva.x) / (Suva.x - Nadi.x)).to.be.closeTo(3, 0.01)
    expect(await mapOf(place('Nadi', 177), place('Airport', 177))).not.to.match(/NaN|Infinity|class="border"/)
  })
})
