import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type OfferDraft, renderPart } from '@nexus/cover/terms/offer-document'
import { parseTerms } from '@nexus/cover/terms/terms'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { accounts } from './accounts.ts'
import { amount, testToken } from './faucet.ts'
import type { NetworkDeps } from './network.ts'
import type { Pool } from './pools.ts'
import { type Cover, USD } from './scenario.ts'
import { BEFORE_OPERATORS, openShell, type Sent } from './shell.ts'
import { ASSET, termsOf } from './suite.ts'

/** Pays first when the underwriter loses a complaint. */
const COMPLAINT_BOND = 500n * USD

const documentOf = (cover: Cover, asset: Hex): OfferDraft => ({
  version: 1,
  name: cover.name,
  place: { name: cover.place ?? cover.name, coordinates: null },
  source: cover.sourceName,
  combine: 'sum',
  limit: `${cover.coverAssets}`,
  parts: [renderPart(cover.name, parseTerms(termsOf(cover, asset)), null)],
  wording: [`${cover.name}. It pays by this rule: ${cover.trigger}.`],
  backtest: null,
})

/**
 * The underwriter opens a pool with an offer for each cover, with `nexus pool create`.
 * @param startsAt unix seconds: deposits until then, covers from then on
 */
export async function offerCovers(deps: NetworkDeps, covers: readonly Cover[], startsAt: number): Promise<Pool> {
  const { layout } = deps
  const { underwriter, sponsor } = accounts
  const shell = openShell(deps)
  const token = testToken(deps)
  const offers = covers.map(cover => {
    const file = layout.terms(cover.name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, `${JSON.stringify(termsOf(cover, token.address), null, 2)}\n`)
    return {
      terms: path.relative(layout.files(), file),
      premiumPercent: Number((cover.premiumAssets * 10_000n) / cover.coverAssets) / 100,
      cancelFeePercent: 10,
      maxPercent: 50,
      document: documentOf(cover, token.address),
    }
  })
  // Only Seattle's rain has a past to rehearse on, and only after 2012.
  const withoutPast = covers.filter(({ feed, from }) => feed.source.dataset !== 'vega-seattle-weather' || from < '2013')
  const file = shell.write(`pool-${formatUtcSeconds(startsAt).slice(0, 10)}.json`, {
    version: 1,
    asset: ASSET,
    manager: underwriter.address,
    startsAt: formatUtcSeconds(startsAt),
    complaintBond: amount(COMPLAINT_BOND),
    sources: Object.fromEntries(withoutPast.map(({ feed }) => [feed.source.dataset, null])),
    offers,
  })
  await token.mint(underwriter.address, COMPLAINT_BOND)
  const { effects } = await shell.send<Sent<{ poolId: Hex }>>(underwriter, `pool create ${file}`, BEFORE_OPERATORS)
  const poolId = BigInt(effects.poolId)
  return {
    poolId,
    async deposit(layer, depositor, assets) {
      await token.mint(depositor.address, assets)
      await shell.send(depositor, `pool deposit ${effects.poolId}`, { amount: amount(assets), layer })
    },
    async buy(cover, holder, coverAssets = cover.coverAssets) {
      await token.mint(sponsor.address, (cover.premiumAssets * coverAssets) / cover.coverAssets)
      const bought = await shell.send<Sent<{ coverId: Hex }>>(sponsor, `pool buy ${effects.poolId}`, {
        offer: covers.indexOf(cover),
        amount: amount(coverAssets),
        holder,
        ...BEFORE_OPERATORS,
      })
      return BigInt(bought.effects.coverId)
    },
  }
}
