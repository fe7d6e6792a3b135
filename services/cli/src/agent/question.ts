/** What an owner reads before a yes. All of it comes from the chain and the signed mandate; no name that a stranger chose is in it. */

import { type Asset, amountText } from '@nexus/actions/asset'
import { describeOffer, type OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { parseCoverId } from '@nexus/cover/onchain/pools/ids'
import { premiumOf } from '@nexus/cover/onchain/pools/shares'
import { checkSale } from '@nexus/cover/sale/check-sale'
import { type Finding, findingSummary } from '@nexus/cover/sale/findings'
import { findTable } from '@nexus/cover/sheet/feed-words'
import { isKnownPeril } from '@nexus/cover/terms/peril'
import { triggerOf } from '@nexus/cover/terms/trigger'
import { unitOfFeed } from '@nexus/evidence/packs/units'
import type { Mandate } from '@nexus/governance/agents/mandate'
import type { Purchase } from '@nexus/governance/agents/rights'
import { isAgentsPool } from '@nexus/governance/agents/stake'
import { type Address, isAddressEqual } from 'viem'
import { combineText, sellerText } from '../pool/terms-text.ts'
import { partLimitText, priceText, unlistedAssetText, windowText } from '../pool/text.ts'
import type { CommandNetwork } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'

export interface Question {
  asset: Asset
  doesAgentGain: boolean
  findings: Finding[]
  /** Warnings come first. */
  facts: Row[]
}

export async function questionAbout(
  network: CommandNetwork,
  { agent, buy }: Mandate,
  { cover, holder, coverAssets }: Purchase,
): Promise<Question> {
  const offer = await describeOffer(network, parseCoverId(cover))
  const { pool } = offer
  const gains = await gainRows(network, agent.account, offer, holder)
  const isListed = buy.some(line => BigInt(line.cover) === BigInt(cover))
  const premium = premiumOf(coverAssets, BigInt(offer.premiumPpm))
  const { findings } = await checkSale(network, { coverId: offer.coverId, sumInsuredAssets: coverAssets })
  const findingRows = (severity: Finding['severity'], label: string) =>
    findings.filter(one => one.severity === severity).map((one): Row => [label, findingSummary(one)])
  const facts: Row[] = [
    ...gains,
    ...(pool.isAssetListed ? [] : [['WARNING', unlistedAssetText(pool)] as Row]),
    ...findingRows('error', 'WARNING'),
    ['price', `${amountText(premium, pool.asset)}, ${priceText(offer)}`],
    ...triggerRows(offer),
    ['seller', sellerText(pool)],
    ...findingRows('warning', 'note'),
    ['cover', `${offer.coverId}, which your mandate ${isListed ? 'lists' : 'does not list'}`],
  ]
  return { asset: pool.asset, doesAgentGain: gains.length > 0, findings, facts }
}

/** The facts about an entry of `buy`, before the owner signs it. */
export const entryRows = async (
  network: CommandNetwork,
  agent: Address,
  offer: OfferDescription,
  holder: Address,
): Promise<Row[]> => [
  ...(await gainRows(network, agent, offer, holder)),
  ...triggerRows(offer),
  ['seller', sellerText(offer.pool)],
]

async function gainRows(
  network: CommandNetwork,
  agent: Address,
  { pool }: OfferDescription,
  holder: Address,
): Promise<Row[]> {
  const warnings: Row[] = []
  if (await isAgentsPool(network, pool, agent))
    warnings.push(['WARNING', "this is the agent's own pool: it manages it, or earns from your premium"])
  if (isAddressEqual(holder, agent)) warnings.push(['WARNING', 'the holder is the agent itself: it gets the payout'])
  return warnings
}

function triggerRows(offer: OfferDescription): Row[] {
  const { basket, parts } = offer
  if (!basket) return [['trigger', triggerText(parts[0])]]
  return [
    ['trigger', `a basket that ${combineText(basket.combine, parts.length)}`],
    ...parts.map(
      (part, n): Row => [`part ${n + 1}`, `${triggerText(part)}; its limit is ${partLimitText(offer, part)}`],
    ),
  ]
}

/** A feed can name its own model, peril and unit. An unknown model or peril is left out, and so is a unit that could be a word. */
function triggerText(part: PartDescription): string {
  const { untrusted } = part
  // Readings have the feed's decimals, whatever the product says.
  const formula = { ...part.formula, xDecimals: untrusted?.feed.decimals ?? part.formula.xDecimals }
  const peril = untrusted && isKnownPeril(untrusted.peril) ? untrusted.peril : 'an unknown index'
  const unit = untrusted && unitOfFeed(untrusted.feed)
  const short = (text: string | null) => (text && /^\S{1,4}$/.test(text) ? text : null)
  const table = findTable(untrusted?.feed.params ?? {})
  const byTable = table ? `; the index is ${triggerOf(table.formula, short(table.unit))}` : ''
  return `${peril}, ${windowText(part)}: ${triggerOf(formula, short(unit))}${byTable}`
}
