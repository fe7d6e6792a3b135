/** Whether the sites of a plan can earn, by the register of stations. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { type RegisteredStation, readStation } from '@nexus/evidence/stations/records/register'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { NexusError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { type Hex, isAddressEqual, zeroHash } from 'viem'
import { inspectedAt } from '../../../../../oracles/sources/stations/v5/inspection.ts'
import { feedOfSite } from './feed.ts'
import { RESULTS, type ResultUnit } from './pays.ts'
import { type Progress, type ProgressDeps, readProgress } from './progress.ts'
import { payeeOf, type ResultsPlan, type ResultsSite } from './read.ts'

const TRIAL_SECONDS = 7 * DAY

export interface SiteState {
  name: string
  site: Hex
  unit: ResultUnit
  /** Unix seconds; null if no inspection is valid now. */
  inspectedUntil: number | null
  /** Why the plan must not be funded. */
  refusal: string | null
  /** Why the site earns nothing now. The payee can mend it. */
  problem: string | null
  warning: string | null
}

/** @throws NexusError `no-stations` */
export async function checkSites(network: Readable, plan: ResultsPlan): Promise<SiteState[]> {
  const { client, manifest } = network
  const register = { client, address: registerOf(network).address, fromBlock: BigInt(manifest.deployedAtBlock) }
  const { number, timestamp } = await withChainErrors(() => client.getBlock())
  const loggers = new Map<string, string>()
  const states: SiteState[] = []
  for (const one of plan.sites) {
    const { metric } = RESULTS[one.pays.unit]
    const station = await withChainErrors(() => readStation(register, one.site, METRICS[metric].code, number)).catch(
      error => {
        if (error instanceof NexusError && error.code === 'unknown-site') return null
        throw error
      },
    )
    const state = stateOf(plan, one, station, Number(timestamp))
    const logger = station?.loggers.at(-1)?.id ?? zeroHash
    const twin = logger === zeroHash ? undefined : loggers.get(`${logger} ${metric}`)
    loggers.set(`${logger} ${metric}`, twin ?? one.name)
    states.push(
      twin ? { ...state, refusal: `it has the logger of ${twin}, whose readings would be paid twice` } : state,
    )
  }
  return states
}

function stateOf(plan: ResultsPlan, one: ResultsSite, station: RegisteredStation | null, now: number) {
  const { name, site, pays } = one
  const state: SiteState = {
    name,
    site,
    unit: pays.unit,
    inspectedUntil: null,
    refusal: null,
    problem: null,
    warning: null,
  }
  if (station === null)
    return { ...state, refusal: 'the register has no such site: use the ID that nexus station announce printed' }
  if (!isAddressEqual(station.owner, payeeOf(plan, one)))
    state.warning = `it belongs to ${station.owner}, so the register does not bar the payee from witnessing its inspection`
  const { metric } = RESULTS[pays.unit]
  if ([station.loggers, station.sensors].some(parts => (parts.at(-1)?.id ?? zeroHash) === zeroHash))
    return {
      ...state,
      problem: `no logger or sensor is in service: run nexus station announce with --metric ${metric}`,
    }
  const validSeconds = plan.inspectionDays * DAY
  const testedAt = inspectedAt(station, { from: now, to: now }, validSeconds)
  if (testedAt !== undefined) return { ...state, inspectedUntil: testedAt + validSeconds }
  return { ...state, problem: `${whyUninspected(station, now - validSeconds)}: it needs one with --metric ${metric}` }
}

function whyUninspected({ tests }: RegisteredStation, oldestAt: number): string {
  const last = tests.at(-1)
  if (last === undefined) return 'it has had no inspection'
  if (!last.passed) return 'it failed its last inspection'
  return last.at < oldestAt ? 'its inspection has expired' : 'its logger or sensor was announced after its inspection'
}

/** What each site achieved in the last seven whole days; null where the receivers show no reading. @throws NexusError as `readProgress` */
export async function readLastWeek(deps: ProgressDeps, plan: ResultsPlan): Promise<(Progress | null)[]> {
  const { network, catalogue } = deps
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const to = Math.floor(Number(timestamp) / DAY) * DAY
  const weeks: (Progress | null)[] = []
  for (const site of plan.sites) {
    const feed = feedOfSite(plan, site, catalogue, registerOf(network).address)
    weeks.push(await readProgress(deps, feed, { from: to - TRIAL_SECONDS, to }))
  }
  return weeks
}
