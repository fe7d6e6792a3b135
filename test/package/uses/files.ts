import { execFileSync, spawnSync } from 'node:child_process'
import { appendFileSync, copyFileSync, mkdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { MAX_INPUT_BYTES } from '@nexus/evidence/packs/limits'
import { expect } from 'chai'
import { fixture } from '../../releases/run-folder.ts'
import { type MadeUp, writeGeoTiff, writeNetCdf3, writeNetCdf4 } from '../../services/cli/grid/made-up.ts'
import { WITHIN_MS } from '../../support/process.ts'
import { rainHistory } from '../../support/rain-history.ts'
import { openWorkbook } from '../../support/spreadsheet.ts'
import type { Use } from './use.ts'

const LIE = 'services/practice/src/world/run-lie.js'
const MIRRORED = 'services/practice/src/world/run-mirrored.js'

/** Tasks that need no chain and no server. */
export const withFiles: readonly Use[] = [
  {
    title: 'verifies an evidence pack, and draws it',
    loads: ['ajv', 'canonicalize', 'commander', 'd3-scale', '@noble/curves', 'ox', 'zod'],
    reads: ['services/evidence/src/aep/sandbox.js'],
    async run({ at, nexus, read }) {
      copyFileSync(fixture('rain.zip'), at('rain.zip'))
      const { ok, checks } = JSON.parse(await nexus('aep verify rain.zip --json'))
      expect(ok).to.equal(true)
      expect(JSON.stringify(checks)).to.contain('recompute')
      await nexus('aep show rain.zip --html rain.html')
      expect(read('rain.html')).to.contain('<svg')
    },
  },
  {
    title: 'writes a workbook that is large enough to be packed in a thread',
    loads: ['write-excel-file'],
    async run({ at, nexus, write }) {
      write('days.csv', rainHistory(2001, 2008).csv)
      const cover = '--season 01-01..11-30 --pays "900 mm: 0 %, 100 mm: 100 %" --limit "200 USD"'
      await nexus(`cover backtest days.csv ${cover} --workbook days.xlsx --json`)
      expect(openWorkbook(readFileSync(at('days.xlsx'))).values('1 data', 'rain')).to.have.length(8 * 334 + 2)
    },
  },
  {
    title: 'cuts a place out of GeoTIFF, NetCDF 3 and NetCDF 4',
    loads: ['geotiff', 'h5wasm', 'netcdfjs'],
    async run({ at, nexus, read }) {
      const rainOn = (day: number): MadeUp => ({
        name: 'precip',
        unit: 'mm/day',
        times: [day],
        since: 'days since 2024-02-29 00:00:00',
        lats: [14, 13],
        lons: [2, 3],
        valueAt: (_, row, column) => 10 * day + 2 * row + column,
      })
      writeGeoTiff(at('rain-2024-03-01.tif'), rainOn(1), null)
      writeNetCdf3(at('classic.nc'), rainOn(2), 1, 0)
      await writeNetCdf4(at('hdf5.nc'), rainOn(3))
      await nexus('grid cut rain-2024-03-01.tif classic.nc hdf5.nc --place "Kollo 13, 3" --out kollo.csv')
      expect(read('kollo.csv')).to.match(/2024-03-01,13\r?\n.*2024-03-02,23\r?\n.*2024-03-03,33\b/)
    },
  },
  {
    title: 'backtests a large table of many stations in threads',
    loads: ['ajv-formats', 'services/cover/src/backtest/node/place-thread.js'],
    async run({ at, env, nexus, write }) {
      // Threads start only for long work, so the command is told that this machine is slow.
      write('slow.cjs', 'process.cpuUsage = () => ({ user: 60e6, system: 0 })')
      env['NODE_OPTIONS'] += ` --require "${at('slow.cjs')}"`
      const stations = Array.from({ length: 24 }, (_, n) => n + 1)
      const days = [2001, 2002, 2003].flatMap(year => Array.from({ length: 20 }, (_, n) => `${year}-01-${n + 10}`))
      // Only a table beyond this size is sorted in a temporary file.
      const remark = 'x'.repeat(MAX_INPUT_BYTES / stations.length / days.length)
      write('rain.csv', 'station,date,rain (mm),remark\n')
      for (const day of days)
        appendFileSync(at('rain.csv'), stations.map(n => `S${n},${day},${n},${remark}\n`).join(''))
      const cover = '--season 01-10..01-29 --pays "300 mm: 0 %, 100 mm: 100 %" --limit "200 USD"'
      const { places } = JSON.parse(await nexus(`cover backtest rain.csv ${cover} --json`))
      expect(places).to.have.length(stations.length)
      expect(places[6], JSON.stringify(places[6])).to.have.nested.property('years[0].phases[0].index', '140.0')
    },
  },
  {
    title: 'draws the places of a portfolio on a map',
    loads: [],
    async run({ nexus, read, write }) {
      const rows = ['Niamey,13.5,2.1', 'Kisumu,-0.1,34.75'].map(place => `${place},2001-01,50\n`)
      write('towns.csv', `station,lat,lon,date,rain (mm)\n${rows.join('')}`)
      await nexus('cover backtest towns.csv --season 01-01..01-31 --pays "under 60 mm: 100 %" --limit "200 USD"')
      expect(read('towns.html')).to.match(/<path class="border" d="M/)
    },
  },
  {
    title: 'packs itself into a new project',
    loads: ['tar'],
    async run({ at, nexus }) {
      await nexus('init rails project')
      const packed = execFileSync('tar', ['-xzOf', at('project/vendor/nexus.tgz'), 'package/package.json'])
      expect(JSON.parse(`${packed}`).name).to.equal('nexus')
    },
  },
  {
    title: 'makes an operator of the practice world lie',
    loads: [LIE],
    async run({ at, command, env, read, write }) {
      const weather = 'http://weather.example'
      mkdirSync(at('node'))
      write('node/node.json', { roles: { one: ['relayer', '--config', 'one.json'] } })
      write('node/one.json', { sources: { rain: { baseUrl: weather } } })
      const program = path.resolve(command, '../../nexus/dist', LIE)
      execFileSync(process.execPath, [program, weather, 'one'], { cwd: at(), env })
      expect(read('node/one.json')).to.contain(`${weather}/forged`)
    },
  },
  {
    title: 'looks for the mirrors of a network in the practice world',
    loads: [MIRRORED],
    async run({ at, command, env }) {
      copyFileSync('test/services/deploy/stored/testnet/manifest.json', at('manifest.json'))
      const program = path.resolve(command, '../../nexus/dist', MIRRORED)
      const { stderr } = spawnSync(process.execPath, [program], { cwd: at(), env, encoding: 'utf8' })
      expect(stderr).to.contain('error: the network has no mirror')
    },
  },
  {
    title: 'answers an assistant',
    loads: ['@modelcontextprotocol/server', 'csv-parse', 'p-limit'],
    async run({ at, command, defer, env, nexus, write }) {
      write('flood.csv', 'id,name,phone,amount\nF-1,Household 1,0772123456,50000\n')
      await nexus('pay import flood.csv --provider mobile-money --country UG --currency UGX --ledger ledger')
      const client = new Client({ name: 'somebody-elses', version: '1.0.0' })
      const transport = new StdioClientTransport({ command, args: ['mcp', '--ledger', 'ledger'], cwd: at(), env })
      await client.connect(transport, { timeout: WITHIN_MS })
      defer(() => client.close())
      const { content } = await client.callTool({ name: 'payments_to_do', arguments: {} }, { timeout: WITHIN_MS })
      expect(content)
        .to.have.nested.property('[0].text')
        .that.matches(/"importsWithTasks": ?1\b/)
    },
  },
]
