import { createObservatory } from '@nexus/evidence/observatory/create'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { namedSources } from '@nexus/evidence/packs/named-sources'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { isLoopback, isPractice } from '../addresses.ts'
import { findEndpointCopies, removeEndpoints, withoutEndpoints } from '../endpoints.ts'
import { names } from '../folder.ts'
import { describeWholeNode } from '../generations/node.ts'
import { badNetwork } from '../network-file.ts'
import { applyOverlay, listDifferences, readPath, type Settings } from '../overlay.ts'
import { listUnserved, readWrittenSources } from '../rails.ts'
import { configName, type Service } from '../service.ts'
import { describeNode } from '../services.ts'
import { type Change, type Item, planSettings, type Step, warning } from '../step.ts'
import { needsNode } from '../systems.ts'
import type { World } from '../world.ts'

export const RESTART = 'restart the node after this apply, so that it reads its new settings'

export const planServices: Step = async world =>
  world.hasNode ? describeNode(world).services.flatMap(service => planService(world, service)) : []

export const planNode: Step = async world => {
  if (!needsNode(world.file)) return warnWithoutNode(world)
  if (!world.hasNode) return []
  const { file, folder, own, partners } = world
  const { services, node } = describeWholeNode(world)
  if (file.run !== 'helm') requireFreePorts(world, services)
  const items: Item[] = planSettings(folder, `${names.node}/${NODE_FILE}`, node, 0o600)
  if (needsRestart(world, node)) items.push(warning(RESTART))
  if (file.run === 'helm' && own.some(({ store }) => !store))
    items.push(
      warning(
        `operators without a "store" publish to the chart's shared volume: serve their folders there below ${file.site.url}/stores/`,
      ),
    )
  items.push(...listUnknownServers(world).map(warning))
  items.push(...listUnserved(file, world.fileName).map(warning))
  items.push(...listLosses(world).map(warning))
  if (partners.some(({ card }) => !isLoopback(card.url)))
    for (const { name, url } of own.filter(one => isLoopback(one.url)))
      items.push(warning(`partners cannot reach ${name} at ${url}: give it a public "url"`))
  return items
}

function warnWithoutNode({ file, folder }: World): Item[] {
  const { site, alerts, heartbeat, backup } = file
  const texts = Object.entries({ 'site.listen': site.listen, alerts, heartbeat, backup })
    .filter(([, value]) => value)
    .map(([field]) => `no node runs, so "${field}" has no effect: remove it, or add "keeper": {}`)
  if (folder.has(names.node, NODE_FILE))
    texts.push(`the file no longer asks for a node: stop it, and keep ${names.node}/, whose keys still hold gas`)
  return texts.map(warning)
}

export const planEndpoints: Step = async ({ folder, file }) => {
  const copies = folder.has(names.node, NODE_FILE) ? findEndpointCopies(folder.at(names.node), file.chain.id) : []
  const text = `remove the endpoints from ${copies.length} services' files: ${NODE_FILE} has them`
  return copies.length > 0 ? [{ kind: 'change', text, run: () => removeEndpoints(copies) }] : []
}

/** A running node follows its roles, and restarts the services whose revisions change. It reads the rest of its file once. */
function needsRestart({ folder, file }: World, overlay: Settings): boolean {
  const name = `${names.node}/${NODE_FILE}`
  const followed = file.run === 'node' ? /^(roles|revisions)\./ : /^roles\./ // a container may need new mounts and ports
  const owned = folder.lock.owned[name]
  if (!owned || !folder.has(name)) return false
  const present = readSettings(folder.at(name))
  // The endpoints of a mirror's chain are part of the keeper's revision.
  const isOfMirror = (path: string) =>
    file.run === 'node' && /^endpoints\./.test(path) && path !== `endpoints.${file.chain.id}`
  const changed = listDifferences(present, applyOverlay(present, owned, overlay))
  return changed.some(path => !followed.test(path) && !isOfMirror(path))
}

function planService({ folder, manifest, deps }: World, service: Service): Change[] {
  const { name, operator, settings } = service
  const changes = planSettings(folder, `${names.node}/${configName(service)}`, withoutEndpoints(settings), 0o640)
  if (!operator || folder.has(names.node, name)) return changes
  const create = () =>
    createObservatory({
      folder: folder.at(names.node, name),
      rpcUrls: deps.rpcUrls,
      manifest,
      port: 0, // the next change sets it
      relayerConfig: folder.at(names.node, configName({ name: operator, role: 'relayer' })),
      operators: [],
      sources: {},
    })
  return [{ kind: 'change', text: `add an observatory to ${operator}`, run: create }, ...changes]
}

function requireFreePorts({ file, fileName }: World, services: readonly Service[]): void {
  const listeners = [
    { name: 'the status page', port: file.port },
    { name: 'the site', port: file.site.listen?.port },
    ...services.map(({ name, settings }) => ({ name, port: readPath(settings, ['listen', 'port']) })),
  ]
  for (const [port, all] of Map.groupBy(listeners, one => one.port))
    if (port && all.length > 1)
      throw badNetwork(
        fileName,
        `${all.map(({ name }) => name).join(' and ')} would share port ${port}: choose another. An operator that leaves keeps its port until its committee has ended`,
      )
}

/** What would go with the node's disk. A network for practice has nothing to lose. */
function listLosses({ file, own, partners }: World): string[] {
  if (isPractice(file) || (file.token === 'test token' && isLoopback(file.site.url))) return []
  const losses: string[] = []
  if (file.payments?.premiums && !file.trustee && file.run !== 'helm')
    losses.push('only you have the book, so no successor could pay your buyers: add "trustee" (docs/how-to/backup.md)')
  if (partners.length === 0 && own.length > 0 && !own.some(({ store }) => store))
    losses.push(
      `packs and lists that are newer than the last backup are on one disk. Without them, a payout cannot be verified${file.payments ? ', nor a group paid' : ''}: give an operator a "store" in S3 (docs/how-to/backup.md)`,
    )
  return losses
}

/** A mirror under a misspelt name is never asked. The admin does not choose the names of a rail's tables. */
function listUnknownServers({ file, fileName }: World): string[] {
  const sources = file.rails?.length ? readWrittenSources(fileName) : file.sources
  const known = namedSources(loadCatalogue()).map(({ id }) => id)
  return Object.entries(sources)
    .filter(([name, { kind }]) => ['http', 'grid'].includes(kind) && !known.includes(name.replace(/-at-.*/, '')))
    .map(
      ([name]) => `sources.${name} counts as your own dataset. If it is a mirror, name it one of: ${known.join(', ')}`,
    )
}
