import { createHash } from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { cutGrid } from '@nexus/lib/index'
import { sdkText } from '@nexus/lib/remedies'
import { expect } from 'chai'
import { parsePlace, readAreas } from '../../../../services/cover/src/grid/areas.ts'
import { cutGrids } from '../../../../services/cover/src/grid/cut.ts'
import { nexus } from '../../../support/nexus.ts'
import { type MadeUp, numbers, writeGeoTiff, writeNetCdf3, writeNetCdf4 } from './made-up.ts'

describe('nexus grid cut', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-grid-'))
  })
  after(() => rmSync(folder, { recursive: true, force: true }))
  const at = (name: string) => path.join(folder, name)

  /** Rain that says where and when it is: 1 for each row, 0.1 for each column, 0.01 for each day. */
  const rain: MadeUp = {
    ...{ name: 'precip', unit: 'mm/day', times: [0, 1, 2], since: 'days since 2024-02-28 00:00:00' },
    lats: numbers(4, 13.875, -0.25),
    lons: numbers(5, 1.625, 0.25),
    valueAt: (step, row, column) => (row === 3 && column === 4 ? -9999 : row + column / 10 + step / 100),
  }
  const inMm: MadeUp = { ...rain, tiff: { tags: { UNITTYPE: 'mm' } } }
  const cut = async (
    files: string[],
    places: string[],
    more: { from?: string; variable?: string; values?: string } = {},
  ) => {
    const { values, column } = await cutGrids({
      files: files.map(at),
      areas: places.map(parsePlace),
      variable: more.variable ?? null,
      from: more.from ?? null,
      stepDays: null,
      values: more.values ?? null,
    })
    return { column, values: values.places.map(place => Object.fromEntries(values.rowsOf(place))) }
  }

  it('gives the same cells of NetCDF 4, NetCDF 3 and GeoTIFF', async () => {
    await writeNetCdf4(at('rain.nc'), rain)
    writeNetCdf3(at('classic.nc'), { ...rain, valueAt: (...cell) => Math.max(0, rain.valueAt(...cell)) }, 0.01, 100)
    writeGeoTiff(at('rain-2024-02-28.tif'), inMm, -9999)
    const expected = { '2024-02-28': '2.2', '2024-02-29': '2.21', '2024-03-01': '2.22' }
    for (const file of ['rain.nc', 'classic.nc', 'rain-2024-02-28.tif'])
      expect((await cut([file], ['13.5, 2.1'])).values, file).to.deep.equal([expected])
  })

  it('finds a cell on either side of the 180th meridian and of Greenwich', async () => {
    const around = {
      ...rain,
      lats: [1, 0],
      lons: [0, 90, 180, 270],
      valueAt: (_: number, __: number, column: number) => column,
    }
    await writeNetCdf4(at('globe.nc'), around)
    const { values } = await cut(['globe.nc'], ['0.1, -179', '0.2, 179', '0.3, -89', '0.4, 359'])
    expect(values.map(days => days['2024-02-29'])).to.deep.equal(['2', '2', '3', '0'])
  })

  it('makes days of hours: of rain that adds up as in ERA5-Land, of the rain of each hour, and of temperatures', async () => {
    const hours = {
      ...rain,
      times: numbers(49, 0, 1),
      since: 'hours since 2024-03-01 00:00:00',
      lats: [1, 0],
      lons: [0, 1],
    }
    const hourOf = (step: number) => (step + 23) % 24
    // 1 mm an hour in metres, from 01:00 until midnight
    await writeNetCdf4(at('land.nc'), { ...hours, name: 'tp', unit: 'm', valueAt: step => (hourOf(step) + 1) / 1000 })
    expect((await cut(['land.nc'], ['0, 0'], { values: 'since-midnight' })).values).to.deep.equal([
      { '2024-02-29': '24', '2024-03-01': '24', '2024-03-02': '24' },
    ])
    const showers = (step: number) => (step % 3 === 0 ? 0.001 : 0)
    await writeNetCdf4(at('era5.nc'), { ...hours, name: 'tp', unit: 'm', valueAt: showers })
    expect((await cut(['era5.nc'], ['0, 0'], { values: 'ending' })).values).to.deep.equal([
      { '2024-03-01': '8', '2024-03-02': '8' },
    ])
    await writeNetCdf4(at('heat.nc'), { ...hours, name: 't2m', unit: 'K', valueAt: step => 290 + (step % 24) })
    const heat = await cut(['heat.nc'], ['0, 0'])
    expect(heat).to.deep.equal({ column: 'tmax (°C)', values: [{ '2024-03-01': '39.85', '2024-03-02': '39.85' }] })
    const { stdout } = await nexus(['grid', 'cut', at('heat.nc'), '--place', '0, 0', '--out', at('heat.csv')])
    expect(stdout).to.include('Try it: nexus cover new cover.json --template heat --station')
  })

  it('writes totals of several days as what they are', async () => {
    const files = ['chirps-v3.0.2024.05.3.tif', 'chirps-v3.0.2024.05.tif', 'MOD13_NDVI_2016_129.tif', 'map-2024-05.tif']
    for (const file of files) writeGeoTiff(at(file), { ...rain, times: [0] }, null)
    const of = async (file: string, stepDays: number | null) => {
      const cut = await cutGrids({
        ...{ files: [at(file)], areas: [parsePlace('13.5, 2.1')], variable: null, from: null, stepDays },
      })
      return [cut.column, cut.timeColumns.at(-1), ...[...cut.values.rowsOf('13.5 2.1')].flat()]
    }
    const [part = '', month = '', green = '', map = ''] = files
    expect(await of(part, 5)).to.deep.equal(['rain (mm)', 'pentad', '2024-05-3', '2.2'])
    expect(await of(part, 10)).to.deep.equal(['rain (mm)', 'dekad', '2024-05-3', '2.2'])
    expect(await of(month, null)).to.deep.equal(['rain (mm)', 'date', '2024-05', '2.2'])
    expect(await of(green, null)).to.deep.equal(['ndvi', 'date', '2016-05-08', '2.2'])
    const problemOf = async (file: string) => sdkText(await of(file, null).catch(error => error))
    expect(await problemOf(part)).to.include('add `stepDays` 10, or 5')
    expect(await problemOf(map)).to.include('add `variable` with ndvi')
  })

  it('gives a program the table that the command writes', async () => {
    writeGeoTiff(at('sdk-rain-2024-02-28.tif'), inMm, -9999)
    const [file, place] = [at('sdk-rain-2024-02-28.tif'), 'Niamey 13.5, 2.1']
    const { history } = await cutGrid({ files: [file], places: [place] })
    expect(history).to.include('Niamey,2024-02-29,2.21\n')
    await nexus(['grid', 'cut', file, '--place', place, '--out', at('sdk.csv')])
    expect(readFileSync(at('sdk.csv'), 'utf8')).to.equal(history)
  })

  it('takes the mean of a district, by the size of its cells', async () => {
    await writeNetCdf4(at('wide.nc'), {
      ...rain,
      lats: [60, 0],
      lons: [0, 10],
      valueAt: (_, row) => (row === 0 ? 30 : 0),
    })
    const ring = [
      [-4, -20],
      [4, -20],
      [4, 80],
      [-4, 80],
      [-4, -20],
    ]
    const district = {
      type: 'Feature',
      properties: { NAME_2: 'Kollo' },
      geometry: { type: 'Polygon', coordinates: [ring] },
    }
    writeFileSync(at('kollo.geojson'), JSON.stringify(district))
    const areas = await readAreas(at('kollo.geojson'))
    const { values } = await cutGrids({ files: [at('wide.nc')], areas, variable: null, from: null, stepDays: null })
    // a cell at 60 N has half the size of one at the equator
    expect([...values.rowsOf('Kollo')][0]).to.deep.equal(['2024-02-28', '10'])
  })

  it('writes a table that a backtest reads, with the hash of each grid, and adds newer days to it', async () => {
    await writeNetCdf4(at('a.nc'), rain)
    await writeNetCdf4(at('b.nc'), { ...rain, since: 'days since 2024-03-02' })
    writeFileSync(at('places.csv'), 'village,lat,lon\nKollo,13.4,2.3\n"Say, south",13.1,2.4\n')
    const run = (file: string) =>
      nexus([
        'grid',
        'cut',
        at(file),
        '--place',
        'Niamey 13.5, 2.1',
        '--places',
        at('places.csv'),
        '--out',
        at('out.csv'),
        '--json',
      ])
    for (const file of ['a.nc', 'b.nc']) {
      const { status, stdout, stderr } = await run(file)
      expect(status, stderr).to.equal(0)
      expect(JSON.parse(stdout)).to.include({ places: 3, from: '2024-02-28' })
    }
    const text = readFileSync(at('out.csv'), 'utf8')
    const hash = createHash('sha256')
      .update(readFileSync(at('b.nc')))
      .digest('hex')
    expect(text).to.include(`# file=b.nc sha256=${hash}\nplace,date,rain (mm)\nNiamey,2024-02-28,2.2\n`)
    const limits = ['--season', '02-28..03-04', '--pays', 'under 5 mm: 100 %', '--limit', '200 USD', '--json']
    const found = await nexus(['cover', 'backtest', at('out.csv'), 'station=Niamey', ...limits])
    expect(found.status, found.stderr).to.equal(0)
    // 2.2 + 2.21 + 2.22, and the same again
    expect(JSON.parse(found.stdout).years[0].phases[0].index).to.equal('13.3')
  })

  describe('from where a grid is published', () => {
    /** As the server of CHIRPS does, it gives parts of files. */
    let server: Server
    let [url, asked, isDown, sent]: [string, string[], boolean, number] = ['', [], false, 0]
    const files = new Map<string, Buffer>()
    before(async () => {
      for (const [month, pentads] of [
        ['05', 6],
        ['06', 6],
      ] as const)
        for (let n = 1; n <= pentads; n++) {
          const name = `chirps-v3.0.2024.${month}.${n}.tif`
          writeGeoTiff(
            at(name),
            { ...rain, times: [0], valueAt: (_, row, column) => (row === 3 && column === 4 ? -9999 : n + row) },
            null,
          )
          files.set(`/${name}`, readFileSync(at(name)))
        }
      server = createServer((request, response) => {
        const file = files.get(request.url ?? '')
        const [, from, to] = /^bytes=(\d+)-(\d+)$/.exec(request.headers.range ?? '') ?? []
        asked.push(`${request.url}`)
        if (isDown && request.url?.includes('06.1')) return response.writeHead(403).end()
        if (file === undefined) return response.writeHead(404).end()
        const part = file.subarray(Number(from), Number(to) + 1)
        sent += part.length
        return response
          .writeHead(206, { 'content-range': `bytes ${from}-${Number(from) + part.length - 1}/${file.length}` })
          .end(part)
      })
      await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
      url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    })
    after(() => server.close())
    const fetchCells = (...more: string[]) =>
      nexus(['grid', 'cut', '--source', 'chirps-v3', '--mirror', url, '--from', '2024-05', '--to', '2024-06', ...more])

    it('fetches the cells of places only, goes on after an error, and asks for nothing twice', async () => {
      const out = ['--place', 'Niamey 13.5, 2.1', '--out', at('fetched.csv')]
      isDown = true
      const stopped = await fetchCells(...out)
      expect(stopped.status, stopped.stderr).to.equal(75)
      isDown = false
      asked = []
      const { status, stderr } = await fetchCells(...out)
      expect(status, stderr).to.equal(0)
      expect(asked.filter(path => path.includes('2024.05'))).to.deep.equal([])
      const [, ...lines] = readFileSync(at('fetched.csv'), 'utf8').trim().split('\n')
      expect(lines.slice(0, 4)).to.deep.equal([
        '# product=CHIRPS version=3.0 variable=rain step=pentad size=0.25',
        '# place=Niamey lat=13.5 lon=2.1 cells=13.375,2.125',
        `# source=${url}/`,
        'place,year,month,pentad,rain (mm)',
      ])
      // row 2 of the map
      expect(lines.slice(4)).to.deep.equal(
        ['05', '06'].flatMap(month => [3, 4, 5, 6, 7, 8].map((value, n) => `Niamey,2024,${month},${n + 1},${value}`)),
      )
    })

    it('fetches nothing of what lies between places', async () => {
      const wide = { lats: numbers(1000, 49.95, -0.1), lons: numbers(1000, -49.95, 0.1) }
      const valueAt = (_: number, row: number, column: number) => (row === 0 || column === 999 ? row + column : 1)
      writeGeoTiff(at('wide.tif'), { ...rain, ...wide, times: [0], valueAt }, null)
      files.set('/chirps-v3.0.2023.01.tif', readFileSync(at('wide.tif')))
      const places = ['--place', 'A 49.95, -49.95', '--place', 'B -49.95, 49.95', '--place', 'C 49.95, 49.85']
      const month = ['--source', 'chirps-v3-monthly', '--from', '2023-01', '--to', '2023-01', '--out', at('wide.csv')]
      sent = 0
      const { status, stderr } = await fetchCells(...places, ...month)
      expect(status, stderr).to.equal(0)
      const rows = readFileSync(at('wide.csv'), 'utf8').trim().split('\n').slice(-3)
      expect(rows).to.deep.equal(['A,2023-01,0', 'B,2023-01,1998', 'C,2023-01,998'])
      expect(sent).to.be.lessThan(500_000) // of 4 MB
    })

    it('writes the design of a cover for a place without a gauge', async () => {
      const place = [
        '--place',
        '13.5, 2.1',
        '--source',
        'chirps-v3',
        '--mirror',
        url,
        '--from',
        '2024-05',
        '--to',
        '2024-06',
      ]
      const { status, stdout, stderr } = await nexus([
        ...['cover', 'new', at('niamey.json'), '--template', 'drought', ...place],
        ...['--season', '05-01..05-31', '--limit', '200 USD', '--pays', '60 mm: 0 %, 20 mm: 100 %', '--json'],
      ])
      expect(status, stderr).to.equal(0)
      expect(JSON.parse(stdout).design.coordinates).to.deep.equal({ latitude: 13.5, longitude: 2.1 })
      const found = await nexus(['cover', 'backtest', at('niamey.json'), '--json'])
      expect(found.status, found.stderr).to.equal(0)
      expect(JSON.parse(found.stdout).years[0].phases[0].index).to.equal('33.0') // 3 + 4 + 5 + 6 + 7 + 8
    })

    it('refuses places in the sea, and options without effect', async () => {
      const messageOf = async (...more: string[]) => {
        const { status, stderr } = await fetchCells('--out', at('none.csv'), ...more)
        expect(status).to.equal(2)
        return JSON.parse(stderr).message
      }
      expect(await messageOf('--place', '13.1, 2.6')).to.include('over the sea')
      expect(await messageOf('--place', '13.5, 2.1', '--variable', 'tp')).to.include('--variable has no effect')
      expect(await messageOf('--place', '13.5, 2.1', at('rain.nc'))).to.include('leave out the files')
    })
  })

  it('refuses what it cannot cut, with what to do instead', async () => {
    await writeNetCdf4(at('rain.nc'), rain)
    writeGeoTiff(at('undated-rain.tif'), rain, -9999)
    writeFileSync(at('x.grib'), 'GRIB....')
    writeFileSync(at('mine.csv'), 'date,rain\n')
    const messageOf = async (args: string[]) => {
      const { status, stderr } = await nexus(['grid', 'cut', ...args, '--out', at('new.csv')])
      expect(status).to.equal(2)
      return JSON.parse(stderr).message
    }
    expect(await messageOf([at('rain.nc'), '--place', '13.1, 2.6'])).to.include('is empty, such as over the sea')
    expect(await messageOf([at('rain.nc'), '--place', '40, 2.6'])).to.include('outside of this grid')
    expect(await messageOf([at('rain.nc'), '--place', 'Niamey'])).to.include('expected latitude and longitude')
    expect(await messageOf([at('undated-rain.tif'), '--place', '13.5, 2.1'])).to.include('add --from')
    expect(await messageOf([at('x.grib'), '--place', '13.5, 2.1'])).to.include('download the same data as NetCDF')
    const { stderr } = await nexus(['grid', 'cut', at('rain.nc'), '--place', '13.5, 2.1', '--out', at('mine.csv')])
    expect(JSON.parse(stderr).message).to.include('this command did not write it')
  })
})

