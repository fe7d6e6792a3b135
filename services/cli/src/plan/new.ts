import { basename, dirname, extname, relative, sep } from 'node:path'
import { parseMoney } from '@nexus/cover/backtest/money'
import { parseSeason, seasonText } from '@nexus/cover/backtest/season'
import { designText } from '@nexus/cover/design/write'
import { createFloodPlan } from '@nexus/cover/plan/flood-plan'
import { findRiver, GEOGLOWS, type Geoglows } from '@nexus/cover/plan/geoglows'
import { readFloods } from '@nexus/cover/plan/history-files'
import { readPlan } from '@nexus/cover/plan/read'
import { studyRiver } from '@nexus/cover/plan/river-study'
import { planText } from '@nexus/cover/plan/words'
import type { Coordinates } from '@nexus/cover/terms/offer-document'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { commandDownloader } from '../shared/download.ts'
import { type Input, jsonOption, oneOf, optional } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { terminalQuestions } from '../shared/questions.ts'
import { datesOption } from './file.ts'
import { newResultsPlan, resultsOptions } from './results/new.ts'
import { studyPage } from './study-page.ts'
import { studyText } from './study-text.ts'

export const newOptions = {
  template: optional('name', 'what the plan pays for (default: flood)', oneOf(['flood', 'results'])),
  name: optional('text', 'name of the plan'),
  place: optional(
    'text',
    'where the people live. With coordinates, such as "Bardiya 28.4, 81.2", the river and its flow are looked up',
  ),
  season: optional('days', 'first and last day, such as 06-01..09-30'),
  river: optional('id', 'ID of the river at GEOGLOWS, as its map shows it'),
  flow: optional('amount', 'flow above which it floods, in m3/s by the model of GEOGLOWS'),
  readiness: optional('budget', 'money to prepare, such as "5000 USD"'),
  activation: optional('budget', 'money for the people, such as "20000 USD"'),
  returnPeriod: optional(
    'years',
    'instead of --flow: the flow that comes once in 2, 5, 10, 25, 50 or 100 years (default: 5)',
  ),
  floods: optional(
    'file',
    'table of reported floods to compare thresholds with (default: the floods that GEOGLOWS simulates)',
  ),
  dates: datesOption,
  forecasts: optional('folder', 'where past forecasts are kept, as YYYY-MM-DD.json (default: named after the plan)'),
  mirror: optional('url', `ask this address instead of ${GEOGLOWS}`),
  ...resultsOptions,
  ...jsonOption,
}

const DEFAULT_RETURN_YEARS = '5'

/** Degrees need a decimal point: "Wards 4, 12" is a name. */
const COORDINATES = /(?:^|[\s(:,])(-?\d+\.\d+)(?: *[,;] *| +)(-?\d+\.\d+)\)?$/

