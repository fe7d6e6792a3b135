import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { listSignedDatasets } from '@nexus/evidence/packs/feed-sources'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { accounts } from './accounts.ts'
import { amount, testToken } from './faucet.ts'
import type { NetworkDeps } from './network.ts'
import type { Pool } from './pools.ts'
import { type Cover, USD } from './scenario.ts'
import { openShell, type Sent } from './shell.ts'
import { ASSET, termsOf } from './suite.ts'

/** Pays first when the underwriter loses a complaint. */
const COMPLAINT_BOND = 500n * USD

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
    }
  })
  // The story's gauges are put up after the pool has opened.
  const gauges = covers.filter(({ feed }) => listSignedDatasets(feed).length > 0)
  const file = shell.write(`pool-${formatUtcSeconds(startsAt).slice(0, 10)}.json`, {
    version: 1,
    asset: ASSET,
    manager: underwriter.address,
    startsAt: formatUtcSeconds(startsAt),
    complaintBond: amount(COMPLAINT_BOND),
    sources: Object.fromEntries(gauges.map(({ feed }) => [feed.source.dataset, null])),
    offers,
  })
  await token.mint(underwriter.address, COMPLAINT_BOND)
  const { effects } = await shell.send<Sent<{ poolId: Hex }>>(underwriter, `pool create ${file}`)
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
      })
      return BigInt(bought.effects.coverId)
    },
  }
}
