/** Each mirror of the file has its contracts on both chains, its record in the manifest, and the keeper's limits and funds. */
import path from 'node:path'
import { withChainErrors } from '@nexus/actions/reading'
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { generationOf, listGenerations, withEarlier } from '@nexus/chain/generations'
import { type MirrorRecord, readManifest, writeManifest } from '@nexus/chain/manifest'
import { listMirrors, type NamedMirror } from '@nexus/chain/mirrors'
import { allowForOwnRelayer, type BridgeQuote } from '@nexus/evidence/mirror/bridge'
import { inputError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { mined } from '@nexus/runtime/chain/create2'
import { formatNative } from '@nexus/runtime/chain/profiles'
import { parseEther } from 'viem'
import type { DeployedNetwork } from '../../network/network.ts'
import { etherText, FEE_MARGIN } from '../../network/requirements.ts'
import { NOBODY } from '../deliver.ts'
import { names } from '../folder.ts'
import { countGenerations } from '../generations/file.ts'
import { openSecondChain } from '../mirrors/endpoints.ts'
import { listFixedFields } from '../mirrors/entries.ts'
import {
  checkFeeLimit,
  findLockedFee,
  type PricedMirror,
  planFeeFunds,
  planFeeLimits,
  quoteEntry,
} from '../mirrors/fees.ts'
import { deployContracts, locateContracts, type MirrorContracts } from '../mirrors/pair.ts'
import { canRetract, requireFitChains, requireRoute } from '../mirrors/requirements.ts'
import type { MirrorEntry } from '../mirrors/schema.ts'
import { estimateCost, openWiring } from '../mirrors/sending.ts'
import { isOutage } from '../mirrors/witnesses.ts'
import { badNetwork } from '../network-file.ts'
import { listDifferences } from '../overlay.ts'
import { priceServiceGas } from '../service-gas.ts'
import { type Admin, type Change, type Item, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'

type Client = DeployedNetwork['client']

const OUTBOX_GAS = 2_500_000n
/** For the mirror and its gateway. */
const MIRROR_GAS = 3_000_000n
const FEED_GAS = 2_500_000n
const TRANSFER_GAS = 100_000n

export const planMirrors: Step = async world => {
  const { file, manifest, witnesses = [] } = world
  // A retired generation measures no feed.
  const entries = file.generations?.[generationOf(manifest)]?.retired ? {} : (file.mirrors ?? {})
  const items: Item[] = []
  const funded = new Set<number>()
  const priced: PricedMirror[] = []
  const renamed = new Set<string>()
  for (const [name, entry] of Object.entries(entries)) {
    const record = Object.entries(manifest.mirrors ?? {}).find(([one]) => one === name)?.[1]
    const bridge = record && (await quoteEntry(world, entry))
    if (record && bridge) {
      items.push(...planRecorded(world, name, entry, record))
      if (bridge.kind !== 'unserved')
        priced.push({ name, entry, feeWei: bridge.feeWei, isPrepaid: bridge.kind === 'prepaid' })
    } else if (!(await canRetract(world))) {
      if (generationOf(manifest) < countGenerations(file)) continue // the next generation gets it
      throw badNetwork(
        world.fileName,
        `mirrors.${name}: this network's registry does not void false evidence, so a mirror could retract nothing. Upgrade the contracts first (docs/how-to/brake.md)`,
      )
    }
    async function planOnChain(): Promise<Item[]> {
      const second = await openSecondChain(world, name, entry)
      if (record && !(await second.getCode({ address: record.mirror })))
        return [warning(`chain ${entry.chain.id} has no mirror at ${record.mirror}: check mirrors.${name}.chain`)]
      const own = record && bridge ? await warnOfRoute(world, second, { ...record, name }, bridge) : []
      if (!record) {
        await requireFitChains(world, second, name, entry)
        const { kind, feeWei } = await requireRoute(world, second, name, entry)
        const mirror = { name, entry, feeWei, isPrepaid: kind === 'prepaid' }
        priced.push(mirror)
        const contracts = await locateContracts(world, entry)
        const former = listMirrors(manifest).find(one => one.mirror === contracts?.mirror.address)
        if (former) renamed.add(former.name)
        own.push(...(former ? [planRenaming(world, former, mirror)] : await planNew(world, second, mirror, contracts)))
      }
      // Mirrors on one chain share the keeper's account.
      if (funded.has(entry.chain.id)) return own
      funded.add(entry.chain.id)
      return [...own, ...(await planGas(world, second, Object.values(entries), record !== undefined))]
    }
    // An urgent apply, such as one that replaces a key, must not depend on the second chain.
    const planned = await withChainErrors(planOnChain).catch((error: unknown) => {
      if (!isOutage(error)) throw error
      return [wait(`mirrors.${name}: ${error.message}. Apply again when chain ${entry.chain.id} answers`)]
    })
    items.push(...planned)
  }
  for (const one of priced) items.push(...checkFeeLimit(world, one), ...planFeeLimits(world, one))
  items.push(...(await planFeeFunds(world, priced)))
  for (const mirror of listMirrors(manifest))
    if (!Object.hasOwn(entries, mirror.name) && !renamed.has(mirror.name)) items.push(planEnd(world, mirror))
  for (const [mirror, all] of Map.groupBy(witnesses, one => one.mirror))
    items.push(
      wait(
        `the node keeps ${all.map(({ name }) => name).join(', ')} until the mirror ${mirror} has accepted the hand-over to the new committee, which follows its first pack. Apply again then`,
      ),
    )
  return items
}

/** A route that has ended stops no apply, which may be urgent. */
async function warnOfRoute(
  world: World,
  second: Client,
  { name, mirror }: Pick<NamedMirror, 'name' | 'mirror'>,
  quote: BridgeQuote,
): Promise<Item[]> {
  if (quote.kind !== 'unserved') return []
  const accepted = await second.readContract({ address: mirror, abi: evidenceMirrorAbi, functionName: 'count' })
  const bridge = allowForOwnRelayer(quote, {
    ownRelayer: world.file.mirrors?.[name]?.ownRelayer,
    hasDelivered: accepted > 0,
    wasPrepaid: findLockedFee(world, name) !== undefined,
  })
  return bridge.kind === 'unserved' ? [warning(`the mirror ${name} gets no values, because ${bridge.cause}`)] : []
}

/** It reads the manifest anew, because the step may have recorded another mirror since the world was read. */
function saveRecord({ fileName, manifest }: World, name: string, record: MirrorRecord): void {
  const file = path.join(path.dirname(fileName), names.manifest)
  const present = readManifest(file)
  const all = listGenerations(present).map(one =>
    one.registry === manifest.registry ? { ...one, mirrors: { ...one.mirrors, [name]: record } } : one,
  )
  writeManifest(file, withEarlier(all.at(-1) ?? present, all.slice(0, -1)))
}

/** Plans for an entry whose contracts the manifest has under another name. An interrupted run leaves the former name to `planEnd`. */
const planRenaming = (world: World, { name: former, ...record }: NamedMirror, { name, entry }: PricedMirror): Item => ({
  kind: 'change',
  text: `rename the mirror ${former} to ${name}. Its contracts stay, and go on answering`,
  async run() {
    saveRecord(world, name, { ...record, publicRpc: entry.chain.publicRpc })
    saveRecord(world, former, { ...record, ended: true })
  },
})

async function planNew(
  world: World,
  second: Client,
  { name, entry, feeWei, isPrepaid }: PricedMirror,
  contracts: MirrorContracts | undefined,
): Promise<Item[]> {
  const { id, publicRpc } = entry.chain
  const feeds = contracts?.feeds.map(feed => `${feed.name} at ${feed.address}`) ?? entry.feeds
  const text = `deploy the mirror ${name} on chain ${id}, with its outbox on chain ${world.file.chain.id}, a gateway, and the feed${feeds.length > 1 ? 's' : ''} ${feeds.join(', ')}`
  const change: Change = {
    kind: 'change',
    text: contracts ? text : `${text}, once its feeds are deployed and a committee is in force that is not closed`,
    gas: OUTBOX_GAS,
    secondChain: await estimateCost(world, second, MIRROR_GAS + FEED_GAS * BigInt(feeds.length), 0n),
    ...(!contracts && { isForecast: true }),
    async run(admin) {
      if (!contracts) throw new Error(`the mirror ${name} has no feeds or no committee yet`)
      saveRecord(world, name, { ...(await deployContracts(world, admin, second, contracts)), publicRpc })
    },
  }
  const module = entry.securityModule ? `, and its security module ${entry.securityModule}` : ''
  const limits = `the feeds and mailboxes of the mirror ${name}${module}. No cover can be opened on it, because Hyperlane or a quorum of operators can silence it`
  const items: Item[] = [change, { kind: 'permanent', text: limits }]
  if (!isPrepaid)
    items.push({
      kind: 'permanent',
      text: `the mailbox of the mirror ${name} sells no gas for chain ${id}, so only a relayer that you or its owner run delivers. It asks ${formatNative(feeWei, world.file.chain.id)} for a message`,
    })
  return items
}

/** @throws NexusError `cannot-change` */
function planRecorded(world: World, name: string, entry: MirrorEntry, { ended, ...record }: MirrorRecord): Item[] {
  const { file, fileName, folder } = world
  const wanted = listFixedFields(file, entry)
  const fixed = { ...record, feeds: Object.keys(record.feeds).sort() }
  // A feed that was removed and added again can have its name, and another ID.
  const isOtherFeed = Object.entries(record.feeds).some(([feed, { feedId }]) => {
    const locked = folder.lock.feeds?.[feed]
    return locked && feedIdOf(locked.request.feed) !== feedId
  })
  const changed = listDifferences(wanted, fixed).filter(field => field in wanted)
  if (isOtherFeed && !changed.includes('feeds')) changed.push('feeds')
  if (changed.length > 0)
    throw inputError(
      'cannot-change',
      `${fileName}: mirrors.${name}: ${changed.join(', ').replace('chainId', 'chain.id')} cannot change, because contracts may read this mirror at ${record.mirror}. Put the entry back as ${names.manifest} has it, and add a new mirror under another name`,
      { changed },
    )
  const { publicRpc } = entry.chain
  if (!ended && `${publicRpc}` === `${record.publicRpc}`) return []
  const text = ended ? `serve the mirror ${name} again` : `publish the endpoints of the mirror ${name}`
  return [{ kind: 'change', text, run: async () => saveRecord(world, name, { ...record, publicRpc }) }]
}

const planEnd = (world: World, { name, ...record }: NamedMirror): Item => ({
  kind: 'change',
  text: `stop serving the mirror ${name}: it gets no more values and no retractions, and its feeds stop answering when their last value is too old`,
  run: async () => saveRecord(world, name, { ...record, ended: true }),
})

/** @param isOptional a key without money on that chain then only gets a reminder, so that it can still apply everything else */
async function planGas(world: World, second: Client, entries: MirrorEntry[], isOptional: boolean): Promise<Item[]> {
  const { keeper, hasNode, payer } = world
  const { id } = second.chain
  if (!keeper && !hasNode) return []
  let gasWei = 0n
  for (const { chain, gas } of entries)
    if (chain.id === id) gasWei += gas === undefined ? await priceServiceGas(second) : parseEther(gas)
  async function readLack(): Promise<bigint> {
    const heldWei = keeper ? await second.getBalance({ address: keeper }) : 0n
    return heldWei * 2n < gasWei ? gasWei - heldWei : 0n
  }
  const wei = await readLack()
  if (wei === 0n) return []
  const text = `send ${names.keeper} ${etherText(wei, id)} for gas on chain ${id}`
  const secondChain = await estimateCost(world, second, TRANSFER_GAS, wei)
  if (isOptional && payer !== NOBODY && secondChain.heldWei < wei + secondChain.feesWei * FEE_MARGIN)
    return [
      wait(`${payer} has too little on chain ${id} to ${text}: fund it and apply again, or pay ${keeper} yourself`),
    ]
  async function run(admin: Admin) {
    if (!keeper) throw new Error(`${names.keeper} has no key yet`)
    const wiring = await openWiring(world, admin, second)
    const value = await readLack()
    if (value === 0n) return
    const label = `fund ${names.keeper} on chain ${id}`
    admin.say(`${label}: ${(await mined(wiring, label, { to: keeper, data: '0x', value })).transactionHash}`)
  }
  return [{ kind: 'change', text, gas: 0n, secondChain, run }]
}
