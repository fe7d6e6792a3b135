import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { DAY } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import { formatDay } from '../../../../../oracles/shared/calendar.ts'
import { PLACES } from '../../../../../oracles/sources/stations/days.ts'
import { daysOf } from '../../../../../oracles/sources/stations/v3/days.ts'
import { obtainRecords } from '../records/obtain.ts'
import { registerOf } from './contract.ts'

export interface RainDay {
  /** Such as 2025-11-05. */
  date: string
  mm: string | null
  /** Why it is missing. */
  reason?: string
}

export interface DailyRainRequest {
  site: Hex
  /** The URL of a receiver. It need not be trusted: each signature is checked against the register. */
  receiver: string
  /** Midnights in unix seconds; `to` is exclusive. */
  window: { from: number; to: number }
  warn: (message: string) => void
}

/** The daily rain of a station, as evidence would count it. A day that is silent, in doubt or out of service is missing, never 0. */
export async function readDailyRain(
  chain: ChainReader,
  { site, receiver, window, warn }: DailyRainRequest,
): Promise<RainDay[]> {
  const { stations } = await obtainRecords(
    { client: chain.client, fromBlock: chain.manifest.deployedAtBlock, receivers: [receiver], warn },
    { register: registerOf(chain).address, sites: [site], metric: 'rain', window },
  )
  const firstDay = window.from / DAY
  return stations.flatMap(station =>
    daysOf(station, 'rain', firstDay, window.to / DAY).map((day, n): RainDay => {
      const date = formatDay(firstDay + n)
      return day.units === null
        ? { date, mm: null, reason: day.reason }
        : { date, mm: trimDecimal(unscaleDecimal(day.units, PLACES)) }
    }),
  )
}
