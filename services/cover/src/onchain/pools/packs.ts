/** Finds the evidence packs that the contracts must be shown. ICoverProducts.sol defines their order. */
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import { deadlines, isBeforeDeadline } from '@nexus/runtime/pools/rules'
import { type Address, type ContractFunctionReturnType, type Hex, zeroHash } from 'viem'
import { readingsWithin } from '../evidence.ts'
import { readClock, readHistory } from '../history.ts'
import { type Readable, reading } from '../reading.ts'
import { listWindows, type Period, type WindowedPeriod } from './basket.ts'
import { type CoverParts, type KnownDeployment, readCoverParts } from './parts.ts'
import { coverAt, coverPoolsOf } from './read.ts'
import { highestReading, type Pack, type PoolCover, type ReadAll } from './settle.ts'

/** `Outcome` and `Query` of ICoverProducts.sol. */
export type Outcome = ContractFunctionReturnType<typeof coverProductsAbi, 'view', 'outcomeOf'>
export type Query = Awaited<ReturnType<typeof readQuery>>

/** A pack, with the window that lists it. */
export type WindowPack = Pack & Period

/** Version 2 only. */
export const readQuery = ({ client, manifest }: Readable, coverId: Hex) =>
  reading(() => client.readContract({ ...coverPoolsOf(manifest), functionName: 'queryOf', args: [BigInt(coverId)] }))

/**
 * Reads the history of each period: the packs of its windows, from the earliest. It takes one request for each feed. The contract
 * that is shown a history checks that it is complete.
 */
export async function readWindowPacks(
  { client, manifest }: Readable,
  periods: readonly (WindowedPeriod & { feedId: Hex })[],
): Promise<WindowPack[][]> {
  const feedIds = [...new Set(periods.map(({ feedId }) => feedId))]
  const readListed = (feedId: Hex) =>
    readEvents(client, {
      address: manifest.registry,
      abi: windowRegistryAbi,
      eventName: 'PackListed',
      args: { feedId },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    })
  const byWindow = new Map<string, WindowPack[]>()
  for (const { args } of (await reading(() => Promise.all(feedIds.map(readListed)))).flat()) {
    const { feedId, from, to, aepId, listedAt } = args
    const key = `${feedId} ${from} ${to}`
    byWindow.set(key, [...(byWindow.get(key) ?? []), { aepId, listedAt, from, to }])
  }
  return periods.map(one =>
    listWindows(one).flatMap(({ from, to }) => byWindow.get(`${one.feedId} ${from} ${to}`) ?? []),
  )
}

/** The packs that `outcomeOf` takes: for each part, the history of its product and then of each fallback. Version 2 only. */
export async function readFullHistory(network: Readable, { parts }: Pick<CoverParts, 'parts'>): Promise<Pack[]> {
  const periods = parts.flatMap(part =>
    [part, ...part.fallbacks].map(({ product, windows }) => ({ ...part, feedId: product.feedId, windows })),
  )
  return (await readWindowPacks(network, periods)).flat().map(toPack)
}

const toPack = ({ aepId, listedAt }: Pack): Pack => ({ aepId, listedAt })

/** What all evidence so far makes due. Version 2 only. @throws NexusError `no-such-cover`, `history-incomplete` */
export async function readOutcome(network: Readable, coverId: Hex): Promise<Outcome> {
  const { offer } = await coverAt(network, coverId)
  const [parts, query] = await Promise.all([readCoverParts(network, offer), readQuery(network, coverId)])
  return askOutcome(network, parts.products, query, await readFullHistory(network, parts))
}

/** @throws NexusError `history-incomplete` */
export const askOutcome = (
  { client }: Readable,
  products: Address,
  query: Query,
  fullHistory: readonly Pack[],
): Promise<Outcome> =>
  reading(() =>
    client.readContract({
      address: products,
      abi: coverProductsAbi,
      functionName: 'outcomeOf',
      args: [query, fullHistory],
    }),
  ).catch(explainWrongHistory)

export const incompleteHistoryError = () =>
  tryAgainError(
    'history-incomplete',
    "the chain's events do not list all evidence of the cover: try again, or use another RPC endpoint",
  )

function explainWrongHistory(error: unknown): never {
  throw error instanceof NexusError && error.details['reason'] === 'Covers_WrongHistory'
    ? incompleteHistoryError()
    : error
}

/**
 * The packs that `settle` needs now, in either version. It may still be too early: simulate the call.
 * With `recordsZero`, the first reading of an any-reading cover is shown even if it pays nothing.
 * @throws NexusError `no-such-cover`, `history-incomplete`
 */
export async function findSettlementPacks(
  network: Readable,
  coverId: Hex,
  known: KnownDeployment = {},
  { recordsZero = false } = {},
): Promise<Pack[]> {
  const cover = await coverAt(network, coverId)
  const parts = await readCoverParts(network, cover.offer, known)
  if (parts.isBasket) return readFullHistory(network, parts)
  const [part] = parts.parts
  const { from, to, product } = part
  if (!product.paysAnyReading) return (await readHistory(network, { feedId: product.feedId, from, to })).map(toPack)
  if (parts.version === 1) return findFirstVersionReading(network, cover, parts)

  const [query, clock] = await Promise.all([readQuery(network, coverId), reading(() => readClock(network))])
  if (!isBeforeDeadline(deadlines({ to, reportSeconds: product.reportSeconds }, query), clock))
    return (await readWindowPacks(network, [{ ...part, feedId: product.feedId }])).flat().map(toPack)
  // Before the deadline, the contract takes the one reading that pays most.
  const { payoutWad, readings } = await askOutcome(
    network,
    parts.products,
    query,
    await readFullHistory(network, parts),
  )
  const aepId = readings[0]?.aepId ?? zeroHash
  const isFirstReading = !cover.hasReading && aepId !== zeroHash
  return (recordsZero && isFirstReading) || payoutWad > cover.payoutWad ? [{ aepId, listedAt: 0 }] : []
}

/** In the first version, any window within the period counts, and closing needs no pack. */
async function findFirstVersionReading(network: Readable, cover: PoolCover, { parts, products }: CoverParts) {
  const { client, manifest } = network
  const [{ from, to, product }] = parts
  const { feedId, minEql, acceptsProvisional } = product
  const found = await readingsWithin(network, { feedId, from, to, minEql, readings: 'any' })
  const accepted = found.filter(({ isProvisional }) => acceptsProvisional || !isProvisional).map(({ aepId }) => aepId)
  const readAll: ReadAll = calls => Promise.all(calls.map(call => client.readContract(call)))
  return reading(() => highestReading(readAll, { registry: manifest.registry, products }, cover, accepted))
}
