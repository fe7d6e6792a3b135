import { backtestText, missingText } from '@nexus/cover/backtest/documents/findings'
import { backtestDocument } from '@nexus/cover/backtest/documents/json'
import { backtestPage, PAGE_MARK } from '@nexus/cover/backtest/documents/page'
import {
  PLACES_START,
  type Place,
  placesDocument,
  placesTable,
  placesText,
} from '@nexus/cover/backtest/documents/places'
import { placesPage } from '@nexus/cover/backtest/documents/portfolio-page'
import { TABLE_START, yearsTable } from '@nexus/cover/backtest/documents/years-table'
import { togetherOf } from '@nexus/cover/backtest/portfolio'
import { parseLoading } from '@nexus/cover/backtest/premium'
import type { Report } from '@nexus/cover/backtest/report'
import { placesOf, type Study, singleReport } from '@nexus/cover/backtest/run'
import { shapes, templates } from '@nexus/cover/design/templates'
import { published } from '@nexus/cover/grid/products'
import { inputError } from '@nexus/kit/errors'
import { Command, Option } from 'commander'
import { withExample } from '../../shared/example.ts'
import { withNetwork } from '../../shared/network-options.ts'
import { emit } from '../../shared/output.ts'
import { lineProgress } from '../../shared/progress.ts'
import type { NewOptions } from '../design/new.ts'
import { priceText } from './price.ts'
import { type CoverOptions, type LossesOptions, readStudy } from './study.ts'
import { type Output, writeOutputs } from './write.ts'

interface BacktestOptions extends CoverOptions, LossesOptions {
  json?: true
  out?: string
  overwrite?: true
  retain?: string
}

/**
 * The group `cover` with the commands that need no chain, which load in a third of the time. The others are added to it.
 */
export function command(): Command {
  const cover = new Command('cover').description(
    'Calculate what a cover would have paid in past years, and its premium. Insure several windows or feeds in one cover: publish its terms, sign quotes, buy, settle or cancel.',
  )
  const asked = '--season 03-01..05-31 --pays "60 mm: 0 %, 20 mm: 100 %" --limit "200 USD"'
  withExample(
    withHistory(cover.command('backtest'))
      .description(
        'Calculate what a cover would have paid in each past year, and its expected loss, from a file of rain data. Writes a page to send, and a table; for a file with several stations, one row for each. Needs no terms and no chain.',
      )
      .option('--losses <file>', 'Table of years and losses, or of bad years, to compare the payouts with')
      .option(
        '--income <amount>',
        'With --losses: what people earn in a year without a loss (default: twice the largest loss)',
      )
      .option(
        '--retain <amount>',
        'For several places: what the fund keeps of each year, such as "10000 USD"; says what a reinsurer would pay above it',
      )
      .option(
        '--out <folder>',
        'Write the page and the table there, and also the wording, tables for reinsurers and a certificate (default: page and table beside the file; with --json, none)',
      )
      .option('--overwrite', 'Replace files of the same name that this command did not write')
      .action(run),
    `cover backtest kisumu.csv ${asked}`,
  )
  withExample(
    withHistory(cover.command('price'))
      .description(
        'Calculate the premium of a cover: the expected loss from past years, and what you add to it. Needs no terms and no chain.',
      )
      .option(
        '--add <loading>',
        'What the premium also has to pay, by name: an amount, or a share of the loss, the limit or the premium, such as "commission: 15 % of premium"; repeat for several',
        (value: string, before: string[] = []) => [...before, value],
      )
      .action(price),
    `cover price kisumu.csv ${asked} --add "capital: 5 % of limit" --add "commission: 15 % of premium"`,
  )
  withExample(
    cover
      .command('check')
      .description(
        'Repeat a backtest from its certificate and the measurements beside it. If anything differs, say what, with exit status 3.',
      )
      .argument('<certificate>', 'Certificate that `nexus cover backtest --out` wrote')
      .option('--json', 'Print the result as one JSON document')
      .action(async (file: string, options: { json?: true }) => (await import('./check.ts')).check(file, options)),
    'cover check long-rains-certificate.json',
  )
  withExample(
    withNetwork(cover.command('new'))
      .description(
        'Write the design of a cover: from a template, with a payout that the past suggests, or from a table of triggers. Asks for what is missing.',
      )
      .argument('<file>', 'The file to write, such as long-rains.json')
      .argument('[name=value...]', 'How to read the history, such as unit=in; parameters of the index, such as days=5')
      .option('--template <name>', `What the cover is against: ${Object.keys(templates).join(', ')}`)
      .option('--table <file>', 'Take the phases from a table with Trigger, Exit, Payout per mm and Maximum payout')
      .option('--station <file>', 'File with the measurements of past years')
      .option(
        '--season <days>',
        'First and last day, such as 03-01..05-31; repeat it for several phases',
        (value: string, before: string[] = []) => [...before, value],
      )
      .option('--limit <amount>', 'The most that the cover pays in a year, such as "200 USD"')
      .option('--payout <shape>', `How the payout grows: ${shapes.join(', ')} (default: ramp)`)
      .option('--pays <rule>', 'The payout itself, such as "60 mm: 0 %, 20 mm: 100 %" (default: from the past)')
      .option(
        '--losses <file>',
        'Table of bad years that people remember: finds the days and the rain that tell them from others (against drought)',
      )
      .option('--name <text>', 'Title of the cover (default: the name of the file)')
      .addOption(
        new Option(
          '--source <name>',
          'What operators read for the cover: a table like that of the history, signed readings of field stations, or with --place the rain that satellites saw',
        )
          .choices(['table', 'stations', ...Object.keys(published)])
          .default('table'),
      )
      .option(
        '--place <place>',
        'Instead of --station: latitude and longitude, such as "Niamey 13.5, 2.1"; repeat it for several. Fetches the past from --source',
        (value: string, before: string[] = []) => [...before, value],
      )
      .option(
        '--places <file>',
        'As --place, for a table with the columns place, lat and lon, or a GeoJSON file with districts',
      )
      .option('--from <month>', 'With --place: the first month of the past (default: all that there is)')
      .option('--mirror <url>', 'With --place: another server with the same files')
      .option(
        '--sites <ids>',
        'With --source stations: their IDs, separated by commas. They are checked in the register on chain',
      )
      .option('--json', 'Print the design as one JSON document')
      .action(async (file: string, settings: string[], options: NewOptions, self: Command) => {
        const ofChain = ['rpc', 'manifest'].find(name => self.getOptionValueSource(name) === 'cli')
        if (ofChain !== undefined && options.source !== 'stations')
          throw inputError('usage', `--${ofChain} has no effect without --source stations: leave it out`)
        return (await import('../design/new.ts')).newDesign(file, settings, options)
      }),
    'cover new long-rains.json --template drought --station kisumu.csv --season 03-01..05-31 --limit "200 USD"',
  )
  return cover
}

