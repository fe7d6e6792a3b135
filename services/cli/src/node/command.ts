import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { backupKinds } from '@nexus/runtime/backup/config'
import { requireRestored } from '@nexus/runtime/backup/restored'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { runUntilStopped } from '@nexus/runtime/service/lifecycle'
import type { Command } from 'commander'
import { action, build, type Definition, group } from '../shared/define.ts'
import {
  flag,
  type Input,
  jsonOption,
  negated,
  optional,
  optionalList,
  repeated,
  required,
  withDefault,
} from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { add, addNew } from './add.ts'
import { parseListen, relayerOptions, setUpRelayer } from './add-relayer.ts'
import { backUpNode, restoreNode } from './backup.ts'
import { join } from './join.ts'
import { relayer } from './measuring.ts'
import { prepare } from './prepare.ts'
import { roles, servicesOf } from './roles.ts'
import { loadVariables } from './variables.ts'

const dirOption = { dir: withDefault(optional('folder', 'Folder of the node'), 'node') }
const nodeOptions = { ...dirOption, ...jsonOption }
const configOption = {
  config: { ...optional('file', 'Configuration of one service, in place of a node'), conflicts: 'dir' },
}

function tellReady({ url, serviceCount }: { url: string; serviceCount: number }): void {
  const services = serviceCount === 1 ? 'its service is' : `all ${serviceCount} services are`
  process.stdout.write(`The node is ready: ${services} at work. Its page is ${url}\n`)
}

/** Each service is a command of this program, run from the node's folder. */
async function run({ dir, json }: Input<typeof nodeOptions>): Promise<void> {
  loadVariables(dir)
  const { startNode } = await import('@nexus/runtime/node/run')
  const config = readNodeConfig(dir)
  await requireRestored({}, path.join(dir, NODE_FILE))
  const [main, cwd] = [fileURLToPath(import.meta.resolve('../main.ts')), path.resolve(dir)]
  function readSpecs() {
    const now = readNodeConfig(dir)
    return servicesOf(dir, now).map(service => ({
      ...service,
      cwd,
      args: [main, ...service.words],
      revision: now.revisions?.[service.name],
    }))
  }
  await runUntilStopped(
    async () => {
      const node = await startNode(dir, config, readSpecs(), readSpecs, undefined, json ? undefined : tellReady)
      const stops = [() => node.stop()]
      for (const kind of backupKinds) {
        const schedule = config[kind]
        if (schedule) stops.push((await import('./backup-bucket.ts')).startBackups(cwd, { ...schedule, kind }))
      }
      return { ...node, stop: async () => void (await Promise.all(stops.map(stop => stop()))) }
    },
    serving => emit(json === true, serving, () => `the node is listening at ${serving.url}`),
  )
}

const addOptions = { ...dirOption, name: optional('name', 'Name of the service in this node (default: the service)') }

const addRelayer = action({
  description:
    'Make the keys and the configuration of a new operator, and print what the committee registers. On a terminal, it asks for what is missing.',
  example: '--url https://relayer.example.org:7420 --rpc $RPC_URL --manifest manifest.json',
  options: {
    ...addOptions,
    config: optional('file', 'Take over the relayer of this configuration as it is'),
    ...relayerOptions,
  },
  async run({ dir, name = 'relayer', config, ...options }) {
    const json = options.json === true
    if (config !== undefined) return add('relayer', ['--config', config, ...(json ? ['--json'] : [])], { dir, name })
    const { document, text } = await addNew(relayer, { dir, name }, folder => setUpRelayer(options, folder))
    emit(json, document, () => text(dir, `nexus node run --dir ${dir}`))
  },
})

/** Options that this command does not know belong to the service. */
const addService: Definition = words =>
  action({
    description:
      'Add a service to a node. It is set up with the options of its own command, or taken over as it is with --config',
    example: 'keeper --rpc $RPC_URL --manifest manifest.json',
    args: {
      service: required('service', `One of ${Object.keys(roles).join(', ')}`),
      given: optionalList('options', 'Options of the service, such as --rpc and --manifest, or --config with a file'),
    },
    options: addOptions,
    commands: { relayer: addRelayer },
    run: ({ service, given = [], ...options }) => add(service, given, options),
  })(words).allowUnknownOption()

