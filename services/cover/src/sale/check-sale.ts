import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import type { Hex } from 'viem'
import { findPackSuspension } from '../marketplace/sale.ts'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import { checkCoverMeasurement, type Measurement } from '../onchain/pools/measurement.ts'
import { type PartProduct, readCoverParts } from '../onchain/pools/parts.ts'
import { assetOfPool, coverAt, formulaOf, poolIdOf, readOpening } from '../onchain/pools/read.ts'
import { readCoverStanding } from '../recall/standing.ts'
import { checkBonds } from './check-bonds.ts'
import { findIndexStop } from './check-index.ts'
import { checkOffer, type OfferCheck } from './check-offer.ts'
import { checkPayoutRule } from './check-payout.ts'
import { checkSigners } from './check-signers.ts'
import { createFinding, type Finding, RULES } from './findings.ts'

export interface WantedSale {
  coverId: Hex
  /** Null checks only what holds for every sum. */
  sumInsuredAssets: bigint | null
}

/**
 * Finds what speaks against a sale that the contract would allow.
 * @param readMeasurement for a service that caches what operators have stated
 * @throws NexusError `no-such-cover`, and retryable ones of the chain
 */
export async function checkSale(
  network: Readable,
  { coverId, sumInsuredAssets }: WantedSale,
  readMeasurement = checkCoverMeasurement,
): Promise<OfferCheck> {
  const { offer } = await coverAt(network, coverId)
  const asset = await assetOfPool(network, poolIdOf(coverId))
  const readFeed = cachedFeedReader(network)
  const [{ parts, combine }, stated, packFindings, bondFindings] = await Promise.all([
    readCoverParts(network, offer),
    readMeasurement(network, coverId, asset.address),
    checkPacks(network, coverId, readFeed),
    sumInsuredAssets === null ? [] : checkBonds(network, asset, BigInt(coverId), sumInsuredAssets),
  ])
  const subject = `cover ${coverId}`
  const { measurement, findings } = await checkOffer(network, { subject, offer, parts, readFeed, stated })
  const readCurve = async ({ product }: PartProduct) => ({ formula: await formulaOf(network, product) })
  const curves = await Promise.all(parts.map(part => Promise.all([part, ...part.fallbacks].map(readCurve))))
  findings.push(...checkPayoutRule(subject, combine, curves))
  const products = parts.flatMap(part => [part, ...part.fallbacks])
  const feeds = await Promise.all(products.map(({ product }) => readFeed(product.feedId)))
  findings.push(...(await checkSigners(network, subject, feeds)))
  const readNow = async () => Number((await withChainErrors(() => network.client.getBlock())).timestamp)
  const stop = await findIndexStop(network, { parts }, readFeed, readNow)
  if (stop)
    packFindings.push(
      createFinding(stop.code, `${subject} is not on sale: ${RULES[stop.code].summary}. ${stop.remedy}`, { coverId }),
    )
  return { measurement, findings: [...packFindings, ...bondFindings, ...checkStores(subject, measurement, findings)] }
}

/** Operators whose store is down may have stated that they do not measure the cover. So the sale waits. */
function checkStores(subject: string, measurement: Measurement, findings: Finding[]): Finding[] {
  if (measurement.verdict !== 'unknown' || !measurement.failedStores) return findings
  const message = `${subject}: ${RULES['measurement-unchecked'].summary}, because ${measurement.failedStores.join(', ')} gave no answer. Try again later`
  const unchecked = createFinding('measurement-unchecked', message, { measurement })
  return findings.map(one => (one.code === 'measurement-unknown' ? unchecked : one))
}

export async function checkPacks(
  network: Readable,
  coverId: Hex,
  readFeed: FeedReader = cachedFeedReader(network),
): Promise<Finding[]> {
  const covered = await readCoverParts(network, (await coverAt(network, coverId)).offer)
  const feeds = await readCoverStanding(network, covered, readFeed)
  if (!feeds.some(({ pack }) => pack)) return []
  const code = findPackSuspension(feeds, (await readOpening(network, poolIdOf(coverId))).terms.shares)
  if (code === null) return []
  const message = `cover ${coverId} is not on sale: ${RULES[code].summary}. Choose another offer`
  return [createFinding(code, message, { coverId })]
}