const data = process.env['NEXUS_TEST_DATA']

/** Values that other programs read from the same files. Publishers keep their credit: Copernicus/ECMWF, NASA, the Climate Hazards Center. */
describe('real grids', () => {
  const grids = path.join(data ?? '', 'grids')
  before(function () {
    if (data !== undefined && existsSync(grids)) return
    console.log('      skipped: set NEXUS_TEST_DATA to a folder with real grids')
    this.skip()
  })
  const valueIn = async (
    file: string,
    place: string,
    day: string,
    variable: string | null = null,
    values: string | null = null,
  ) => {
    const files = [path.join(grids, file)]
    const cut = await cutGrids({ files, areas: [parsePlace(place)], variable, values, from: null, stepDays: null })
    return new Map(cut.values.rowsOf(cut.values.places[0] ?? '')).get(day)
  }

  it('have the values that other programs read', async () => {
    const land = 'era5-land-hourly-2025-02-sierra-leone.nc'
    // 0.00417167 m, which the file states at midnight after that day
    expect(await valueIn(land, '6.917, -11.003', '2025-01-31', 'tp')).to.equal('4.1717')
    const daily = 'era5-daily-2025-07-sierra-leone.nc'
    expect(await valueIn(daily, '8.5, -12', '2025-07-01', 'tp', 'total')).to.equal('5.4577')
    expect(await valueIn(daily, '8.5, -12', '2025-07-30', 'tp', 'total')).to.equal('2.1542')
    expect(await valueIn(daily, '8.5, -12', '2025-07-01', 't2m', 'mean')).to.equal('24.457') // 297.607025 K
    expect(await valueIn('era5-one-time-classic.nc', '80, 0', '2021-03-01', 't2m', 'mean')).to.equal('-12.9412') // 260.2088 K
    expect(await valueIn('trmm-daily-1999-12-31.nc', '-49.875, -84.625', '1999-12-31')).to.match(/^0\.1[45]/)
    const chirps = 'chirps-daily-2016-10-25-zambia.tif'
    expect(await valueIn(chirps, '-12.8, 28.2', '2016-11-01')).to.equal('10.6276')
    expect(await valueIn(chirps, '-12.8, 28.2', '2016-10-31')).to.equal('0')
    expect(await valueIn('rain-monthly-1999-usa.nc', '35.8125, -78.5625', '1999-09')).to.equal('515.13')
    const alp = '45.90625, 9.2604' // column 10, row 60
    const greenOn = (day: string) => `modis-ndvi-2016/MOD13A1_NDVI_2016_${day}.tif`
    expect(await valueIn(greenOn('129'), alp, '2016-05-08')).to.equal('0.846')
    expect(await valueIn(greenOn('337'), alp, '2016-12-02')).to.equal('0.5817')
    expect(await valueIn('smap-soil-moisture-2020-10.tif', '-15, -60', '2020-10-01')).to.equal('9.7726')
  })
})
