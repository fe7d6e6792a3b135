/** Writes what services need. They follow the file that the members have adopted, never one that is only proposed. */

import { readFeatures } from '@nexus/actions/rail-features'
import { coverIdOf } from '@nexus/cover/onchain/pools/read'
import { compileNotice, compilePlan, compileWarning } from '@nexus/cover/playbooks/compile'
import { listPlaybooks, type Playbooks, playbooksSchema } from '@nexus/cover/playbooks/schema'
import { findSignal } from '@nexus/cover/playbooks/signal'
import { listSignalSources } from '@nexus/cover/playbooks/sources'
import { hasForecast } from '@nexus/cover/playbooks/stages'
import { type DeviceConfig, deviceSchema } from '@nexus/edge-bridge/config'
import { readSite } from '@nexus/evidence/stations/register/site'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { listVotedPools, motionKey, readPublishedFile } from '@nexus/governance/rail/file/proposals'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { isObject, readPath } from '../../apply/overlay.ts'
import type { RailRequest } from '../../apply/rails.ts'
import { planFile } from '../../engine/files.ts'
import { toJson } from '../../engine/folder.ts'
import { wait, warning } from '../../engine/items.ts'
import { readPoolSources, requestSources } from '../services/sources.ts'
import { LOCAL_FILE, planStation } from '../services/station.ts'
import { fact, type RailItem, type RailStep, shownPath } from '../step.ts'
import type { RailWorld } from '../world.ts'
import { readPublished } from './feeds.ts'

const REQUEST_FILE = 'rail.services.json'

export const planServices: RailStep = async world => {
  const { adopted } = world
  if (!adopted || !readFeatures(adopted.json).hasProgramme)
    return listPlaybooks(world.book, 'warning').length > 0
      ? [fact('warnings are set up once the members have adopted the file')]
      : []
  const book = playbooksSchema.safeParse(inOrderOf(world.book, adopted.json)).data
  if (!book) return [warning(`the services stay as they are: the adopted file ${adopted.hash} cannot be read`)]
  return [
    ...(await planRequest(world, book)),
    ...planPlanFiles(world, book),
    ...planNotices(world, book),
    ...listMessageSteps(world, book),
    ...(await planWarnings(world, book)),
  ]
}

/** The published file has its keys sorted, but a message's first language is its default. */
function inOrderOf(local: unknown, published: unknown): unknown {
  if (!isObject(local) || !isObject(published)) return published
  const keys = Object.keys({ ...local, ...published }).filter(key => Object.hasOwn(published, key))
  return Object.fromEntries(keys.map(key => [key, inOrderOf(local[key], published[key])]))
}

/** The pools of a cover that the members have agreed to, in all years. */
function listSeasons({ proposals }: RailWorld, name: string) {
  const prefix = `${motionKey('pool', name)}:`
  return proposals
    .filter(({ state }) => state === 'executed')
    .flatMap(({ motions }) => motions)
    .flatMap(({ key, poolId }) =>
      poolId && key.startsWith(prefix) ? { year: Number.parseInt(key.slice(prefix.length), 10), poolId } : [],
    )
}

/** The seller goes on serving the pools of a cover that the file has since removed or renamed. */
async function listOrphanedOffers({ proposals, pools, network, once }: RailWorld) {
  const voted = listVotedPools(proposals.filter(({ state }) => state === 'executed'))
  const sold = voted
    .filter(({ name }) => !pools.some(pool => pool.name === name))
    .map(async ({ name, poolId, fileHash }) => {
      const json = fileHash && (await once(`published ${fileHash}`, () => readPublishedFile(network, fileHash)))
      return readPath(json, ['pools', name, 'seller']) ? [{ poolId }] : []
    })
  return (await Promise.all(sold)).flat()
}

