/** The checks that an opening and a sale share. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { capsRegistryOf } from '@nexus/chain/generations'
import type { Hex } from 'viem'
import { checkStatements, type Measurement } from '../onchain/pools/measurement.ts'
import type { Product } from '../onchain/pools/product.ts'
import { createFinding, type Finding } from './findings.ts'

const LOWEST_CAP = 1
/** A shorter wait keeps no forecast out, and was probably meant in days. */
const MIN_WAITING_SECONDS = 3_600

export interface OfferCheck {
  /** Whether a quorum of operators will measure it. A cover without evidence pays nothing. */
  measurement: Measurement
  /** What speaks against it. */
  findings: Finding[]
}

interface Part {
  product: Pick<Product, 'feedId' | 'minEql'>
  fallbacks?: readonly Part[]
}

interface Offered {
  /** Names the offer in messages. */
  subject: string
  offer: { waitingSeconds: number; premiumPpm: number }
  parts: readonly Part[]
  /** By the operators' statements alone. */
  stated: Measurement
}

export async function checkOffer(network: Readable, offered: Offered): Promise<OfferCheck> {
  const { subject, stated } = offered
  const findings = checkStatements(subject, stated)
  let measurement = stated
  for (const { feedId, minEql, maxEql } of await findCappedFeeds(network, offered.parts)) {
    const reason = `feed ${feedId} is capped at evidence level ${maxEql}, and the cover pays only from level ${minEql}`
    const remedy = "Choose another feed, or wait until the registry certifies this feed's model for that level"
    // Operators sign nothing above a cap, whatever they have stated.
    const objections = [...measurement.objections, { reason, remedy, operators: [] }]
    measurement = { ...measurement, verdict: 'no', objections }
    const message = `${subject} can get no evidence that counts: ${reason}. ${remedy}`
    findings.push(createFinding('feed-capped', message, { feedId, minEql, maxEql }))
  }
  return { measurement, findings: [...findings, ...checkWaitingPeriod(offered)] }
}

/** The feeds of the parts that can get no evidence of their level, not even through a fallback. */
async function findCappedFeeds({ client, manifest }: Readable, parts: readonly Part[]) {
  const registry = { address: capsRegistryOf(manifest), abi: evidenceRegistryAbi } as const
  async function readBlockingCap({ product: { feedId, minEql } }: Part) {
    if (minEql <= LOWEST_CAP) return null
    const maxEql = await withChainErrors(() =>
      client.readContract({ ...registry, functionName: 'capOf', args: [feedId] }),
    )
    return maxEql < minEql ? { feedId, minEql, maxEql } : null
  }
  const capped = new Map<Hex, { feedId: Hex; minEql: number; maxEql: number }>()
  for (const part of parts) {
    const [cap, ...fallbacks] = await Promise.all([part, ...(part.fallbacks ?? [])].map(readBlockingCap))
    if (cap && !fallbacks.includes(null)) capped.set(cap.feedId, cap)
  }
  return [...capped.values()]
}

function checkWaitingPeriod({ subject, offer }: Offered): Finding[] {
  // A donor's plan is a gift: it has no price that a forecast could make too low.
  if (offer.waitingSeconds >= MIN_WAITING_SECONDS || offer.premiumPpm === 0) return []
  const beyond = offer.waitingSeconds > 0 ? ` beyond ${offer.waitingSeconds} s` : ''
  const message = `${subject} has no waiting period${beyond}, so people can buy it when a forecast already shows the loss, at the cost of the pool's investors. Its seller prevents that with \`waitingSeconds\` in the terms of a new offer`
  return [createFinding('no-waiting-period', message)]
}