/** People read the name of the place in their messages. */
const withoutCoordinates = (place: string): string =>
  place
    .trim()
    .replace(COORDINATES, '')
    .replace(/[\s(:,]+$/, '') || place

function coordinatesIn(place: string): Coordinates | undefined {
  const [, north, east] = COORDINATES.exec(place.trim()) ?? []
  if (north === undefined) return undefined
  const [latitude, longitude] = [Number(north), Number(east)]
  if (Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180) return { latitude, longitude }
  throw inputError(
    'bad-place',
    `invalid place "${place}": expected a latitude from -90 to 90, then a longitude from -180 to 180`,
  )
}

function connect(mirror = GEOGLOWS): Geoglows {
  if (!URL.canParse(mirror)) throw inputError('usage', `--mirror: "${mirror}" is not an address`)
  const downloader = commandDownloader({})
  return { baseUrl: mirror.replace(/\/+$/, ''), get: url => downloader.get(url) }
}

/** An option of the other template would be ignored. */
function requireOwnOptions(given: Input<typeof newOptions>): void {
  const isForResults = given.template === 'results'
  const own = Object.keys(given).filter(
    name => !['template', 'name', 'place', 'encoding', 'json', 'file'].includes(name),
  )
  const stray = own.find(name => name in resultsOptions !== isForResults)
  if (stray === undefined) return
  const flag = `--${stray.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`
  throw inputError('usage', `${flag} needs --template ${isForResults ? 'flood' : 'results'}`)
}

/** Writes a plan for results, or one for floods of one river, on the forecasts of GEOGLOWS. */
export async function newPlan(file: string, given: Input<typeof newOptions>): Promise<void> {
  if (extname(file).toLowerCase() !== '.json')
    throw inputError('usage', `${file} must end in .json, such as ${basename(file, extname(file))}.json`)
  await requireAbsent(file)
  requireOwnOptions(given)
  if (given.template === 'results') return newResultsPlan(file, given)
  const questions = terminalQuestions(process.stdin, process.stderr)
  try {
    const text = (what: string) => (answer: string) => {
      if (answer === '') throw inputError('usage', `write ${what}`)
      return answer
    }
    const matching = (pattern: RegExp, what: string) => (answer: string) => {
      if (!pattern.test(answer)) throw inputError('usage', `"${answer}" is not ${what}`)
      return answer
    }
    const money = (answer: string) => {
      parseMoney(answer, 'budget')
      return answer
    }
    const ask = questions.ask.bind(questions)
    const name = await ask(given.name, { flag: '--name', text: 'What is the plan called?', read: text('a name') })
    const place = await ask(given.place, { flag: '--place', text: 'Where do the people live?', read: text('a place') })
    const season = await ask(given.season, {
      flag: '--season',
      text: 'From which day to which can it flood, such as 06-01..09-30?',
      read: answer => seasonText(parseSeason(answer)),
    })
    const coordinates = coordinatesIn(place)
    const { returnPeriod, floods, forecasts, mirror } = given
    const readRiver = matching(/^\d{9}$/, 'an ID of nine digits')
    const readFlow = matching(/^\d{1,7}(\.\d{1,3})?$/, 'a flow such as 2500')
    if (given.flow !== undefined && returnPeriod !== undefined)
      throw inputError('usage', 'give --flow or --return-period, not both')
    // With a river and a flow, no service is asked unless an option needs it.
    const isStudied =
      ((coordinates ?? mirror) !== undefined && (given.river === undefined || given.flow === undefined)) ||
      [returnPeriod, floods, forecasts].some(option => option !== undefined)
    const reach =
      coordinates !== undefined && given.river === undefined
        ? coordinates
        : await ask(given.river, {
            flag: '--river',
            text: 'Which ID has the river on the map of GEOGLOWS? Coordinates in --place find it.',
            read: readRiver,
          })
    const threshold =
      isStudied && given.flow === undefined
        ? { years: Number(matching(/^\d{1,3}$/, 'a number of years')(returnPeriod ?? DEFAULT_RETURN_YEARS)) }
        : {
            flow: await ask(given.flow, {
              flag: '--flow',
              text: 'Above which flow does it flood, in m3/s by the model of GEOGLOWS?',
              read: readFlow,
            }),
          }
    const readiness = await ask(given.readiness, {
      flag: '--readiness',
      text: 'How much money is for preparations, such as "5000 USD"?',
      read: money,
    })
    const activation = await ask(given.activation, {
      flag: '--activation',
      text: 'How much money is for the people, such as "20000 USD"?',
      read: money,
    })
    const stem = file.slice(0, -extname(file).length)
    const [folder, page] = [forecasts ?? `${stem}-forecasts`, `${stem}-thresholds.html`]
    const reported = floods === undefined ? undefined : await readFloods(floods, given.dates, given.encoding)
    const service = connect(mirror)
    const river = typeof reach === 'string' ? reach : await findRiver(service, reach)
    const study = isStudied
      ? await studyRiver(service, { river, season, threshold, folder, floods: reported })
      : undefined
    const plan = createFloodPlan(
      {
        name,
        place: withoutCoordinates(place),
        coordinates,
        season,
        river,
        flow: study?.flow ?? threshold.flow ?? '',
        readiness,
        activation,
        today: new Date().toISOString().slice(0, 10),
        history: study && [...relative(dirname(file), folder).split(sep).filter(Boolean), '{issue}.json'].join('/'),
      },
      loadCatalogue(),
    )
    const written = designText(plan)
    const read = readPlan(written, file)
    if (study) await writeFileDurably(page, new TextEncoder().encode(studyPage(name, study)))
    await writeFileDurably(file, new TextEncoder().encode(written))
    emit(given.json === true, { file, plan, ...(study && { study, page }) }, () =>
      [
        ...(study ? [...studyText(study), `Chart: ${page}`, ''] : []),
        ...planText(read),
        '',
        `Written to ${file}. Change it as you need, and ask its sources: nexus plan check ${file}`,
      ]
        .map(printable)
        .join('\n'),
    )
  } finally {
    questions.close()
  }
}
