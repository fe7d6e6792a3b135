/** One pool file from several designs on disk. */
import { dirname, relative, resolve, sep } from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError, NexusError } from '@nexus/kit/errors'
import { DAY, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import type { Money } from '../backtest/money.ts'
import type { OnPlace, Study } from '../backtest/study.ts'
import type { Design } from '../design/design.ts'
import { listHistorySources, listPricedHistories } from '../design/history-sources.ts'
import { createPoolFile, type DesignOffers, type Offer, type OfferBasis, offerDesign } from '../design/offers.ts'
import { describeFeedFaults, listOfferedFeeds, upgradeAdvice } from '../design/reader-faults.ts'
import type { SaleOptions } from '../design/sale.ts'
import { allocateWorstYears, type JointRisk } from '../pricing/joint.ts'
import { findLoading } from '../pricing/premium-table.ts'
import { DAYS_BEFORE_SEASON } from '../pricing/settings.ts'
import type { PoolOrigin } from './origin.ts'

type PoolFields = Parameters<typeof createPoolFile>[0]

export interface ProgrammeInput extends Pick<PoolFields, 'asset' | 'manager' | 'startsAt' | 'complaintBond'> {
  /** Where the pool file will be. */
  file: string
  sale: SaleOptions
  /** Of every offer. */
  sponsor?: { account: Address; percent: number } | undefined
}

export interface ProgrammeOffer extends OfferBasis {
  design: string
  limit: Money
  premiumPercent: number
  /** Of the whole pool's worst 5 % of years, if all offers sell the same sum. */
  shareOfWorstYears: number | null
}

export interface Programme extends Pick<DesignOffers, 'implausible' | 'skipped'> {
  pool: ReturnType<typeof createPoolFile> & { origin: PoolOrigin }
  offers: ProgrammeOffer[]
  /** Null unless there are several offers, all with a technical price. */
  together: JointRisk | null
  notes: string[]
}

/** @throws NexusError `same-name`, and as `offerDesign` and `createPoolFile` */
export async function createProgramme(
  studies: readonly Study[],
  input: ProgrammeInput,
  onPlace?: OnPlace,
): Promise<Programme> {
  const { asset, manager, startsAt, complaintBond, sponsor, sale } = input
  const fromPoolFile = (path: string) => relative(dirname(input.file), path).replaceAll(sep, '/')
  // A pool has one share for operators, so every price must bear it.
  const operatorsPercent = Math.max(...studies.map(({ design }) => design.written.operatorsPercent ?? 0)) || undefined
  const parts = []
  for (const study of studies) {
    const design = { ...study.design, written: { ...study.design.written, operatorsPercent } }
    const offered = await offerDesign({ ...study, design }, sale, onPlace).catch(cause => {
      if (studies.length === 1 || !(cause instanceof NexusError)) throw cause
      const { exitCode, code, message, details } = cause
      throw new NexusError(exitCode, code, `${design.file}: ${message}`, { details, cause })
    })
    const locate = (name: string) => fromPoolFile(resolve(dirname(design.file ?? ''), name))
    const standIns = [...listHistorySources(study.catalogue, design, offered.offers)]
    const sources = standIns.map(([dataset, name]) => ({ dataset, data: locate(name) }))
    const histories = listPricedHistories(design, offered).map(one => ({ ...one, data: locate(one.data) }))
    parts.push({ design, offered, sources, histories })
  }
  const offers = parts.flatMap(({ offered }) => offered.offers.map(one => ({ ...one, ...(sponsor && { sponsor }) })))
  if (studies.length > 1) requireDistinctNames(offers)
  const sources = joinSources(parts.flatMap(part => part.sources))
  const histories = [...new Map(parts.flatMap(part => part.histories).map(one => [JSON.stringify(one), one])).values()]
  const exposures = parts.flatMap(({ offered }) => offered.exposures ?? []).map(one => ({ ...one, limit: 1 }))
  const joint = exposures.length === offers.length ? allocateWorstYears(exposures) : null
  const origin = { designs: parts.map(({ design }) => fromPoolFile(design.file ?? '')), ...sale }
  const pool = createPoolFile({ asset, manager, startsAt, complaintBond, operatorsPercent, sources, histories, offers })
  return {
    pool: { ...pool, origin },
    offers: parts
      .flatMap(({ design, offered }) =>
        offered.basis.map(one => ({ ...one, design: design.name, limit: design.limit })),
      )
      .map((one, n) => ({
        ...one,
        premiumPercent: offers[n]?.premiumPercent ?? 0,
        shareOfWorstYears: joint?.shares[n] ?? null,
      })),
    together: joint?.together ?? null,
    implausible: parts.flatMap(({ design, offered }) =>
      offered.implausible.map(text => (studies.length > 1 ? `${design.name}: ${text}` : text)),
    ),
    skipped: parts.flatMap(({ offered }) => offered.skipped),
    notes: [...new Set(parts.flatMap(({ design, offered }) => listNotes(design, offered, startsAt)))],
  }
}

/** How buyers, and a renewal, tell offers apart. */
export const offerName = ({ name, place }: { name: string; place: { name: string } }): string =>
  name === place.name ? name : `${name}, ${place.name}`

function requireDistinctNames(offers: readonly Offer[]): void {
  const twice = offers.map(({ document }) => offerName(document)).find((name, n, all) => all.indexOf(name) < n)
  if (twice !== undefined)
    throw inputError('same-name', `two offers are called "${twice}": give each design once, and a name of its own`)
}

/** Operators know a dataset only by its name, so two files of one name would both pay on the same one. */
function joinSources(sources: readonly { dataset: string; data: string }[]): Record<string, string> {
  const files = new Map<string, string>()
  for (const { dataset, data } of sources) {
    const other = files.get(dataset) ?? data
    if (other !== data)
      throw inputError(
        'same-name',
        `${other} and ${data} would both be the operators' dataset "${dataset}": rename one, or let both designs name the same file`,
      )
    files.set(dataset, data)
  }
  return Object.fromEntries(files)
}

function listNotes(design: Design, { offers, basis: [basis] }: DesignOffers, startsAt: number): string[] {
  const [offer] = offers
  const { pricing = {}, operatorsPercent } = design.written
  const notes = operatorsPercent ? [`Operators get ${operatorsPercent} % of each premium`] : []
  for (const faults of describeFeedFaults(loadCatalogue(), listOfferedFeeds(offers)))
    notes.push(`${design.file ?? design.name} sells ${faults}. ${upgradeAdvice(design)}`)
  if (!offer || !basis?.technicalPrice)
    return [...notes, `${design.name} is priced at its burning cost. For a technical price, add "pricing": {} to it`]
  notes.push(
    `Evidence counts until ${offer.reportDays} days after the period. If your data come later, raise "reportDays"`,
  )
  const daysBefore = (Math.min(...offer.document.parts.map(({ from }) => parseUtcSeconds(from))) - startsAt) / DAY
  const unpaidDays = Math.round(daysBefore - DAYS_BEFORE_SEASON)
  if (unpaidDays > 14 && pricing.lockedDays === undefined && !findLoading(design, 'cost of capital'))
    notes.push(
      `The pool locks capital ${unpaidDays} days longer than the price assumes: start it later, or write "lockedDays": ${basis.technicalPrice.lockedDays + unpaidDays} in the design's "pricing"`,
    )
  return notes
}
