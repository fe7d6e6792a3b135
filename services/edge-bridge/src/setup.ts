import { createPrivateKey, generateKeyPairSync } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { fromHex, type Hex, sha256Hex } from '@nexus/kit/canonical'
import { syncNames, writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile, readLimited } from '@nexus/kit/read-file'
import { parseConfig, readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { createLogin, PRIVATE_NETWORKS } from './access.ts'
import { bridgeSchema, type DeviceConfig, deviceSchema } from './config.ts'
import type { folderSchema } from './files/config.ts'
import type { ReceiverConfig } from './uplinks/config.ts'

export const bridgeFiles = {
  config: 'bridge.json',
  key: 'key.pem',
  database: 'readings.sqlite',
  devices: 'devices.json',
}

export interface NewBridge {
  /** Without a key, the bridge signs for the device. */
  devices: readonly { name: string; key?: Hex }[]
  listen: { host: string; port: number }
  receiver?: { url: string; key: Hex }
  receivers?: readonly ReceiverConfig[]
  /** Where loggers publish: here, or at another broker. */
  mqtt?: { listen: { host: string; port: number } } | { broker: string }
}

/** Writes key and configuration of a bridge, and the file with which its receiver accepts the devices. @returns the public key */
export function writeBridge(folder: string, { devices, listen, receiver, receivers, mqtt }: NewBridge): Hex {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const own = publicKeyOf(privateKey)
  const write = (name: string, text: string | Buffer) =>
    writeFileSync(path.join(folder, name), text, { mode: 0o600, flush: true })
  const listed = devices.map(device => ({ ...device, id: deviceId(device.key ?? own, device.name) }))
  const config = {
    ...{ devices: listed, listen, loggers: { networks: PRIVATE_NETWORKS } },
    ...{ databaseFile: bridgeFiles.database, keyFile: bridgeFiles.key },
    ...(receiver ? { receiver } : {}),
    ...(receivers ? { receivers } : {}),
    ...(mqtt ? { mqtt } : {}),
  }
  parseConfig(config, bridgeSchema)
  write(bridgeFiles.key, privateKey.export({ type: 'pkcs8', format: 'pem' }))
  write(bridgeFiles.config, jsonText(config))
  const known = listed.map(device => (device.key ? device : { ...device, key: own, signedBy: 'gateway' }))
  write(bridgeFiles.devices, jsonText({ devices: known }))
  syncNames(folder)
  return own
}

/** @throws NexusError `bad-config` */
export const readDevices = (file: string): DeviceConfig[] =>
  readConfig(file, z.strictObject({ devices: z.array(deviceSchema) })).devices

/** Adds the devices of another bridge to the configuration of this one. @returns those that are new */
export async function acceptDevices(folder: string, devicesFile: string): Promise<DeviceConfig[]> {
  const devices = readDevices(devicesFile)
  const file = path.join(folder, bridgeFiles.config)
  const config = readConfig(file, bridgeSchema)
  const added = devices.filter(({ id }) => !config.devices.some(one => one.id === id))
  const taken = added.find(({ name }) => config.devices.some(one => one.name === name))
  if (taken)
    throw inputError('name-taken', `${file} already has another device "${taken.name}": rename one of them`, {
      name: taken.name,
    })
  const written = readJsonFile(file) as object // as its owner wrote it
  const text = jsonText({ ...written, devices: [...config.devices, ...added] })
  await writeFileDurably(file, new TextEncoder().encode(text), 0o600)
  return added
}

type Settings = Partial<z.input<typeof bridgeSchema>>

/** Has a gateway import the files in a folder. Adds the device if it is new. */
export const addFolder = (dir: string, entry: z.input<typeof folderSchema>): Promise<boolean> =>
  addDevice(dir, { name: entry.device }, 'importer', settings => ({
    ...settings,
    folders: [...(settings.folders ?? []).filter(({ folder }) => folder !== entry.folder), entry],
  }))

/** Whether the gateway has run, and follows files of this device. */
export function hasImported(dir: string, device: string): boolean {
  const file = path.join(dir, bridgeFiles.config)
  if (!existsSync(file)) return false
  const { folders, databaseFile } = readConfig(file, bridgeSchema)
  return folders.some(one => one.device === device) && existsSync(path.resolve(dir, databaseFile))
}

/** Adds a device to a gateway, and to the file with which its receiver accepts it. @returns false if the gateway has it already */
export async function addDevice(
  dir: string,
  { name, key }: NewBridge['devices'][number],
  signedBy: 'gateway' | 'importer' = 'gateway',
  change: (settings: Settings) => Settings = settings => settings,
): Promise<boolean> {
  const [file, devicesFile] = [path.join(dir, bridgeFiles.config), path.join(dir, bridgeFiles.devices)]
  const config = readConfig(file, bridgeSchema)
  const written = readJsonFile(file) as Settings // its schema has passed
  const own = publicKeyOf(createPrivateKey(readLimited(path.join(dir, config.keyFile))))
  const device = { name, id: deviceId(key ?? own, name), ...(key ? { key } : {}) }
  const isNew = !config.devices.some(one => one.name === name)
  const next = change({ ...written, devices: [...(written.devices ?? []), ...(isNew ? [device] : [])] })
  parseConfig(next, bridgeSchema)
  const write = (name: string, value: unknown) =>
    writeFileDurably(name, new TextEncoder().encode(jsonText(value)), 0o600)
  if (isNew) {
    const known = existsSync(devicesFile) ? readDevices(devicesFile) : []
    await write(devicesFile, { devices: [...known, key ? device : { ...device, key: own, signedBy }] })
  }
  await write(file, next)
  return isNew
}

/**
 * Gives each of these devices a login of its own, unless it has one. Only the hash is stored.
 * @param isRequired whether loggers need their login. Left out: as before, and no for the gateway's first logins
 * @returns the new passwords, by device
 */
export async function addLogins(
  dir: string,
  names: readonly string[],
  isRequired?: boolean,
): Promise<Record<string, string>> {
  const file = path.join(dir, bridgeFiles.config)
  const { logins, loginsOptional = logins === undefined } = readConfig(file, bridgeSchema).loggers
  const added = names
    .filter(name => !logins?.some(({ devices }) => devices.includes(name)))
    .map(name => ({ name, ...createLogin(name) }))
  if (added.length === 0 && !isRequired) return {}
  const written = readJsonFile(file) as Settings // its schema has passed
  const loggers = {
    ...written.loggers,
    logins: [...(logins ?? []), ...added.map(({ login }) => login)],
    loginsOptional: isRequired ? false : loginsOptional,
  }
  await writeFileDurably(file, new TextEncoder().encode(jsonText({ ...written, loggers })), 0o600)
  return Object.fromEntries(added.map(({ name, password }) => [name, password]))
}

/** The same wherever it is computed, and different for two devices that one gateway signs for. */
const deviceId = (key: Hex, name: string): Hex => sha256Hex(fromHex(key), new TextEncoder().encode(name))
const jsonText = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`
