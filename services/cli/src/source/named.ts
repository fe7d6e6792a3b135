/** The commands on named sources. */
import { checkDrift } from '@nexus/evidence/conformance/drift'
import { checkTracks } from '@nexus/evidence/conformance/track-drift'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import {
  bindSource,
  exampleChoices,
  isTrackSource,
  type NamedSource,
  namedSource,
  namedSources,
  needsNoSetup,
} from '@nexus/evidence/packs/named-sources'
import { action } from '../shared/define.ts'
import { jsonOption, optional, optionalList, required } from '../shared/fields.ts'
import { emitFindings } from '../shared/findings.ts'
import { emit, listed, type Row, rows } from '../shared/output.ts'
import { readPracticeClock } from '../shared/practice.ts'
import { askingOf, readChoices, splitSetting } from './asking.ts'

const name = required('name', 'A source of `nexus source list`')

export const list = action({
  description: 'List the sources that --source knows by name',
  example: '',
  options: jsonOption,
  run({ json }) {
    const sources = namedSources(loadCatalogue()).map(({ id, title, licence, service }) => ({
      name: id,
      title,
      licence,
      variables: Object.keys(service.variables),
    }))
    emit(json === true, { sources }, () =>
      rows(
        'Sources (more: nexus source show NAME)',
        sources.map((source): Row => [source.name, source.title]),
      ),
    )
  },
})

export const show = action({
  description: 'Show what a named source gives, what you must name, its delay, limits, licence and known defects',
  example: 'nasa-power',
  args: { name },
  options: jsonOption,
  run(input) {
    const source = namedSource(loadCatalogue(), input.name)
    emit(input.json === true, source, () => rows(source.title, describe(source)))
  },
})

const checkOptions = {
  mirror: optional('url', "Ask this address instead of the publisher's"),
  login: optional('file', 'File with the token, for a source that takes one'),
  ...jsonOption,
}

export const check = action({
  description:
    'Ask the live service of a named source, and report where it differs from its description. Exits with 3 if it does, and with 75 if it does not answer.',
  example: 'usgs gauge=01646500 variable=flow',
  args: {
    name,
    settings: optionalList('name=value', 'A place or variable, instead of the examples of the description'),
  },
  options: checkOptions,
  async run(input) {
    const catalogue = loadCatalogue()
    const source = namedSource(catalogue, input.name)
    const choices = await readChoices(source, (input.settings ?? []).map(splitSetting))
    const check = async () => {
      if (isTrackSource(source)) return checkTracks(source, askingOf(catalogue, input, await readPracticeClock(input)))
      if (!source.service.isGrid)
        return checkDrift(source, choices, askingOf(catalogue, input, await readPracticeClock(input)))
      const { checkGrid } = await import('../grid/check.ts')
      return checkGrid(source, bindSource(source, { ...exampleChoices(source.service), ...choices }).choices, input)
    }
    const { findings, isComplete } = await check()
    emitFindings(input.json === true, findings, { isComplete })
  },
})

function describe(source: NamedSource): Row[] {
  const { service, options, licence, licencePage, provenance } = source
  const { since, revisions, retentionDays, rateLimit, paging, login, checked } = service
  const variables = Object.entries(service.variables).map(
    ([key, { title, unit, publishedUnit }]) =>
      `${key}: ${title}${unit === null ? '' : `, in ${unit}`}${publishedUnit ? ` (published in ${publishedUnit})` : ''}`,
  )
  const choices = Object.entries({ ...service.choices, ...service.extras }).map(
    ([key, choice]) =>
      `${key}=: ${choice.description}, ${choice.default === undefined ? `such as ${choice.example}` : `by default ${choice.default}`}`,
  )
  const isTracks = isTrackSource(source)
  const optionally = (title: string, value: unknown): Row[] => (value === undefined ? [] : [[title, `${value}`]])
  return [
    ...listed('Variables', variables),
    ...listed('You name', choices),
    ['Step', isTracks ? 'one event for each storm' : `${service.step}${since === null ? '' : `, since ${since}`}`],
    ...optionally('Missing', options['missing']),
    [
      'Delay',
      [
        `up to ${service.delayDays} days`,
        ...Object.entries(service.variables).flatMap(([name, { delayDays }]) =>
          delayDays ? `${name} ${delayDays}` : [],
        ),
      ].join('; '),
    ],
    ['Revisions', revisions === null ? 'none known' : `${revisions.days} days. ${revisions.note}`],
    ['Keeps', isTracks ? 'the last seasons' : retentionDays === null ? 'all of its past' : `${retentionDays} days`],
    ['Rate limit', `${rateLimit.requests} in ${rateLimit.seconds} s. ${rateLimit.note}`],
    ['Pages', paging === null ? 'none' : `by ${paging.kind}`],
    ['Login', login === null ? 'none' : `${login.required ? 'needed' : 'optional'}. ${login.note}`],
    [
      'Operators',
      service.isGrid
        ? 'cut a table with nexus grid cut --terms'
        : needsNoSetup(source)
          ? 'need no configuration'
          : 'list it under "sources"',
    ],
    ['Licence', `${licence}: ${licencePage}`],
    ['Publisher', provenance],
    ['Docs', service.docs],
    ...listed('Defects', service.defects),
    ...listed('Checked', [`on ${checked.on}, against:`, ...checked.against]),
    ...listed('Unverified', checked.unverified),
  ]
}
