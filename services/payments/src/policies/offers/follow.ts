/** Keeps the book's offers equal to the chain. */

import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { describeCover } from '@nexus/cover/onchain/pools/describe-cover'
import { coverOutcome } from '@nexus/cover/onchain/pools/outcome'
import { coverPoolsOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { coverStatuses, type PoolCover } from '@nexus/cover/onchain/pools/settle'
import { hasOneSigner } from '@nexus/cover/sale/check-signers'
import { type Head, headOf, readChain } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import { follow, LATE_BLOCKS } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import { errorFields } from '@nexus/runtime/service/log'
import { type Hex, stringify } from 'viem'
import { bookNowMs } from '../../store/calendar.ts'
import { sumOf } from '../local-currency/amounts.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { listSoldCovers } from '../premiums/sales.ts'
import { readWorkings, type Workings } from '../sms/workings.ts'
import { toOfferRecord } from './describe.ts'
import { findOffer, listOffers, type OfferRecord, saveOffer } from './records.ts'

type FollowDeps = Pick<SellerDeps, 'store' | 'chain' | 'network' | 'clock' | 'log'> & {
  config: Pick<SellerDeps['config'], 'confirmMs' | 'lateMs'>
}

/** By default a day. It finds what no anchor's state shows, and evidence that could not be fetched. */
const QUIET_TURNS = 192
const MIN_RETRY_MS = 10_000

/** A keeper is about to settle it, or its result is about to become final. */
function isSettling({ outcome, phases, payoutWad, endsAt }: OfferRecord, nowMs: number): boolean {
  const final = phases.flatMap(({ reading }) => (reading?.isFinal ? reading : []))
  if (outcome !== 'open' || (final.length === phases.length && nowMs >= endsAt * 1_000)) return true
  return sumOf(final, 'payoutWad') > payoutWad + BigInt(phases.length)
}

const isUnchanged = (offer: OfferRecord, cover: PoolCover): boolean =>
  offer.outcome === coverOutcome(coverStatuses[cover.status] ?? 'open', cover.payoutWad) &&
  offer.payoutWad === cover.payoutWad &&
  offer.compensationAssets === cover.compensationAssets

/** An earlier release wrote the record, or no store gave the evidence of a reading. */
const isIncomplete = ({ phases }: OfferRecord): boolean =>
  phases.some(({ terms, reading }) => !terms || reading?.lacksIndex)

/** Compensation can come at any time. One query of events finds it for all closed offers. */
async function reopenCompensated({ store, chain, network }: FollowDeps): Promise<void> {
  const first = store.get<{ block: number | null }>('SELECT min(changedBlock) AS block FROM offers WHERE isClosed = 1')
  if (typeof first?.block !== 'number') return
  const query = { ...coverPoolsOf(network.manifest), eventName: 'CoverCompensated', strict: true } as const
  const config = { ...chain.config, confirmations: Math.max(chain.config.confirmations, LATE_BLOCKS) }
  await follow({ ...chain, config }, store, await headOf(chain), {
    name: 'offer-compensations',
    fromBlock: first.block,
    read: (fromBlock, toBlock) => readChain(() => readEvents(chain.client, { ...query, fromBlock, toBlock })),
    forget() {}, // an event only makes us read the offer again
    apply({ args, blockNumber }) {
      const block = Number(blockNumber)
      const sql = 'UPDATE offers SET isClosed = 0, changedBlock = ? WHERE cover = ? AND changedBlock < ?'
      store.run(sql, block, tokenIdText(args.coverId), block)
    },
  })
}

/**
 * A newly sold offer is read at once. One call then watches the results and evidence of all open offers, and one is read again when they change.
 * @param listOnSale offers that are read once even before their first sale
 * @returns one pass. It throws the first failure after the other offers are read
 */
export function createOfferFollower(
  deps: FollowDeps,
  listOnSale = async (): Promise<{ cover: Hex }[]> => [],
): () => Promise<void> {
  const { store, chain, network, clock, config, log } = deps
  const readingsMs = Math.min(Math.ceil(config.lateMs / 4), 45 * config.confirmMs) // by default, both are 7.5 minutes
  const resultsMs = Math.min(3 * config.confirmMs, readingsMs)
  const workings = new Map<Hex, Workings>()
  const doneAtMs = new Map<string, number>()
  const isDue = (work: string, everyMs: number) =>
    Math.abs(clock.nowMs() - (doneAtMs.get(work) ?? Number.NEGATIVE_INFINITY)) >= everyMs

  const isKnown = (cover: Hex) => store.get('SELECT cover FROM offers WHERE cover = ?', cover) !== undefined
  const feedIds = new Map<Hex, Hex[]>()
  /** By offer: the answers to its `evidenceCalls` before it was last read. */
  const readWith = new Map<Hex, string>()
  /** By offer: how often it was read again in vain. */
  const incomplete = new Map(
    listOffers(store)
      .filter(isIncomplete)
      .map(({ cover }) => [cover, 0]),
  )
  let checkedAtMs = Number.NEGATIVE_INFINITY

  /** Their answers change with a new anchor, a dispute, and finality. */
  function evidenceCalls({ cover, phases }: OfferRecord): object[] {
    const registry = { address: network.manifest.registry, abi: evidenceRegistryAbi }
    return [
      ...(feedIds.get(cover) ?? []).map(feedId => ({ ...registry, functionName: 'latestOf', args: [feedId] })),
      ...phases.flatMap(({ reading }) =>
        reading ? { ...registry, functionName: 'stateOf', args: [reading.aepId] } : [],
      ),
    ]
  }

  async function every(work: string, everyMs: number, run: () => Promise<void>): Promise<void> {
    if (!isDue(work, everyMs)) return
    await run()
    doneAtMs.set(work, clock.nowMs())
  }

  async function read(id: Hex): Promise<void> {
    const cover = await describeCover(network, id)
    const known: Workings = workings.get(id) ?? new Map()
    const partReadings = cover.partReadings.map(one => (one && known.has(one.aepId) ? null : one))
    const fresh = await readWorkings(network.manifest, { ...cover, partReadings }, error =>
      log.warn({ cover: id, ...errorFields(error) }, 'evidence cannot be read, so statements lack the measured index'),
    )
    workings.set(id, new Map([...known, ...fresh]))
    const record = toOfferRecord(cover, workings.get(id))
    if (await hasOneSigner(network, cover.parts)) record.hasOneSigner = true
    const { number } = await headOf(chain)
    saveOffer(store, record, bookNowMs(store, clock.nowMs()), Number(number))
    if (isIncomplete(record)) incomplete.set(id, incomplete.get(id) ?? 0)
    else incomplete.delete(id)
    feedIds.set(id, [...new Set(cover.parts.flatMap(part => [part, ...part.fallbacks]).map(({ feedId }) => feedId))])
    doneAtMs.set(id, clock.nowMs())
  }

  /** Completes sold offers, also closed ones. The wait doubles with each try, because evidence can be lost permanently. */
  async function complete(onError: (error: unknown) => void): Promise<void> {
    for (const cover of incomplete.size > 0 ? listSoldCovers(store) : []) {
      const tries = incomplete.get(cover)
      if (tries === undefined || !isDue(cover, Math.max(MIN_RETRY_MS, readingsMs) * 2 ** tries)) continue
      incomplete.set(cover, tries + 1)
      doneAtMs.set(cover, clock.nowMs())
      await read(cover).catch(onError)
    }
  }

  async function check(offer: OfferRecord, cover: PoolCover | undefined, evidence: string, head: Head): Promise<void> {
    const id = offer.cover
    if (!cover || !isUnchanged(offer, cover)) return read(id)
    if (offer.outcome === 'open') {
      if (
        readWith.get(id) === evidence &&
        offer.soldAssets === cover.soldAssets &&
        !isDue(id, QUIET_TURNS * readingsMs)
      )
        return
      await read(id)
      return void readWith.set(id, evidence)
    }
    const final = Number(await permanentBlock(chain, head))
    store.run('UPDATE offers SET isClosed = 1 WHERE cover = ? AND changedBlock <= ?', id, final)
  }

  async function checkOpen(onError: (error: unknown) => void): Promise<void> {
    const open = store
      .all<{ cover: Hex }>(
        'SELECT cover FROM offers WHERE isClosed = 0 AND EXISTS (SELECT 1 FROM sales WHERE sales.cover = offers.cover)',
      )
      .flatMap(({ cover }) => findOffer(store, cover) ?? [])
    const nowMs = bookNowMs(store, clock.nowMs()) // it jumps with a development chain
    const isTime = isDue('open', readingsMs) || nowMs - checkedAtMs >= readingsMs
    // A cover can stay open for weeks after its last reading, so only a fresh reading makes us hurry.
    if (!open.some(offer => isTime || (isSettling(offer, nowMs) && !isDue(offer.cover, 2 * readingsMs)))) return
    const head = await headOf(chain)
    const pools = coverPoolsOf(network.manifest)
    const calls = open.map(offer => [
      { ...pools, functionName: 'coverOf', args: [BigInt(offer.cover)] },
      ...evidenceCalls(offer),
    ])
    const answers = await readMulticall<PoolCover>(chain, head, calls.flat())
    checkedAtMs = nowMs
    doneAtMs.set('open', clock.nowMs())
    for (const [n, offer] of open.entries()) {
      const [cover, ...evidence] = answers.splice(0, calls[n]?.length)
      await check(offer, cover, stringify(evidence), head).catch(onError)
    }
  }

  return async () => {
    const failures: unknown[] = []
    const note = (error: unknown) => void failures.push(error)
    for (const cover of listSoldCovers(store)) if (!isKnown(cover)) await read(cover).catch(note)
    await complete(note)
    await every('compensations', readingsMs, () => reopenCompensated(deps)).catch(note)
    await every('results', resultsMs, () => checkOpen(note)).catch(note)
    await every('catalogue', resultsMs, async () => {
      for (const { cover } of await listOnSale()) if (!isKnown(cover)) await read(cover).catch(note)
    }).catch(note)
    if (failures.length > 0) throw failures[0]
  }
}
