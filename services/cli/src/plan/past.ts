import path from 'node:path'
import { backtestPlan } from '@nexus/cover/plan/backtest'
import { openPlanHistory, readFloods } from '@nexus/cover/plan/history-files'
import { spikeWarnings } from '@nexus/cover/plan/lasting'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { encodingOption } from '../shared/encoding.ts'
import { type Input, jsonOption, optional, withDefault } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { datesOption, planIn } from './file.ts'
import { pastPage } from './page.ts'
import { pastText } from './record.ts'

export const pastOptions = {
  floods: optional('file', 'table of known floods, with a column date'),
  dates: datesOption,
  ...encodingOption,
  within: withDefault(optional('days', 'a payment is in time if the flood begins so many days later at most'), '15'),
  page: optional('file', 'also write a page for donors'),
  ...jsonOption,
}

export async function showPast(
  file: string,
  { floods, dates, encoding, within, page, json }: Input<typeof pastOptions>,
): Promise<void> {
  if (!/^\d{1,3}$/.test(within)) throw inputError('usage', `--within: "${within}" is not a number of days`)
  const plan = await planIn(file)
  const record = await backtestPlan(plan, loadCatalogue(), {
    floods: floods === undefined ? [] : await readFloods(floods, dates, encoding),
    history: openPlanHistory(plan, path.dirname(file)),
    withinDays: Number(within),
  })
  if (page !== undefined) await writeFileDurably(page, new TextEncoder().encode(pastPage(record, floods !== undefined)))
  emit(json === true, { ...record, plan: plan.name }, () =>
    [
      ...pastText(record, floods !== undefined),
      ...spikeWarnings(plan).map(({ text }) => text),
      ...(page === undefined ? [] : [`Page for donors: ${page}`]),
    ]
      .map(printable)
      .join('\n'),
  )
}
