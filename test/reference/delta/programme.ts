/** The city of examples/delta, through two flood seasons. */
import { auditAlarms } from '../engine/alarms.ts'
import type { Programme, Step } from '../engine/run.ts'
import { meetHostileSeat } from '../engine/seats.ts'
import { passTime } from '../engine/time.ts'
import { has, YEARS } from '../engine/troubles.ts'
import { auditGrantsAndBonds, auditPhones, auditReport, auditTreasuries } from './audit.ts'
import { endCertificates, meetStranger, renewCertificates } from './certificates.ts'
import { auditComplaint, hearComplaint } from './complaint.ts'
import { breakGauges, repairGauges } from './gauges.ts'
import { meetMembers, voteAfterSales } from './members.ts'
import { OLD_FAULTS } from './old-faults.ts'
import { closeSeason, giveNotice, payForFlood } from './payouts.ts'
import { castBallots, finishDyke, payProjects, reviewProjects } from './round.ts'
import { createSchedule, KINDS, OF_FIRST_YEAR } from './schedule.ts'
import { endorsePools, openPools, openSale, sellCovers } from './season.ts'
import { deployNetwork, openRails, writeFiles } from './set-up.ts'
import { auditWarnings, warnOfFlood } from './warning.ts'
import { type City, openCity } from './world.ts'

const SEASON: Record<string, (world: City, year: number) => unknown> = {
  begin: (world, year) => passTime(world, `${year}-01-05`),
  'face a hostile seat': meetHostileSeat,
  'change members': meetMembers,
  'open the pools': openPools,
  'meet a stranger before the vote': meetStranger,
  'endorse the pools': endorsePools,
  'open the sale': openSale,
  sell: sellCovers,
  cede: voteAfterSales,
  'end the certificates': endCertificates,
  'meet a stranger before the flood': meetStranger,
  'lose gauges': breakGauges,
  warn: warnOfFlood,
  'pay for the flood': (world, year) => payForFlood(world, year, true),
  'repair gauges': repairGauges,
  'pay for late readings': (world, year) => payForFlood(world, year, false),
  'give notice': giveNotice,
  close: closeSeason,
  'renew the certificates': renewCertificates,
  'compare the warnings': auditWarnings,
  "compare the households' money": auditPhones,
  'compare the treasuries': auditTreasuries,
}

const listSeasonSteps = (year: number) =>
  Object.entries(SEASON).map(([name, step]): Step<City> => [`${year}: ${name}`, world => step(world, year)])

const FIRST_SEASON: readonly Step<City>[] = [
  ['deploy the network', deployNetwork],
  ['write the files', writeFiles],
  ['open the rails', openRails],
  ...listSeasonSteps(YEARS[0]),
]
const ROUND_AND_COMPLAINT: readonly Step<City>[] = [
  ['review the projects', reviewProjects],
  ['cast the ballots', castBallots],
  ['pay the projects', payProjects],
  ['finish the dyke', finishDyke],
  ['hear a complaint', hearComplaint],
  ['compare the money of the case', auditComplaint],
]
const ALARMS: Step<City> = ['check the alarms', auditAlarms]
const steps: readonly Step<City>[] = [
  ...FIRST_SEASON,
  ...ROUND_AND_COMPLAINT,
  ...listSeasonSteps(YEARS[1]),
  ['compare grants and bonds', auditGrantsAndBonds],
  ['end the period', world => passTime(world, `${YEARS[1]}-09-20T01:00Z`)],
  ["compare the city's report", auditReport],
  ALARMS,
]

export const delta: Programme<City> = {
  name: 'delta',
  kinds: KINDS,
  smallSize: [30],
  createSchedule,
  open: openCity,
  oldFaults: OLD_FAULTS,
  steps,
  listShortSteps(schedule) {
    // What a reviewer leaves undone is paid next summer.
    if (has(schedule, 'lost-reviewer', 'hostile-reviewer')) return steps
    return [...FIRST_SEASON, ...(has(schedule, ...OF_FIRST_YEAR) ? ROUND_AND_COMPLAINT : []), ALARMS]
  },
}
