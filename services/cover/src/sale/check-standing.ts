/** A recall stops sales, and takes no payout away. So all that the component registry holds against a cover is checked before its sale. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { isRecalled } from '@nexus/evidence/recall/code'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { FeedReader } from '../onchain/pools/describe-parts.ts'
import { canBeCapped, isCappedByStanding, levelNeeded } from '../recall/cap-risk.ts'
import { type CoverNeed, listNeeds, type NeedingPart } from '../recall/needs.ts'
import { type FeedStanding, readFeedStanding, type Standing } from '../recall/standing.ts'
import { createFinding, type Finding } from './findings.ts'

const NO_CAP = 4

/** Finds the recalls, the caps and the weak certificates of the feeds on which a cover rests. */
export async function checkStanding(
  network: Readable,
  { subject, parts, readFeed }: { subject: string; parts: readonly NeedingPart[]; readFeed: FeedReader },
): Promise<Finding[]> {
  const needs = await listNeeds(parts, readFeed)
  const [isCappable, capped, read] = await Promise.all([
    isCappedByStanding(network),
    findCappedFeeds(network, parts, needs),
    Promise.all(needs.map(async need => ({ need, standing: await readFeedStanding(network, need.feedId, need.feed) }))),
  ])
  const recalls = read.flatMap(({ standing }) => checkRecall(subject, standing))
  if (recalls.length > 0) return eachOnce(recalls)
  const caps = capped.map(({ feedId, minEql, maxEql, level }) => {
    const message = `${subject} can get no evidence that counts: feed ${feedId} is capped at evidence level ${maxEql}, and the cover needs packs of level ${level}. Choose another feed, or ask the seats to lift the cap`
    return createFinding('feed-capped', message, { feedId, minEql, maxEql })
  })
  const certificates = read.flatMap(({ need, standing }) => {
    const model = standing.code.find(({ role }) => role === 'model')?.standing
    const ofLevel = standing.code.flatMap(({ role, standing: one }) =>
      one ? checkLevel(subject, role, one, need) : [],
    )
    return model && isCappable && canBeCapped(model, need) ? [describeCapRisk(subject, model, need)] : ofLevel
  })
  return eachOnce([...caps, ...certificates])
}

const eachOnce = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map(one => [one.message, one])).values(),
]

function checkRecall(subject: string, { feedId, code, isStopped }: FeedStanding): Finding[] {
  if (isStopped) {
    const message = `${subject} cannot be sold: the evidence of its feed ${feedId} is stopped, until those who govern the network resume it. Choose a cover on another feed`
    return [createFinding('recalled', message, { feedId })]
  }
  return code.flatMap(({ role, standing }) => {
    if (!standing || !isRecalled(standing.status)) return []
    const { componentId, status } = standing
    const message = `${subject} cannot be sold: its ${role} is ${status} in the component registry, as ${componentId}. Choose a cover that runs another ${role} or another version, or wait until the recall ends`
    return createFinding('recalled', message, { componentId, status })
  })
}

/** A certificate in force states the highest level that a cover may ask for. One that has ended states nothing. */
function checkLevel(subject: string, role: string, standing: Standing, { minEql }: CoverNeed): Finding[] {
  const { componentId, status, eql } = standing
  if (status !== 'certified' || minEql <= eql) return []
  const message = `${subject} pays only on evidence of level ${minEql}, and its ${role} ${componentId} is certified for level ${eql}. Ask the seats for a higher certificate, or offer the cover at level ${eql}`
  return [createFinding('weak-certificate', message, { componentId, eql, minEql })]
}

function describeCapRisk(subject: string, { componentId, eql, expiresAt }: Standing, need: CoverNeed): Finding {
  const [level, dueAt] = [levelNeeded(need), formatUtcSeconds(need.dueAt)]
  const message = `${subject} needs packs of level ${level} until ${dueAt}, and the certificate of its model ${componentId} is for level ${eql} until ${formatUtcSeconds(expiresAt)}. On this network, anyone could then cap its feed, and the cover would be refunded instead of paid. Ask the seats to certify the model for level ${level} until after ${dueAt}`
  return createFinding('weak-certificate', message, { componentId, eql, expiresAt, minEql: level, dueAt: need.dueAt })
}

/** Finds the feeds whose present cap leaves a part without evidence, also through its fallbacks, or an index without a member. */
async function findCappedFeeds({ client, manifest }: Readable, parts: readonly NeedingPart[], needs: CoverNeed[]) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const found = await Promise.all(
    needs.map(async need => {
      const { feedId, minEql } = need
      const level = levelNeeded(need)
      const read = () => client.readContract({ ...registry, functionName: 'capOf', args: [feedId] })
      const maxEql = level > 1 ? await withChainErrors(read) : NO_CAP
      return maxEql < level ? [{ feedId, minEql, maxEql, level }] : []
    }),
  )
  const capped = found.flat()
  const isCapped = (feedId: Hex) => capped.some(one => one.feedId === feedId)
  const feedsOf = (part: NeedingPart) => [part, ...(part.fallbacks ?? [])].map(({ product }) => product.feedId)
  const standsIn = (feedId: Hex) => {
    const own = parts.map(feedsOf).filter(feeds => feeds.includes(feedId))
    return own.length > 0 && own.every(feeds => !feeds.every(isCapped))
  }
  return capped.filter(({ feedId }) => !standsIn(feedId))
}
