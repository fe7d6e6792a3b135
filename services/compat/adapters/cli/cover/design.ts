/** The released paths `@nexus/cli/cover/design/…`. */
import type { Report } from '@nexus/cover/backtest/report'
import { feedSource } from '@nexus/cover/design/feed-source'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { parseWhole } from '../../../../cli/src/cover/design/options.ts'
import * as deploy from '../../../../cli/src/legacy/cover/deploy.ts'
import type { WriteOptions } from '../../../../cli/src/shared/transact.ts'

export { requireSource } from '@nexus/cover/design/sale'
export { slug } from '@nexus/cover/design/slug'
export { createCoverTerms as termsOfDesign, type DesignTerms, type Sale } from '@nexus/cover/design/to-terms'
export { gaugesOf, parseSites } from '../../../../cli/src/cover/design/gauges.ts'
export { newDesign } from '../../../../cli/src/cover/design/new.ts'
export type { NewOptions } from '../../../../cli/src/cover/design/options.ts'

export interface DeployOptions extends WriteOptions {
  year: string
  asset: string
  minEql?: string
  waitingDays: string
  edition?: string
  out?: string
  uri?: string
  withoutFallback?: true
}

export const planDesign = async (file: string, { year, minEql, waitingDays, ...options }: DeployOptions) =>
  deploy.planDesign(file, {
    ...options,
    year: parseWhole(year, '--year'),
    waitingDays: parseWhole(waitingDays, '--waiting-days'),
    ...(minEql !== undefined && { minEql: parseWhole(minEql, '--min-eql') }),
  })

export function sourceOfDesign(report: Report, slug: (text: string) => string, catalogue: Catalogue = loadCatalogue()) {
  const { adapter, options } = feedSource(report, catalogue)
  const { fallback, gauges } = report.design
  return { adapter, options: fallback && !gauges ? { ...options, fallback: slug(fallback.source) } : options }
}
