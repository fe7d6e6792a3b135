/** `nexus pack check` for a marketplace pack. */
import { existsSync } from 'node:fs'
import { open, stat } from 'node:fs/promises'
import path from 'node:path'
import { MANIFEST_FILE, openPack } from '@nexus/cover/marketplace/archive'
import { UNPUBLISHED } from '@nexus/cover/marketplace/design'
import { readLocalZip } from '@nexus/cover/marketplace/folder'
import type { MarketPack } from '@nexus/cover/marketplace/manifest'
import { checkLiveTable, reviewTexts } from '@nexus/cover/marketplace/review'
import { EXAMPLE_HOST } from '@nexus/cover/marketplace/starter'
import { checkDrift } from '@nexus/evidence/conformance/drift'
import { listHosts, type PackSource, toNamedSource, withPackSources } from '@nexus/evidence/marketplace/source'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { sha256Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, NexusError } from '@nexus/kit/errors'
import { bad, type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { readDocument } from '../shared/files.ts'
import { askingOf } from '../source/asking.ts'

/** The end of a zip lists its files. */
const TAIL_BYTES = 2 ** 20

/** Tells it from a sector pack and an evidence pack, even if it is broken. */
export async function isMarketPack(place: string): Promise<boolean> {
  const manifest = path.join(place, MANIFEST_FILE)
  if (existsSync(manifest)) return /["'“](authorPercent|templates)["'”]\s*:/.test(await readDocument(manifest))
  const stats = await stat(place)
  if (!stats.isFile() || !/\.zip$/i.test(place)) return false
  const file = await open(place)
  const { buffer } = await file
    .read({ buffer: Buffer.alloc(TAIL_BYTES), position: Math.max(0, stats.size - TAIL_BYTES) })
    .finally(() => file.close())
  return buffer.lastIndexOf(MANIFEST_FILE) > buffer.lastIndexOf('claims.json')
}

interface Options {
  out?: string
  live?: true
  login?: string
}

export async function checkMarketPack(
  place: string,
  options: Options,
): Promise<{ findings: Finding[]; isComplete: boolean }> {
  const { out, live } = options
  if (out !== undefined && !/\.zip$/i.test(out)) throw inputError('usage', `--out ${out} must end in .zip`)
  const catalogue = loadCatalogue()
  try {
    const zip = await readLocalZip(place)
    const pack = openPack(zip, catalogue)
    const asked = live ? await askSources(pack, catalogue, options) : []
    const findings = [...describe(pack), ...reviewTexts(pack, catalogue), ...asked.flatMap(one => one.findings)]
    const isComplete = asked.every(one => one.isComplete)
    if (!isComplete || findings.some(({ state }) => state === 'bad')) return { findings, isComplete }
    if (out !== undefined)
      await writeFileDurably(out, zip).catch(cause => {
        throw inputError('not-written', `cannot write ${out}: ${cause.message}`, { file: out }, cause)
      })
    const written = out === undefined ? '' : `, written to ${out}`
    return {
      findings: [...findings, good('zip', `${zip.length} bytes, SHA-256 ${sha256Hex(zip)}${written}`)],
      isComplete,
    }
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'bad-pack') throw error
    const remedy = 'Correct it: standards/packs.md has the format.'
    return { findings: error.message.split('\n').map(problem => bad('pack', problem, remedy)), isComplete: true }
  }
}

const describe = ({ id, version, authorPercent, datasets, tables, templates }: MarketPack): Finding[] => [
  good('manifest', `${id}@${version}: data only; its author gets ${authorPercent} % of each premium`),
  ...datasets.map(describeSource),
  ...tables.map(table => good('table', `${table.id}: operators must allow ${new URL(table.address).host}`)),
  ...Object.entries(templates).map(([name, { title, index }]) =>
    good('template', `${name}: ${title}, by the model ${index}`),
  ),
]

function describeSource(source: PackSource): Finding {
  const hosts = listHosts({ datasets: [source] })
  const found = `${source.id}: operators must allow ${hosts.join(', ')}; evidence on it has level 1`
  if (hosts.includes(EXAMPLE_HOST)) return warning('source', found, "Replace the example with the publisher's address.")
  if (source.access.baseUrl.startsWith('http:'))
    return warning('source', found, 'Each operator would ask its own machine. Use that on a test network only.')
  return good('source', found)
}

async function askSources({ datasets, tables, templates }: MarketPack, builtIn: Catalogue, { login }: Options) {
  if (listHosts({ datasets, tables }).includes(EXAMPLE_HOST))
    throw inputError('usage', `${EXAMPLE_HOST} is only an example: write the publisher's address into ${MANIFEST_FILE}`)
  if (login !== undefined && listHosts({ datasets: datasets.filter(({ service }) => service.login) }).length !== 1)
    throw inputError('usage', '--login needs a pack in which exactly one host takes a login')
  const catalogue = withPackSources(builtIn, [{ componentId: UNPUBLISHED, datasets }])
  const results = []
  for (const source of datasets) {
    const asking = askingOf(catalogue, login !== undefined && source.service.login ? { login } : {})
    results.push(await checkDrift(toNamedSource(source, UNPUBLISHED), {}, asking))
  }
  for (const table of tables) {
    const template = templates[table.id]
    if (template) results.push(await checkLiveTable(table, template, askingOf(builtIn, {})))
  }
  return results
}
