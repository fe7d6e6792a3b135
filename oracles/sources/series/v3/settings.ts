import { readStep } from '../../../shared/guards/step.ts'
import { readParams } from '../../../shared/params.ts'
import { Refusal } from '../../../shared/refusal.ts'
import type { Params } from '../../../types.ts'
import { readConditions } from '../conditions.ts'
import { readZone } from '../times.ts'
import { membersOf } from '../v2/members.ts'

const OPTIONS = [
  ...['address', 'rows', 'time', 'value', 'place', 'where', 'expects', 'quality'],
  ...['unit', 'sourceUnit', 'factor', 'min', 'max', 'missing', 'missingIf'],
  ...['dates', 'zone', 'step', 'stamp', 'finalAfterDays'],
]

export type Settings = ReturnType<typeof readSettings>

/** The options of `standards/series.md`. A text that is not given is empty. @throws Refusal */
export function readSettings(options: Params) {
  const read = readParams(options, OPTIONS)
  const text = (name: string) => read.text(name, '')
  const limit = (name: string) =>
    text(name) === '' ? null : Number(read.decimal(name, { min: -1e15, max: 1e15, places: 9 }))
  const members = membersOf(read.text('value'))
  if (members !== null && text('place') !== '')
    throw new Refusal('no-effect', 'place= has no effect on members of a forecast: leave it out', { param: 'place' })
  if (!['', 'irregular'].includes(text('step'))) readStep(text('step'))
  if (!['', 'begin', 'end'].includes(text('stamp')))
    throw new Refusal('bad-param', 'stamp must be begin or end', { param: 'stamp' })
  return {
    rows: text('rows'),
    time: text('time') === '' ? null : read.list('time', ''),
    value: text('value'),
    members,
    place: text('place'),
    where: readConditions(text('where')),
    expects: readConditions(text('expects')),
    quality: text('quality'),
    unit: text('unit'),
    sourceUnit: text('sourceUnit'),
    factor: read.decimal('factor', { min: -1e9, max: 1e9, places: 9, fallback: '1' }),
    min: limit('min'),
    max: limit('max'),
    missing: text('missing').split(','),
    missingIf: readConditions(text('missingIf')),
    dates: text('dates'),
    zone: text('zone') === '' ? null : readZone(text('zone')),
    step: text('step'),
    isStampedAtEnd: text('stamp') === 'end',
    finalAfterDays: read.integer('finalAfterDays', { min: 0, max: 10_000, fallback: 0 }),
  }
}
