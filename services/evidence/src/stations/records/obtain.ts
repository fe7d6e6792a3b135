import { canonicalBytes, type Hex } from '@nexus/kit/canonical'
import { ExitCode, inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { httpTransport, type Transport } from '@nexus/runtime/http/transport'
import type { PublicClient } from 'viem'
import type { SignedBatch, Station, StationRecords } from '../../../../../oracles/sources/stations/records.ts'
import { isMeterMetric, MAX_PAUSE_SECONDS } from '../../../../../oracles/sources/stations/v5/meters.ts'
import { isRegister, METRICS, type Metric } from '../signed/reading.ts'
import { fetchBatches, fetchOpening } from './fetch.ts'
import { devicesIn, type RecordsWindow } from './history.ts'
import { withHistories } from './join.ts'
import { type Register, type RegisteredStation, readStation } from './register.ts'

export interface RecordsWanted {
  /** As the options of the source `stations` say it. */
  register: Hex
  sites: readonly Hex[]
  metric: Metric
  window: RecordsWindow
}

export interface RecordsDeps {
  client: Register['client'] & Pick<PublicClient, 'getBlock'>
  /** No event of the register is older. */
  fromBlock: number
  receivers: readonly string[]
  /** Told which readings are left out because they are wrongly signed. */
  warn?: (message: string) => void
}

/** As long as a receiver may only be cut off, its readings are awaited. The sector packs have the same time for the source. */
export const PATIENCE_SECONDS = 72 * 3_600
/** The same for a meter, if another receiver answers. Its evidence counts for at least 63 days. */
const METER_PATIENCE_SECONDS = 45 * 86_400

/**
 * The records of stations, from the register and the receivers. Whatever a receiver keeps back or a device signs wrongly is left out.
 * @throws NexusError `unknown-site`, and `receiver-unreachable`, which can be tried again
 */
export async function obtainRecords(
  { client, fromBlock, receivers, warn = () => {} }: RecordsDeps,
  { register: address, sites, metric, window }: RecordsWanted,
): Promise<StationRecords> {
  const transport = httpTransport()
  try {
    const { number, timestamp } = await client.getBlock()
    const asOf = Number(timestamp)
    const register = { client, address, fromBlock: BigInt(fromBlock) }
    const isMeter = isMeterMetric(metric)
    const stations: Station[] = []
    for (const site of sites) {
      const station = await readStation(register, site, METRICS[metric].code, number)
      const batches: SignedBatch[] = []
      for (const device of devicesIn(station, window))
        batches.push(
          ...(await fetchFromAll({ transport, receivers, asOf, isMeter, metric, warn }, station, device, window)),
        )
      stations.push(withHistories({ ...station, batches: [] }, batches, { ...window, metric }))
    }
    return { version: 1, register: address, block: Number(number), asOf, ...window, metric, stations }
  } finally {
    transport.close()
  }
}

/** Their bytes in an evidence pack. */
export const recordsBytes = (records: StationRecords): Uint8Array => canonicalBytes(records)

/** @throws NexusError `unknown-metric` */
export function metricOf(name: string): Metric {
  if (Object.hasOwn(METRICS, name)) return name as Metric // one of its keys
  throw inputError('unknown-metric', `unknown metric "${name}"; use one of: ${Object.keys(METRICS).join(', ')}`)
}

interface Receivers {
  transport: Transport
  receivers: readonly string[]
  asOf: number
  isMeter: boolean
  metric?: Metric
  warn: (message: string) => void
}

/** The receivers' readings of a device. Each has only a part, or the same. */
export async function fetchFromAll(
  { transport, receivers, asOf, isMeter, metric, warn }: Receivers,
  station: RegisteredStation,
  device: Hex,
  window: RecordsWindow,
): Promise<SignedBatch[]> {
  const all: SignedBatch[] = []
  // A logger signs several metrics, so its last reading before the window need not be the meter's.
  const marginSeconds = isMeter ? MAX_PAUSE_SECONDS : 0
  const near = { from: window.from - marginSeconds, to: window.to + marginSeconds }
  let isWhole = false
  let isAnswered = false
  let unreachable: NexusError | undefined
  for (const receiver of receivers)
    try {
      const deps = { transport, receiver: receiver.replace(/\/+$/, ''), warn }
      const found = await fetchBatches(deps, station, device, near)
      all.push(...found)
      if (metric && isRegister(metric))
        all.push(...(await fetchOpening(deps, station, found, { metric, from: window.from })))
      isAnswered = true
      isWhole ||= (found.at(-1)?.readings.at(-1)?.at ?? 0) >= window.to
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode === ExitCode.bug) throw error
      if (isMeter || error.exitCode === ExitCode.tryAgain) unreachable = error
    }
  // The owner of a gauge must not hold up an index for ever by switching a receiver off. The owner of a meter gains nothing by that, and
  // would lose what it earned if an outage counted as silence.
  const meterPatience = isAnswered ? METER_PATIENCE_SECONDS : Number.POSITIVE_INFINITY
  if (unreachable && !isWhole && asOf < window.to + (isMeter ? meterPatience : PATIENCE_SECONDS))
    throw tryAgainError(
      'receiver-unreachable',
      `readings of station ${station.site} are missing, and a receiver does not answer: ${unreachable.message}`,
      { site: station.site },
      unreachable,
    )
  return all
}
