import { basename, extname } from 'node:path'
import { parseMoney } from '@nexus/cover/backtest/money'
import { parseSeason, seasonText } from '@nexus/cover/backtest/season'
import { designText } from '@nexus/cover/design/write'
import { createFloodPlan } from '@nexus/cover/plan/flood-plan'
import { readPlan } from '@nexus/cover/plan/read'
import { planText } from '@nexus/cover/plan/words'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type Input, jsonOption, optional } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { terminalQuestions } from '../shared/questions.ts'

export const newOptions = {
  name: optional('text', 'name of the plan'),
  place: optional('text', 'where the people live'),
  season: optional('days', 'first and last day, such as 06-01..09-30'),
  river: optional('id', 'ID of the river at GEOGLOWS, as its map shows it'),
  flow: optional('amount', 'flow above which it floods, in m3/s by the model of GEOGLOWS'),
  readiness: optional('budget', 'money to prepare, such as "5000 USD"'),
  activation: optional('budget', 'money for the people, such as "20000 USD"'),
  ...jsonOption,
}

/** Writes a plan for floods of one river, on the forecasts of GEOGLOWS. */
export async function newPlan(file: string, given: Input<typeof newOptions>): Promise<void> {
  if (extname(file).toLowerCase() !== '.json')
    throw inputError('usage', `${file} must end in .json, such as ${basename(file, extname(file))}.json`)
  await requireAbsent(file)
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
    const river = await ask(given.river, {
      flag: '--river',
      text: 'Which ID has the river on the map of GEOGLOWS?',
      read: matching(/^\d{9}$/, 'an ID of nine digits'),
    })
    const flow = await ask(given.flow, {
      flag: '--flow',
      text: 'Above which flow does it flood, in m3/s by the model of GEOGLOWS?',
      read: matching(/^\d{1,7}(\.\d{1,3})?$/, 'a flow such as 2500'),
    })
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
    const today = new Date().toISOString().slice(0, 10)
    const plan = createFloodPlan({ name, place, season, river, flow, readiness, activation, today })
    const written = designText(plan)
    const read = readPlan(written, file)
    await writeFileDurably(file, new TextEncoder().encode(written))
    emit(given.json === true, { file, plan }, () =>
      [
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