async function planRequest(world: RailWorld, book: Playbooks): Promise<RailItem[]> {
  const { folder, network, pools, round } = world
  const ofPools = await readPoolSources(world)
  const { gauges, tables, addresses } = requestSources(listSignalSources(book), ofPools)
  const sold = pools
    .filter(({ kind, settings }) => kind === 'cover' && settings.seller)
    .flatMap(({ name }) => listSeasons(world, name))
  const feeds = (await readPublished(world, book)).map(({ period, dueAfterDays, feed }) => ({
    period,
    dueAfterDays,
    feed,
  }))
  const request: RailRequest = {
    version: 1,
    chainId: network.manifest.chainId,
    gauges,
    tables,
    ...(Object.keys(addresses).length > 0 && { addresses }),
    offers: [...new Set([...sold, ...(await listOrphanedOffers(world))].map(({ poolId }) => poolId))].map(pool => ({
      pool,
    })),
    registers: round?.register ? [round.register] : [],
    ...(feeds.length > 0 && { feeds }),
  }
  if (pools.length + ofPools.length + feeds.length === 0 && !round && !folder.has(REQUEST_FILE)) return []
  const text = `write ${REQUEST_FILE}; send it to the network's admin, who lists it under "rails" in the network file and applies that`
  return planFile(folder, REQUEST_FILE, toJson(request)).map(change => ({ ...change, text }))
}

/** For `nexus plan check` and `payees`. They lie beside the rail's file, because they name its tables. */
const planPlanFiles = ({ folder, file }: RailWorld, book: Playbooks): RailItem[] =>
  listPlaybooks(book, 'plan')
    .filter(([name]) => hasForecast(book, name))
    .flatMap(([name]) =>
      planFile(folder, `${name}.plan.json`, toJson(compilePlan(book, name, { railName: file.name }))),
    )

/** The receiver reads no chain, so a command that waits tells it when the last stage pays. */
const listMessageSteps = (world: RailWorld, book: Playbooks): RailItem[] =>
  listPlaybooks(book, 'plan').flatMap(([name, { message }]) => {
    const pool = world.pools.find(one => one.name === name)
    if (!message || !pool?.poolId || !pool.opened || world.now >= pool.seasonEndsAt) return []
    const coverId = coverIdOf(pool.poolId, pool.opened.terms.offers.length - 1)
    return fact(
      `${name} sends its message only if "warnings" in ${LOCAL_FILE} names it, and this runs: nexus station order ${name} --cover ${coverId} --wait --signer ${shownPath(world, 'station')} --gateway URL`,
    )
  })

/** The first offer has the trigger that no project moves. */
function planNotices(world: RailWorld, book: Playbooks): RailItem[] {
  const { folder, file, network } = world
  return listPlaybooks(book, 'notice').flatMap(([name, { cover }]) =>
    listSeasons(world, cover)
      .slice(-1)
      .flatMap(({ year, poolId }) => {
        const context = { railName: file.name, chainId: network.manifest.chainId, coverId: coverIdOf(poolId, 0) }
        return planFile(folder, `notices/${name}-${year}.json`, toJson(compileNotice(book, name, context)))
      }),
  )
}

/** A mistake in the local file holds up no vote, and leaves the receiver as it is. */
async function planWarnings(world: RailWorld, book: Playbooks): Promise<RailItem[]> {
  try {
    const devices = await readLoggers(world, book)
    return planStation({ folder: world.folder, shownFolder: shownPath(world, '.'), book, devices })
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode === ExitCode.tryAgain) throw error
    return [wait(`the warnings are not set up as the file says: ${error.message}`)]
  }
}

async function readLoggers({ network, once }: RailWorld, book: Playbooks): Promise<DeviceConfig[]> {
  const devices = new Map<string, DeviceConfig>()
  for (const [playbook, { signal }] of listPlaybooks(book, 'warning'))
    for (const [name, site] of Object.entries(findSignal(book, signal).gauges ?? {})) {
      const { gauges, metric = 'level' } = compileWarning(book, playbook)
      if (!Object.hasOwn(gauges, name)) continue
      const { logger, latitude, longitude } = await once(`logger ${site}`, () =>
        readSite(network, site, METRICS[metric].code),
      )
      if (!logger) continue
      const { device: id, key, signedBy } = logger
      if ((devices.get(name)?.id ?? id) !== id)
        throw inputError('bad-config', `two gauges are named "${name}": rename one`)
      devices.set(name, deviceSchema.parse({ name, id, key, signedBy, place: [latitude, longitude] }))
    }
  return [...devices.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
}
