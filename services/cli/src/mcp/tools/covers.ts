import { viewCover } from '@nexus/cover/legacy/cover/read'
import { payoutTransactions } from '@nexus/cover/legacy/payouts'
import { viewPolicy } from '@nexus/cover/legacy/policy/read'
import { readSold } from '@nexus/cover/legacy/sales'
import { findSold } from '@nexus/cover/legacy/sold'
import { amountText } from '@nexus/cover/onchain/asset'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { readPayingCovers, soldCovers } from '@nexus/cover/onchain/pools/sold'
import { formatUtcSeconds } from '@nexus/kit/time'
import { z } from 'zod'
import { evidenceText } from '../../legacy/cover/text.ts'
import type { Network } from '../../shared/network.ts'
import { parsePolicyId } from '../../shared/suite.ts'
import { tool } from '../tool.ts'
import { paysAt } from './pays-at.ts'
import { offerAnswer, poolCover, untrustedName } from './pool-cover.ts'

const MAX_LISTED = 25
const idText = (id: bigint) => `0x${id.toString(16)}`

export const listCovers = tool({
  name: 'list_covers',
  title: 'List covers',
  description:
    'Lists covers and policies that were sold, the newest first: what each insures against, where, when, its limit, and what it paid in which transaction. Use it to find the ID of a cover or a payout. What is on sale now is in show_pools.',
  input: z.object({
    paid: z.boolean().optional().describe('true: only those that paid; false: only those that did not'),
    skip: z.int().min(0).default(0).describe('Skip this many of the newest'),
  }),
  answer: ({ paid, skip }, world) =>
    world.onChain(async network => {
      const paying = await readPayingCovers(network)
      const ofPools = [...(await soldCovers(network))].filter(([id]) => paid === undefined || paying.has(id) === paid)
      const shown = ofPools.slice(skip, skip + MAX_LISTED)
      const newest = await Promise.all(
        shown.map(async ([id, payments]) => ({
          ...offerAnswer(await describeOffer(network, tokenIdText(id))),
          payoutTransactions: payments,
        })),
      )
      const payouts = await payoutTransactions(network)
      let total = ofPools.length
      const found = await readSold(network, undefined, sales => {
        const all = sales
          .filter(({ args }) => paid === undefined || payouts.has(args.policyId) === paid)
          .sort((a, b) => Number(b.blockNumber - a.blockNumber))
        total += all.length
        const from = Math.max(0, skip - ofPools.length)
        return all.slice(from, from + MAX_LISTED - shown.length)
      })
      const earlier = found.map(({ id, kind, peril, place, status, from, to, asset, ...money }) => ({
        id: idText(id),
        kind,
        peril,
        place: untrustedName(place),
        status,
        period: `${formatUtcSeconds(from)} to ${formatUtcSeconds(to)}`,
        limit: amountText(money.limit, asset),
        paid: amountText(money.paid, asset),
        ...(money.pending > 0n ? { dueNow: amountText(money.pending, asset) } : {}),
        payoutTransactions: payouts.get(id) ?? [],
      }))
      const covers = [...newest, ...earlier]
      const next = skip + covers.length
      return { total, covers, ...(next < total ? { next: `call again with skip ${next}` } : {}) }
    }),
})

export const showCover = tool({
  name: 'show_cover',
  title: 'Show a cover',
  description:
    'Says what one cover or policy insures, what it pays at which index, what its evidence says now, and what it paid. With "index", also calculates what each part would pay at that value.',
  input: z.object({
    id: z.string().describe('ID of the cover, from list_covers or show_pools'),
    index: z.string().optional().describe('A value of the index in its own unit, such as "6.4"'),
  }),
  answer: ({ id, index }, world) =>
    world.onChain(async network => {
      const sold = await findSold(network, parsePolicyId(id))
      if (sold?.kind === 'policy') return policyAnswer(network, parsePolicyId(id), index)
      if (sold) return coverAnswer(network, parsePolicyId(id), index)
      return poolCover(network, parsePolicyId(id), { index })
    }),
})

async function policyAnswer(network: Network, id: bigint, index: string | undefined) {
  const { terms, formula, asset, ...policy } = await viewPolicy(network, id)
  return {
    id: idText(id),
    status: policy.status,
    pool: policy.pool,
    period: `${formatUtcSeconds(terms.from)} to ${formatUtcSeconds(terms.to)}`,
    limit: amountText(terms.coverAssets, asset),
    premium: amountText(policy.premiumAssets, asset),
    paid: amountText(policy.paidAssets, asset),
    ...paysAt(formula, index),
    payoutTransactions: (await payoutTransactions(network)).get(id) ?? [],
  }
}

async function coverAnswer(network: Network, id: bigint, index: string | undefined) {
  const { asset, ...cover } = await viewCover(network, id)
  return {
    id: idText(id),
    status: cover.status,
    pool: cover.pool,
    premium: amountText(cover.premiumAssets, asset),
    paid: amountText(cover.paidAssets, asset),
    dueNow: amountText(cover.dueAssets, asset),
    canStillPay: amountText(cover.leftAssets, asset),
    parts: cover.parts.map(part => ({
      period: `${formatUtcSeconds(part.terms.from)} to ${formatUtcSeconds(part.terms.to)}`,
      limit: amountText(part.terms.coverAssets, asset),
      evidence: evidenceText(part, asset, cover.now),
      packs: part.packs.map(({ aepId, state }) => ({ aepId, state })),
      ...paysAt(part.formula, index),
    })),
    payoutTransactions: (await payoutTransactions(network)).get(id) ?? [],
  }
}
