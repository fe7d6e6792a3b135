import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { inputError, type NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { bytesToHex, type Hex, zeroAddress } from 'viem'
import type { PlannedCall } from '../planned-call.ts'
import { isPublished, planFeedAndFormula } from '../publish.ts'
import { type Readable, reading } from '../reading.ts'
import { readPublishedDocument } from './document.ts'
import { checkMeasurement, combineMeasurements, type Measurement, toOfferedWindow } from './measurement.ts'
import type { ParsedPool } from './pool-file.ts'
import { encodeOpening } from './pool-terms.ts'
import { coverPoolsOf, tokenIdText } from './read.ts'

export interface PoolOpening {
  /** The hash of the pool's terms. */
  poolId: Hex
  /** The same pool was opened before. */
  isOpen: boolean
  /** The error `too-late`, if the pool could take no deposit or an offer would never be on sale. */
  tooLate: NexusError | null
  calls: PlannedCall[]
  offers: { windowStartsAt: number; windowEndsAt: number; measurement: Measurement }[]
}

/**
 * Plans the calls that publish the feeds, formulas, products, baskets and documents that the chain lacks, and open the pool.
 * @throws NexusError `no-cover-pools`, `feed-unknown`
 */
export async function planOpening(network: Readable, pool: ParsedPool): Promise<PoolOpening> {
  const { client, manifest } = network
  const pools = coverPoolsOf(manifest)
  const { functionName, args, poolId: id } = encodeOpening(pool.terms)
  const { asset } = await reading(() => client.readContract({ ...pools, functionName: 'poolOf', args: [id] }))
  const isOpen = asset !== zeroAddress
  const tooLate = isOpen ? null : checkTimes(pool, Number((await reading(() => client.getBlock())).timestamp))
  const calls = await planProducts(network, pool)
  if (!isOpen)
    calls.push({ label: 'open the pool', ...pools, functionName, args, ...(calls.length > 0 && { afterOthers: true }) })
  const measurements = await checkMeasurement(network, {
    poolId: id,
    asset: pool.terms.asset,
    offers: pool.offers.flatMap(({ parts }) => parts.map(part => toOfferedWindow(part, part.document.feed))),
  })
  const offers = pool.offers.map(({ parts }) => ({
    windowStartsAt: Math.min(...parts.map(({ from }) => from)),
    windowEndsAt: Math.max(...parts.map(({ to }) => to)),
    measurement: combineMeasurements(measurements.splice(0, parts.length)),
  }))
  return { poolId: tokenIdText(id), isOpen, tooLate, calls, offers }
}

/** @throws NexusError `too-late` */
export async function requireInTime({ client }: Readable, pool: ParsedPool): Promise<void> {
  const tooLate = checkTimes(pool, Number((await reading(() => client.getBlock())).timestamp))
  if (tooLate) throw tooLate
}

/** The contract also opens a pool that can take no deposit, and offers that are never on sale. */
function checkTimes({ terms: { startsAt, offers } }: ParsedPool, now: number): NexusError | null {
  const [start, today] = [formatUtcSeconds(startsAt), formatUtcSeconds(now)]
  if (startsAt <= now)
    return inputError(
      'too-late',
      `startsAt is ${start}, and the chain's time is already ${today}. Deposits end at startsAt, so the pool could get no capital: choose a later time`,
      { startsAt, now },
    )
  for (const [offer, { from, waitingSeconds }] of offers.entries()) {
    const saleEndsAt = from - waitingSeconds
    if (saleEndsAt > startsAt) continue
    const problem =
      saleEndsAt <= now
        ? `the chain's time is already ${today}: choose a later window`
        : `sales only begin at startsAt, ${start}: choose an earlier startsAt, a later window or a shorter waiting period`
    return inputError(
      'too-late',
      `offer ${offer}: its window starts at ${formatUtcSeconds(from)}, so its sale ends at ${formatUtcSeconds(Math.max(0, saleEndsAt))}, and ${problem}`,
      { offer, saleEndsAt, startsAt, now },
    )
  }
  return null
}

async function planProducts(network: Readable, { version, offers }: ParsedPool): Promise<PlannedCall[]> {
  const { client, manifest } = network
  const address = await reading(() => client.readContract({ ...coverPoolsOf(manifest), functionName: 'products' }))
  const products = { address, abi: coverProductsAbi } as const
  // Offers may share a feed, a formula or a product, which is published once.
  const calls = new Map<string, PlannedCall>()
  const publish = (label: string, functionName: string, args: readonly unknown[]) =>
    calls.set(label, { label, ...products, functionName, args, afterOthers: true })
  for (const { document, product, productId, windows } of offers.flatMap(({ parts }) => parts)) {
    for (const call of await planFeedAndFormula(network, document)) calls.set(call.label, call)
    if (await isPublished(() => client.readContract({ ...products, functionName: 'productOf', args: [productId] })))
      continue
    if (windows) publish(`publish product ${productId}`, 'publishWithWindows', [product, windows])
    else publish(`publish product ${productId}`, 'publish', [product])
  }
  for (const { basket, productId } of offers) {
    if (!basket) continue
    const { parts } = await reading(() =>
      client.readContract({ ...products, functionName: 'basketOf', args: [productId] }),
    )
    if (parts.length === 0) publish(`publish basket ${productId}`, 'publishBasket', [basket])
  }
  const wordings = new Map(offers.flatMap(({ wording }) => (wording ? [[wording.hash, wording.bytes]] : [])))
  for (const [hash, bytes] of wordings)
    if (!(await readPublishedDocument(network, address, hash)))
      publish(`publish wording ${hash}`, 'publishDocument', [bytesToHex(bytes)])
  for (const { publicDocument } of version === 2 ? offers : []) {
    if (!publicDocument || (await readPublishedDocument(network, address, publicDocument.documentHash))) continue
    publish(`publish document ${publicDocument.documentHash}`, 'publishDocument', [bytesToHex(publicDocument.bytes)])
  }
  return [...calls.values()]
}
