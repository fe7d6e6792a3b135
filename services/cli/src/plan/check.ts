import * as plans from '@nexus/cover/plan/check'
import { readPlan } from '@nexus/cover/plan/read'
import { readResultsPlan } from '@nexus/cover/plan/results/read'
import { planText } from '@nexus/cover/plan/words'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { flag, type Input, optional } from '../shared/fields.ts'
import { readDocument } from '../shared/files.ts'
import { lookOptions } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { dayOf, isForResults } from './file.ts'
import { checkResultsPlan } from './results/check.ts'
import { receiverOption } from './results/text.ts'

export const checkOptions = {
  on: optional('date', 'day to check for (default: today)'),
  offline: flag('ask no source'),
  receiver: receiverOption,
  ...lookOptions,
}

export async function checkPlan(file: string, options: Input<typeof checkOptions>): Promise<void> {
  const { on, offline, json } = options
  const text = await readDocument(file)
  if (isForResults(text)) {
    if (on !== undefined)
      throw inputError('usage', "--on is for early action: a plan for results goes by the chain's time")
    return checkResultsPlan(readResultsPlan(text, file), options)
  }
  const plan = readPlan(text, file)
  const today = on === undefined ? Math.floor(Date.now() / 1000 / SECONDS_PER_DAY) : dayOf('--on', on)
  const check = await plans.checkPlan(plan, loadCatalogue(), { today, offline: offline === true })
  const { seasonEnds, ok, findings, unavailable, conditions, isStopped } = check
  const isRefused = findings.some(({ kind }) => kind === 'refused')
  const verdicts = [
    isStopped && `The stop rule holds today, and nothing is paid while it does: ${plan.stop}`,
    unavailable.length > 0 && `Not checked, for lack of an answer: ${unavailable.join(', ')}. Try again later`,
    isRefused &&
      `Do not use this plan in the season that ends on ${seasonEnds}: it would pay by mistake, or not at all`,
    ok && !isStopped && `Nothing is known against this plan in the season that ends on ${seasonEnds}`,
  ]
  emit(json === true, { plan: plan.name, ...check }, () =>
    [
      ...planText(plan),
      '',
      ...findings.map(({ source, kind, text }) => `${kind}: ${source}: ${text}`),
      ...conditions.flatMap(({ day, holds, text }) => (holds === null ? [] : [`on ${day}, ${text}`])),
      ...verdicts.filter(line => line !== false),
    ]
      .map(printable)
      .join('\n'),
  )
  if (!ok) process.exitCode = isRefused ? ExitCode.verification : ExitCode.tryAgain
}
