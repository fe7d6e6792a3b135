import { readPlan } from '@nexus/cover/plan/read'
import type { Plan, WrittenPlan } from '@nexus/cover/plan/schema'
import { formatDay, parseDay } from '../../../../../oracles/shared/calendar.ts'

const MEMBERS = 51
/** By the model of the forecast, in m3/s: the river leaves its bed above the first. */
const [FLOOD, FLOW, CALM] = [2_500, 3_100, 640]

/** People get the whole budget of the activation: 450 for a household, and 300 for each of forty members. */
export const BUDGETS = { readiness: 1_000n, activation: 12_450n }

/** Each year, the same four days of the season are looked at. */
export const SEASON = { from: '08-01', to: '08-04' }
export const YEARS = { flood: 2027, falseAlarm: 2028 }
/** When the water comes. In the other year it does not. */
export const FLOOD_ON = '2027-08-07'

/** How many members see a flood on a day, by the day of the forecast. */
const FORECASTS: Readonly<Record<string, { members: number; on: string }>> = {
  '2027-08-03': { members: 18, on: '2027-08-07' },
  '2027-08-04': { members: 38, on: '2027-08-07' },
  '2027-08-05': { members: 49, on: '2027-08-07' },
  '2028-08-03': { members: 33, on: '2028-08-06' },
}

/** A forecast for nine days, as GEOGLOWS gives it. */
export function forecastOf(issue: string): object {
  const first = parseDay(issue) ?? 0
  const days = Array.from({ length: 9 }, (_, n) => formatDay(first + n))
  const flood = FORECASTS[issue]
  const flows = (member: number) => days.map(day => (flood?.on === day && member <= flood.members ? FLOW : CALM))
  return {
    metadata: { river_id: 441156692, units: { short: 'cms' } },
    datetime: days.map(day => `${day}T00:00:00+00:00`),
    ...Object.fromEntries(
      Array.from({ length: MEMBERS }, (_, n) => [`ensemble_${`${n + 1}`.padStart(2, '0')}`, flows(n + 1)]),
    ),
  }
}

/** @param address of the forecast service */
export const planFor = (address: string): Plan =>
  readPlan(JSON.stringify(writtenPlan(address)), 'the plan of this story')

/** The plan as its file has it. */
export function writtenPlan(address: string): WrittenPlan {
  return {
    version: 1,
    ...{ name: 'Karnali floods', place: 'Bardiya, Nepal', season: `${SEASON.from}..${SEASON.to}` },
    sources: {
      geoglows: {
        ...{ kind: 'forecast', title: 'GEOGLOWS forecast', service: 'geoglows', model: 'GEOGLOWS 2' },
        thresholdsFrom: '2027-05-01',
        options: {
          address: `${address}{issue-compact}`,
          ...{ value: `ensemble_{01..${MEMBERS}}`, unit: 'm3/s' },
          expects: 'metadata.river_id=441156692; metadata.units.short=cms',
        },
      },
    },
    conditions: {
      'flood-possible': { source: 'geoglows', members: `> ${FLOOD}`, is: '>= 30', days: '3..7' },
      'flood-likely': { source: 'geoglows', members: `> ${FLOOD}`, is: '>= 50', days: '1..5' },
    },
    phases: [
      {
        ...{ name: 'readiness', when: 'flood-possible or flood-likely', payees: 'helpers.csv' },
        budget: `${BUDGETS.readiness} USD`,
      },
      { name: 'activation', when: 'flood-likely', payees: 'people.csv', budget: `${BUDGETS.activation} USD` },
    ],
  }
}
