/** The programme of examples/maize, through two bad years. */
import { auditAlarms } from '../engine/alarms.ts'
import type { Programme, Step } from '../engine/run.ts'
import { has, pick, YEARS } from '../engine/troubles.ts'
import { meet } from '../engine/world.ts'
import {
  auditBonds,
  auditCapital,
  auditDonor,
  auditFees,
  auditPhones,
  auditSellers,
  reconstructPayouts,
} from './audit.ts'
import { auditBooks } from './books.ts'
import { recordDeaths } from './deaths.ts'
import { handOver, upgrade } from './governance.ts'
import { replaceOperator } from './incidents.ts'
import { meetKeyTroubles } from './keys.ts'
import { OLD_FAULTS } from './old-faults.ts'
import { closeSeason, measurePhase } from './payouts.ts'
import { auditLines } from './runs.ts'
import { changeNumbers, openSale, openSeason, priceSeason, raiseCapital, sellCovers, topUpCovers } from './sale.ts'
import { createSchedule, KINDS } from './schedule.ts'
import { designCover, startNetwork } from './set-up.ts'
import { openMaizeWorld, type World } from './world.ts'

function listSeasonSteps(year: number, n: number): Step<World>[] {
  const season = (world: World) => pick(world.seasons, n)
  const steps: Step<World>[] = [
    ['price', world => priceSeason(world, year)],
    ['open the pool', world => openSeason(world, year)],
    ['raise capital', world => raiseCapital(world, season(world))],
    ['open the sale', world => openSale(world, season(world))],
    ['sell', world => sellCovers(world, season(world))],
    ['top up', world => topUpCovers(world, season(world))],
    ['compare the books after the sale', auditBooks],
    ['change numbers', world => changeNumbers(world, season(world))],
    ['record deaths', world => recordDeaths(world, season(world))],
    ['hand over', world => n === 0 && handOver(world)],
    ['lose a key', world => meetKeyTroubles(world, season(world))],
    ['change operators', world => meet(world, 'operator-replaced') && replaceOperator(world)],
    ...['sowing', 'flowering', 'harvest'].map(
      (name, phase): Step<World> => [name, world => measurePhase(world, season(world), phase)],
    ),
    ['close', world => closeSeason(world, season(world))],
    ['compare the books', auditBooks],
    ["compare the farmers' money", auditPhones],
    ['recompute every line', world => auditLines(world, season(world))],
    ["compare the donor's money", auditDonor],
    ["compare the operators' fees", auditFees],
  ]
  return steps.map(([name, run]) => [`${year}: ${name}`, run])
}

const FIRST_YEAR: readonly Step<World>[] = [
  ['start the network', startNetwork],
  ['design the cover', designCover],
  ...listSeasonSteps(YEARS[0], 0),
]

const AUDITS: readonly Step<World>[] = [
  ["compare the investors' money", auditCapital],
  ['reconstruct every payout', reconstructPayouts],
  ['compare the bonds', auditBonds],
  ['check the alarms', auditAlarms],
  ["compare the sellers' money", auditSellers],
]

const steps: readonly Step<World>[] = [...FIRST_YEAR, ['upgrade', upgrade], ...listSeasonSteps(YEARS[1], 1), ...AUDITS]

export const maize: Programme<World> = {
  name: 'maize',
  kinds: KINDS,
  smallSize: [3, 50],
  createSchedule,
  open: openMaizeWorld,
  steps,
  listShortSteps: schedule => (has(schedule, 'veto') ? steps : [...FIRST_YEAR, ...AUDITS]),
  oldFaults: OLD_FAULTS,
}