const node = group('Run any services of Nexus as one program, with one configuration, one page and one backup', {
  join,
  add: addService,
  run: action({
    description:
      'Run all services of a node until it is stopped. A service that ends by itself or hangs is started again',
    example: '--dir node',
    options: nodeOptions,
    run,
  }),
  doctor: action({
    description:
      'Find the usual mistakes of a node or of one service, with their remedies: keys, files, disk, clock, endpoints, finality, contracts, balance, peers, sources, buckets and alarms. It sends a test alert by the channels of a node, and changes nothing; exit status 3 if something is wrong.',
    example: '--dir node',
    options: { ...nodeOptions, ...configOption, testAlert: negated('Send no test alert') },
    async run(input) {
      if (input.config === undefined) loadVariables(input.dir)
      await (await import('./doctor.ts')).examineNode(input)
    },
  }),
  backup: action({
    description:
      'Copy the configurations, keys, databases and evidence of a node or of one service, also while they run. A copy in a folder has no passphrases or passwords: keep them elsewhere.',
    example: '--dir node --out /mnt/backup/2027-03-01',
    options: {
      ...nodeOptions,
      ...configOption,
      out: optional('folder', 'New folder for the copy (default: the bucket in node.json, encrypted)'),
      trustee: {
        ...flag(
          'Export the book to the bucket of "trustee" in node.json: encrypted, and without signing keys or logins',
        ),
        conflicts: 'out',
      },
    },
    run: async input => (input.trustee ? (await import('./trustee.ts')).exportForTrustee(input) : backUpNode(input)),
  }),
  restore: action({
    description:
      'Make the folder of a node or of one service from a backup, and list what you must supply. A service starts only when it has all of that.',
    example: '/mnt/backup/2027-03-01 --dir node',
    args: {
      backup: required('backup', 'Folder from `nexus node backup`, or a JSON file whose "backup" names a bucket'),
    },
    options: {
      ...nodeOptions,
      lostDisk: flag('The last databases of payments are lost: put back those of the backup, and the book'),
      passphrase: {
        ...optional(
          'file',
          "For the backup of one service: copy this file of the keystore's passphrase into the folder",
        ),
        conflicts: 'trustee',
      },
      snapshot: optional('name', 'Day or name of a backup in the bucket (default: the newest)'),
      trustee: {
        ...flag(
          'Fetch the export that "trustee" in the JSON file names. --dir is then a new folder for the whole network',
        ),
        conflicts: 'lostDisk',
      },
    },
    async run(input) {
      const restore = input.trustee ? (await import('./trustee.ts')).restoreForTrustee : restoreNode
      await restore(input.backup, input)
    },
  }),
  site: action({
    description:
      'Serve the folder of a site or of a public store over HTTP. The node of a network with operators does this itself',
    example: 'site --listen 127.0.0.1:7410',
    args: { folder: required('folder', 'All its files become public') },
    options: {
      listen: withDefault(optional('host:port', 'Where it listens', parseListen), '127.0.0.1:7410'),
      member: repeated(
        'url',
        "A member of the payment committee, to which it passes officers' lists on; can be repeated",
      ),
      ...jsonOption,
    },
    async run({ folder, listen, member, json }) {
      const { serveSite } = await import('@nexus/deploy/site/serve')
      await runUntilStopped(
        () => serveSite(folder, listen, member),
        serving => emit(json === true, serving, () => `the site is at ${serving.url}`),
      )
    },
  }),
  values: action({
    description: 'Print the values with which the Helm chart runs a node in Kubernetes. They contain its keys',
    example: '--dir node',
    options: { ...dirOption, secrets: negated('Leave out all files: you create the Secrets yourself') },
    run: async input => (await import('./values/values.ts')).printValues(input),
  }),
  prepare: action({
    description: 'Make a folder with Nexus and Node in it, which runs on a machine without network',
    example: '--platform linux-arm64 --out nexus-for-pi',
    options: {
      out: required('folder', 'New folder'),
      platform: optional(
        'name',
        'Of the other machine: linux-arm64 for a Raspberry Pi, or linux-x64 (default: this one)',
      ),
      indexer: flag('Add graph-node and PostgreSQL, which an indexer needs'),
      opcua: flag('Add the client with which a gateway reads OPC UA servers'),
      ...jsonOption,
    },
    run: prepare,
  }),
})

export const command = (): Command => build('node', node)
