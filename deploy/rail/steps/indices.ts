/** A cover on other rails' evidence needs the schema of their consent, and then the vote of each. */
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { listAbsentMembers } from '@nexus/cover/sale/index-consent'
import { consentSchemaId, registerConsentCall } from '@nexus/evidence/indices/consent'
import { findOwnPin } from '@nexus/evidence/indices/own-pin'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import { listRails } from '@nexus/governance/rail/list'
import { formatUtcSeconds } from '@nexus/kit/time'
import { isAddressEqual } from 'viem'
import { wait } from '../../engine/items.ts'
import { requireEas } from '../index-members.ts'
import type { RailPool } from '../pools.ts'
import { fact, type RailItem, type RailStep, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

export const planIndices: RailStep = async world => {
  const pools = world.pools.filter(({ study }) => study?.design.written.indexPin)
  if (pools.length === 0) return []
  const { registry, isRegistered } = await requireEas(world.network, consentSchemaId)
  const text = "register the schema of the members' consent with EAS"
  const call = { label: text, ...registerConsentCall(registry) }
  const registration: RailItem[] = isRegistered ? [] : [{ kind: 'change', text, run: clerk => send(clerk, [call]) }]
  return [...registration, ...(await Promise.all(pools.map(pool => listConsents(world, pool)))).flat()]
}

async function listConsents({ network, now }: RailWorld, { name, opened, salesEndAt }: RailPool): Promise<RailItem[]> {
  if (!opened || now >= salesEndAt) return []
  const covers = await Promise.all(opened.terms.offers.map(offer => readCoverParts(network, offer)))
  const parts = covers.flatMap(cover => cover.parts)
  const [readFeed, rails] = [cachedFeedReader(network), await listRails(network)]
  const items: RailItem[] = []
  for (const [feedId, own] of Map.groupBy(parts, ({ product }) => product.feedId)) {
    const feed = await readFeed(feedId)
    const pin = feed && findOwnPin(network, feed)
    if (!feed || !pin) continue
    items.push(fact(`${name} pays on the index ${feedId}, which waits ${pin.gapDays} days for a silent member`))
    for (const member of await listAbsentMembers(network, feed, pin, Math.max(...own.map(({ from }) => from)))) {
      const id = rails.find(({ timelock }) => isAddressEqual(timelock, member.rail))?.id ?? member.rail
      items.push(
        wait(
          `${name}: nothing is sold until rail ${id} has joined, and the sales end on ${formatUtcSeconds(salesEndAt)}: nexus rail join-index ${feedId} --rail ${id} --description REASON`,
        ),
      )
    }
  }
  return items
}
