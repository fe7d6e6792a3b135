import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { survey } from '@nexus/evidence/stations/survey'
import { recordVisit } from '@nexus/evidence/stations/visits'
import { expect } from 'chai'
import { type Row, rowsFrom, toa5 } from './logger-text.ts'

const NOW = '2025-12-20 06:00:00'
const seconds = (time: string) => Date.parse(`${time}Z`) / 1_000
/** 7.5 mm on every third day. */
const showers = (time: string) => (/-(03|06|09|12|15|18) 15:00/.test(time) ? 7.5 : 0)
const hourly = (rainAt: (time: string) => number | string, last = NOW, battery = 12.6) =>
  rowsFrom('2025-12-01 00:00:00', last, 60, rainAt, battery)

describe('the status of gauges', () => {
  let folder: string
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-stations-'))
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))

  const write = (name: string, text: string) => writeFile(path.join(folder, name), text)
  const look = async (now = NOW, coversFile: string | null = null) => {
    const settings = { folder, stationsFile: null, coversFile, offset: 0, dates: null, batteryLimit: null }
    return survey({ ...settings, now: seconds(now) })
  }
  const only = async (rows: readonly Row[], now = NOW) => {
    await write('a.dat', toa5('A', rows))
    const { gauges } = await look(now)
    expect(gauges).to.have.length(1)
    return gauges[0] ?? expect.fail()
  }
  /** Four gauges within 10 km, and one too far away. The first has no rain from the 8th on. */
  async function village() {
    await write('stations.csv', 'station,lat,lon\nA,0,34.00\nB,0,34.03\nC,0,34.06\nD,0,34.09\nfar,0,35\n')
    await write(
      'a.dat',
      toa5(
        'A',
        hourly(time => (time < '2025-12-08' ? showers(time) : 0)),
      ),
    )
    for (const name of ['B', 'C', 'D']) await write(`${name}.dat`, toa5(name, hourly(showers)))
    await write(
      'far.dat',
      toa5(
        'far',
        hourly(() => 0),
      ),
    )
  }

  it('finds a blocked gauge by its neighbours, and counts each record once in any order', async () => {
    await village()
    const { gauges, notes } = await look()
    expect(notes).to.deep.equal([])
    expect(gauges.map(({ id, state }) => `${id} ${state}`)).to.deep.equal([
      'A doubtful',
      'B good',
      'C good',
      'D good',
      'far good',
    ])
    // 7 to 19 December are dry; showers fell on the 9th, 12th, 15th and 18th
    const [finding] = gauges[0]?.findings ?? []
    expect(finding).to.include({ kind: 'blocked', days: 13, neighboursMm: 30, visited: false })

    // the card's copy, in two overlapping parts with the newer one first by name
    await mkdir(path.join(folder, 'card'))
    const rows = hourly(showers)
    await write('card/1.dat', toa5('B', rows.slice(200)))
    await write('card/2.dat', toa5('B', rows.slice(0, 300).reverse()))
    await write('b-old.csv', `timestamp,rain\n${rows.map(({ time, rain }) => `${time},${rain}`).join('\n')}`)
    expect((await look()).gauges).to.deep.equal(gauges)
  })

  it('does not take missing days for dry ones', async () => {
    await village()
    await write(
      'a.dat',
      toa5(
        'A',
        hourly(time => (time < '2025-12-08' ? showers(time) : '"NAN"')),
      ),
    )
    const [first] = (await look()).gauges
    expect(first?.findings.map(({ kind }) => kind)).to.deep.equal(['no-values'])
  })

  it('shows doubts as visited after a visit, and again if they go on', async () => {
    await village()
    await recordVisit(folder, { station: 'a', at: seconds('2025-12-10 09:00:00') })
    const stateAt = async (now: string) => (await look(now)).gauges.find(({ id }) => id === 'A')?.state
    expect(await stateAt('2025-12-10 08:00:00')).to.equal('good') // 7.5 mm are not yet much
    expect((await look()).gauges[0]?.findings[0]).to.include({
      kind: 'blocked',
      days: 9,
      neighboursMm: 22.5,
      visited: false,
    })
    await recordVisit(folder, { station: 'A', at: seconds('2025-12-19 23:30:00') })
    expect(await stateAt(NOW)).to.equal('visited')
  })

  it('puts gauges that covers rest on first', async () => {
    await village()
    await write('B.dat', toa5('B', hourly(showers, '2025-12-18 23:00:00', 11.4)))
    await write('C.dat', toa5('C', hourly(showers, NOW, 11.2)))
    await write('covers.csv', 'cover,station\n1,c\n2,C\n3,nowhere\n')
    const { gauges, notes } = await look(NOW, path.join(folder, 'covers.csv'))
    expect(gauges.slice(0, 3).map(({ id, state, covers }) => `${id} ${state} ${covers}`)).to.deep.equal([
      'C low-battery 2',
      'A doubtful 0',
      'B silent 0',
    ])
    expect(notes).to.deep.equal(['covers rest on stations that are not here: nowhere'])
  })

  it('never calls a gauge good that sent nothing for a week, also if it has no files', async () => {
    const gauge = await only(hourly(showers, '2025-12-13 06:00:00', 11.4))
    expect(gauge.state).to.equal('silent')
    expect(gauge.findings[0]).to.include({ kind: 'silent', since: seconds('2025-12-13 06:00:00') })
    await write('stations.csv', 'station\nA\nB\n')
    expect((await look()).gauges.map(({ state }) => state)).to.deep.equal(['silent', 'silent'])
  })

  it('waits three intervals of a daily gauge before it calls it silent', async () => {
    const rows = rowsFrom('2025-12-01 00:00:00', '2025-12-17 00:00:00', 1_440, time => Number(time.slice(8, 10)))
    expect((await only(rows, '2025-12-20 00:00:00')).state).to.equal('good')
    expect((await only(rows, '2025-12-20 00:00:01')).state).to.equal('silent')
  })

  it('finds frozen values and jumps, and takes tips at a visit for neither rain nor doubt', async () => {
    const frozen = await only(hourly(time => (time >= '2025-12-19 19' ? 0.4 : 0)))
    expect(frozen.findings).to.have.length(1)
    expect(frozen.findings[0]).to.include({ kind: 'frozen', records: 12 })
    const jumping = hourly(time => (time === '2025-12-19 10:00:00' ? 121 : 0))
    expect((await only(jumping)).findings[0]).to.include({ kind: 'jump', mm: 121 })
    await recordVisit(folder, { station: 'A', at: seconds('2025-12-19 09:30:00') })
    expect((await only(jumping)).findings).to.deep.equal([])
  })

  it('calls a battery visited only if it was changed', async () => {
    await recordVisit(folder, { station: 'A', at: seconds('2025-12-19 18:30:00') })
    const withBattery = (after: number) =>
      hourly(showers).map(row => ({ ...row, battery: row.time < '2025-12-19 18:30:00' ? 11.2 : after }))
    expect((await only(withBattery(12.9))).state).to.equal('visited')
    expect((await only(withBattery(11.4))).state).to.equal('low-battery')
  })

  it('reads the table of the shortest interval, not the daily sums beside it', async () => {
    await write(
      'daily.dat',
      toa5(
        'A',
        rowsFrom('2025-12-01 00:00:00', NOW, 1_440, () => 501),
        'Daily',
      ),
    )
    const gauge = await only(hourly(showers))
    expect(gauge).to.include({ state: 'good', intervalSeconds: 3_600 })
  })

  it('reads the other files where one cannot be read', async () => {
    await write('broken.csv', `timestamp,rain\n${'x'.repeat(70_000)}`)
    await only(hourly(showers))
    expect((await look()).notes.at(-1)).to.equal('broken.csv: line 2 has more than 65536 characters')
  })
})
