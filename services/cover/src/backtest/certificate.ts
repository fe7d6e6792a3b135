import type { GridOrigin } from '@nexus/evidence/packs/grid-origin'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formulaId } from '@nexus/kit/formula'
import { gridOfReport } from '../design/grid.ts'
import type { WrittenDesign } from '../design/schema.ts'
import type { TechnicalPrice } from '../pricing/technical-price.ts'
import { asSold } from '../sheet/long-table.ts'
import { type BasisRisk, basisRisk } from './basis-risk.ts'
import { type Losses, type LossMarks, lossMarks } from './losses.ts'
import type { Report } from './report.ts'

export const CERTIFICATE_VERSION = 1

/** The inputs and results of a backtest: enough for anyone with the histories to repeat it. */
export interface Certificate {
  certificate: 'nexus cover'
  version: number
  /** As its file has it; paths are relative to the certificate. */
  design: WrittenDesign
  /** Only with reported losses: of all covers together, and the bad years that it comes from. */
  basisRisk?: BasisRisk
  losses?: LossMarks
  covers: readonly CertifiedCover[]
}

interface CertifiedCover {
  name: string
  /** Name and SHA-256 of the file with the measurements. */
  history: { file: string; sha256: string }
  /** SHA-256 of each further table, by its variable. */
  tables?: Readonly<Record<string, string>>
  /** The product and the cells, if the history was cut from a grid. */
  grid?: GridOrigin
  /** SHA-256 of the history of its fallback. */
  fallback?: string
  /** The code that a policy would be computed with. */
  source: { adapter: string; version: string; codeHash: string }
  model: { id: string; version: string; codeHash: string }
  /** One for each phase: the hash by which a chain knows what it pays. */
  formulaIds: readonly string[]
  years: Readonly<Record<string, string>>
  /** The years that count with their certain payout, although the table of events ends within their season. */
  unfinishedYears?: readonly number[]
  expectedLoss: string
  premium: string | null
  /** Only for a design with `shared`: the amount of that limit, and this member's guarantee. */
  shared?: { limit: string; guarantee: string }
  /** Only for a design with `pricing`. */
  technicalPrice?: TechnicalPrice
  loadings?: readonly { name: string; amount: string }[]
  basisRisk?: BasisRisk
}

export const createCertificate = (
  design: WrittenDesign,
  reports: readonly Report[],
  losses: Losses | null = null,
): Certificate => ({
  certificate: 'nexus cover',
  version: CERTIFICATE_VERSION,
  design,
  ...(losses && { basisRisk: basisRisk(reports.flatMap(report => report.losses ?? [])), losses: lossMarks(losses) }),
  covers: reports.map(report => {
    const { years, expectedLoss, premium, code, historyHash, source, shared } = report
    const { name, phases, limit } = report.design
    const money = (assets: bigint) => unscaleDecimal(assets, limit.decimals)
    const member = shared?.members.find(one => one.name === name)
    const grid = gridOfReport(report)
    return {
      name,
      history: { file: source, sha256: historyHash },
      ...(report.tableHashes && { tables: report.tableHashes }),
      ...(grid && { grid }),
      ...(report.fallback === null ? {} : { fallback: report.fallback.historyHash }),
      source: { adapter: code.source.adapter, version: code.source.version, codeHash: code.source.codeHash },
      model: { id: code.model.id, version: code.model.version, codeHash: code.model.codeHash },
      formulaIds: phases.map(phase => formulaId(asSold(phase).formula)),
      years: Object.fromEntries(
        years.map(({ year, payout, reason }) => [`${year}`, payout === null ? reason : money(payout.assets)]),
      ),
      ...(report.unfinishedYears && { unfinishedYears: report.unfinishedYears }),
      expectedLoss: money(expectedLoss.assets),
      premium: premium && money(premium.assets),
      ...(shared &&
        member && { shared: { limit: money(shared.limitAssets), guarantee: money(member.guaranteeAssets) } }),
      ...(report.price &&
        premium && {
          technicalPrice: report.price,
          loadings: premium.loadings.map(({ name, assets }) => ({ name, amount: money(assets) })),
        }),
      ...(losses && report.losses && { basisRisk: basisRisk([report.losses]) }),
    }
  }),
})

/** How the file begins: tells that this command wrote it. */
export const CERTIFICATE_START = '{\n  "certificate": "nexus cover",'

/** Each value that differs, with its place: `covers.0.years.1984`. */
export function differences(known: unknown, found: unknown, path = ''): string[] {
  const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
  if (!isObject(known) || !isObject(found))
    return known === found
      ? []
      : [`${path}: ${JSON.stringify(known)} in the certificate, ${JSON.stringify(found)} here`]
  return [...new Set([...Object.keys(known), ...Object.keys(found)])].flatMap(name =>
    differences(known[name], found[name], path === '' ? name : `${path}.${name}`),
  )
}
