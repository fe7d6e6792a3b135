import { inputError } from '@nexus/kit/errors'
import { encodingOption } from '../../shared/encoding.ts'
import { flag, type Input, optional, optionalList, repeated, required } from '../../shared/fields.ts'
import { workbookField } from '../../shared/workbook-file.ts'

export const historyArgs = {
  file: required(
    'file',
    'Design of a cover (JSON); or rain by day or month: CSV, an Excel workbook, or a GHCN-Daily file',
  ),
  settings: optionalList(
    'name=value',
    'How to read the rain, such as unit=in or missing=-9999; parameters of --model; more files with the same columns',
  ),
}

/** These describe a cover that has no design file. */
export const coverOptions = {
  season: optional('days', 'First and last day of the season, such as 03-01..05-31 or 11-01..02-29'),
  pays: optional(
    'rule',
    'Payout in percent of the limit: points of a line, such as "60 mm: 0 %, 20 mm: 100 %", or steps, such as "under 60 mm: 50 %, under 30 mm: 100 %" or "over 400 mm: 100 %"',
  ),
  limit: optional('amount', 'The most that the cover pays in a season, such as "200 USD"'),
  detrend: flag(
    'Move all years to the level of the last one, along their trend; the answer also says the loss without this',
  ),
  climateChange: optional(
    'percent',
    'Change the index of all years, such as by "-10 %". A technical price changes the measurements, also by "+1 °C"',
  ),
  maxMissingDays: optional('n', 'Accept seasons with up to so many missing days (default: 0)'),
  model: optional(
    'name',
    'Index model, such as dry-spell with days=20, or an expression such as "max(runs(rain < 2.5))" (default: rain of the whole season)',
  ),
  source: optional('adapter', 'File format, such as csv, ghcn-daily or river-csv (default: detected from the content)'),
}
export type CoverOptions = Input<typeof coverOptions>

const lossesOptions = {
  losses: optional(
    'file',
    'Table of years and losses, or of bad years, for all places or by place; gives the basis risk',
  ),
  ...encodingOption,
  income: optional(
    'amount',
    'With --losses: what people earn in a year without a loss (default: twice the largest loss)',
  ),
}
export type LossesOptions = Input<typeof lossesOptions>

function parseYear(text: string, name: string): number {
  if (/^[12]\d{3}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a year such as 2027`)
}

const technicalOptions = {
  technical: flag(
    'Use the technical price, as new designs do: trend, simulated years, uncertainty and cost of capital',
  ),
  year: optional(
    'year',
    'For a technical price: the year in which the cover begins (default: the one after the history)',
    parseYear,
  ),
}

const workbookOptions = {
  workbook: workbookField('Write an Excel workbook with live formulas, from the data to the burning cost'),
  place: optional('name', 'With --workbook and several places: the place that it shows'),
}

const json = flag('Print all results as one JSON document')

export const upgrade = flag(
  "First move the design to the exact reader and the rule for gaps. This rewrites the design's file",
)

export const backtestOptions = {
  ...coverOptions,
  ...technicalOptions,
  json,
  ...lossesOptions,
  retain: optional(
    'amount',
    'For several places: what the fund keeps of each year, such as "10000 USD"; says what a reinsurer would pay above it',
  ),
  out: optional(
    'folder',
    'Write the page and the table there, and also the wording, tables for reinsurers and a certificate (default: page and table beside the file; with --json, none)',
  ),
  ...workbookOptions,
  overwrite: flag('Replace files of the same name that this command did not write, and a workbook'),
  upgrade,
}
export type BacktestInput = Input<typeof historyArgs & typeof backtestOptions>

export const priceOptions = {
  ...coverOptions,
  ...technicalOptions,
  json,
  add: repeated(
    'loading',
    'What the premium also has to pay, by name: an amount, or a share of the loss, the limit or the premium, such as "commission: 15 % of premium"; repeat for several',
  ),
  ...workbookOptions,
  overwrite: flag('Replace a workbook of the same name'),
}
export type PriceInput = Input<typeof historyArgs & typeof priceOptions>
