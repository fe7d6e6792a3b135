/** A named source in a stranger's pack: that of standards/packs.md, with limits and defaults. */
import type { Hex } from '@nexus/kit/canonical'
import { z } from 'zod'
import type { Catalogue } from '../packs/create-catalogue.ts'
import type { NamedSource } from '../packs/named-sources.ts'
import { boundedRecord, line, name, secureUrl } from './fields.ts'
import { hasSeparateChoices, isBoundedPattern } from './patterns.ts'
import { packDatasetName } from './reference.ts'

const text = line(500)
const notes = z.array(text).max(20).default([])
const days = z.int().min(0).max(3_650)
const day = z.iso.date('a day such as 2027-01-31')
const step = z.enum(['minutes', 'hour', 'day', 'pentad', 'week', 'month'])
/** It is filled into options, where braces would add placeholders. */
const word = line(100).regex(/^[^{}]*$/, 'a text without braces')
const options = boundedRecord(z.string().max(40), z.union([line(2_000), z.number()]), 30)
const choiceName = z
  .string()
  .regex(
    /^(?!(?:server|source|address|variable|code|unit|min|max|first|last|end|issue|finalAfterDays)$)[a-z][a-zA-Z]{0,30}$/,
    'letters only, and no reserved name such as server, code or first',
  )

const choice = z.strictObject({
  description: text,
  pattern: line(200)
    .refine(
      isBoundedPattern,
      'characters and classes with small counts, such as [A-Z]{2}\\d{1,6}: no groups, |, * or +',
    )
    .default('[\\w.-]{1,64}'),
  example: word,
  default: word.exactOptional(),
})

const variable = z.strictObject({
  title: text,
  code: word,
  unit: word,
  term: text.exactOptional(),
  publishedUnit: word.exactOptional(),
  range: z.tuple([z.number(), z.number()]).exactOptional(),
  options: options.exactOptional(),
  step: step.exactOptional(),
})

const paging = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('link'), links: word, relation: word, url: word }),
  z.strictObject({ kind: z.literal('offset'), param: word, rows: word, more: word }),
])

const login = z.strictObject({
  required: z.boolean(),
  in: z.enum(['header', 'query']),
  name: z.string().regex(/^[\w-]{1,64}$/, 'the name of a header or a parameter'),
  prefix: word.exactOptional(),
  note: text,
})

/** Operators paste hosts into commands. */
const PLAIN_URL = /^https?:\/\/[a-z0-9][a-z0-9.-]*(:\d{1,5})?(\/[\w.~/%-]*)?$/
const plainUrl = secureUrl.regex(
  PLAIN_URL,
  'a host in lower case and perhaps a path, such as https://data.example.org/v1',
)

const service = z.strictObject({
  docs: secureUrl,
  choices: boundedRecord(choiceName, choice, 10).default({}),
  variables: boundedRecord(name, variable, 20).refine(all => Object.keys(all).length > 0, 'at least one variable'),
  step,
  since: day.nullable().default(null),
  delayDays: days,
  revisions: z.strictObject({ days, note: text }).nullable(),
  retentionDays: days.min(1).nullable(),
  maxDaysPerRequest: days.min(7).exactOptional(),
  // The limit holds for the whole host, which other sources may share.
  rateLimit: z
    .strictObject({ requests: z.int().min(1), seconds: z.int().min(1), note: text })
    .refine(
      ({ requests, seconds }) => seconds <= 60 * requests && requests <= 10 * seconds,
      'from one request a minute to ten a second',
    )
    .default({ requests: 1, seconds: 1, note: 'The pack states no limit.' }),
  paging: paging.nullable().default(null),
  login: login.nullable().default(null),
  redirectsTo: z.array(plainUrl).max(5).default([]),
  aggregatesOnly: z.boolean().exactOptional(),
  defects: notes,
  checked: z.strictObject({ on: day, against: notes, unverified: notes }),
})

export const packSourceSchema = z
  .strictObject({
    id: name,
    title: line(200),
    adapter: z.literal('series').default('series'),
    datasetVersion: word.default('as published'),
    term: text.exactOptional(),
    options,
    licence: word,
    licencePage: secureUrl,
    provenance: text,
    uncertainty: z.null().default(null),
    access: z.strictObject({ kind: z.literal('http'), baseUrl: plainUrl }),
    service,
  })
  .superRefine((source, context) => {
    const folder = source.access.baseUrl.replace(/\/?$/, '/')
    const choices = Object.keys(source.service.choices)
    const check = (path: string[], given: typeof source.options) => {
      const refuse = (option: string, message: string) =>
        context.addIssue({ code: 'custom', path: [...path, option], message })
      if (!`${given['address'] ?? source.options['address']}`.startsWith(folder))
        refuse('address', `within access.baseUrl, ${folder}`)
      for (const [option, value] of Object.entries(given))
        if (!hasSeparateChoices(option, `${value}`, choices))
          refuse(option, `written with ${option === 'address' ? '/ or &' : ';'} between its choices`)
    }
    check(['options'], source.options)
    for (const [key, one] of Object.entries(source.service.variables))
      if (one.options) check(['service', 'variables', key, 'options'], one.options)
  })

export type PackSource = z.infer<typeof packSourceSchema>

export interface PackSources {
  componentId: Hex
  datasets: readonly PackSource[]
}

/** A table that a template reads by its setting `address`, without a description. It has the template's name. */
export const packTableSchema = z.strictObject({
  id: name,
  address: secureUrl.regex(/^https?:\/\/[a-z0-9][a-z0-9.-]*(:\d{1,5})?\/\S*$/, 'a host in lower case, and a path'),
})
export type PackTable = z.infer<typeof packTableSchema>

/** Every host that a pack can make an operator ask. */
export function listHosts({
  datasets,
  tables = [],
}: {
  datasets: readonly PackSource[]
  tables?: readonly PackTable[]
}): string[] {
  const described = datasets.flatMap(({ access, service }) => [access.baseUrl, ...service.redirectsTo])
  return [...new Set([...described, ...tables.map(({ address }) => address)].map(url => new URL(url).host))]
}

export const toNamedSource = (source: PackSource, componentId: Hex): NamedSource => ({
  ...source,
  id: packDatasetName(source.id, componentId),
  componentId,
})

/** Adds the sources of marketplace packs to a catalogue. They vouch for nothing, so `packs()` does not list them. */
export function withPackSources(catalogue: Catalogue, packs: readonly PackSources[] = []): Catalogue {
  const added = packs.flatMap(({ componentId, datasets }) => datasets.map(one => toNamedSource(one, componentId)))
  if (added.length === 0) return catalogue
  const datasets = [...catalogue.datasets(), ...added]
  return {
    ...catalogue,
    datasets: () => datasets,
    dataset: id => added.find(one => one.id === id) ?? catalogue.dataset(id),
  }
}
