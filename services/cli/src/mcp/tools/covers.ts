import { viewCover } from '@nexus/cover/legacy/cover/read'
import { payoutTransactions } from '@nexus/cover/legacy/payouts'
import { viewPolicy } from '@nexus/cover/legacy/policy/read'
import { readSold, type Sold } from '@nexus/cover/legacy/sales'
import { findSold } from '@nexus/cover/legacy/sold'
import { readingsWithin, stateOf } from '@nexus/cover/onchain/evidence'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { tokenIdText } from '@nexus/cover/onchain/pools/read'
import { readPayingCovers, soldCovers } from '@nexus/cover/onchain/pools/sold'
import { payoutAt } from '@nexus/kit/formula'
import type { Hex } from 'viem'
import { z } from 'zod'
import type { CommandNetwork } from '../../shared/network.ts'
import { parsePolicyId } from '../../shared/suite.ts'
import { generationInput } from '../generation.ts'
import { own } from '../own-words.ts'
import { nextPage, readPage, skipInput } from '../page.ts'
import { tool } from '../tool.ts'
import { amountText, formatUtcSeconds, legacyEvidenceText, ownAsset, percentOf, unscaleDecimal } from '../wording.ts'
import { readFeedAnswer } from './feed.ts'
import { paysAt } from './pays-at.ts'
import { offerAnswer, poolCover } from './pool-cover.ts'

const MAX_LISTED = 25
const MAX_READINGS = 5
const idText = (id: bigint): Hex => `0x${id.toString(16)}`
const periodText = ({ from, to }: { from: number; to: number }) =>
  own`${formatUtcSeconds(from)} to ${formatUtcSeconds(to)}`

export const listCovers = tool({
  name: 'list_covers',
  title: 'List covers',
  description:
    'Lists covers and policies that were sold, the newest first: what each insures against, where (with coordinates and radius), when, its limit, and what it paid in which transaction. Use it to find the ID of a cover or a payout. Use search for what is on sale now.',
  input: z.object({
    generation: generationInput,
    paid: z.boolean().optional().describe('true: only those that paid; false: only those that did not'),
    skip: skipInput('of the newest'),
  }),
  answer: ({ paid, skip }, world) =>
    world.onChain(async network => {
      const paying = await readPayingCovers(network)
      const ofPools = [...(await soldCovers(network))].filter(([id]) => paid === undefined || paying.has(id) === paid)
      const shown = ofPools.slice(skip, skip + MAX_LISTED)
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
      const items = [...shown.map(([id, payments]) => ({ id, payments })), ...found]
      const covers = await readPage(
        items,
        item => ({ id: 'kind' in item ? idText(item.id) : tokenIdText(item.id) }),
        async item =>
          'kind' in item
            ? soldAnswer(network, item, payouts.get(item.id) ?? [])
            : { ...offerAnswer(await describeOffer(network, tokenIdText(item.id))), payoutTransactions: item.payments },
      )
      return { total, covers, ...nextPage(skip + covers.length, total) }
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

async function soldAnswer(network: CommandNetwork, sold: Sold, payoutTransactions: readonly Hex[]) {
  const { id, kind } = sold
  const view = kind === 'policy' ? await viewPolicy(network, id) : await viewCover(network, id)
  const parts = 'parts' in view ? view.parts : [view]
  const [first, ...others] = await Promise.all(parts.map(part => readFeedAnswer(network, part)))
  const asset = ownAsset(network.manifest, sold.asset)
  return {
    id: idText(id),
    kind,
    ...first,
    ...(others.length > 0 && { otherParts: others.length }),
    status: view.status,
    period: periodText(sold),
    limit: amountText(sold.limit, asset),
    paid: amountText(sold.paid, asset),
    ...(sold.pending > 0n && { dueNow: amountText(sold.pending, asset) }),
    payoutTransactions,
  }
}

async function policyAnswer(network: CommandNetwork, id: bigint, index: string | undefined) {
  const policy = await viewPolicy(network, id)
  const { terms, formula } = policy
  const asset = ownAsset(network.manifest, policy.asset)
  const whole = (await readingsWithin(network, terms)).filter(({ isWhole }) => isWhole)
  const readings = whole.slice(0, MAX_READINGS).map(async ({ aepId, value }) => ({
    index: unscaleDecimal(value, formula.xDecimals),
    pays: percentOf(payoutAt(formula, value).payoutWad),
    aepId,
    state: await stateOf(network, aepId),
  }))
  return {
    id: idText(id),
    status: policy.status,
    pool: policy.pool,
    ...(await readFeedAnswer(network, policy)),
    period: periodText(terms),
    readings: await Promise.all(readings),
    limit: amountText(terms.coverAssets, asset),
    premium: amountText(policy.premiumAssets, asset),
    paid: amountText(policy.paidAssets, asset),
    ...paysAt(formula, index),
    payoutTransactions: (await payoutTransactions(network)).get(id) ?? [],
  }
}

async function coverAnswer(network: CommandNetwork, id: bigint, index: string | undefined) {
  const cover = await viewCover(network, id)
  const asset = ownAsset(network.manifest, cover.asset)
  const feeds = await Promise.all(cover.parts.map(part => readFeedAnswer(network, part)))
  return {
    id: idText(id),
    status: cover.status,
    pool: cover.pool,
    premium: amountText(cover.premiumAssets, asset),
    paid: amountText(cover.paidAssets, asset),
    dueNow: amountText(cover.dueAssets, asset),
    canStillPay: amountText(cover.leftAssets, asset),
    parts: cover.parts.map((part, n) => ({
      ...feeds[n],
      period: periodText(part.terms),
      limit: amountText(part.terms.coverAssets, asset),
      evidence: legacyEvidenceText(part, asset, cover.now),
      packs: part.packs.map(({ aepId, state }) => ({ aepId, state })),
      ...paysAt(part.formula, index),
    })),
    payoutTransactions: (await payoutTransactions(network)).get(id) ?? [],
  }
}
