/** One service of your node. */
import { createHash } from 'node:crypto'
import { watcher } from '@nexus/governance/watch/role'
import { paymentMember, payments } from '@nexus/payments/bridge/role'
import { desk } from '@nexus/payments/desk/role'
import { gasPayer } from '@nexus/payments/payouts/passkeys/role'
import { allNamedFiles, namedFiles, readSettings } from '@nexus/runtime/backup/named-files'
import type { Role } from '@nexus/runtime/node/role'
import { type Folder, names } from './folder.ts'
import { mergeSettings, type Settings } from './overlay.ts'
import type { NetworkFile } from './schema.ts'

export interface Service {
  name: string
  role: 'relayer' | 'observatory' | 'keeper' | 'payments' | 'payment-member' | 'desk' | 'watcher' | 'gas-payer'
  /** The relayer that an observatory belongs to. */
  operator?: string
  settings: Settings
}
type Named = Pick<Service, 'name' | 'role'>

const roles: Record<Service['role'], Pick<Role, 'command' | 'file' | 'files'>> = {
  relayer: { command: ['relayer'], file: 'relayer.json' },
  observatory: { command: ['observatory'], file: 'observatory.json' },
  keeper: { command: ['keeper'], file: 'keeper.json' },
  payments,
  'payment-member': paymentMember,
  desk,
  'gas-payer': gasPayer,
  watcher: { command: watcher.command, file: watcher.file },
}

export const configFiles = Object.values(roles).map(({ file }) => file)

export const configName = ({ name, role }: Named): string => `${name}/${roles[role].file}`

export const getCommand = (service: Named): string[] => [
  ...roles[service.role].command,
  '--config',
  configName(service),
]

export const createService = (file: NetworkFile, { name, role }: Named, settings: Settings): Service => ({
  name,
  role,
  settings: mergeSettings(settings, file.settings[role], file.settings[name]),
})

/** Its configuration as it is now. Empty before there is one. */
export function readPresent(folder: Folder, service: Named): Settings {
  const file = folder.at(names.node, configName(service))
  return folder.has(file) ? readSettings(file) : {}
}

const READ_ANEW = ['premiums.manifest', 'lists.publish.s3.credentialsFile']

/** The files that a bridge, member or desk reads when it starts: connection, gateway, keys and tokens. */
export function listStartFiles(folder: Folder, { name, role, settings }: Service): string[] {
  const { files } = roles[role]
  return (files ? namedFiles(settings, files, folder.at(names.node, name)) : [])
    .flatMap(one => [one, ...(one.rule.kind === 'settings' ? allNamedFiles(one.file, one.rule.files ?? {}) : [])])
    .filter(({ rule, setting }) => ['fixed', 'settings', 'secret'].includes(rule.kind) && !READ_ANEW.includes(setting))
    .map(({ file }) => file)
}

/** Changes whenever the service must start again. Services follow their `network` while they run. */
export function computeRevision(folder: Folder, service: Service, all: readonly Service[]): string {
  const relayer = all.find(({ name }) => name === service.operator)
  // A restart signs the team out. The desk reads offers and rates anew for each page.
  const bridge = service.role === 'desk' ? all.find(({ role }) => role === 'payments')?.settings : undefined
  const inputs = [
    { ...service.settings, network: null, joinsAfter: undefined },
    { ...relayer?.settings, network: null, publish: null, signedElsewhere: null, joinsAfter: undefined },
    listStartFiles(folder, service).map(file => folder.read(file)),
    ...(folder.lock.formerKeys?.[service.name] ?? []),
    ...(bridge
      ? [mergeSettings({ ...bridge, listStores: undefined }, { accepts: [], members: [], premiums: { offers: [] } })]
      : []),
  ]
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex').slice(0, 12)
}
