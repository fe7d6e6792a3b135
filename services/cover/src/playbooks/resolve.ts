/** Lays a file's signals and playbooks over those of its packs, and names all mistakes at once. */

import { RAIL_FILE_VERSION } from '@nexus/actions/rail-features'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { canonicalJson } from '@nexus/kit/canonical'
import { inputError, NexusError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { zeroAddress, zeroHash } from 'viem'
import { feedOfDesign } from '../design/named-feed.ts'
import type { WrittenDesign } from '../design/schema.ts'
import { withDesignPack } from '../marketplace/design.ts'
import { readPlan } from '../plan/read.ts'
import { readWritten } from '../sheet/fit-history.ts'
import { lookUp } from '../sheet/language.ts'
import { isExpression } from '../sheet/schema.ts'
import { SERIES_INDEX } from '../sheet/series-index.ts'
import { compileDesign, compileNotice, compilePlan, compileWarning, paysOnGauges } from './compile.ts'
import { fitToSignals, listNewerFields } from './fit-signals.ts'
import { requireJointTrigger } from './member-weights.ts'
import { merge, valueAt } from './merge.ts'
import { findMeterMistakes, nameMeters } from './meters.ts'
import { compileResults } from './results.ts'
import {
  listSignalNames,
  type PackEntry,
  type PlaybookKind,
  type Playbooks,
  resolvedFieldsSchema,
  type WrittenPlaybooks,
} from './schema.ts'
import type { Asking, SectorPack } from './sector-pack.ts'
import { SECTOR_NAMES } from './sectors.ts'
import { datasetOf, readSignal } from './signal.ts'
import { compileStages, hasForecast } from './stages.ts'

export const listPackEntries = ({ packs }: Pick<WrittenPlaybooks, 'packs'>): PackEntry[] =>
  packs.map(entry => (typeof entry === 'string' ? { name: entry } : entry))

const refuse = (problems: readonly string[]) => inputError('bad-playbook', problems.join('\n'), { problems })

/** A pack's playbook runs only if the file names it. @throws NexusError `bad-playbook`, `pack-differs` */
export function resolvePlaybooks(
  catalogue: Catalogue,
  written: WrittenPlaybooks,
  packs: readonly SectorPack[],
): Playbooks {
  const { features } = written
  const pinned = listPackEntries(written).map(entry => pin(entry, packs))
  const problems: string[] = []

  function complete(part: 'signals' | 'playbooks', name: string): [string, object] {
    const owners = packs.filter(pack => Object.hasOwn(pack[part], name))
    const offered = owners.flatMap(pack => lookUp<Asking<object>>(pack[part], name) ?? [])
    if (new Set(offered.map(canonicalJson)).size > 1)
      problems.push(
        `${part}.${name} differs in ${owners.map(pack => pack.name).join(' and ')}: remove one of the packs`,
      )
    const { asks = {}, ...defaults } = offered[0] ?? {}
    const own = lookUp<object>(written[part], name) ?? {}
    // A pack's settings belong to its index.
    const hasOwnIndex =
      features.hasTermSheetPacks && valueAt(defaults, 'index') === SERIES_INDEX && isExpression(valueAt(own, 'index'))
    const entry = merge<object>(hasOwnIndex ? { ...defaults, settings: {} } : defaults, own)
    const isStatedOtherwise = (path: string) =>
      ('phases' in entry && ['season', 'pays'].includes(path)) ||
      ('gauges' in entry && path === 'settings.minPlaces') ||
      ('column' in entry && path === 'settings.value') ||
      (hasOwnIndex && path.startsWith('settings.'))
    for (const [path, question] of Object.entries(asks))
      if (valueAt(entry, path) === undefined && !isStatedOtherwise(path))
        problems.push(`${part}.${name}.${path} is missing. ${question}`)
    if (part === 'playbooks' && !('kind' in entry)) {
      const known = [...new Set(packs.flatMap(pack => Object.keys(pack.playbooks)))].join(', ') || 'none'
      problems.push(
        `playbooks.${name} is in no pack of the file, which have: ${known}. Add its "kind", or its pack: ${SECTOR_NAMES.join(', ')}`,
      )
    }
    return [name, entry]
  }

  const playbooks = Object.keys(written.playbooks).map(name => complete('playbooks', name))
  const used = playbooks.flatMap(([, playbook]) => listSignalNames(playbook))
  const signals = [...new Set([...Object.keys(written.signals), ...used])].map(name => complete('signals', name))
  if (problems.length > 0) throw refuse(problems)

  const json = {
    packs: pinned,
    signals: Object.fromEntries(signals.map(nameMeters)),
    playbooks: Object.fromEntries(playbooks),
  }
  const { data, error } = resolvedFieldsSchema.safeParse(json)
  if (error) throw refuse(explainIssues(error, json))
  const book = { ...data, features }
  requireDescriptions(book)
  problems.push(...findSharedDatasets(book), ...findMeterMistakes(book), ...findIndexMistakes(book))
  for (const [name, signal] of Object.entries(book.signals))
    if (signal.url && paysOnGauges(signal))
      problems.push(`signals.${name}.url has no effect on gauges: write "receivers"`)
  for (const [name, playbook] of Object.entries(book.playbooks))
    try {
      if (features.describesSignals) book.playbooks[name] = fitToSignals(book, playbook)
      tryCompiling(catalogue, book, name, playbook.kind)
    } catch (cause) {
      if (!(cause instanceof NexusError)) throw cause
      problems.push(`playbooks.${name}: ${cause.message.replace(/^plan:\s|line 1: /g, '')}`)
    }
  if (problems.length > 0) throw refuse(problems)
  return book
}

function requireDescriptions(book: Playbooks): void {
  const { describesSignals } = book.features
  const problems = describesSignals
    ? []
    : listNewerFields(book).map(field => `${field} needs "version": ${RAIL_FILE_VERSION}`)
  for (const name of describesSignals ? Object.keys(book.signals) : [])
    try {
      readSignal(book, name)
    } catch (cause) {
      if (!(cause instanceof NexusError)) throw cause
      problems.push(cause.message)
    }
  if (problems.length > 0) throw refuse(problems)
}

function pin({ name, hash }: PackEntry, packs: readonly SectorPack[]): PackEntry {
  const actual = packs.find(pack => pack.name === name)?.hash
  if (hash === undefined || hash === actual) return actual ? { name, hash: actual } : { name }
  throw inputError(
    'pack-differs',
    `packs: the file pins ${name} at ${hash}, but ${actual ? `it has the hash ${actual}` : 'no sector pack has that name'}. Correct the name, or review the pack and remove "hash"`,
    { name },
  )
}

/** Operators know a dataset either as gauges or as one table. */
function findSharedDatasets({ signals }: Playbooks): string[] {
  const own = Object.entries(signals).filter(([, { feed }]) => !feed)
  return [...Map.groupBy(own, ([, signal]) => datasetOf(signal))]
    .filter(
      ([, all]) => new Set(all.map(([, one]) => (paysOnGauges(one) ? null : `${one.history} ${one.url}`))).size > 1,
    )
    .map(
      ([dataset, all]) =>
        `signals: operators would read ${all.map(([name]) => name).join(' and ')} as one dataset "${dataset}": give their histories different names`,
    )
}

/** Only a cover checks its members' weights and consent. */
function findIndexMistakes({ signals, playbooks, features }: Playbooks): string[] {
  const misused = Object.entries(playbooks).flatMap(([name, playbook]) =>
    playbook.kind !== 'cover' && listSignalNames(playbook).some(signal => lookUp(signals, signal)?.evidence)
      ? `playbooks.${name}: only a cover can read a member's evidence: give it another signal`
      : [],
  )
  const ofSignals = Object.entries(signals).flatMap(([name, { publish, evidence, meters }]) => {
    if ((publish ?? evidence) && !features.fillsGapsAndKnowsWeeks)
      return `signals.${name}.${publish ? 'publish' : 'evidence'} needs "version": ${RAIL_FILE_VERSION}`
    return publish && (evidence ?? meters)
      ? `signals.${name}.publish is for gauges, a table or a named source: remove it`
      : []
  })
  return [...misused, ...ofSignals]
}

const ANY_RAIL = { railName: 'rail', register: zeroAddress, feePercent: 0, chainId: 1, coverId: zeroHash }

function tryDesign(catalogue: Catalogue, written: WrittenDesign): void {
  // The replay reads a table of years for the price, and binds the variables of a term sheet.
  const design = readWritten(catalogue, { ...written, pricing: {} })
  if (written.indexPin) requireJointTrigger(design)
  if (!design.sheet) feedOfDesign(withDesignPack(catalogue, written.pack), design)
}

function tryCompiling(catalogue: Catalogue, book: Playbooks, name: string, kind: PlaybookKind): void {
  if (kind === 'cover') tryDesign(catalogue, compileDesign(book, name, ANY_RAIL))
  else if (kind === 'plan' && !hasForecast(book, name))
    for (const { written } of compileStages(book, name, ANY_RAIL)) tryDesign(catalogue, written)
  else if (kind === 'plan') readPlan(JSON.stringify(compilePlan(book, name, ANY_RAIL)), 'plan')
  else if (kind === 'warning') compileWarning(book, name)
  else if (kind === 'results') compileResults(book, name, { ...ANY_RAIL, year: 2001 })
  else compileNotice(book, name, ANY_RAIL)
}
