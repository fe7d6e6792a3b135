/** Checks that the built-in models and parsers can use a pack's sources and templates. */

import { standardsFindings } from '@nexus/evidence/conformance/standards'
import {
  type PackSource,
  type PackTable,
  packTableSchema,
  toNamedSource,
  withPackSources,
} from '@nexus/evidence/marketplace/source'
import { checkParams } from '@nexus/evidence/packs/check-params'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { bindSource, exampleChoices, namedSource } from '@nexus/evidence/packs/named-sources'
import { inputError, NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { zeroHash } from 'viem'
import { readCoefficients } from '../../../../oracles/models/learned/coefficients.ts'
import { Refusal } from '../../../../oracles/shared/refusal.ts'
import { readVariables } from '../../../../oracles/sources/series/v4/variables.ts'
import { bindFeed } from '../design/named-feed.ts'
import { checkFragment } from '../playbooks/check-fragment.ts'
import { readWritten } from '../sheet/fit-history.ts'
import type { TermSheet } from '../sheet/schema.ts'
import type { MarketPack, PackTemplate } from './manifest.ts'

export function findProblems(pack: MarketPack, catalogue: Catalogue | null): string[] {
  const ofTables = pack.tables.flatMap(table => attempt(`template ${table.id}`, () => checkTable(table, pack)))
  if (catalogue === null) return ofTables
  const ofStandards = standardsFindings({ ...pack, models: [], sources: [], terms: [] }, catalogue)
  return [
    ...ofStandards.flatMap(({ state, found }) => (state === 'bad' ? found : [])),
    ...ofTables,
    ...checkFragment(pack),
    ...pack.datasets.flatMap(source => attempt(`source ${source.id}`, () => checkSource(source, pack, catalogue))),
    ...Object.entries(pack.templates).flatMap(([name, template]) =>
      attempt(`template ${name}`, () => {
        if (template.design) return checkTermSheet(template, template.namedDesign ?? template.design, pack, catalogue)
        checkSettings(template, catalogue)
        checkFit(template, pack, catalogue)
      }),
    ),
  ]
}

const refuse = (problem: string) => inputError('bad-pack', problem)

function attempt(subject: string, check: () => void): string[] {
  try {
    check()
    return []
  } catch (error) {
    if (error instanceof NexusError || error instanceof Refusal)
      return [`${subject}: ${error.message.replaceAll(/-0{16}\b/g, '')}`]
    throw error
  }
}

/** The request fills these in. */
const DAY_PLACEHOLDER = /\{(?:(?:first|last|end|issue)(?:-compact)?|(?:first|last)-year)\}/g

function checkSource(source: PackSource, { datasets }: MarketPack, catalogue: Catalogue): void {
  if ([...datasets, ...catalogue.datasets()].some(other => other !== source && other.id === source.id))
    throw refuse('another source has this name: rename it')
  for (const variable of Object.keys(source.service.variables)) {
    const { options } = bindSource(source, { ...exampleChoices(source.service), variable })
    checkParams(catalogue.source(source.adapter).optionSchema, options, `options of ${variable}`)
    const [open] = /\{[^{}]*\}/.exec(Object.values(options).join(' ').replace(DAY_PLACEHOLDER, '')) ?? []
    if (open) throw refuse(`nothing fills in ${open}: add it to service.choices`)
  }
}

function checkTable(table: PackTable, { datasets, templates }: MarketPack): void {
  const { error } = packTableSchema.safeParse(table)
  if (error) throw refuse(explainIssues(error, table)[0])
  if (/[{}]/.test(table.address.replace(DAY_PLACEHOLDER, '')))
    throw refuse('address can have placeholders only for days, such as {first}')
  if (templates[table.id]?.source !== undefined) throw refuse('it has a source and an address: remove one of them')
  if (datasets.some(({ id }) => id === table.id)) throw refuse('a source has this name: rename one of them')
}

function checkTermSheet(template: PackTemplate, design: TermSheet, pack: MarketPack, catalogue: Catalogue): void {
  if (Object.values(design.variables ?? {}).some(({ settings }) => settings && 'address' in settings))
    throw refuse('a variable cannot have an address: describe it in datasets, and name it as source')
  const { sheet } = readWritten(catalogue, { ...design, name: template.title, station: 'history.csv' })
  for (const variable of Object.keys(sheet?.variables ?? {})) checkFit({ variable, ...template }, pack, catalogue)
}

/** A setting is a parameter of the model, or says how the insurer's history is read. */
function checkSettings({ index, settings, needs }: PackTemplate, catalogue: Catalogue): void {
  const { paramSchema } = catalogue.model(index)
  const isParam = (name: string) => Object.hasOwn(paramSchema.properties ?? {}, name)
  const options = catalogue
    .packs()
    .flatMap(pack => pack.sources.flatMap(one => Object.keys(one.options.properties ?? {})))
  const unknown = [...Object.keys(settings), ...needs].find(name => !isParam(name) && !options.includes(name))
  if (unknown !== undefined)
    throw refuse(`unknown setting "${unknown}"; ${index} has: ${Object.keys(paramSchema.properties ?? {}).join(', ')}`)
  const required = Array.isArray(paramSchema['required']) ? paramSchema['required'] : []
  checkParams(
    { ...paramSchema, required: required.filter(name => !needs.includes(name)) },
    Object.fromEntries(Object.entries(settings).filter(([name]) => isParam(name))),
    'settings',
  )
  if (index === 'learned' && 'coefficients' in settings) checkFeatures(settings)
}

function checkFeatures({ coefficients, variables }: PackTemplate['settings']): void {
  const { features } = readCoefficients(`${coefficients}`)
  if (variables === undefined) return
  const names = readVariables(`${variables}`, {}).map(([name]) => name)
  const lacking = features.find(({ variable }) => !names.includes(variable))
  if (lacking)
    throw refuse(`a feature needs the variable "${lacking.variable}", and variables has: ${names.join(', ')}`)
}

/** The source must give what the index needs, in its unit. */
function checkFit(
  { source: name, variable, index, settings }: PackTemplate,
  { datasets }: MarketPack,
  builtIn: Catalogue,
) {
  if (name === undefined) return
  const own = datasets.find(({ id }) => id === name)
  const catalogue = withPackSources(builtIn, [{ componentId: zeroHash, datasets }])
  const source = own ? toNamedSource(own, zeroHash) : namedSource(catalogue, name)
  if (variable === undefined)
    throw refuse(`variable is missing; use one of: ${Object.keys(source.service.variables).join(', ')}`)
  const examples = exampleChoices(source.service)
  const { options } = bindSource(source, { ...examples, variable })
  if (source.service.isGrid) return
  const point = { latitude: Number(examples['latitude']), longitude: Number(examples['longitude']) }
  const unit = `${settings['unit'] ?? options['unit']}`
  bindFeed(catalogue, { ...examples, variable, source: source.id }, point, { model: index, unit })
}
