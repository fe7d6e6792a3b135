import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Ran } from '../../support/nexus.ts'
import { fixture } from '../run-folder.ts'
import type { Fact, Facts } from './fact.ts'

/** Runs `nexus` in a folder. */
type Run = (args: readonly string[], cwd: string) => Promise<Ran>

export const terms = {
  version: 1,
  feed: `0x${'11'.repeat(32)}`,
  xDecimals: 2,
  formula: {
    rounding: 'down',
    knots: [
      { x: '550', below: '0', at: '0', above: '0' },
      { x: '700', below: '500000000000000000', at: '1000000000000000000', above: '1000000000000000000' },
    ],
  },
  asset: '0x5FbDB2315678afecb367f032d93F642f64180aa3',
  coverAssets: '50000000000',
  window: { from: '2018-02-01T00:00:00Z', to: '2018-02-07T00:00:00Z' },
  minEql: 3,
  evidence: 'final',
  readings: 'whole',
  waitingSeconds: 86400,
  reportingDeadline: '2018-12-31T00:00:00Z',
}
const feed = {
  model: 'dry-spell',
  params: { days: 5 },
  source: { adapter: 'csv', dataset: 'example-gauge' },
  datasetVersion: '1',
  uncertainty: null,
}
const round = 'project,contributor,amount\nA,a,1000000\nA,b,4000000\nB,a,1000000\nB,c,9000000\n'

const january = ['--from', '2012-01-01', '--to', '2012-01-15']
/** Commands that need no chain, and print one JSON document. Later ones read what earlier ones wrote. */
const documents: Readonly<Record<string, readonly string[]>> = {
  'index run (rain)': ['index', 'run', 'dry-spell', '--input', 'gauge.csv', '--param', 'days=5', ...january],
  'index run (earthquakes)': [
    ...['index', 'run', 'quake-max-magnitude', '--input', 'quakes.geojson', ...january],
    ...['--param', 'lat=23.98', '--param', 'lon=121.6', '--param', 'radiusKm=100'],
  ],
  'aep build': ['aep', 'build', '--feed', 'feed.json', '--input', 'gauge.csv', ...january, '--out', 'pack.zip'],
  'aep verify': ['aep', 'verify', 'pack.zip'],
  'aep prove': ['aep', 'prove', 'rain.zip', '--claim', 'claim/index'],
  'aep show': ['aep', 'show', 'rain.zip', '--terms', 'terms.json'],
  'payout quote': ['payout', 'quote', '--terms', 'terms.json', '--value', '6.4'],
  'fund match': ['fund', 'match', '--variant', 'linear', '--input', 'round.csv', '--budget', '100000000'],
  'fund collusion': ['fund', 'collusion', '--input', 'round.csv', '--budget', '100000000'],
}
/** Errors that a script may tell apart by exit status and code. */
const refusals: Readonly<Record<string, readonly string[]>> = {
  'no command': [],
  'an unknown command': ['bogus'],
  'an unknown option': ['fund', 'match', '--bogus'],
  'an option that is missing': ['payout', 'quote', '--terms', 'terms.json'],
  'an unknown model': ['index', 'run', 'bogus', '--input', 'gauge.csv'],
  'an unknown variant': ['fund', 'match', '--variant', 'bogus', '--input', 'round.csv', '--budget', '1'],
  'an amount that is none': ['fund', 'match', '--variant', 'linear', '--input', 'round.csv', '--budget', 'much'],
  'a pack that is not the one asked for': ['aep', 'verify', 'rain.zip', '--aep-id', `0x${'22'.repeat(32)}`],
  'a pack that is none': ['aep', 'verify', 'gauge.csv'],
  'a claim that is not in the pack': ['aep', 'prove', 'rain.zip', '--claim', 'claim/bogus'],
  'a configuration with nothing in it': ['keeper', '--config', 'empty.json'],
}

/** The fields of JSON documents with the kinds of their values, and how commands refuse. */
export async function documentsOf(run: Run): Promise<Facts> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-surface-'))
  try {
    for (const name of ['gauge.csv', 'quakes.geojson', 'rain.zip']) copyFileSync(fixture(name), path.join(folder, name))
    for (const [name, value] of Object.entries({ terms, feed, empty: {} }))
      writeFileSync(path.join(folder, `${name}.json`), JSON.stringify(value))
    writeFileSync(path.join(folder, 'round.csv'), round)
    const found: Record<string, Fact> = {}
    for (const [name, args] of Object.entries(documents)) {
      const { status, stdout, stderr } = await run([...args, '--json'], folder)
      if (stdout === '') throw new Error(`nexus ${args.join(' ')} printed no document: ${stderr}`)
      found[`${name}, exit status`] = { is: `${status}` }
      describe(JSON.parse(stdout), name, found)
    }
    for (const [name, args] of Object.entries(refusals)) {
      const { status, stderr } = await run(args, folder)
      const error = JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
      found[`refusal of ${name}, exit status and code`] = { is: `${status} ${error.code}` }
      describe(error, `refusal of ${name}`, found)
    }
    return found
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const kindOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'list' : typeof value)

function describe(value: unknown, name: string, found: Record<string, Fact>): void {
  const kinds = [...(found[name]?.is.split(' or ') ?? []), kindOf(value)] // the items of a list share a name
  found[name] = { is: [...new Set(kinds)].sort().join(' or ') }
  if (Array.isArray(value)) for (const item of value) describe(item, `${name}.[]`, found)
  else if (value !== null && typeof value === 'object')
    for (const [field, inner] of Object.entries(value)) describe(inner, `${name}.${field}`, found)
}
