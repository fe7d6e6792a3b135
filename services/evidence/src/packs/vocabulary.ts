/** GRIx, the vocabulary of risk: see standards/vocabulary.md. It also runs in a browser. */
import type { FeedSpec } from '@nexus/kit/feed'
import grix from '../../../../standards/grix.json' with { type: 'json' }
import type { DatasetEntry, PackManifest } from './manifest.ts'
import { choicesIn, findNamedSource } from './named-sources.ts'

export interface Term {
  /** Such as `grix:precipitation`, or `grix:PACK:NAME` for a pack's own term. */
  id: string
  term: string
  definition: string
  /** Absent: it has none, or that of its source. */
  unit?: string | undefined
  /** Models and variables with these names measure it. */
  aliases?: readonly string[] | undefined
}

type Pack = Pick<PackManifest, 'id' | 'vocabulary' | 'models' | 'datasets'>

export const sharedTerms: readonly Term[] = grix.terms

const toSlug = (name: string): string =>
  name
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')

const findShared = (name: string) => sharedTerms.find(({ id }) => id === `grix:${toSlug(name)}`)

/** The terms that a pack adds. One with the name of a shared term is that term. */
const listOwnTerms = ({ id, vocabulary }: Pack): Term[] =>
  vocabulary
    .filter(({ term }) => !findShared(term))
    .map(entry => ({ ...entry, id: `grix:${id}:${toSlug(entry.term)}` }))

/** Finds terms by ID, name or alias. A pack's own terms go before the aliases of shared ones. */
function createLookup(pack: Pack): (name: string) => Term | undefined {
  const terms = new Map<string, Term>()
  for (const term of [...sharedTerms, ...listOwnTerms(pack)])
    for (const name of [term.id, term.term, ...(term.aliases ?? [])]) terms.set(toSlug(name), term)
  return name => terms.get(toSlug(name))
}

/** The JSON-LD document with the shared terms, and those of these packs. */
export function buildVocabulary(packs: readonly Pack[]) {
  const own = new Map(packs.flatMap(listOwnTerms).map(term => [term.id, { type: 'Concept', ...term }]))
  return { ...grix, terms: [...grix.terms, ...own.values()] }
}

const SPELLINGS: readonly (readonly string[])[] = [
  ['percent', '%', 'per cent'],
  ['°C', 'C', 'Cel', 'degC'],
  ['mm', 'millimetres', 'millimeters'],
  ['m', 'metres', 'meters'],
  ['days', 'day', 'd'],
  ['hPa', 'mbar'],
]

/** Letter case counts: mW is not MW. */
function normaliseUnit(unit: string): string {
  const plain = unit.normalize('NFKC').replaceAll('^', '').trim()
  return SPELLINGS.find(names => names.includes(plain))?.[0] ?? plain
}

const fitsUnit = (term: Term, unit: unknown): boolean =>
  term.unit === undefined || (typeof unit === 'string' && normaliseUnit(unit) === normaliseUnit(term.unit))

interface Use {
  where: string
  /** The name of the model or variable. */
  name: string
  /** The term that it names explicitly. */
  term?: string | undefined
  units: readonly unknown[]
}

/** An option with a placeholder gets its value elsewhere. */
const fixedUnit = (unit: unknown): string[] => (typeof unit === 'string' && !unit.includes('{') ? [unit] : [])

function listUses(dataset: DatasetEntry): Use[] {
  const { id, service, options } = dataset
  if (!service) return [{ where: `dataset ${id}`, name: id, term: dataset.term, units: fixedUnit(options['unit']) }]
  return Object.entries(service.variables).map(([name, variable]) => ({
    where: `dataset ${id}, variable ${name}`,
    name,
    term: variable.term ?? dataset.term,
    units: [variable.unit, ...fixedUnit(variable.options?.['unit'] ?? options['unit'])],
  }))
}

/** Where a pack contradicts the shared terms or its own, a sentence each. */
export function vocabularyProblems(pack: Pack): string[] {
  const problems: string[] = []
  const slugs = new Set<string>()
  for (const { term } of pack.vocabulary) {
    const slug = toSlug(term)
    if (slug === '') problems.push(`vocabulary: the term ${JSON.stringify(term)} has no letter or digit`)
    else if (slugs.has(slug)) problems.push(`vocabulary: the term ${JSON.stringify(term)} is defined twice`)
    slugs.add(slug)
  }
  const uses: Use[] = [
    ...pack.vocabulary.map(({ term, unit }) => ({ where: 'vocabulary', name: term, units: unit ? [unit] : [] })),
    ...pack.models.map(({ id, version, unit }) => ({ where: `model ${id} ${version}`, name: id, units: [unit] })),
    ...pack.datasets.flatMap(listUses),
  ]
  const findTerm = createLookup(pack)
  for (const { where, name, term: stated, units } of uses) {
    const term = findTerm(stated ?? name)
    if (!term && stated !== undefined) problems.push(`${where}: the term ${JSON.stringify(stated)} is not defined`)
    for (const unit of new Set(units))
      if (term && !fitsUnit(term, unit))
        problems.push(
          `${where}: the unit ${JSON.stringify(unit)} contradicts the term ${term.id}, which is in ${JSON.stringify(term.unit)}`,
        )
  }
  return problems
}

/**
 * The terms to which evidence refers by the feed that it seals: that of its index, and that of the measurements.
 * Anyone can publish a feed under any name, so the model's code and the source's options must be those of a pack.
 */
export function findFeedTerms(feed: FeedSpec, packs: readonly Pack[]): Term[] {
  const pack = packs.find(({ models }) =>
    models.some(({ id, codeHash }) => id === feed.model && codeHash === feed.modelCodeHash),
  )
  const index = pack && createLookup(pack)(feed.model)
  const measured = packs.map(one => findMeasuredTerm(feed, one)).find(Boolean)
  return [...new Set([index, measured])].filter(term => term !== undefined)
}

function findMeasuredTerm(feed: FeedSpec, pack: Pack): Term | undefined {
  // The dataset of a marketplace pack ends with the start of its component's ID.
  const source = { ...feed.source, dataset: feed.source.dataset.replace(/-[0-9a-f]{16}$/, '') }
  const named = findNamedSource({ datasets: () => pack.datasets }, source)
  const dataset =
    named ??
    pack.datasets.find(
      ({ id, options }) =>
        id === source.dataset && Object.entries(options).every(([key, value]) => source.options[key] === value),
    )
  const name = named ? choicesIn(named, source.options)?.['variable'] : source.dataset
  const use = dataset && listUses(dataset).find(one => one.name === name)
  return use && createLookup(pack)(use.term ?? use.name)
}
