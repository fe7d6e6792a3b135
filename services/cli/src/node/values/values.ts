import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { desk } from '@nexus/payments/desk/role'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { roles, servicesOf } from '../roles.ts'
import { resourceName } from './addresses.ts'
import { addShared } from './files.ts'
import { readServiceSettings, type Service, type ServiceValues, valuesOfService } from './service.ts'

/** Prints the values of the Helm chart for a node. Notes go to stderr, so that stdout can be piped into helm. */
export function printValues({ dir, secrets }: { dir: string; secrets: boolean }): void {
  if (secrets && process.stdout.isTTY)
    throw inputError('usage', 'the values contain keys: pipe them into `helm … --values -`, or add --no-secrets')
  const values = createValues({ dir, secrets }, text => process.stderr.write(`${text}\n`))
  process.stdout.write(`${JSON.stringify(values, null, 2)}\n`)
}

/** @param say told what the node's owner must know */
export function createValues({ dir, secrets }: { dir: string; secrets: boolean }, say: (text: string) => void) {
  const config = readNodeConfig(dir)
  const listed = servicesOf(dir, config)
  const sites = listed.filter(({ words }) => words[0] === 'node' && words[1] === 'site')
  for (const { name } of sites) say(`${name}: the chart does not serve it. Publish its folder with a web server`)
  const desks = listed.filter(({ role }) => role === desk)
  for (const { name } of desks) say(`${name}: the chart does not run it. See docs/how-to/desk.md`)
  const services = listed.filter(one => !sites.includes(one) && !desks.includes(one)).map(readService)
  const node = { folder: dir, services, alerts: config.alerts, nowSeconds: Math.floor(Date.now() / 1_000) }
  const all: Record<string, ServiceValues> = {}
  const sharedFiles = new Map<string, string>()
  for (const service of services) {
    const { values, shared, notes } = valuesOfService(service, node)
    for (const file of shared) addShared(sharedFiles, file)
    for (const note of notes) say(`${service.name}: ${note}`)
    const replica = values.replica ?? shardOf(service, services)
    if (replica) values.replica = replica
    if (!secrets) {
      delete values.files
      values.existingSecret = resourceName(service.name)
    }
    all[service.name] = values
  }
  for (const [name, file] of sharedFiles) say(`sharedVolume: keep ${name} up to date there, in place of ${file}`)
  return { services: all }
}

function readService({ name, words, role, configFile }: ReturnType<typeof servicesOf>[number]): Service {
  const [roleName] = Object.entries(roles).find(([, one]) => one === role) ?? []
  if (!role || !roleName)
    throw inputError('no-such-service', `the chart cannot run "${name}": it knows ${Object.keys(roles).join(', ')}`)
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name))
    throw inputError(
      'bad-name',
      `Kubernetes does not take the name "${name}": rename it in node.json, with lower-case letters, digits and hyphens`,
      { name },
    )
  return {
    name,
    words,
    role,
    roleName,
    configFile: path.resolve(configFile),
    settings: readServiceSettings(configFile),
  }
}

/** The keepers of one network share its work, unless their owner has given any of them a shard. */
function shardOf(service: Service, services: readonly Service[]): string | undefined {
  const networkOf = ({ settings: { chain } }: Service) => `${chain?.chainId} ${chain?.registry?.toLowerCase()}`
  const hasShard = ({ settings, words }: Service) =>
    settings.replica?.count !== undefined || words.some(word => word.startsWith('--replica'))
  const keepers = services.filter(one => one.roleName === 'keeper' && networkOf(one) === networkOf(service))
  if (keepers.length < 2 || !keepers.includes(service) || keepers.some(hasShard)) return undefined
  return `${keepers.indexOf(service)}/${keepers.length}`
}
