/** The checks that an opening and a sale share. */

import type { Readable } from '@nexus/actions/reading'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import { checkStatements, type Measurement } from '../onchain/pools/measurement.ts'
import type { NeedingPart } from '../recall/needs.ts'
import { checkStanding } from './check-standing.ts'
import { createFinding, type Finding } from './findings.ts'

/** A shorter wait keeps no forecast out, and was probably meant in days. */
const MIN_WAITING_SECONDS = 3_600

export interface OfferCheck {
  /** Whether a quorum of operators will measure it. A cover without evidence pays nothing. */
  measurement: Measurement
  /** What speaks against it. */
  findings: Finding[]
}

interface Offered {
  /** Names the offer in messages. */
  subject: string
  offer: { waitingSeconds: number; premiumPpm: number }
  parts: readonly NeedingPart[]
  readFeed: FeedReader
  /** By the operators' statements alone. */
  stated: Measurement
}

export async function checkOffer(network: Readable, offered: Offered): Promise<OfferCheck> {
  const { subject, stated } = offered
  const ofStanding = await checkStanding(network, offered)
  // Operators sign nothing above a cap, whatever they have stated.
  const capped = ofStanding.filter(({ code }) => code === 'feed-capped')
  const objections = capped.map(({ details }) => ({
    reason: `feed ${details['feedId']} is capped at evidence level ${details['maxEql']}`,
    remedy: 'Choose another feed, or ask the seats to lift the cap',
    operators: [],
  }))
  const measurement: Measurement =
    capped.length > 0 ? { ...stated, verdict: 'no', objections: [...stated.objections, ...objections] } : stated
  return { measurement, findings: [...ofStanding, ...checkStatements(subject, stated), ...checkWaitingPeriod(offered)] }
}

function checkWaitingPeriod({ subject, offer }: Offered): Finding[] {
  // A donor's plan is a gift: it has no price that a forecast could make too low.
  if (offer.waitingSeconds >= MIN_WAITING_SECONDS || offer.premiumPpm === 0) return []
  const beyond = offer.waitingSeconds > 0 ? ` beyond ${offer.waitingSeconds} s` : ''
  const message = `${subject} has no waiting period${beyond}, so people can buy it when a forecast already shows the loss, at the cost of the pool's investors. Its seller prevents that with \`waitingSeconds\` in the terms of a new offer`
  return [createFinding('no-waiting-period', message)]
}
