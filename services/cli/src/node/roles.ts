import path from 'node:path'

export interface Role {
  /** The command that runs it, followed by its configuration. */
  run: readonly string[]
  /** Its configuration is named by the folder, not by the file. */
  isFolder?: true
  file: string
  /** The command that sets it up in a new folder. */
  create?: readonly string[]
  doctor?: readonly string[]
  /** A folder beside its configuration that it can fill again, and that backups leave out. */
  cache?: string
}

/** The services that a node can run. */
export const roles: Readonly<Record<string, Role>> = {
  relayer: {
    run: ['relayer'],
    file: 'relayer.json',
    create: ['operator', 'init'],
    doctor: ['operator', 'doctor'],
  },
  keeper: { run: ['keeper'], file: 'keeper.json', create: ['keeper', 'init'], doctor: ['keeper', 'doctor'] },
  gateway: {
    run: ['station', 'run'],
    isFolder: true,
    file: 'bridge.json',
    create: ['station', 'init'],
    doctor: ['station', 'doctor'],
  },
  'gas-payer': { run: ['gas-payer', 'run'], file: 'gas-payer.json', create: ['gas-payer', 'init'] },
  indexer: { run: ['indexer'], file: 'indexer.json', create: ['indexer', 'init'], cache: 'data' },
  observatory: { run: ['observatory'], file: 'observatory.json' },
  watcher: { run: ['nvm', 'watch'], file: 'watch.json' },
  payments: { run: ['fiat', 'bridge'], file: 'bridge.json' },
  'payment-member': { run: ['fiat', 'member'], file: 'member.json' },
}

const optionOf = ({ isFolder }: Role) => (isFolder ? '--dir' : '--config')

/** The words of a command on a configuration file, run from the node's folder. */
export const wordsFor = (role: Role, command: readonly string[], configFile: string): string[] => [
  ...command,
  optionOf(role),
  role.isFolder ? path.dirname(configFile) : configFile,
]

export interface KnownRole {
  role: Role
  /** As the node's configuration has it: relative to the node's folder, or absolute. */
  configFile: string
}

/** Recognises what a node runs by the words of its command. */
export function roleOf(words: readonly string[]): KnownRole | undefined {
  const role = Object.values(roles).find(({ run }) => run.every((word, i) => words[i] === word))
  const at = role && words[words.indexOf(optionOf(role)) + 1]
  return role && at !== undefined ? { role, configFile: role.isFolder ? path.join(at, role.file) : at } : undefined
}
