/** The pool file of the next season: the same designs and terms, at a new price. */
import { dirname, relative, resolve, sep } from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { parseUtcSeconds } from '@nexus/kit/time'
import { z } from 'zod'
import type { OnPlace, Study } from '../backtest/study.ts'
import { describeFeedFaults, listOfferedFeeds } from '../design/reader-faults.ts'
import { addressSchema } from '../onchain/pools/offer-file.ts'
import { offerDocumentSchema } from '../terms/offer-document.ts'
import { addYears, compareQuotes, quoteOffer } from './next-season.ts'
import { originSchema } from './origin.ts'
import { createProgramme, offerName, type ProgrammeInput } from './programme.ts'

const { name, place, backtest, price } = offerDocumentSchema.shape
const schema = z.looseObject({
  asset: z.string(),
  manager: addressSchema,
  startsAt: z.union([z.string(), z.int()]),
  operatorsPercent: z.number().optional(),
  origin: originSchema,
  sources: z.record(z.string(), z.unknown()).default({}),
  histories: z.array(z.unknown()).optional(),
  offers: z.array(
    z.looseObject({
      premiumPercent: z.number(),
      reportDays: z.int().optional(),
      document: z.object({ name, place, backtest, price }).optional(),
    }),
  ),
})

export interface Renewal {
  expiringFile: string
  expiring: z.infer<typeof schema>
  /** Their paths. */
  designs: string[]
  input: Omit<ProgrammeInput, 'file'>
}

/** @throws NexusError `bad-pool`, `usage` */
export function planRenewal(json: unknown, file: string, asked: { year?: number; startsAt?: string }): Renewal {
  if (typeof json !== 'object' || json === null || !('origin' in json))
    throw inputError(
      'bad-pool',
      `${file} is no pool file that names its designs. Write one with nexus cover pool, or add "origin": { "designs": ["maize.json"], "year": 2027 }`,
    )
  const parsed = schema.safeParse(json)
  if (!parsed.success) throw inputError('bad-pool', `${file}: ${explainIssues(parsed.error, json)[0]}`)
  const expiring = parsed.data
  const { asset, manager, startsAt, origin } = expiring
  const { designs, ...sale } = origin
  sale.year = asked.year ?? origin.year + 1
  if (sale.year <= origin.year) throw inputError('usage', `${file} is for ${origin.year}: choose a later \`year\``)
  if (sale.edition) sale.edition = sale.edition.replaceAll(`${origin.year}`, `${sale.year}`)
  const sameDay = addYears(typeof startsAt === 'string' ? parseUtcSeconds(startsAt) : startsAt, sale.year - origin.year)
  return {
    expiringFile: file,
    expiring,
    designs: designs.map(design => relative('.', resolve(dirname(file), design))),
    input: { asset, manager, startsAt: asked.startsAt ? parseUtcSeconds(asked.startsAt) : sameDay, sale },
  }
}

/** What a seller adds to an offer by hand. */
const KEPT_TERMS = ['cancelFeePercent', 'maxPercent', 'sponsor']

/** @param file where the new pool file will be */
export async function renewProgramme(renewal: Renewal, studies: readonly Study[], file: string, onPlace?: OnPlace) {
  const { expiring } = renewal
  const shared = studies.map(study => {
    const operatorsPercent = Math.max(expiring.operatorsPercent ?? 0, study.design.written.operatorsPercent ?? 0)
    return { ...study, design: { ...study.design, written: { ...study.design.written, operatorsPercent } } }
  })
  const programme = await createProgramme(shared, { ...renewal.input, file }, onPlace)
  const earlier = new Map(expiring.offers.map((one, n) => [one.document ? offerName(one.document) : `offer ${n}`, one]))
  const offers = programme.pool.offers.map(offer => {
    const old = earlier.get(offerName(offer.document))
    const kept = Object.fromEntries(Object.entries(old ?? {}).filter(([field]) => KEPT_TERMS.includes(field)))
    const reportDays = Math.max(old?.reportDays ?? 0, offer.reportDays ?? 0) || undefined
    return { ...offer, ...kept, reportDays }
  })
  const { changes, notes } = compareQuotes(
    [...earlier].map(([name, offer]) => [name, quoteOffer(offer)]),
    offers.map(offer => [offerName(offer.document), quoteOffer(offer)]),
  )
  for (const faults of describeFeedFaults(loadCatalogue(), listOfferedFeeds(expiring.offers)))
    notes.push(`The expiring pool keeps ${faults}. Look for such values in its season`)
  const sources = { ...keptSources(renewal, file), ...programme.pool.sources, ...keptAddresses(renewal) }
  const histories = expiring.histories?.length === 0 ? [] : programme.pool.histories
  const pool = { ...expiring, ...programme.pool, sources, histories, offers }
  return { ...programme, pool, changes, notes: [...programme.notes, ...notes] }
}

const isAddress = (source: unknown) => /^https?:\/\//.test(`${source}`)

const keptAddresses = ({ expiring }: Renewal) =>
  Object.fromEntries(Object.entries(expiring.sources).filter(([, source]) => isAddress(source)))

function keptSources({ expiring, expiringFile }: Renewal, file: string) {
  const locate = (path: string) => relative(dirname(file), resolve(dirname(expiringFile), path)).replaceAll(sep, '/')
  const local = Object.entries(expiring.sources).filter(([, source]) => !isAddress(source))
  return Object.fromEntries(
    local.map(([dataset, source]) => [dataset, typeof source === 'string' ? locate(source) : source]),
  )
}
