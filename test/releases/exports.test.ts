/** The lists of exports and the record, on a small checkout with one release. */
import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { planExportLists } from '../../scripts/export-lists.ts'
import { inFolder } from './kept/workplace.ts'
import { type Facts, objections } from './surface/fact.ts'
import { modulesOf } from './surface/modules.ts'

const manifest = (name: string, exports: object) => JSON.stringify({ name: `@nexus/${name}`, exports })
/** The generator must not take these lines for imports of this file. */
const importOf = (subpath: string) => `import * as low from ${"'"}@nexus/low/${subpath}'\n`

const LISTED = { './gauge': './src/gauge.ts', './lock': './src/lock.mjs', './units': './src/units.ts' }
const RELEASE = {
  'package.json': JSON.stringify({ workspaces: ['services/*'] }),
  'services/compat/map.json': JSON.stringify({ packages: {}, paths: {} }),
  'services/low/package.json': manifest('low', LISTED),
  'services/low/src/gauge.ts': [
    "import { parse } from './inner.ts'",
    "export * from './units.ts'",
    "export { LIMIT } from './inner.ts'",
    'export { parse }',
    'export function read(site: string) {}',
    'export const { open, close } = connect()',
    'export interface Reading { at: number }',
  ].join('\n'),
  'services/low/src/inner.ts': 'export const LIMIT = 1\nexport const parse = (text: string) => text',
  'services/low/src/lock.mjs': 'export function lock() {}',
  'services/low/src/units.ts': 'export const MM = 1\nexport const read = 2',
  'services/high/package.json': manifest('high', {}),
  'services/high/src/main.ts': ['gauge', 'lock', 'units'].map(importOf).join(''),
}

/** Node remembers where imports lead, so each state of the checkout needs a folder of its own. */
const inCheckout = <T>(changes: Record<string, string>, work: (root: string) => T): Promise<T> =>
  inFolder({ ...RELEASE, ...changes }, async root => {
    mkdirSync(path.join(root, 'node_modules/@nexus'), { recursive: true })
    for (const name of ['low', 'high']) symlinkSync(`../../services/${name}`, `${root}/node_modules/@nexus/${name}`)
    return work(root)
  })

describe('the exports of a release', () => {
  let record: Facts
  before(async () => {
    record = await inCheckout({}, root => modulesOf(root))
  })
  const plan = (changes: Record<string, string>) =>
    inCheckout({ 'test/releases/one/surface/modules.json': JSON.stringify(record), ...changes }, planExportLists)
  const compare = (changes: Record<string, string>) =>
    inCheckout(changes, root =>
      objections(
        record,
        modulesOf(
          root,
          Object.keys(LISTED).map(one => `@nexus/low${one.slice(1)}`),
        ),
      ),
    )
  const without = (file: keyof typeof RELEASE, text: string) => ({ [file]: RELEASE[file].replace(text, '') })

  it('pass while nothing changes', async () => {
    expect(await compare({})).to.deep.equal([])
    expect(await plan({})).to.deep.equal({ manifests: new Map(), problems: [] })
  })

  it('miss a path that leaves its list', async () => {
    for (const subpath of Object.keys(LISTED)) {
      const changed = { 'services/low/package.json': manifest('low', { ...LISTED, [subpath]: undefined }) }
      expect(await compare(changed)).to.deep.equal([`@nexus/low${subpath.slice(1)} is gone: it was module`])
      expect((await plan(changed)).manifests.get('services/low/package.json')?.exports).to.deep.equal(LISTED)
    }
  })

  const removals: [keyof typeof RELEASE, string, string[]][] = [
    [
      'services/low/src/gauge.ts',
      'export function read(site: string) {}',
      ['gauge read is value now: it was function'],
    ],
    ['services/low/src/gauge.ts', ', close', ['gauge close is gone: it was value']],
    ['services/low/src/gauge.ts', 'at: number', ['gauge Reading has no at any more']],
    ['services/low/src/inner.ts', 'export const LIMIT = 1', ['gauge LIMIT is gone: it was value']],
    ['services/low/src/inner.ts', 'text: string', ['gauge parse takes at most 0 now: it was 1']],
    ['services/low/src/lock.mjs', 'export ', ['lock lock is gone: it was function']],
    ['services/low/src/units.ts', 'export ', ['gauge MM is gone: it was value', 'units MM is gone: it was value']],
  ]
  for (const [file, text, missed] of removals)
    it(`miss "${text.trim()}" of ${path.basename(file)}`, async () => {
      expect(await compare(without(file, text))).to.deep.equal(missed.map(one => `@nexus/low/${one}`))
    })

  it('stay when their last importer goes', async () => {
    expect(await plan({ 'services/high/src/main.ts': '' })).to.deep.equal({ manifests: new Map(), problems: [] })
  })

  it('need an entry in the map when their file goes', async () => {
    const changes = {
      'test/releases/one/surface/modules.json': JSON.stringify(record),
      'services/high/src/main.ts': '',
    }
    const { problems } = await inCheckout(changes, root => {
      rmSync(`${root}/services/low/src/units.ts`)
      return planExportLists(root)
    })
    expect(problems).to.deep.equal([
      '@nexus/low/units leads to no file: correct the import, or add it to services/compat/map.json',
    ])
  })

  it('get a new module if another package imports it', async () => {
    const { manifests, problems } = await plan({
      'services/high/src/more.ts': importOf('inner'),
      'test/inner.test.ts': importOf('inner'),
    })
    expect(problems).to.deep.equal([])
    expect(manifests.get('services/low/package.json')?.exports).to.deep.equal({
      ...LISTED,
      './inner': './src/inner.ts',
    })
  })

  it('leave an internal path out of a later record, and keep one that a how-to offers', async () => {
    const exports = Object.fromEntries([...Object.entries(LISTED), ['./inner', './src/inner.ts']].sort())
    const later = (howTo: string) => ({
      'test/releases/seventh/surface/modules.json': JSON.stringify(record),
      'services/low/package.json': manifest('low', exports),
      'docs/how-to/adding.md': howTo,
    })
    expect(await inCheckout(later('Copy the gauge.'), root => modulesOf(root))).to.deep.equal(record)
    const offering = later('Import `@nexus/low/inner`.')
    expect(await inCheckout(offering, root => modulesOf(root))).to.include.keys('@nexus/low/inner parse')
    expect((await plan(offering)).manifests.size).to.equal(0)
  })

  for (const [file, byFile] of Object.entries({
    'test/low/inner.test.ts': '../../services/low/src/inner.ts',
    'scripts/bench.ts': '../services/low/src/inner.ts',
    'services/compat/adapters/old.ts': '../../low/src/inner.ts',
    'services/low/src/more.ts': './inner.ts',
  }))
    it(`get no new module for ${file}`, async () => {
      const { manifests, problems } = await plan({ [file]: importOf('inner') })
      expect(manifests.size).to.equal(0)
      expect(problems).to.have.length(1)
      expect(problems[0])
        .to.contain(`${file} imports @nexus/low/inner`)
        .and.contain(`import it by its file, '${byFile}'`)
    })
})
