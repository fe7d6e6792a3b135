import { LEFT_OUT } from '@nexus/evidence/aep/left-out'
import { parseSite } from '@nexus/evidence/stations/register/contract'
import type { LeftOutDay } from '@nexus/evidence/stations/status'
import { stationsIn } from '@nexus/evidence/stations/survey'
import { inputError } from '@nexus/kit/errors'
import { DAY, parseUtcSeconds } from '@nexus/kit/time'
import { packSource } from '@nexus/payout/reconstruct/store'
import { look } from '../../shared/look.ts'
import type { StatusOptions } from '../loggers.ts'
import { leftOutOf } from './left-out.ts'

const LEFT_OUT_DAYS = 90

/** Of each station in the table that has an ID in the register. */
export async function leftOutDays(
  options: StatusOptions,
  store: string,
  now: number,
): Promise<Map<string, LeftOutDay>> {
  const stations = await stationsIn(options.from, options.stations ?? null)
  const sites = [...stations.values()].flatMap(({ site }) => (site === null ? [] : [parseSite(site)]))
  if (sites.length === 0)
    throw inputError(
      'no-site',
      '--store needs the IDs of stations in the register: add a column "site ID" to the table of stations',
    )
  const days = await look(options, network => leftOutOf(network, packSource(store), sites))
  const found = new Map<string, LeftOutDay>()
  for (const { site, date, reason, policies } of days.toSorted((a, b) => (a.date < b.date ? -1 : 1))) {
    const at = parseUtcSeconds(`${date}T00:00:00Z`) + DAY
    if (at > now || at < now - LEFT_OUT_DAYS * DAY) continue
    found.set(site, { at, days: (found.get(site)?.days ?? 0) + 1, reason: LEFT_OUT[reason], policies })
  }
  return found
}
