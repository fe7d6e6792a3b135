import path from 'node:path'
import { gateway } from '@nexus/edge-bridge/role'
import { inputError } from '@nexus/kit/errors'
import { paymentMember, payments } from '@nexus/payments/bridge/role'
import { desk } from '@nexus/payments/desk/role'
import { gasPayer } from '@nexus/payments/payouts/passkeys/role'
import { keeper } from '@nexus/payout/keeper/role'
import { indexer } from '@nexus/practice/indexer/role'
import { readSettings } from '@nexus/runtime/backup/named-files'
import type { NodeConfig } from '@nexus/runtime/node/config'
import type { Role } from '@nexus/runtime/node/role'
import { observatory, relayer } from './measuring.ts'
import { watcher } from './watcher.ts'

/** The services that a node can run. */
export const roles: Readonly<Record<string, Role>> = {
  relayer,
  keeper,
  gateway,
  'gas-payer': gasPayer,
  indexer,
  observatory,
  watcher,
  payments,
  'payment-member': paymentMember,
}

/** With the desk, which reads its bridge's files, and so runs only beside it. */
export const nodeRoles: readonly Role[] = [...Object.values(roles), desk]

/** A setting that each service must have, and none of those after it has. */
const SIGNS: readonly (readonly [setting: string, role: Role])[] = [
  ['operator', relayer],
  ['storeDir', observatory],
  ['devices', gateway],
  ['contactsFile', watcher],
  ['manifestFile', indexer],
  ['vault', payments],
  ['payouts', desk],
  ['providers', paymentMember],
  ['chain.termsStore', keeper],
  ['chain.accounts', gasPayer],
]

/** The role of a configuration, by its settings. @throws NexusError `bad-config` */
export function roleOf(configFile: string): Role {
  const settings = readSettings(configFile)
  const names = [...Object.keys(settings), ...Object.keys(settings['chain'] ?? {}).map(name => `chain.${name}`)]
  const [, role] = SIGNS.find(([setting]) => names.includes(setting)) ?? []
  if (role) return role
  if (names.includes('alerts') && !names.some(name => ['chain', 'roles'].includes(name))) return watcher
  const advice = names.includes('roles')
    ? 'give the folder of a node with --dir'
    : `expected one of ${Object.keys(roles).join(', ')}`
  throw inputError('bad-config', `${configFile} is not the configuration of a service: ${advice}`, { file: configFile })
}

const optionOf = ({ isFolder }: Role) => (isFolder ? '--dir' : '--config')

/** The words of the command that runs a role on a configuration file. */
export const wordsFor = (role: Role, configFile: string): string[] => [
  ...role.command,
  optionOf(role),
  role.isFolder ? path.dirname(configFile) : configFile,
]

/** The services of a node. Their roles are known by the words of their commands; any other command has none. */
export const servicesOf = (dir: string, config: NodeConfig) =>
  Object.entries(config.roles).map(([name, words]) => {
    const role = nodeRoles.find(({ command }) => command.every((word, i) => words[i] === word))
    const at = role && words[words.indexOf(optionOf(role)) + 1]
    // Other options of a desk can name a ledger, which its role does not know.
    const isOtherDesk = role === desk && `${words}` !== `${wordsFor(desk, at ?? '')}`
    if (!role || at === undefined || isOtherDesk) return { name, words }
    return { name, words, role, configFile: path.resolve(dir, at, role.isFolder ? role.file : '') }
  })
