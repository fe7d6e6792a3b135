import { dirname, relative, resolve } from 'node:path'
import { csvText } from '@nexus/kit/csv'
import { moveTables, type WrittenDesign } from '../../design/schema.ts'
import { PRICES_START, priceRows, YLT_START, yearLossTable } from '../../pricing/tables.ts'
import { CERTIFICATE_START, createCertificate } from '../certificate.ts'
import { EPT_START, exceedanceTable, PLT_START, periodLossTable } from '../documents/ord.ts'
import type { Output } from '../documents/output.ts'
import { WORDING_MARK, wordingPage } from '../documents/wording.ts'
import type { Report } from '../report.ts'
import type { Study } from '../study.ts'

/** The documents of a cover beside its backtest: for those who buy it, approve it, reinsure it and check it. */
export function dossier(study: Study, reports: readonly Report[], folder: string): Output[] {
  const periodLosses = periodLossTable(reports)
  return [
    { ending: '-wording.html', text: wordingPage(study.design, reports), mark: WORDING_MARK },
    { ending: '-ept.csv', text: exceedanceTable(reports), mark: EPT_START },
    ...(periodLosses === null ? [] : [{ ending: '-plt.csv', text: periodLosses, mark: PLT_START }]),
    ...(reports.some(({ price }) => price)
      ? [
          { ending: '-ylt.csv', text: yearLossTable(reports), mark: YLT_START },
          { ending: '-prices.csv', text: csvText(priceRows(reports)), mark: PRICES_START },
        ]
      : []),
    { ending: '-certificate.json', text: certificateText(study, reports, folder), mark: CERTIFICATE_START },
  ]
}

/** @param folder where the certificate will stand */
export const certificateText = (study: Study, reports: readonly Report[], folder: string): string =>
  `${JSON.stringify(createCertificate(designSeenFrom(folder, asTested(study, reports)), reports, study.losses), null, 2)}\n`

/** A cover without a design file can become a term sheet in its back-test. */
const asTested = (study: Study, [report]: readonly Report[]): Study =>
  report?.design.sheet && !study.design.sheet ? { ...study, design: report.design } : study

/** The design with the paths of its histories relative to the folder of the certificate. */
function designSeenFrom(folder: string, { design, file }: Study): WrittenDesign {
  const { written, places } = design
  const seen = (path: string) => relative(resolve(folder), resolve(dirname(design.file ?? ''), path))
  const { fallback } = written
  if (design.station !== null)
    return {
      ...written,
      station: relative(resolve(folder), resolve(file)),
      ...moveTables(written, seen),
      ...(fallback?.history === undefined ? {} : { fallback: { ...fallback, history: seen(`${fallback.history}`) } }),
    }
  const list = Array.isArray(written.places) ? written.places : []
  return { ...written, places: list.map((place, n) => ({ ...place, station: seen(places[n]?.station ?? '') })) }
}