const withHistory = (command: Command): Command =>
  command
    .argument(
      '<file>',
      'Design of a cover (JSON); or rain by day or month: CSV, an Excel workbook, or a GHCN-Daily file',
    )
    .argument(
      '[name=value...]',
      'How to read the rain, such as unit=in or missing=-9999; parameters of --model; more files with the same columns',
    )
    .option('--season <days>', 'First and last day of the season, such as 03-01..05-31 or 11-01..02-29')
    .option(
      '--pays <rule>',
      'Payout in percent of the limit: points of a line, such as "60 mm: 0 %, 20 mm: 100 %", or steps, such as "under 60 mm: 50 %, under 30 mm: 100 %" or "over 400 mm: 100 %"',
    )
    .option('--limit <amount>', 'The most that the cover pays in a season, such as "200 USD"')
    .option(
      '--detrend',
      'Move all years to the level of the last one, along their trend; the answer also says the loss without this',
    )
    .option(
      '--climate-change <percent>',
      'Change the index of all years, such as by "-10 %"; the answer also says the loss without this',
    )
    .option('--max-missing-days <n>', 'Accept seasons with up to so many missing days (default: 0)')
    .option('--model <name>', 'Index model, such as dry-spell with days=20 (default: rain of the whole season)')
    .option(
      '--source <adapter>',
      'File format, such as csv, ghcn-daily or river-csv (default: detected from the content)',
    )
    .option('--json', 'Print all results as one JSON document')

async function run(file: string, settings: readonly string[], options: BacktestOptions): Promise<void> {
  const study = await readStudy(file, settings, options, options)
  const { out: folder = null, overwrite = false, json = false } = options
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
  const report = await singleReport(study)
  if (report === null) {
    const places = await placesWithProgress(study)
    const together = togetherOf(places, options.retain ?? null)
    const reports = places.flatMap(place => place.report ?? [])
    const table = { ending: '-places.csv', text: placesTable(places, study.design), mark: PLACES_START }
    const page = { ending: '.html', text: placesPage(study.design.name, places, together), mark: PAGE_MARK }
    const files = await write(reports, [page, table])
    return emit(json, placesDocument(places, files, together), () => placesText(places, files, together))
  }
  if (options.retain !== undefined)
    throw inputError('usage', '--retain has no effect on a cover of one place: leave it out')
  const files = await write(
    [report],
    [
      { ending: '.html', text: backtestPage(report), mark: PAGE_MARK },
      { ending: '-years.csv', text: yearsTable(report), mark: TABLE_START },
    ],
  )
  emit(json, backtestDocument(report, files), () => backtestText(report, files))
}

interface PriceOptions extends CoverOptions {
  json?: true
  add?: string[]
}

async function price(file: string, settings: readonly string[], options: PriceOptions): Promise<void> {
  const { design, ...history } = await readStudy(file, settings, options)
  const added = (options.add ?? []).map(text => parseLoading(text, design.limit))
  const study = { ...history, design: { ...design, loadings: [...design.loadings, ...added] } }
  const json = options.json === true
  const report = await singleReport(study)
  if (report === null) {
    const places = await placesWithProgress(study)
    const together = togetherOf(places, null)
    return emit(json, placesDocument(places, [], together), () => placesText(places, [], together))
  }
  const { premium } = report
  if (premium === null)
    throw inputError('no-result', `no year has a result, so there is no price: ${missingText(report).join('')}`)
  emit(json, backtestDocument(report, []), () => priceText(report, premium))
}

function placesWithProgress(study: Study): Promise<Place[]> {
  const progress = lineProgress(process.stderr)
  return placesOf(study, progress.show).finally(progress.end)
}
