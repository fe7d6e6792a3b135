/** The chart's values for one service of a node. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { firstDatabase } from '@nexus/evidence/relayer/operator/first-database'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChannelsConfig } from '@nexus/runtime/alerts/config'
import { isInside } from '@nexus/runtime/backup/named-files'
import { markerOf } from '@nexus/runtime/backup/restored'
import type { Role } from '@nexus/runtime/node/role'
import { readConfig } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { wordsFor } from '../roles.ts'
import { type Address, containerPort, redirectUrls, resourceName } from './addresses.ts'
import { createPodFiles, hasContent, type PodFiles } from './files.ts'

const listenSchema = z.looseObject({ port: z.int().min(1, 'a fixed port') })

/** The settings that differ in a cluster. The service checks the others itself. */
const settingsSchema = z.looseObject({
  listen: listenSchema.optional(),
  mqtt: z.looseObject({ listen: listenSchema.optional() }).optional(),
  ports: z.looseObject({ graphql: z.int() }).optional(),
  chain: z.looseObject({ chainId: z.int(), registry: z.string().optional() }).optional(),
  relayerConfig: z.string().optional(),
  publish: z.looseObject({ folder: z.string().optional() }).optional(),
  databaseFile: z.string().optional(),
  replica: z.looseObject({ count: z.int().optional() }).optional(),
})
export type ServiceSettings = z.infer<typeof settingsSchema>

/** With the node's endpoints. @throws NexusError `bad-config` */
export const readServiceSettings = (file: string): ServiceSettings => readConfig(file, settingsSchema)

export interface Service {
  name: string
  roleName: string
  role: Role
  words: readonly string[]
  configFile: string
  settings: ServiceSettings
}

export interface Node {
  folder: string
  services: readonly Service[]
  alerts: ChannelsConfig | undefined
  nowSeconds: number
}

/** deploy/operate/chart/values.schema.json explains the fields. */
export interface ServiceValues {
  role: string
  args: string[]
  ports: Record<string, number>
  files?: Record<string, string>
  existingSecret?: string
  secretEnv?: string[]
  shared?: string[]
  replica?: string
  needsPostgres?: true
  firstStart?: { until: number; file: string }
}

/** Kubernetes takes 1 MiB in a Secret. */
const MAX_SECRET_BYTES = 1_000_000
const ROLES_WITH_ALERTS = ['relayer', 'observatory', 'keeper', 'gas-payer', 'gateway']
const ROLES_WITH_LEDGER = ['payments', 'payment-member']

const addressOf = ({ name, settings }: Service): Address[] =>
  settings.listen ? [{ host: resourceName(name), port: settings.listen.port }] : []

/** @returns also the originals of its shared files, and what its owner must know */
export function valuesOfService(service: Service, node: Node) {
  const { name, roleName, role, configFile } = service
  const settings = structuredClone(service.settings)
  const folder = path.dirname(configFile)
  const databaseFile = path.resolve(folder, settings.databaseFile ?? '')
  const files = createPodFiles(configFile)
  const values: ServiceValues = {
    role: roleName,
    args: wordsFor(role, `config/${path.basename(configFile)}`),
    ports: movePorts(settings),
  }
  const notes: string[] = []

  if (ROLES_WITH_LEDGER.includes(roleName)) {
    if (settings.databaseFile && existsSync(databaseFile))
      throw inputError(
        'which-database',
        `${name} has its payments in ${databaseFile}, and an empty database could pay people twice. In Kubernetes it uses PostgreSQL: move the file away once nothing in it is open`,
        { databaseFile },
      )
    if (settings['databaseUrl'] === undefined) values.needsPostgres = true
    // With it, a restored service checks its database before it pays or signs.
    if (existsSync(markerOf(configFile))) files.addFile(markerOf(configFile), name)
  }
  // Its default place, beside the key, is read-only in a pod.
  if (roleName === 'payments') settings['journal'] ??= 'journal'
  // No node is there to pass the alarms on.
  if (node.alerts && ROLES_WITH_ALERTS.includes(roleName)) settings['alerts'] ??= structuredClone(node.alerts)
  if (roleName === 'indexer') settings['dataDir'] = '../data/indexer'

  const { relayerConfig } = settings
  delete settings.relayerConfig
  files.move(settings, role.files ?? {}, folder)
  if (relayerConfig) settings.relayerConfig = addRelayerConfig(path.resolve(folder, relayerConfig), node, files)
  for (const setting of redirectUrls(settings, node.services.flatMap(addressOf)))
    notes.push(`${setting} is an address of this machine, which a pod cannot reach`)
  files.addSettings(configFile, settings)
  addOptions(service, node, files, values)

  const first = roleName === 'relayer' ? firstDatabase(databaseFile, node.nowSeconds) : undefined
  if (first) {
    files.config.set('first.db', first.bytes)
    values.firstStart = { until: first.until, file: path.basename(settings.databaseFile ?? '') }
    notes.push(`install it before ${formatUtcSeconds(first.until)}. Later, it starts as a restored relayer does`)
  } else {
    if (roleName === 'relayer') notes.push('with an empty volume, it starts as a restored relayer does')
    for (const [to, from] of files.data)
      if (hasContent(from)) notes.push(`${from} is not copied. Its place in the pod is /nexus/data/${to}`)
  }

  requireSmall(name, files)
  values.files = Object.fromEntries([...files.config].map(([file, bytes]) => [file, bytes.toString('base64')]))
  if (files.shared.size > 0) values.shared = [...files.shared.keys()]
  return { values, shared: [...files.shared.values()], notes }
}

