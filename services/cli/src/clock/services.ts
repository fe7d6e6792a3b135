/** Finds the services that `nexus clock --wait` waits for. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { gateway } from '@nexus/edge-bridge/role'
import { tryAgainError } from '@nexus/kit/errors'
import { runLayout } from '@nexus/practice/local/layout'
import { connectService, type Service } from '@nexus/practice/world/time/services'
import { localUrl } from '@nexus/runtime/http/listen-address'
import { type NodeConfig, readNodeConfig } from '@nexus/runtime/node/config'
import { addressOf } from '@nexus/runtime/node/service'
import { systemClock } from '@nexus/runtime/service/clock'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { roles, servicesOf } from '../node/roles.ts'
import { lastRun } from '../shared/last-run.ts'

/** A node that was started a moment ago does not listen yet. It gets this share of the timeout. */
const START_SHARE = 0.25
const RETRY_MS = 500
const WORKERS: readonly unknown[] = [roles.observatory, roles.keeper, roles.payments]
/** Alone, they bring no work: they check what observatories have anchored. */
const CHECKERS: readonly unknown[] = [roles.relayer]

export interface Found {
  services: Service[]
  /** The address of the web app, if the node serves it. */
  site?: string | undefined
}

const noNode = (cause: string) =>
  tryAgainError('no-node', `${cause}. Time has not moved. To jump without any service, leave out --wait`)

function connect(name: string, configFile: string | undefined): Service {
  const { url, tls } = addressOf(configFile, false)
  if (!url) throw noNode(`${configFile} names no port for ${name}: set "listen.port"`)
  return connectService(name, url, tls)
}

async function requireAnswer(service: Service, timeoutMs: number, cause: string): Promise<void> {
  const endMs = performance.now() + START_SHARE * timeoutMs
  while (!(await service.ask(false, timeoutMs))) {
    if (performance.now() >= endMs) throw noNode(cause)
    await systemClock.sleep(RETRY_MS)
  }
}

/** Also the services without an agenda, such as the desk, should answer when the command ends. One that never does holds up no clock. */
async function awaitStart(node: Service, timeoutMs: number): Promise<void> {
  const endMs = performance.now() + timeoutMs
  while (performance.now() < endMs && (await node.ask(false, timeoutMs))?.pending.length)
    await systemClock.sleep(RETRY_MS)
}

function findSite({ roles: { site = [] } }: NodeConfig): string | undefined {
  const listen = site.includes('--listen') ? site[site.indexOf('--listen') + 1] : undefined
  return listen && `http://${listen.replace('0.0.0.0', '127.0.0.1')}`
}

/** A gateway is no service of the node. Unless the user names it, it counts only if it runs. */
export async function findGateway(named: string | undefined, timeoutMs: number): Promise<Service[]> {
  const dir = named ?? 'station'
  const file = path.join(dir, gateway.file)
  if (named === undefined) {
    const { url, tls } = addressOf(file, false)
    const service = url && connectService('the gateway', url, tls)
    return service && (await service.ask(true, timeoutMs)) ? [service] : []
  }
  if (!existsSync(file)) throw noNode(`found no ${file}: give --gateway the folder of \`nexus station run\``)
  const service = connect('the gateway', file)
  await requireAnswer(service, timeoutMs, `no gateway runs in ${dir}: start it with \`nexus station run --dir ${dir}\``)
  return [service]
}

async function findOfNode(dir: string, timeoutMs: number): Promise<Found> {
  const config = readNodeConfig(dir)
  const url = localUrl(config)
  // The request also makes the node restart the services that an apply has just changed.
  const cause = `no node runs at ${url}: start it with \`nexus node run --dir ${dir}\``
  if (url && Object.keys(config.endpoints).length > 0) {
    const node = connectService('the node', url)
    await requireAnswer(node, timeoutMs, cause)
    await awaitStart(node, timeoutMs)
  }
  const all = servicesOf(dir, config)
  const workers = all.filter(({ role }) => WORKERS.includes(role))
  if (workers.length === 0) throw noNode(`the node in ${dir} has no observatory, keeper or payment bridge`)
  const asked = [...workers, ...all.filter(({ role }) => CHECKERS.includes(role))]
  return { services: asked.map(({ name, configFile }) => connect(name, configFile)), site: findSite(config) }
}

/** @param named the folder of a node, or of a run of `nexus up` @throws NexusError `no-node` */
export async function findServices(named: string | undefined, timeoutMs: number): Promise<Found> {
  const given = named && path.basename(named) === NODE_FILE ? path.dirname(named) : named
  const dir = given ?? 'node'
  if (existsSync(path.join(dir, NODE_FILE))) return findOfNode(dir, timeoutMs)
  const run = given ? runLayout(given) : lastRun
  if (!existsSync(run.keeper.config))
    throw noNode(`found no node in ${path.resolve(dir)}: work in your network's folder, or give --node FOLDER`)
  const keeper = connect('keeper', run.keeper.config)
  await requireAnswer(
    keeper,
    timeoutMs,
    `the services of ${run.root} do not run: start them with \`nexus up --resume\``,
  )
  return { services: [connect('observatory', run.observatory.config), keeper] }
}
