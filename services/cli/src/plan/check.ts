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
  const { seasonEnds, ok, findings } = await plans.checkPlan(plan, loadCatalogue(), {
    today,
    offline: offline === true,
  })
  emit(json === true, { plan: plan.name, seasonEnds, ok, findings }, () =>
    [
      ...planText(plan),
      '',
      ...findings.map(({ source, kind, text }) => `${kind}: ${source}: ${text}`),
      !ok
        ? `Do not use this plan in the season that ends on ${seasonEnds}: it would pay by mistake, or not at all`
        : `Nothing is known against this plan in the season that ends on ${seasonEnds}`,
    ]
      .map(printable)
      .join('\n'),
  )
  if (!ok) process.exitCode = ExitCode.verification
}
