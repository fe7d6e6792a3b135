/** The contract of a network's feed. It is the same at home and on a mirror, apart from the registry that it reads. */
import { maxEqlOf } from '@nexus/evidence/aep/eql'
import { windowLimitsOf } from '@nexus/evidence/scope/feeds/window-limits'
import { maxAgeSeconds, type RepeatRequest } from '@nexus/evidence/scope/repeats'
import { feedSpecBytes } from '@nexus/kit/feed'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { type Address, toHex } from 'viem'
import type { NetworkFile } from '../schema.ts'

export function locateAggregator({ rules }: NetworkFile, registry: Address, request: RepeatRequest) {
  const { name, feed, licence, period } = request
  const specification = toHex(feedSpecBytes(feed))
  const maxAge = maxAgeSeconds(request, rules.challengeWindow)
  const level = maxEqlOf(feed, licence)
  const artifact = ownArtifact('FeedAggregator')
  const { minWindowSeconds, maxWindowSeconds } = windowLimitsOf(period)
  const args = [registry, specification, minWindowSeconds, maxWindowSeconds, maxAge, level, false, name]
  return { ...placed(artifact, args), artifact, args, specification, maxAge, level }
}
