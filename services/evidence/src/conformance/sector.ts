import { existsSync, readFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import { eqlOf } from '../aep/eql.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import { codeClosure, codeHashOf } from '../packs/closure.ts'
import { variablesSource } from '../packs/feed-sources.ts'
import {
  type DatasetEntry,
  normalise,
  type PackManifest,
  readManifest,
  schemaProblem,
  validateTemplate,
} from '../packs/manifest.ts'
import { bindSource, exampleChoices, isTrackSource } from '../packs/named-sources.ts'
import { attempt, type Conformity } from './conformity.ts'
import { standardsFindings } from './standards.ts'

/**
 * Checks a sector pack without running any of its code.
 * @param code folder with its models and sources; left out: `oracles` beside `packs`, else the installed one
 */
export function checkSectorPack(folder: string, code: string | undefined, catalogue: Catalogue): Conformity {
  const read = attempt('manifest', 'Correct it: standards/packs.md has its fields.', () => {
    const manifest = readManifest(join(folder, 'pack.json'))
    if (manifest.id === basename(resolve(folder))) return manifest
    throw new Error(`it calls itself "${manifest.id}", and its folder ${basename(resolve(folder))}`)
  })
  if ('finding' in read) return { findings: [read.finding], level: null }
  const manifest = read.value
  const beside = join(resolve(folder), '../../oracles')
  const codeDir = code ?? (existsSync(beside) ? beside : join(import.meta.dirname, '../../../../oracles'))
  const findings = [
    good('manifest', `${manifest.id} ${manifest.version}`),
    ...codeFindings(manifest, codeDir),
    ...fileFindings(manifest, folder),
    ...standardsFindings(manifest, catalogue),
  ]
  const levels = manifest.datasets.map(dataset => {
    const found = datasetFinding(dataset, manifest, catalogue)
    findings.push(found)
    return found.state === 'good' ? levelOf(dataset) : 0
  })
  const level = levels.length === 0 ? 1 : Math.max(...levels)
  return { findings, level: `evidence level ${level}` }
}

function codeFindings({ models, sources }: PackManifest, codeDir: string): Finding[] {
  const entries = [
    ...models.map(one => ({ ...one, name: `model ${one.id} ${one.version}`, schema: one.params })),
    ...sources.map(one => ({
      ...one,
      entry: one.parse,
      schema: one.options,
      name: `source ${one.adapter} ${one.version ?? '1.0.0'}`,
    })),
  ]
  return entries.map(({ name, entry, codeHash, schema }) => {
    const remedy =
      'Name the folder with its code (--code). If the code has changed, give it a new version and run services/evidence/src/packs/pin.ts.'
    const read = attempt(name, remedy, () => {
      const actual = codeHashOf(codeClosure(codeDir, entry))
      if (actual !== codeHash) throw new Error(`its code hashes to ${actual}, and the manifest says ${codeHash}`)
      const problem = schemaProblem(schema)
      if (problem !== null) throw new Error(`its parameters are no JSON Schema: ${problem}`)
    })
    return 'finding' in read ? read.finding : good(name, 'its code is the one that it names')
  })
}

function fileFindings({ terms, playbook }: PackManifest, folder: string): Finding[] {
  const ofTerms = terms.map(path => {
    const read = attempt('template', 'Correct it: standards/terms-template.schema.json has its fields.', () =>
      validateTemplate(path, JSON.parse(readFileSync(join(folder, path), 'utf8'))),
    )
    return 'finding' in read ? read.finding : good('template', path)
  })
  const hasPlaybook = existsSync(join(folder, playbook))
  return [
    ...ofTerms,
    hasPlaybook
      ? good('playbook', playbook)
      : bad('playbook', `${playbook} is missing`, 'Write for whom the covers are, from which data, and what to mind.'),
  ]
}

function datasetFinding(dataset: DatasetEntry, { sources }: PackManifest, catalogue: Catalogue): Finding {
  const { id, adapter, service } = dataset
  const read = attempt(`data set ${id}`, 'Correct its options.', () => {
    if (isTrackSource(dataset)) {
      const parts = variablesSource({ wind: { adapter, dataset: id, options: dataset.options } })
      return void normalise(catalogue.source(parts.adapter).optionSchema, parts.options, `options of ${id}`)
    }
    const own = sources.findLast(one => one.adapter === adapter)
    const schema = own?.options ?? catalogue.source(adapter).optionSchema
    if (service === undefined) return void normalise(schema, dataset.options, `options of ${id}`)
    for (const variable of Object.keys(service.variables)) {
      const { options } = bindSource({ ...dataset, service }, { ...exampleChoices(service), variable })
      normalise(schema, options, `options of ${id}, ${variable}`)
    }
  })
  if ('finding' in read) return read.finding
  const level = levelOf(dataset)
  const more = dataset.uncertainty === null ? '; more needs an uncertainty, with its source' : ''
  return good(`data set ${id}`, `evidence on it reaches level ${level}${more}`)
}

/** The level of evidence without any fault, by the rule for all evidence. */
export function levelOf({ adapter, licence, uncertainty }: Pick<DatasetEntry, 'adapter' | 'licence' | 'uncertainty'>) {
  const input = { name: '', adapter, url: '', licence, retrievedAt: '', sha256: '0x', bytes: 0 } as const
  const quality = { used: 1, excluded: {}, missingDays: 0, coverage: 1, flags: [] }
  const signed = { id: '', time: '', value: '', unit: '', quality: '', attributes: { signingOwners: 2 } }
  return eqlOf({
    inputs: [input],
    claims: { uncertainty, quality, observations: [signed] },
    model: { catalogue: { pack: '', version: '' }, model: { version: '1.0.0' } },
  })
}
