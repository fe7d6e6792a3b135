/** The pool file of the next season: the same designs and terms, at a new price. */

import { existsSync } from 'node:fs'
import { dirname, relative, resolve, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { parseUtcSeconds } from '@nexus/kit/time'
import { z } from 'zod'
import type { OnPlace, Study } from '../backtest/study.ts'
import { listOfferDatasets } from '../design/history-sources.ts'
import { describeFeedFaults, listOfferedFeeds } from '../design/reader-faults.ts'
import { addressSchema } from '../onchain/pools/offer-file.ts'
import { offerDocumentSchema } from '../terms/offer-document.ts'
import { addYears, compareQuotes, quoteOffer } from './next-season.ts'
import { originSchema } from './origin.ts'
import {
  buildPool,
  offerName,
  type PricedOffer,
  type ProgrammeInput,
  type ProgrammePool,
  priceOffers,
} from './programme.ts'
import { numberedFile, poolCapacity, splitEvenly } from './split.ts'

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
  const { designs, pools: _pools, ...sale } = origin
  sale.year = asked.year ?? origin.year + 1
  if (sale.year <= origin.year)
    throw refusal('usage', `${file} is for ${origin.year}`, {}, [byInput('choose a later', 'year')])
  if (sale.edition) sale.edition = sale.edition.replaceAll(`${origin.year}`, `${sale.year}`)
  const sameDay = addYears(typeof startsAt === 'string' ? parseUtcSeconds(startsAt) : startsAt, sale.year - origin.year)
  return {
    expiringFile: file,
    expiring,
    designs: designs.map(design => relative('.', resolve(dirname(file), design))),
    input: { asset, manager, startsAt: asked.startsAt ? parseUtcSeconds(asked.startsAt) : sameDay, sale },
  }
}

export type Renewals = readonly [Renewal, ...Renewal[]]

/** The renewal of each pool of the programme that this file belongs to. @throws NexusError `bad-pool`, `usage` */
export async function planRenewals(
  file: string,
  read: (file: string) => Promise<unknown>,
  asked: Parameters<typeof planRenewal>[2],
): Promise<Renewals> {
  const given = planRenewal(await read(file), file, asked)
  const files = new Set(given.expiring.origin.pools?.map(name => relative('.', resolve(dirname(file), name))))
  const refuse = (problem: string) =>
    inputError(
      'bad-pool',
      `the pools of a programme are renewed together, and ${problem}: restore it, or correct "origin.pools" in ${file}`,
    )
  if (files.size > 0 && !files.has(relative('.', file))) throw refuse(`${file} had another name`)
  const renewals: Renewal[] = []
  for (const name of files) {
    if (!existsSync(name)) throw refuse(`${name} is missing`)
    const one = planRenewal(await read(name), name, asked)
    if (!isDeepStrictEqual([one.designs, one.input.sale], [given.designs, given.input.sale]))
      throw refuse(`${name} has another "origin"`)
    renewals.push(one)
  }
  const [first = given, ...others] = renewals
  return [first, ...others]
}

/** What a seller adds to an offer by hand. */
const KEPT_TERMS = ['cancelFeePercent', 'maxPercent', 'sponsor']

const nameOffers = ({ expiring }: Renewal) =>
  expiring.offers.map((one, n) => [one.document ? offerName(one.document) : `offer ${n}`, one] as const)

/** @param file where the new pool file will be. If there are several, it gets their numbers */
export async function renewPools(renewals: Renewals, studies: readonly Study[], file: string, onPlace?: OnPlace) {
  const shares = renewals.map(({ expiring }) => expiring.operatorsPercent ?? 0)
  const shared = studies.map(study => {
    const operatorsPercent = Math.max(...shares, study.design.written.operatorsPercent ?? 0)
    return { ...study, design: { ...study.design, written: { ...study.design.written, operatorsPercent } } }
  })
  const { priced, ...review } = await priceOffers(shared, renewals[0].input, onPlace)
  const groups = assignPools(renewals, priced)
    .map((group, n, all) => ({ ...group, file: all.length > 1 ? numberedFile(file, n) : file }))
    .filter(({ own }) => own.length > 0)
  const whole = { studies, files: groups.map(group => group.file) }
  const earlier = new Map(renewals.flatMap(nameOffers))
  const { changes, notes } = compareQuotes(
    [...earlier].map(([name, offer]) => [name, quoteOffer(offer)]),
    groups.flatMap(({ own }) => own.map(({ offer }) => [offerName(offer.document), quoteOffer(offer)] as const)),
  )
  const expiring = listOfferedFeeds(renewals.flatMap(one => one.expiring.offers))
  for (const faults of describeFeedFaults(loadCatalogue(), expiring))
    notes.push(`The expiring pool keeps ${faults}. Look for such values in its season`)
  const pools = groups.map(({ renewal, own, file }) => {
    const built = buildPool(own, { ...renewal.input, file }, whole)
    const pool = carryOver(renewal, built, earlier)
    return { ...built, pool, expiringFile: renewal.expiringFile, changes: changes.splice(0, own.length) }
  })
  return { ...review, pools, notes: [...review.notes, ...notes] }
}

/** A place stays in its pool, whose investors may roll over. New places fill the last pool, and then further ones on its terms. */
function assignPools(renewals: Renewals, priced: readonly PricedOffer[]) {
  const isSponsored = renewals.some(({ expiring }) => expiring.offers.some(offer => offer['sponsor']))
  const capacity = poolCapacity(priced, isSponsored)
  const last = renewals.at(-1) ?? renewals[0]
  const homes = new Map(renewals.flatMap(renewal => nameOffers(renewal).map(([name]) => [name, renewal] as const)))
  const isNew = ({ offer }: PricedOffer) => Number(!homes.has(offerName(offer.document)))
  const byPool = Map.groupBy(priced, ({ offer }) => homes.get(offerName(offer.document)) ?? last)
  const groups = renewals.map(renewal => {
    const all = byPool.get(renewal) ?? []
    const own = all.length > capacity ? all.toSorted((a, b) => isNew(a) - isNew(b)) : all
    return { renewal, own: own.slice(0, capacity), excess: own.slice(capacity) }
  })
  const added = groups.flatMap(({ renewal, excess }) => splitEvenly(excess, capacity).map(own => ({ renewal, own })))
  return [...groups, ...added]
}

function carryOver(
  renewal: Renewal,
  { file, pool }: ProgrammePool,
  earlier: ReadonlyMap<string, Renewal['expiring']['offers'][number]>,
) {
  const { expiring } = renewal
  const offers = pool.offers.map(offer => {
    const old = earlier.get(offerName(offer.document))
    const kept = Object.fromEntries(Object.entries(old ?? {}).filter(([field]) => KEPT_TERMS.includes(field)))
    const reportDays = Math.max(old?.reportDays ?? 0, offer.reportDays ?? 0) || undefined
    return { ...offer, ...kept, reportDays }
  })
  // `pool create` refuses a source that no offer reads, such as that of a place in another pool.
  const read = new Set(listOfferDatasets(pool.offers).map(({ dataset }) => dataset))
  const known = { ...keptSources(renewal, file), ...pool.sources, ...keptAddresses(renewal) }
  const sources = Object.fromEntries(Object.entries(known).filter(([dataset]) => read.has(dataset)))
  const histories = expiring.histories?.length === 0 ? [] : pool.histories
  return { ...expiring, ...pool, sources, histories, offers }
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
