/** Finds an author's mistakes that leave a pack well-formed. Node only. */
import type { PackTable } from '@nexus/evidence/marketplace/source'
import { parseFeedSetting } from '@nexus/evidence/packs/clause-rules'
import { listParameters } from '@nexus/evidence/packs/clauses'
import { parseInputs } from '@nexus/evidence/packs/compute'
import type { Catalogue } from '@nexus/evidence/packs/create-catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Asking } from '@nexus/evidence/packs/read-named'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { MarketPack, PackTemplate } from './manifest.ts'
import { EXAMPLE_AUTHOR, EXAMPLE_PLAYBOOK } from './starter.ts'

export function reviewTexts({ author, playbook, playbookText, clauses, templates }: MarketPack, catalogue: Catalogue) {
  const findings: Finding[] = []
  if (author === EXAMPLE_AUTHOR) findings.push(warning('author', `it is still "${author}"`, 'Write who you are.'))
  if (playbookText === EXAMPLE_PLAYBOOK)
    findings.push(warning('playbook', `${playbook} is still the example`, 'Fill it in before you publish.'))
  for (const clause of clauses) {
    const settings = listParameters(clause).flatMap(name => parseFeedSetting(name) ?? [])
    const keys = settings.filter(({ of }) => of === 'model').map(({ key }) => key)
    if (Object.values(templates).some(template => keys.every(key => setsParam(template, key, catalogue)))) continue
    const found = `${clause.id}: no template sets ${keys.join(' and ')}, so wordings leave it out`
    findings.push(warning('clause', found, "Add that to a template's settings or needs."))
  }
  return findings
}

function setsParam({ index, settings, needs }: PackTemplate, key: string, catalogue: Catalogue): boolean {
  const param = catalogue.model(index).paramSchema.properties?.[key]
  return param !== undefined && (key in settings || needs.includes(key) || 'default' in param)
}

/** Fetches the last year of a template's table, and reads it as operators will. */
export async function checkLiveTable(
  { id, address }: PackTable,
  { settings, needs }: PackTemplate,
  asking: Asking,
): Promise<{ findings: Finding[]; isComplete: boolean }> {
  const { catalogue, clock } = asking
  const source = catalogue.source('series')
  const isOption = (name: string) => Object.hasOwn(source.optionSchema.properties ?? {}, name)
  const isParam = (name: string) => name === 'unit' && 'coefficients' in settings
  const options = Object.fromEntries(Object.entries(settings).filter(([name]) => isOption(name) && !isParam(name)))
  const today = Math.floor(clock.nowSeconds() / DAY) * DAY
  const window = { from: today - 366 * DAY, to: today }
  const access = { kind: 'http' as const, baseUrl: address, licence: 'unknown', redirectsTo: [] }
  try {
    const feed = feedSpecFor({
      catalogue,
      model: 'series',
      params: {},
      adapter: 'series',
      dataset: id,
      datasetVersion: 'as published',
      options,
      uncertainty: null,
    })
    const { inputs } = await obtainSource({ ...asking, feed, window, access })
    const open = needs.filter(isOption).join(', ')
    if (open)
      return { findings: [unknown('table', `${id} answers, and cannot be read without ${open}`)], isComplete: true }
    const { dataset } = await parseInputs({ source, options: feed.source.options, inputs })
    return { findings: [good('table', `${id} is readable, and reaches to ${dataset.coverage.to}`)], isComplete: true }
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const found = `${id}: ${error.message}`
    if (error.exitCode === ExitCode.tryAgain) return { findings: [unknown('table', found)], isComplete: false }
    return { findings: [bad('table', found, "Correct the template's settings.")], isComplete: true }
  }
}
