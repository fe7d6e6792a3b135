import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { parsePlace, readAreas } from '../../../../services/cover/src/grid/areas.ts'
import { type CutOptions, cutGrids } from '../../../../services/cover/src/grid/cut.ts'
import { writeFromFiles } from '../../../../services/cover/src/grid/write-table.ts'
import { thrownBy } from '../../evidence/packs/support.ts'
import { type MadeUp, numbers, writeGeoTiff, writeNetCdf4 } from './made-up.ts'

/** The expected values follow ECMWF's "Conversion table for accumulated variables", and the CF conventions. */
describe('what the values of a grid mean', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-products-'))
  })
  after(() => rmSync(folder, { recursive: true, force: true }))

  const cells = (size: number) => ({ lats: [13.5 + size, 13.5], lons: [2, 2 + size] })
  const plain: MadeUp = {
    name: 'precip',
    unit: 'mm/day',
    ...cells(0.5),
    times: [0, 1],
    since: 'days since 2023-06-01',
    valueAt: () => 2,
  }
  const seconds = (start: string, count: number, hours: number) =>
    numbers(count, Date.parse(start) / 1000, hours * 3600)
  /** As the Climate Data Store writes it. */
  const store = (size: number, times: number[], valueAt: MadeUp['valueAt'], history = ''): MadeUp => ({
    name: 'tp',
    unit: 'm',
    ...cells(size),
    times,
    since: 'seconds since 1970-01-01',
    valueAt,
    attributes: { file: { GRIB_centre: 'ecmf', history: `converted by cfgrib ${history}` } },
  })

  async function cut(grids: Record<string, MadeUp>, options: Partial<CutOptions> = {}) {
    const files: string[] = []
    for (const [name, grid] of Object.entries(grids)) {
      const file = path.join(folder, name)
      if (name.endsWith('.tif')) writeGeoTiff(file, grid, null)
      else await writeNetCdf4(file, grid)
      files.push(file)
    }
    const areas = [parsePlace('A 13.5, 2')]
    const found = await cutGrids({ files, areas, variable: null, from: null, stepDays: null, ...options })
    return { ...found, rows: Object.fromEntries(found.values.rowsOf(found.values.places[0] ?? '')) }
  }
  const rows = async (...given: Parameters<typeof cut>) => (await cut(...given)).rows
  const codeOf = async (...given: Parameters<typeof cut>) => (await thrownBy(() => cut(...given))).code

  it("multiplies ERA5's monthly means by the days of each month", async () => {
    const months = ['2024-01-01', '2024-02-01', '2024-04-01'].map(day => Date.parse(day) / 1000)
    const means = store(0.1, months, () => 0.002, '{"stream": ["moda"]}')
    expect(await rows({ 'm.nc': means })).to.deep.equal({ '2024-01': '62', '2024-02': '58', '2024-04': '60' })
    expect(await rows({ 'm.nc': { ...means, times: months.slice(1, 2) } })).to.deep.equal({ '2024-02': '58' })
    const summed = store(0.25, months, () => 0.062, 'cdo monsum')
    expect(await codeOf({ 'm.nc': summed })).to.equal('which-values')
    expect(await rows({ 'm.nc': summed }, { values: 'total' })).to.include({ '2024-01': '62' })
  })

  it('reads ERA5-Land as totals since midnight, also with one shower or with midnights only', async () => {
    const shower = store(0.1, seconds('2023-02-10T01:00Z', 48, 1), step => (step >= 2 && step < 24 ? 0.006 : 0))
    expect(await rows({ 'l.nc': shower })).to.deep.equal({ '2023-02-10': '6', '2023-02-11': '0' })
    const midnights = store(0.1, seconds('2023-06-05', 3, 24), step => [-0.000_001, 0.081, -0.099][step] ?? 0)
    expect(await rows({ 'l.nc': midnights })).to.deep.equal({ '2023-06-04': '0', '2023-06-05': '81', '2023-06-06': '' })
    // the size of the cells names one product, and the values the other
    expect(await codeOf({ 'l.nc': { ...shower, ...cells(0.25) } })).to.equal('which-values')
    expect(await codeOf({ 'l.nc': { ...shower, valueAt: step => (step === 5 ? 0.006 : 0) } })).to.equal('which-values')
  })

  it('makes a day of hours in two files, and names the days that lack hours', async () => {
    const june = store(0.25, seconds('2023-06-30', 24, 1), () => 0.001)
    const july = store(0.25, seconds('2023-07-01', 24, 1), () => 0.002)
    const found = await cut({ '07.nc': july, '06.nc': june })
    expect(found.rows).to.deep.equal({ '2023-06-30': '25' })
    expect(found.notes?.join()).to.include('2023-06-29, 2023-07-01')
    expect(await codeOf({ '06.nc': june })).to.equal('no-data')
    expect(await codeOf({ '06.nc': june, 'l.nc': { ...july, ...cells(0.1) } })).to.equal('mixed-grids')
  })

  it('asks where ERA5 can mean several things', async () => {
    const daily = store(0.25, seconds('2023-06-01', 2, 24), () => 0.001)
    expect(await codeOf({ 'd.nc': daily })).to.equal('which-values')
    expect(await rows({ 'total_precipitation_0_daily-mean.nc': daily })).to.include({ '2023-06-01': '24' })
    expect(await rows({ 'total_precipitation_0_daily-sum.nc': daily })).to.include({ '2023-06-01': '1' })
    expect(await codeOf({ 'd.nc': store(0.25, seconds('2023-06-01', 9, 6), () => 0.001) })).to.equal('which-values')
    expect(await codeOf({ 'd.nc': store(1, seconds('2023-06-01', 49, 1), () => 0.001) })).to.equal('which-values')
  })

  it('names a temperature as what it is', async () => {
    const heat = { ...plain, name: 't2m', unit: 'K', valueAt: (step: number) => 290.15 + step }
    const columnOf = async (...given: Parameters<typeof cut>) => (await cut(...given)).column
    expect(await columnOf({ 't.nc': { ...heat, name: 'mn2t' } })).to.equal('tmin (°C)')
    const mean = { ...heat, attributes: { variable: { cell_methods: 'area: mean time: mean' } } }
    expect(await columnOf({ 't.nc': mean })).to.equal('tmean (°C)')
    expect(await codeOf({ 't.nc': heat })).to.equal('which-values')
    expect(await codeOf({ 't.nc': { ...heat, name: 'mn2t' } }, { values: 'max' })).to.equal('which-values')
    expect(await columnOf({ 'tmin.2023.06.01.tif': heat }, { unit: 'K' })).to.equal('tmin (°C)')
    expect(await codeOf({ 'tmin.2023.06.01.tif': heat })).to.equal('unknown-unit')
    const hours = { ...heat, times: numbers(24, 0, 1), since: 'hours since 2023-06-01' }
    for (const [values, expected] of Object.entries({ max: '40', min: '17', mean: '28.5' }))
      expect(await rows({ 't.nc': hours }, { values })).to.deep.equal({ '2023-06-01': expected })
  })

  it("applies a GeoTIFF's scale and offset, and asks for those of bare whole numbers", async () => {
    const map = { ...plain, times: [0], valueAt: () => 254, tiff: { isInteger: true } }
    const scaled = { ...map, tiff: { isInteger: true, tags: { SCALE: '0.1', OFFSET: '1', UNITTYPE: 'mm' } } }
    const day = (value: string) => ({ '2023-06-01': value })
    expect(await rows({ 'rain.2023.06.01.tif': scaled })).to.deep.equal(day('26.4'))
    expect(await codeOf({ 'rain.2023.06.01.tif': scaled }, { unit: '0.1 mm' })).to.equal('usage')
    expect(await codeOf({ 'rain.2023.06.01.tif': map })).to.equal('unknown-unit')
    expect(await rows({ 'rain.2023.06.01.tif': map }, { unit: '0.1 mm' })).to.deep.equal(day('25.4'))
    expect(await codeOf({ 'era5_precip.2023.06.01.tif': { ...map, tiff: {} } })).to.equal('unknown-unit')
    expect(await rows({ 'MOD13Q1_NDVI_2023_152.tif': map })).to.deep.equal(day('0.0254'))
    expect(await codeOf({ 'ndvi_2023_152.tif': map })).to.equal('unknown-unit')
  })

  const oneMap = (valueAt: MadeUp['valueAt']): MadeUp => ({ ...plain, times: [0], valueAt })

  it("takes a map's period from its name, and asks where that leaves a doubt", async () => {
    const [map, mm] = [oneMap(() => 2), { unit: 'mm' }]
    const first = { ...mm, from: '2020-07-01' }
    expect(await rows({ 'chirps-dekad-myanmar.tif': map }, first)).to.deep.equal({ '2020-07-1': '2' })
    expect(await rows({ 'rain_pentad_2020.07.3.tif': map }, mm)).to.deep.equal({ '2020-07-3': '2' })
    expect(await rows({ 'rain_v3_monthly_20200701.tif': map }, mm)).to.have.keys('2020-07')
    const imerg = { '3B-MO-L.GIS.IMERG.20240701.V07B.tif': map }
    expect(await rows(imerg, { unit: 'mm/h' })).to.deep.equal({ '2024-07': `${2 * 744}` })
    expect(await rows({ 'rain_daily_2020-07.tif': { ...map, times: [0, 1] } }, mm)).to.have.keys(
      '2020-07-01',
      '2020-07-02',
    )
    expect(await codeOf({ 'rain.tif': map }, first)).to.equal('which-period')
    expect(await rows({ 'rain.tif': map }, { ...first, stepDays: 1 })).to.have.keys('2020-07-01')
    for (const name of ['3B-HHR.IMERG.20240701', 'rain_7day_20240701', 'rain_3-month_2024.07', 'rain_daily_2024.07'])
      expect(await codeOf({ [`${name}.tif`]: map }, mm), name).to.equal('which-period')
    const named = (...days: string[]) => Object.fromEntries(days.map(day => [`rain_202407${day}.tif`, map]))
    expect(await codeOf(named('01', '11', '21'), mm)).to.equal('which-period')
    expect(await rows(named('01', '02', '11'), mm)).to.have.keys('2024-07-01', '2024-07-02', '2024-07-11')
  })

  it('reads a map without a unit as mm only if its name and its values say so', async () => {
    const day = 'rain-world.2023.01.01.tif'
    const wetElsewhere = oneMap((_, row) => (row === 0 ? 113.5 : 0))
    const found = await cut({ [day]: wetElsewhere })
    expect([found.rows['2023-01-01'], found.notes?.join()].join()).to.match(/^0,.*read as mm/)
    for (const highest of [0.031, 4.5, 1135.5])
      expect(await codeOf({ [day]: oneMap(() => highest) }), `${highest}`).to.equal('unknown-unit')
    expect(await codeOf({ [day]: { ...plain, times: [0, 1, 2], valueAt: () => 254 } })).to.equal('unknown-unit')
    for (const name of ['rain_anomaly', 'precip_cm', 'ukraine'])
      expect(await codeOf({ [`${name}.2023.01.01.tif`]: wetElsewhere }), name).to.equal('unknown-unit')

    const append = (out: string, name: string, unit: string | null = null) => {
      const [files, areas] = [[path.join(folder, name)], [parsePlace('A 13.5, 2')]]
      return writeFromFiles(path.join(folder, out), { files, areas, unit, variable: null, from: null, stepDays: null })
    }
    const dry = 'rain-world.2023.01.02.tif'
    writeGeoTiff(path.join(folder, day), wetElsewhere, null)
    writeGeoTiff(
      path.join(folder, dry),
      oneMap(() => 0),
      null,
    )
    await append('assumed.csv', day)
    expect((await append('assumed.csv', dry)).values.times).to.have.length(2)
    await append('tenths.csv', dry, '0.1 mm')
    expect((await thrownBy(() => append('tenths.csv', day))).code).to.equal('unknown-unit')
  })

  it('writes no rain beyond the world records', async () => {
    expect(await cut({ 'r.nc': { ...plain, valueAt: () => 29_616 } }).catch(String)).to.include('29616 mm in the day')
    const coded = await cut({ 'r.nc': { ...plain, times: numbers(20, 0, 1), valueAt: step => (step ? 2 : 9999) } })
    expect([coded.rows['2023-06-01'], coded.notes?.join()].join()).to.match(/^,A has 9999 mm .* missing: 1 in all/)
  })

  it('says when the mean of a district lacks many cells', async () => {
    const coordinates = [
      [
        [1.8, 13.3],
        [2.7, 13.3],
        [2.7, 14.2],
        [1.8, 14.2],
        [1.8, 13.3],
      ],
    ]
    const features = [{ properties: { name: 'Téra' }, geometry: { type: 'Polygon', coordinates } }]
    writeFileSync(path.join(folder, 'tera.geojson'), JSON.stringify({ features }))
    const areas = await readAreas(path.join(folder, 'tera.geojson'))
    const halfLost: MadeUp = { ...plain, valueAt: (step, _, column) => (step === 1 && column === 0 ? -9999 : 2) }
    expect((await cut({ 'd.nc': halfLost }, { areas })).notes).to.deep.equal([
      'The mean of Téra for 2023-06-02 is of only 50 % of its area: the other cells have no value.',
    ])
  })

  it('gives pentads, dekads and months their own lengths', async () => {
    const starts = { ...plain, since: 'days since 2023-02-21', times: [0, 5, 8] }
    const pentads = { '2023-02-5': '2', '2023-02-6': '2', '2023-03-1': '2' }
    expect(await rows({ 'p.nc': { ...starts, unit: 'mm/pentad' } })).to.deep.equal(pentads)
    expect(await rows({ 'p.nc': starts })).to.deep.equal({ '2023-02-5': '10', '2023-02-6': '6', '2023-03-1': '10' })
    expect(await rows({ 'rain.2023.02.21.tif': starts }, { stepDays: 5, unit: 'mm' })).to.deep.equal(pentads)
    expect(await rows({ 'rain.2023.01.tif': starts }, { unit: 'mm' })).to.have.keys('2023-01', '2023-02', '2023-03')
    expect(await codeOf({ 'p.nc': { ...starts, times: [1, 6, 11] } })).to.equal('which-period')
    // the time of this month is its end
    const bounded = { ...plain, since: 'days since 2023-02-01', times: [28], bounds: [[0, 28]] as const }
    expect(await rows({ 'p.nc': bounded })).to.deep.equal({ '2023-02': '56' })
  })

  it('reads a calendar of 365 days and old epochs, and refuses one of 360 days', async () => {
    const model = { ...plain, name: 'pr', unit: 'kg m-2 s-1', valueAt: () => 1 / 86_400 }
    const inCalendar = (calendar: string, since: string, times: number[]) => ({
      'c.nc': { ...model, since, times, attributes: { time: { calendar } } },
    })
    const noLeap = await cut(inCalendar('365_day', 'days since 1850-01-01', numbers(3, 174 * 365 + 58.5, 1)))
    expect(noLeap.rows).to.deep.equal({ '2024-02-28': '1', '2024-03-01': '1', '2024-03-02': '1' })
    const bounded = inCalendar('noleap', 'days since 2024-01-01', [58.5])['c.nc']
    expect(await rows({ 'c.nc': { ...bounded, bounds: [[58, 59]] } })).to.deep.equal({ '2024-02-28': '1' })
    expect(noLeap.notes?.join()).to.include('29 February')
    // the first days of the NCEP reanalysis, as its files count them
    const ncep = inCalendar('standard', 'hours since 1-1-1 00:00:0.0', [17_067_072, 17_067_096])
    expect(await rows(ncep)).to.have.keys('1948-01-01', '1948-01-02')
    expect(await cut(inCalendar('360_day', plain.since, [0, 1])).catch(String)).to.include('360_day')
  })

  it('picks one cell for a place on an edge, whatever error a format has in its centres', async () => {
    const map = { ...plain, times: [0], valueAt: (_: number, row: number, column: number) => 10 * row + column }
    const tiff = { ...map, lats: [13.524_999_3, 13.474_999_3], lons: [2.075_002_7, 2.125_002_7] }
    const netCdf = { ...map, lats: [13.475, 13.525].map(Math.fround), lons: [2.075, 2.125].map(Math.fround) }
    const forms = {
      'rain.2023.06.01.tif': tiff,
      'rain-point.2023.06.01.tif': { ...tiff, tiff: { isPoint: true } },
      'up.nc': { ...netCdf, valueAt: (_: number, row: number, column: number) => 10 * (1 - row) + column },
    }
    for (const [name, grid] of Object.entries(forms)) {
      const found = await cut({ [name]: grid }, { unit: 'mm/day', areas: [parsePlace('13.5, 2.1')] })
      expect([found.rows['2023-06-01'], found.origin?.places[0]?.cells], name).to.deep.equal(['0', '13.525,2.075'])
    }
  })

  describe('lists of places', () => {
    const read = (name: string, text: string, field?: string) => {
      writeFileSync(path.join(folder, name), text)
      return readAreas(path.join(folder, name), field)
    }
    const box = (west: number, east: number) => [
      [west, -50],
      [east, -50],
      [east, 50],
      [west, 50],
      [west, -50],
    ]
    const districts = (...all: object[]) =>
      JSON.stringify({
        features: all.map(properties => ({ properties, geometry: { type: 'Polygon', coordinates: [box(-100, 100)] } })),
      })
    const namesOf = async (...given: Parameters<typeof read>) => (await read(...given)).map(({ name }) => name)

    it('have decimal commas, and a name rather than an ID', async () => {
      const [area, total] = await read(
        'v.csv',
        'Villages\n\nid;Name;Latitude (°);lon\n7;Niamey;13,510;2,11 W\n;Total;13,51;2\n',
      )
      expect(total).to.equal(undefined)
      expect(area).to.deep.include({ name: 'Niamey', place: { lat: 13.51, lon: -2.11 } })
      for (const row of ['Niamey,13,51,2,11', 'Niamey,,2', 'Niamey,93,2', "Niamey,13°30',2"])
        expect(await read('v.csv', `place,lat,lon\n${row}\n`).catch(String), row).to.include('line 2')
      for (const text of ['Niamey 13,51 2,11', 'Niamey 13,51, 2,11', '13,5; 2,1', '113.5, 2.1'])
        expect(() => parsePlace(text), text).to.throw('invalid place')
      expect(parsePlace('Zone 2, 13.5, 2.1').place).to.deep.equal({ lat: 13.5, lon: 2.1 })
    })

    it("have GADM's finest names, with the province where two are the same", async () => {
      const gadm = (NAME_1: string, NAME_2: string, id: string) => ({ id, NAME_1, NAME_2, VARNAME_2: 'NA' })
      const text = districts(gadm('North', 'Central', 'a'), gadm('North', 'Hill', 'b'), gadm('South', 'Central', 'c'))
      expect(await namesOf('d.geojson', text)).to.deep.equal(['Central (North)', 'Hill', 'Central (South)'])
      expect(await namesOf('d.geojson', text, 'id')).to.deep.equal(['a', 'b', 'c'])
      expect((await thrownBy(() => read('d.geojson', text, 'NAME_1'))).details['choices']).to.deep.equal(['id'])
      expect(await namesOf('d.geojson', districts({ id: '1', name: 'Kol\nlo' }))).to.deep.equal(['Kol lo'])
      const unnamed = districts(gadm('North', 'Hill', 'a'), gadm('South', '', 'b'))
      expect((await thrownBy(() => read('d.geojson', unnamed))).code).to.equal('which-name')
    })

    it('have areas across Greenwich on a grid from 0 to 360', async () => {
      const globe = {
        ...plain,
        lats: [45, -45],
        lons: [0, 90, 180, 270],
        valueAt: (_: number, __: number, n: number) => 3 * n,
      }
      const found = await cut({ 'g.nc': globe }, { areas: await read('d.geojson', districts({ name: 'Wide' })) })
      expect(found.rows['2023-06-01']).to.equal('4') // of 0, 3 and 9
      expect(found.origin?.places).to.deep.equal([{ name: 'Wide', cells: '45,-90..90/-45,-90..90' }])
    })
  })
})
