import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { viewPool } from '@nexus/cover/legacy/pool/read'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { accounts } from '@nexus/practice/local/accounts'
import { seats } from '@nexus/practice/local/nvm'
import { scenario } from '@nexus/practice/local/scenario'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Address, encodeFunctionData } from 'viem'
import { SEASON_POOL } from '../support/frozen/deployment.ts'
import { bindCover, depositInto, publishCover } from '../support/frozen/sell.ts'
import { market, PREMIUM } from './support/market.ts'
import type { RecordedRun } from './support/recorded-run.ts'
import { startLaterRun, startSession } from './support/session.ts'
import { fitsPhone } from './support/slow-phone.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

const DAY = 86_400
const USD = 10n ** 6n

describe('the page of a cover that has not begun', () => {
  const [buyer, depositor] = accounts.holders
  const [holder = accounts.sponsor] = accounts.people
  let run: RecordedRun
  let place: ReturnType<typeof market>
  let page: Page
  let wallet: TestWallet

  before(async function () {
    const { browser } = await startSession(this)
    run = await startLaterRun()
    place = market(run)
    const policyId = await buy()
    const context = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-KE' })
    wallet = await installWallet(context, run.rpcUrl, buyer.privateKey)
    page = await context.newPage()
    await page.goto(`${run.url}/#/cover/${policyId}`)
  })
  after(() => page?.context().close())

  /** Buys a cover of an earthquake a month after the next season begins. @returns its number */
  async function buy(): Promise<bigint> {
    const { manifest } = run
    const { client, request } = place.rpc
    const season = await viewPool({ client, manifest }, manifest.pools[SEASON_POOL] ?? '0x')
    if (season.kind !== 'seasons') throw new Error('the recorded run has no pool with seasons')
    const day = (n: number) => new Date((season.startsAt + n * DAY) * 1000).toISOString().slice(0, 10)
    const quake = { ...scenario(loadCatalogue()).covers.hualien, coverAssets: 20_000n * USD }
    const chain = { rpc: place.rpc, manifest }
    const part = await place.publishTerms({ ...quake, from: day(30), to: day(40) })
    const { coverHash, template } = await publishCover(chain, [part], { refundBps: 8_000, refundSeconds: 14 * DAY })
    await allow(season.address, template)

    const { shares } = season.layers.junior // the season begins only with enough capital in this layer
    const assets = 100_000n * USD
    await place.mint(depositor.address, assets)
    await depositInto(chain, depositor, shares, assets)
    await chainClock(request).moveTo(season.startsAt)

    await place.mint(buyer.address, PREMIUM)
    return bindCover(chain, buyer, { coverHash, holder: holder.address, pool: season.address, premium: PREMIUM })
  }

  /** The institutions let the pool sell covers like this one. */
  async function allow(pool: Address, template: Awaited<ReturnType<typeof publishCover>>['template']): Promise<void> {
    const { governance } = run.manifest
    const { request } = place.rpc
    const limits = {
      ...{ maxGroupAssets: 100_000n * USD, expectedLossWad: 10n ** 16n, group: 1 },
      ...{ maxWindowSeconds: 30 * DAY, minWaitingSeconds: 7 * DAY },
    }
    const data = encodeFunctionData({ abi: seasonPoolAbi, functionName: 'setTemplateLimits', args: [template, limits] })
    const nvm = seats(place.rpc, governance?.nvm ?? '0x')
    const decision = await nvm.open(0, 'sell covers of earthquakes', [{ to: pool, value: 0n, data }])
    await nvm.relay(decision, Object.fromEntries([0, 1, 2, 3].map(seat => [seat, ['yes', 'fine']])))
    await chainClock(request).moveTo((await nvm.decisionOf(decision.id)).readyAt)
    await nvm.execute(decision)
  }
  const says = (text: string) => page.getByText(text).first().waitFor()

  it('lets its holder cancel it, and nobody else', async () => {
    await fitsPhone(page, 'Cancel this cover')
    await page.getByRole('button', { name: 'Cancel this cover' }).click()
    await says('You get 9,600 nxUSD back, and the cover ends.')
    const cancel = page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' })
    await cancel.click()
    await says('Only the account that gets the payouts can cancel.')
    wallet.privateKey = holder.privateKey
    const before = await place.balanceOf(holder.address)
    await cancel.click()
    await says('The cover is cancelled. 9,600 nxUSD arrived in your account.')
    expect((await place.balanceOf(holder.address)) - before).to.equal((PREMIUM * 8n) / 10n)
  })
  it('leads to the payout of a cover that has paid', async () => {
    await page.goto(`${run.url}/#/cover/${run.outcome.policies[0]?.policyId}`)
    await says('was sent. This cover is closed.')
    await fitsPhone(page, 'See how the payout came about')
  })
  it('leaves a pool whose season anybody can end once it is over', async () => {
    const pool = run.manifest.pools[SEASON_POOL] ?? '0x'
    const seasonOf = async () => {
      const view = await viewPool({ client: place.rpc.client, manifest: run.manifest }, pool)
      return view.kind === 'seasons' ? view : expect.fail('the recorded run has no pool with seasons')
    }
    const { paysOutAt, season } = await seasonOf()
    await chainClock(place.rpc.request).moveTo(paysOutAt)
    await page.goto(`${run.url}/#/pool/${pool}`)
    await says('End this season')
    await page.getByRole('button', { name: 'Continue with Test Wallet' }).first().click()
    await says('The season has ended, and the next one is open.')
    expect((await seasonOf()).season).to.be.above(season)
  })
})
