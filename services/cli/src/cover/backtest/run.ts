import type { Output } from '@nexus/cover/backtest/documents/output'
import { backtestPage, PAGE_MARK } from '@nexus/cover/backtest/documents/page'
import { PLACES_START, placesTable } from '@nexus/cover/backtest/documents/places'
import { portfolioPage } from '@nexus/cover/backtest/documents/portfolio-page'
import { TABLE_START, yearsTable } from '@nexus/cover/backtest/documents/years-table'
import { aggregatePortfolio } from '@nexus/cover/backtest/portfolio'
import { parseLoading } from '@nexus/cover/backtest/premium'
import { requirePremium } from '@nexus/cover/backtest/price'
import type { Report } from '@nexus/cover/backtest/report'
import { type BacktestResult, runBacktest } from '@nexus/cover/backtest/run'
import type { Study } from '@nexus/cover/backtest/study'
import { inputError } from '@nexus/kit/errors'
import { nameFlags } from '../../shared/flag-names.ts'
import { emit } from '../../shared/output.ts'
import { lineProgress } from '../../shared/progress.ts'
import { type BacktestInput, coverOptions, type PriceInput } from './options.ts'
import { backtestDocument, backtestText, placesDocument, placesText, priceText } from './print.ts'
import { readStudy } from './study.ts'
import { writeOutputs } from './write.ts'

export async function backtest(input: BacktestInput): Promise<void> {
  const { file, settings = [], out: folder = null, overwrite = false, json = false, retain = null } = input
  const study = await readStudy(file, settings, input, input)
  if (overwrite && json && folder === null)
    throw inputError(
      'usage',
      '--overwrite has no effect with --json, which writes no files: add --out, or leave it out',
    )
  if (folder !== null && settings.some(text => !text.includes('=')))
    throw inputError('usage', '--out certifies one file with measurements: join them into one first')
  const write = async (reports: readonly Report[], own: readonly Output[]) => {
    if (folder === null && json) return []
    const more =
      folder === null ? [] : (await import('@nexus/cover/backtest/node/dossier')).dossier(study, reports, folder)
    return writeOutputs({ file, folder, overwrite }, [...own, ...more])
  }
  const result = await runWithProgress(study)
  if (result.kind === 'portfolio') {
    const { places } = result
    const portfolio = aggregatePortfolio(places, retain)
    const files = await write(
      places.flatMap(place => place.report ?? []),
      [
        { ending: '.html', text: portfolioPage(study.design.name, places, portfolio), mark: PAGE_MARK },
        { ending: '-places.csv', text: placesTable(places, study.design), mark: PLACES_START },
      ],
    )
    return emit(json, placesDocument(places, files, portfolio), () => placesText(places, files, portfolio))
  }
  if (retain !== null) throw inputError('usage', '--retain has no effect on a cover of one place: leave it out')
  const { report } = result
  const files = await write(
    [report],
    [
      { ending: '.html', text: backtestPage(report), mark: PAGE_MARK },
      { ending: '-years.csv', text: yearsTable(report), mark: TABLE_START },
    ],
  )
  emit(json, backtestDocument(report, files), () => backtestText(report, files))
}

export async function price(input: PriceInput): Promise<void> {
  const { file, settings = [], add, json = false } = input
  const { design, ...history } = await readStudy(file, settings, input)
  const loadings = [...design.loadings, ...add.map(text => parseLoading(text, design.limit))]
  const result = await runWithProgress({ ...history, design: { ...design, loadings } })
  if (result.kind === 'portfolio') {
    const { places } = result
    const portfolio = aggregatePortfolio(places, null)
    return emit(json, placesDocument(places, [], portfolio), () => placesText(places, [], portfolio))
  }
  const { report } = result
  const premium = requirePremium(report)
  emit(json, backtestDocument(report, []), () => priceText(report, premium))
}

async function runWithProgress(study: Study): Promise<BacktestResult> {
  const progress = lineProgress(process.stderr)
  const result = await runBacktest(study, progress.show).finally(progress.end)
  if (result.kind === 'single') return result
  const places = result.places.map(place => ({ ...place, problem: nameFlags(coverOptions, place.problem) }))
  return { ...result, places }
}
