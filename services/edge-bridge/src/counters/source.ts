/** Names where a counter's numbers come from, and how they are converted. Totals of two sources have no difference. */
import path from 'node:path'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { requireUnit } from '@nexus/evidence/stations/units'
import type { BridgeConfig } from '../config.ts'
import type { ColumnConfig, FolderConfig } from '../files/config.ts'
import type { Mapping } from '../intake/convert.ts'
import type { ModbusAddress, ModbusRegister } from '../modbus/config.ts'

/** The input, the device, and the place of the number in it. */
export type Origin = readonly (string | number | null)[]

export const registerOrigin = (
  { host, port, unit }: ModbusAddress,
  { table, register, type, firstWord, scaleRegister }: ModbusRegister,
): Origin => ['modbus', host.toLowerCase(), port, unit, table, register, type, firstWord, scaleRegister ?? null]

export const uplinkOrigin = (devEui: string): Origin => ['lorawan', devEui]
/** HTTP and MQTT carry the same messages. */
export const MESSAGE_ORIGIN: Origin = ['message']

/** A folder that is moved with its gateway stays the same source. */
export const columnOrigin = (
  { folder, confirmed }: FolderConfig,
  { column, header, decimal }: ColumnConfig,
): Origin => ['files', path.basename(folder), confirmed?.station ?? null, header ?? column, decimal ?? null]

/** Settings that leave a total as it is, such as `missing` or `everySeconds`, are no part of it. Nor is how a number or unit is spelt. */
export function sourceOf(origin: Origin, mapping: Mapping): string {
  const { metric, field = null, scale = '1', offset = '0', unit = METRICS[metric].unit, isTotal = false } = mapping
  return JSON.stringify([...origin, field, Number(scale), Number(offset), requireUnit(metric, unit).name, isTotal])
}

/** The counters that a configuration names, with their sources. Left out are those that two inputs feed, and those of files, whose import knows their last mapping. */
export function listSources({ devices, modbus }: BridgeConfig) {
  const of = (device: string, origin: Origin, mappings: readonly Mapping[] = []) =>
    mappings.filter(one => one.isTotal).map(one => ({ device, metric: one.metric, source: sourceOf(origin, one) }))
  const all = [
    ...devices.flatMap(({ name, lorawan }) => (lorawan ? of(name, uplinkOrigin(lorawan.devEui), lorawan.values) : [])),
    ...devices.flatMap(({ name, message }) => of(name, MESSAGE_ORIGIN, message?.values)),
    ...modbus.flatMap(address => address.registers.flatMap(one => of(one.device, registerOrigin(address, one), [one]))),
  ]
  const byCounter = Map.groupBy(all, ({ device, metric }) => `${device} ${metric}`)
  return [...byCounter.values()].flatMap(sources => (sources.length === 1 ? sources : []))
}
