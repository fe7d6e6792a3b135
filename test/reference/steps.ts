import {
  auditAlarms,
  auditBonds,
  auditCapital,
  auditDonor,
  auditFees,
  auditPhones,
  auditSeller,
  reconstructPayouts,
} from './audit.ts'
import { recordDeaths } from './deaths.ts'
import { replaceOperator } from './incidents.ts'
import { closeSeason, measurePhase } from './payouts.ts'
import { meet } from './people.ts'
import { auditLines } from './runs.ts'
import { changeNumbers, openSale, openSeason, priceSeason, raiseCapital, sellCovers, topUpCovers } from './sale.ts'
import { pick, YEARS } from './schedule.ts'
import { designCover, startNetwork } from './set-up.ts'
import type { World } from './world.ts'

type Step = readonly [name: string, run: (world: World) => unknown]

function listSeasonSteps(year: number, n: number): Step[] {
  const season = (world: World) => pick(world.seasons, n)
  const steps: Step[] = [
    ['price', world => priceSeason(world, year)],
    ['open the pool', world => openSeason(world, year)],
    ['raise capital', world => raiseCapital(world, season(world))],
    ['open the sale', world => openSale(world, season(world))],
    ['sell', world => sellCovers(world, season(world))],
    ['top up', world => topUpCovers(world, season(world))],
    ['change numbers', world => changeNumbers(world, season(world))],
    ['record deaths', world => recordDeaths(world, season(world))],
    ['change operators', world => meet(world, 'operator-replaced') && replaceOperator(world)],
    ...['sowing', 'flowering', 'harvest'].map(
      (name, phase): Step => [name, world => measurePhase(world, season(world), phase)],
    ),
    ['close', world => closeSeason(world, season(world))],
    ["compare the farmers' money", auditPhones],
    ['recompute every line', world => auditLines(world, season(world))],
    ["compare the donor's money", auditDonor],
    ["compare the operators' fees", auditFees],
  ]
  return steps.map(([name, run]) => [`${year}: ${name}`, run])
}

export const steps: readonly Step[] = [
  ['start the network', startNetwork],
  ['design the cover', designCover],
  ...YEARS.flatMap(listSeasonSteps),
  ["compare the investors' money", auditCapital],
  ['reconstruct every payout', reconstructPayouts],
  ['compare the bonds', auditBonds],
  ['check the alarms', auditAlarms],
  ["compare the seller's money", auditSeller],
]
