import { quotePayout } from '@nexus/cover/terms/payout'
import type { TermsDocument } from '@nexus/cover/terms/terms'
import { newerCodeIn } from '@nexus/evidence/aep/documents'
import { unanchoredEql } from '@nexus/evidence/aep/eql'
import { type OpenedPack, openPack } from '@nexus/evidence/aep/pack'
import { type PageInput, renderPage } from '@nexus/evidence/aep/page'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { findFeedTerms } from '@nexus/evidence/packs/vocabulary'
import { writeFileDurably } from '@nexus/kit/durable'
import { verificationError } from '@nexus/kit/errors'
import { unitOfIndex } from '@nexus/kit/index-unit'
import { type Input, jsonOption, optional } from '../shared/fields.ts'
import { levelText } from '../shared/level.ts'
import { emit } from '../shared/output.ts'
import { readTermsFile } from '../shared/terms-file.ts'
import { readMarketPack, termText } from '../vocabulary/command.ts'
import { openVerified } from './verify.ts'

export const showOptions = {
  html: optional('file', 'Also write a web page with a chart'),
  terms: optional('file', 'Insurance terms (JSON): also show what they would pay for this index'),
  marketPack: optional(
    'folder|zip',
    "The marketplace pack of its source: also show that pack's term for the measurements",
  ),
  ...jsonOption,
}

export type ShowOptions = Input<typeof showOptions>

export async function show(path: string, { html, terms, marketPack, json }: ShowOptions): Promise<void> {
  const files = await openVerified(path)
  const pack = openPack(files)
  const cover = terms === undefined ? undefined : coverOf(await readTermsFile(terms), pack)
  const full = await verifyAndRecompute(files)
  if (full.recomputed === null || !full.ok) {
    const failed = full.checks.filter(({ ok }) => !ok).map(({ check }) => check)
    throw verificationError(
      'pack-refused',
      `cannot show ${path}: recomputing its index failed at ${failed.join('; ')}`,
      { path, failed },
    )
  }
  const operators = full.receipts.map(({ operator }) => operator)
  const page: PageInput = { pack, recomputed: full.recomputed, operators, cover, ...(await namesOf(pack, marketPack)) }
  if (html !== undefined) await writeFileDurably(html, new TextEncoder().encode(renderPage(page)))
  const { 'claims.json': claims, 'inputs.json': inputs, 'model.json': model } = pack.documents
  const document = {
    aepId: pack.aepId,
    feedId: claims.feedId,
    feed: claims.feed,
    window: claims.window,
    sequence: claims.sequence,
    provisional: claims.provisional,
    revises: claims.revises,
    index: claims.index,
    uncertainty: claims.uncertainty,
    quality: claims.quality,
    newerCode: newerCodeIn(pack.documents['assumptions.json']),
    eql: unanchoredEql(claims.eql),
    catalogue: model.catalogue,
    vocabulary: page.vocabulary,
    inputs: inputs.inputs,
    observations: claims.observations,
    operators,
    leaves: pack.leaves.map(({ name }) => name),
    ...(html === undefined ? {} : { html }),
  }
  emit(json === true, document, () => describe(page, html))
}

/** Title and unit that the catalogue here has for the model; a pack of an unknown model is shown without. */
async function namesOf(
  pack: OpenedPack,
  marketPack: string | undefined,
): Promise<Pick<PageInput, 'title' | 'unit' | 'vocabulary'>> {
  const { feed } = pack.documents['claims.json']
  const catalogue = loadCatalogue()
  const added = marketPack === undefined ? [] : [await readMarketPack(marketPack)]
  const vocabulary = findFeedTerms(feed, [...catalogue.packs(), ...added])
  const model = catalogue.models().find(({ id, version }) => id === feed.model && version === feed.modelVersion)
  return model === undefined
    ? { vocabulary }
    : { vocabulary, title: model.title, unit: unitOfIndex(model.unit, { ...feed.source.options, ...feed.params }) }
}

function coverOf(terms: TermsDocument, pack: OpenedPack): NonNullable<PageInput['cover']> {
  const quote = quotePayout(terms, pack.documents['claims.json'].index.value)
  const { paidAssets } = quote
  const outcome = `At an index of ${quote.value}, these terms pay ${paidAssets} of at most ${terms.terms.coverAssets} base units.`
  return { formula: terms.formula, outcome }
}

function describe(
  { pack, operators, title, unit, cover, vocabulary = [] }: PageInput,
  html: string | undefined,
): string {
  const { 'claims.json': claims, 'inputs.json': inputs, 'model.json': model } = pack.documents
  const { index, quality, uncertainty } = claims
  const excluded = Object.entries(quality.excluded).map(([reason, n]) => `${reason} ${n}`)
  const rows: [string, string][] = [
    ['aepId', pack.aepId],
    ['index', `${index.value}${unit === undefined ? '' : ` ${unit}`}${index.time === null ? '' : `, ${index.time}`}`],
    ['window', `${claims.window.from} to ${claims.window.to}(exclusive); sequence ${claims.sequence}`],
    [
      'model',
      `${model.model.id} ${model.model.version}${title === undefined ? ' (not in the installed catalogue)' : `: ${title}`}`,
    ],
    [
      'params',
      Object.entries(claims.feed.params)
        .map(([name, value]) => `${name}=${value}`)
        .join(' ') || 'none',
    ],
    ['uncertainty', uncertainty === null ? 'not stated' : `${uncertainty.value} (${uncertainty.source})`],
    [
      'quality',
      `${quality.used} observations used${excluded.length === 0 ? '' : `; excluded: ${excluded.join(', ')}`}; ${quality.missingDays} days missing; flags: ${quality.flags.join(', ') || 'none'}`,
    ],
    ...newerCodeIn(pack.documents['assumptions.json']).map((doubt): [string, string] => [
      'newer code',
      claims.provisional
        ? doubt
        : `${doubt}. If the value is wrong, dispute it before it is final: nexus dispute open ${pack.aepId}`,
    ]),
    [
      'decided by',
      claims.observations
        .map(({ id, value, attributes }) => `${id} (${value ?? `at least ${attributes['atLeast']}`})`)
        .slice(0, 5)
        .join(', ') + (claims.observations.length > 5 ? `, … ${claims.observations.length} in total` : ''),
    ],
    ...inputs.inputs.map(({ name, url, licence, retrievedAt, bytes }): [string, string] => [
      'input',
      `${name}, ${bytes} bytes, ${url ?? 'source not stated'}, ${licence ?? 'licence not stated'}${retrievedAt === null ? '' : `, ${retrievedAt}`}`,
    ]),
    ...vocabulary.map((term): [string, string] => ['term', termText(term)]),
    ['EQL', levelText(claims.eql)],
    ['signed by', operators.length === 0 ? 'no operator' : operators.join(', ')],
    ...(cover === undefined ? [] : [['cover', cover.outcome] as [string, string]]),
    ...(html === undefined ? [] : [['page', html] as [string, string]]),
  ]
  return rows.map(([name, value]) => `${name.padEnd(12)} ${value}`).join('\n')
}
