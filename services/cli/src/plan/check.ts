import * as plans from '@nexus/cover/plan/check'
import { planText } from '@nexus/cover/plan/words'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { ExitCode } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { SECONDS_PER_DAY } from '../../../../oracles/shared/calendar.ts'
import { flag, type Input, jsonOption, optional } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { dayOf, planIn } from './file.ts'

export const checkOptions = {
  on: optional('date', 'day to check for (default: today)'),
  offline: flag('ask no source'),
  ...jsonOption,
}

export async function checkPlan(file: string, { on, offline, json }: Input<typeof checkOptions>): Promise<void> {
  const plan = await planIn(file)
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
