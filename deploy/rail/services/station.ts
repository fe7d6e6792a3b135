/** The rail's receiver, which warns from its gauges and tables. */
import path from 'node:path'
import { compileWarning } from '@nexus/cover/playbooks/compile'
import { listPlaybooks, type Playbooks, playbookSchema, signalSchema } from '@nexus/cover/playbooks/schema'
import { findSignal } from '@nexus/cover/playbooks/signal'
import { readKey } from '@nexus/edge-bridge/bridge'
import { bridgeSchema, type DeviceConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { warningSchema } from '@nexus/edge-bridge/warnings/config'
import { requireGauges } from '@nexus/edge-bridge/warnings/gauges'
import { readPeople } from '@nexus/edge-bridge/warnings/people'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { resolveAlerts } from '@nexus/runtime/alerts/config'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { localUrl } from '@nexus/runtime/http/listen-address'
import { parseConfig, readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { listenForSite } from '../../apply/addresses.ts'
import { planFile, planSettings } from '../../engine/files.ts'
import { type LockedFolder, toJson } from '../../engine/folder.ts'
import { type ChangeBy, type Note, wait, warning } from '../../engine/items.ts'
import { type LocalFile, localSchema } from './local-file.ts'

export const LOCAL_FILE = 'rail.local.json'
const STATION = 'station'
const CONFIG = `${STATION}/${bridgeFiles.config}`
/** Of the warnings and outputs that apply owns. */
const PREFIX = 'rail-'
const DEFAULT_PORT = 7_431
/** Stands for the receiver's key until apply has made it. */
const NO_KEY: Hex = `0x${'00'.repeat(64)}`

/** Nothing fetches a gauge that no warning has any more. It stays a device, since it may send here for a cover. */
const RETIRED = { silentSeconds: Number.MAX_SAFE_INTEGER }

const named = z.array(z.looseObject({ name: z.string() })).default([])
const listsSchema = z.object({ devices: named, outputs: named, warnings: z.array(z.string()).default([]) })

export interface Station {
  folder: LockedFolder
  /** The same folder, as seen from where the clerk types. */
  shownFolder?: string
  book: Playbooks
  /** The loggers of the warnings' gauges, as the register has them. */
  devices: readonly DeviceConfig[]
}

const findListen = ({ url, listen }: LocalFile) => listen ?? listenForSite(url, DEFAULT_PORT, 0)

function locate(folder: LockedFolder, name: string): string {
  if (!folder.has(name)) throw inputError('bad-config', `${LOCAL_FILE} names the file ${name}, which does not exist`)
  return path.isAbsolute(name) ? name : path.posix.join('..', name)
}

const hasLogger = (devices: Station['devices'], gauge: string): boolean => devices.some(({ name }) => name === gauge)

/** @throws NexusError `bad-config` for whatever would keep the receiver from starting */
function describeWarnings({ folder, book, devices }: Station, local: LocalFile, ownKey: Hex) {
  const gateway = localUrl({ listen: findListen(local) })
  return listPlaybooks(book, 'warning').flatMap(([name, { signal }]) => {
    const audience = local.warnings[name]
    if (!audience) return []
    const { relays, sirens, people, ...others } = audience
    const ownSirens = relays.map(({ name: output, danger, approved }) => ({
      gateway,
      key: ownKey,
      output: `${PREFIX}${output}`,
      danger,
      approved,
    }))
    const compiled = compileWarning(book, name)
    const serving = Object.entries(compiled.gauges).filter(([gauge]) => hasLogger(devices, gauge))
    if (serving.length === 0 && Object.keys(compiled.gauges).length > 0)
      throw inputError('bad-config', `no gauge of "${name}" has a logger in service: ask their owners`)
    const written = {
      ...compiled,
      gauges: Object.fromEntries(serving),
      ...others,
      receivers: findSignal(book, signal).receivers?.filter(url => url !== local.url),
      url: local.url,
      sender: local.sender,
      smsGateway: locate(folder, local.smsGateway),
      people: people && { ...people, file: locate(folder, people.file) },
      sirens: [...sirens, ...ownSirens],
    }
    const config = parseConfig(written, warningSchema, `${LOCAL_FILE}: warnings.${name}`)
    requireGauges({ devices, ownKey }, config)
    return { file: `${PREFIX}${name}.json`, config, relays }
  })
}

function planFiles(station: Station, local: LocalFile): ChangeBy<unknown>[] {
  const { folder, devices } = station
  const present = folder.has(CONFIG) ? readSettings(folder.at(CONFIG)) : undefined
  const ownKey = present ? publicKeyOf(readKey(folder.at(STATION, `${present['keyFile']}`))) : NO_KEY
  const warnings = describeWarnings(station, local, ownKey)
  const outputs = warnings
    .flatMap(({ relays }) => relays)
    .map(({ name, relay, danger: _, approved: __, ...limits }) => ({
      name: `${PREFIX}${name}`,
      modbus: relay,
      keys: [ownKey],
      ...limits,
    }))
  const distinct = [...new Map(outputs.map(one => [toJson(one), one])).values()]
  if (new Set(distinct.map(({ name }) => name)).size < distinct.length)
    throw inputError('bad-config', `${LOCAL_FILE} has different relays of one name: rename one`)
  const kept = parseConfig(present ?? {}, listsSchema, CONFIG)
  const watched = kept.warnings
    .filter(file => file.startsWith(PREFIX) && folder.has(`${STATION}/${file}`))
    .flatMap(file => Object.keys(readSettings(folder.at(STATION, file))['gauges'] ?? {}))
  const others = kept.devices
    .filter(({ name }) => !hasLogger(devices, name))
    .map(one => (watched.includes(one.name) ? { ...one, ...RETIRED } : one))
  const settings = {
    listen: findListen(local),
    ...resolveAlerts(local, name => locate(folder, name)),
    devices: [...others, ...devices],
    outputs: [...kept.outputs.filter(({ name }) => !name.startsWith(PREFIX)), ...distinct],
    warnings: [...kept.warnings.filter(file => !file.startsWith(PREFIX)), ...warnings.map(({ file }) => file)],
  }
  parseConfig({ ...settings, databaseFile: bridgeFiles.database, keyFile: bridgeFiles.key }, bridgeSchema, LOCAL_FILE)
  return [
    ...warnings.flatMap(({ file, config }) => planFile(folder, `${STATION}/${file}`, toJson(config), 0o600)),
    ...planSettings(folder, CONFIG, settings, 0o600),
  ]
}

function checkPeople(folder: LockedFolder, { people }: LocalFile['warnings'][string]): string[] {
  if (!people) return []
  try {
    return readPeople({ ...people, file: folder.at(people.file) }).problems.map(text => `${people.file}: ${text}`)
  } catch (error) {
    if (!(error instanceof Error)) throw error
    return [`nobody in ${people.file} is warned: ${error.message}`]
  }
}

const checkGauges = ({ book, devices }: Station, name: string): string[] =>
  Object.keys(compileWarning(book, name).gauges)
    .filter(gauge => !hasLogger(devices, gauge))
    .map(
      gauge =>
        `the gauge "${gauge}" has no logger in service, and does not count: ask its owner for a new logger or site`,
    )

/** A plan's message watches no gauges, even if the plan's signal has some. */
const NO_SIGNAL = 'started-by-an-order'
const WITHDRAWN = { en: { headline: 'Message withdrawn', text: 'Our last message no longer holds.' } }

/** The message of a plan with an audience becomes a warning, which an order starts and a person confirms. */
function withPlanMessages(book: Playbooks, local: LocalFile | undefined): Playbooks {
  const warnings = listPlaybooks(book, 'plan').flatMap(([name, plan]) => {
    if (!plan.message || !local?.warnings[name]) return []
    const written = {
      kind: 'warning',
      signal: NO_SIGNAL,
      event: 'Early action',
      category: 'Other',
      response: 'Prepare',
      messages: { approved: plan.message, over: WITHDRAWN },
    }
    return [[name, parseConfig(written, playbookSchema, `playbooks.${name}.message`)] as const]
  })
  const signals = { [NO_SIGNAL]: signalSchema.parse({ history: NO_SIGNAL }), ...book.signals }
  return { ...book, signals, playbooks: { ...book.playbooks, ...Object.fromEntries(warnings) } }
}

/** @throws NexusError `bad-config`, `bad-key` */
export function planStation(given: Station): (ChangeBy<unknown> | Note)[] {
  const { folder, shownFolder = '.' } = given
  const local = folder.has(LOCAL_FILE) ? readConfig(folder.at(LOCAL_FILE), localSchema) : undefined
  const station = { ...given, book: withPlanMessages(given.book, local) }
  const names = listPlaybooks(station.book, 'warning').map(([name]) => name)
  const notes = names.flatMap(name => {
    const audience = local?.warnings[name]
    if (audience) return [...checkPeople(folder, audience), ...checkGauges(station, name)].map(warning)
    return [
      wait(`"${name}" warns nobody from this folder: add it to "warnings" in ${LOCAL_FILE} (docs/how-to/warnings.md)`),
    ]
  })
  const isNew = !folder.has(CONFIG)
  if (local && names.length > 0 && !local.alerts && (isNew || !readSettings(folder.at(CONFIG))['alerts']))
    notes.push(warning(`nobody is told when a gauge or a siren fails: add "alerts" to ${LOCAL_FILE}`))
  if (!local || (isNew && names.length === 0) || planFiles(station, local).length === 0) return notes
  const run = async () => {
    if (isNew) await newFolder(folder.at(STATION), to => writeBridge(to, { devices: [], listen: findListen(local) }))
    for (const change of planFiles(station, local)) await change.run(undefined)
  }
  const text = `${isNew ? 'set up' : 'update'} the receiver that warns; then ${isNew ? 'start' : 'restart'} it: nexus station run --dir ${path.join(shownFolder, STATION)}`
  return [{ kind: 'change', text, run }, ...notes]
}
