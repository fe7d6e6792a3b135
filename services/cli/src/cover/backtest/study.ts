import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { parseChange } from '@nexus/cover/backtest/detrend'
import { type Losses, readLosses } from '@nexus/cover/backtest/losses'
import { inLimit, type Money, parseMoney } from '@nexus/cover/backtest/money'
import { joinedHistory } from '@nexus/cover/backtest/node/history-files'
import { parsePays } from '@nexus/cover/backtest/pays'
import { TOTAL_DECIMALS } from '@nexus/cover/backtest/season-total'
import type { Study } from '@nexus/cover/backtest/study'
import { type Design, type DesignIndex, type DesignSources, isDesign, readDesign } from '@nexus/cover/design/design'
import { RAIN } from '@nexus/cover/design/schema'
import { fixedPhase } from '@nexus/cover/design/starts'
import { type Catalogue, loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { unitOfIndex } from '@nexus/evidence/packs/units'
import { inputError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/tables/refusal'
import { tableText } from '@nexus/kit/tables/table-text'
import { decodeText } from '@nexus/kit/tables/text'
import { readBytes } from '../../shared/files.ts'

/** The description of a cover where no design has one. */
export interface CoverOptions {
  season?: string
  pays?: string
  limit?: string
  maxMissingDays?: string
  model?: string
  source?: string
  detrend?: true
  climateChange?: string
}

export interface LossesOptions {
  losses?: string
  income?: string
}

const COVER_OPTIONS = {
  season: '--season',
  pays: '--pays',
  limit: '--limit',
  maxMissingDays: '--max-missing-days',
  model: '--model',
  source: '--source',
  detrend: '--detrend',
  climateChange: '--climate-change',
} as const

/** Reads a design with the history that it names, or a history whose cover is in the options. */
export async function readStudy(
  file: string,
  words: readonly string[],
  options: CoverOptions,
  losses: LossesOptions = {},
): Promise<Study> {
  const more = words.filter(text => !text.includes('=') && existsSync(text))
  const settings = words.filter(text => !more.includes(text))
  const history = await joinedHistory([file, ...more])
  const { bytes } = history
  const text = bytes[0] === BRACE || bytes[0] === BOM || /\.json$/i.test(file) ? decodeText(bytes).text : ''
  if (!isDesign(text, file)) {
    const catalogue = loadCatalogue()
    const design = designOf(file, settings, options, catalogue)
    return { catalogue, design, ...history, losses: await lossesIn(losses, design.limit) }
  }
  const given = Object.entries(COVER_OPTIONS).flatMap(([name, flag]) =>
    options[name as keyof typeof COVER_OPTIONS] === undefined ? [] : [flag],
  )
  if (given.length + settings.length > 0)
    throw inputError(
      'usage',
      `remove ${[...given, ...settings].join(', ')}: ${file} describes the cover, so write it there`,
    )
  return studyOf(text, file, losses)
}

/** @param file where the design stands; the files that it names are beside it */
export async function studyOf(text: string, file: string, losses: LossesOptions = {}): Promise<Study> {
  const catalogue = loadCatalogue()
  const design = readDesign(text, file, sourcesFor(file, catalogue))
  const history = design.station === null ? NO_HISTORY : await joinedHistory([resolve(dirname(file), design.station)])
  return { catalogue, design, ...history, losses: await lossesIn(losses, design.limit) }
}

/** Of a design whose places have their own files. */
const NO_HISTORY = { file: '', bytes: new Uint8Array(), historyHash: '' }

/** Files that a design names are beside it. */
export const sourcesFor = (file: string, catalogue: Catalogue): DesignSources => ({
  indexOf: indexIn(catalogue),
  tableIn(name) {
    const path = resolve(dirname(file), name)
    try {
      const { size } = statSync(path)
      if (size > MAX_TABLE_BYTES) throw new Refusal('too-large', `${name} is too large for a table of places`)
      return tableText(readFileSync(path))
    } catch (cause) {
      throw refusalAsInputError(
        cause instanceof Refusal
          ? cause
          : new Refusal('cannot-read', `cannot read ${name}: ${(cause as Error).message}`),
        { file: path },
      )
    }
  },
})

const MAX_TABLE_BYTES = 16 * 1024 * 1024

const BRACE = 0x7b
/** First byte of the byte-order mark of UTF-8. */
const BOM = 0xef

export const indexIn =
  (catalogue: Catalogue) =>
  (model: string | null, settings: Readonly<Record<string, unknown>> = {}): Omit<DesignIndex, 'model'> => {
    if (model === null) return { title: 'Rain of the season', unit: 'mm', decimals: TOTAL_DECIMALS }
    const known = [RAIN, ...new Set(catalogue.models().map(({ id }) => id))]
    if (!known.includes(model))
      throw inputError('unknown-model', `unknown model "${model}"; use one of: ${known.join(', ')}`, { known })
    const { title, unit, decimals } = catalogue.model(model)
    const asked = Number(settings['decimals'] ?? decimals)
    return { title, unit: unitOfIndex(unit, settings), decimals: Number.isInteger(asked) ? asked : decimals }
  }

/** A cover of one phase, from the command line. */
function designOf(file: string, settings: readonly string[], options: CoverOptions, catalogue: Catalogue): Design {
  const { season, pays, limit: amount, model = null, maxMissingDays = '0' } = options
  if (season === undefined || pays === undefined || amount === undefined) {
    const missing = (['season', 'pays', 'limit'] as const).filter(name => options[name] === undefined)
    const flags = missing.map(name => COVER_OPTIONS[name]).join(', ')
    throw inputError(
      'usage',
      `add ${flags}: say what the cover pays for the measurements in ${file}, or give the file of a design`,
    )
  }
  const limit = parseMoney(amount)
  const missing = daysIn(maxMissingDays)
  if (options.climateChange !== undefined) parseChange(options.climateChange)
  const pairs = settings.map(setting => setting.split(/=(.*)/s).slice(0, 2) as [string, string])
  const isGiven = (name: string) => pairs.some(([key]) => key === name)
  if (isGiven('lostDayMm') && missing === 0 && !isGiven('maxMissingDays'))
    throw inputError(
      'usage',
      'lostDayMm= has no effect without --max-missing-days: say how many days may be missing, or leave it out',
    )
  const index = { model, ...indexIn(catalogue)(model, Object.fromEntries(pairs)) }
  const phase = { name: 'phase 1', ...fixedPhase(season), pays, formula: parsePays(pays, index), limit }
  const { source: adapter = null } = options
  return {
    file: null,
    written: {
      name: basename(file),
      station: file,
      ...(adapter === null ? {} : { format: adapter }),
      ...(model === null ? {} : { index: model }),
      ...(pairs.length === 0 ? {} : { settings: Object.fromEntries(pairs) }),
      ...{ limit: amount, season, pays, maxMissingDays: missing },
      ...(options.detrend ? { detrend: true } : {}),
      ...(options.climateChange === undefined ? {} : { climateChange: options.climateChange }),
    },
    name: basename(file),
    place: null,
    source: null,
    station: basename(file),
    adapter,
    gauges: null,
    index,
    settings,
    phases: [phase],
    combination: 'sum',
    limit,
    maxMissingDays: missing,
    fallback: null,
    uncertainty: null,
    loadings: [],
    places: [],
  }
}

function daysIn(text: string): number {
  if (/^\d{1,3}$/.test(text) && Number(text) <= 366) return Number(text)
  throw inputError('usage', `invalid --max-missing-days "${text}": expected a whole number from 0 to 366`)
}

async function lossesIn({ losses: file, income }: LossesOptions, limit: Money): Promise<Losses | null> {
  if (file === undefined) {
    if (income !== undefined)
      throw inputError('usage', '--income has no effect without --losses: add the table of losses, or leave it out')
    return null
  }
  const bytes = await readBytes(file)
  try {
    return readLosses(bytes, limit, income === undefined ? null : inLimit(income, limit, '--income'))
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}