/** Gives the settings the ports of the container. @returns the ports of the Kubernetes Service, by name */
function movePorts(settings: ServiceSettings): Record<string, number> {
  const ports: Record<string, number> = {}
  delete settings['probes'] // the chart gives all services the same port for them
  if (settings.listen) {
    const { port } = settings.listen
    if (settings.ports) ports['graphql'] = settings.ports.graphql
    else ports[settings['tls'] ? 'https' : 'http'] = port
    settings.listen = { port: containerPort(port) }
  }
  if (settings.mqtt?.listen) {
    ports['mqtt'] = settings.mqtt.listen.port
    settings.mqtt.listen = { host: '0.0.0.0', port: containerPort(settings.mqtt.listen.port) }
  }
  return ports
}

/** An observatory gets the relayer's address, peers, sources, public store and certificate, but never its signing keys. @returns the file's name */
function addRelayerConfig(file: string, node: Node, files: PodFiles): string {
  const relayer = node.services.find(({ configFile }) => configFile === file)
  const [listen] = relayer ? addressOf(relayer) : []
  if (!relayer || !listen)
    throw inputError(
      'no-such-service',
      `an observatory uses the relayer of ${file}, which is not in this node: run \`nexus node add relayer --config ${file}\``,
      { file },
    )
  const { tls, peers, sources, scope, packsDir, network, chain, publish } = structuredClone(relayer.settings)
  // A store inside the relayer's folder moves to its own volume, which no other pod can write.
  const folder = path.dirname(file)
  const isOwnVolume = publish?.folder !== undefined && isInside(folder, path.resolve(folder, publish.folder))
  const used = { tls, peers, sources, scope, packsDir, network, ...(!isOwnVolume && { publish }) }
  files.move(used, relayer.role.files ?? {}, path.dirname(file))
  redirectUrls(used, node.services.flatMap(addressOf))
  const unused = {
    operator: { keystoreFile: 'unused', passphraseFile: 'unused', pqKeyFile: 'unused' },
    chain: { chainId: chain?.chainId, registry: chain?.registry, rpcUrls: ['http://unused.invalid'] },
    storeDir: 'unused',
    databaseFile: 'unused',
  }
  return files.addSettings(file, { listen, ...used, ...unused })
}

/** The further options of the service's command. The URL of an endpoint can hold a key, so it is no argument. */
function addOptions({ name, role, words }: Service, node: Node, files: PodFiles, values: ServiceValues): void {
  const given = words.slice(role.command.length).flatMap(word => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word)
  while (given.length > 0) {
    const word = given.shift() ?? ''
    if (word === '--config' || word === '--dir') given.shift()
    else if (word === '--manifest') {
      const file = files.addFile(path.resolve(node.folder, given.shift() ?? ''), `--manifest of ${name}`)
      values.args.push(word, `config/${file}`)
    } else if (word === '--rpc') {
      files.config.set('NEXUS_RPC', Buffer.from(given.shift() ?? ''))
      values.secretEnv = ['NEXUS_RPC']
    } else if (word === '--replica') values.replica = given.shift() ?? ''
    else values.args.push(word)
  }
}

function requireSmall(name: string, { config }: PodFiles): void {
  const sizes = [...config].map(([file, { length }]) => ({ file, length })).sort((a, b) => b.length - a.length)
  if (sizes.reduce((sum, { length }) => sum + length, 0) > MAX_SECRET_BYTES)
    throw inputError(
      'too-large',
      `the files of ${name} do not fit into a Secret of 1 MB; the largest is ${sizes[0]?.file}. A list that lies outside the service's folder goes on the shared volume`,
      { name },
    )
}
