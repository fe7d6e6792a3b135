import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { encodeFunctionData, erc20Abi, getAddress, type Hex, maxUint256, toHex } from 'viem'
import { market } from './support/market.ts'
import { deployCoverPools } from './support/pools.ts'
import { startRecordedRun } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { startSession } from './support/session.ts'
import { noteWhenShown, slowDown } from './support/site.ts'

const OFFERS = 100
const [buyer, depositor] = accounts.holders

describe('the pages with 10,000 covers and 500 payouts', () => {
  it('read no more from the chain than with 100 covers and 10 payouts', async function () {
    const { browser } = await startSession(this)
    const run = await startRecordedRun()
    const pools = await deployCoverPools(run)
    const { rpc, clock, address } = pools
    const place = market(run)
    for (const one of [buyer, depositor]) await place.mint(one.address, 1_000_000n * USD)
    await rpc.send(buyer, {
      address: place.asset,
      abi: erc20Abi,
      functionName: 'approve',
      args: [address, maxUint256],
    })
    async function passBlocks(): Promise<void> {
      for (let block = 0; block < 100; block++) await rpc.client.request({ method: 'evm_mine' } as never)
    }
    let holders = 0

    /** A pool sells each of its offers to some people, and offers pay, ten in a transaction. */
    async function season(each: number, paying: number): Promise<{ poolId: Hex; tx: Hex }> {
      const { poolId, coverId, startsAt, window } = await pools.open(undefined, OFFERS)
      const ids = Array.from({ length: OFFERS }, (_, n) => BigInt(coverId) + BigInt(n))
      await pools.deposit(depositor, poolId, 100_000n * USD)
      await clock.moveTo(startsAt)
      for (let turn = 0; turn < each; turn++) {
        const calls = ids.map(id => {
          const holder = getAddress(toHex(0x10000 + holders++, { size: 20 }))
          return encodeFunctionData({ abi: coverPoolsAbi, functionName: 'buy', args: [id, 10n * USD, holder] })
        })
        await rpc.send(buyer, { address, abi: coverPoolsAbi, functionName: 'multicall', args: [calls] })
      }
      await clock.moveTo(window.to)
      await pools.measure(window, 640n, 1_000 + holders)
      await clock.moveBy(30 * DAY)
      let tx: Hex = '0x'
      for (let first = 0; first < paying; first += 10) {
        await passBlocks()
        tx = await pools.settle(ids.slice(first, first + 10), window)
      }
      return { poolId, tx }
    }

    /** The chain's answers until a page is complete, and the time that this takes on a slow phone. */
    async function read(where: string, complete: string) {
      const context = await browser.newContext({ locale: 'en-KE', ...phone })
      await pools.showIn(context)
      const page = await context.newPage()
      const seen = { bytes: 0, maxEvents: 0 }
      page.on('response', async response => {
        if (response.request().method() !== 'POST') return
        const text = await response.text().catch(() => '') // the page can be closed by then
        seen.bytes += text.length
        seen.maxEvents = Math.max(seen.maxEvents, text.split('"logIndex"').length - 1)
      })
      await page.addInitScript(noteWhenShown([complete]))
      await slowDown(page)
      await page.goto(`${run.url}/#${where}`)
      await page.locator(complete).first().waitFor()
      const found = { ...seen, ms: Math.round(await page.evaluate<number>('Object.values(shownAt)[0]')) }
      await context.close()
      return found
    }
    const measure = async ({ tx, poolId }: { tx: Hex; poolId: Hex }) => ({
      first: await read('/', '.columns:not(:has(.loading))'),
      payout: await read(`/payout/${tx}`, 'main:not(:has(.loading)) .payout'),
      pool: await read(`/pool/${poolId}`, '.pool-page .list'),
      warning: await read(`/pool/${poolId}`, '[role=note]'), // about all open covers
    })

    try {
      const small = await season(1, 10)
      const few = await measure(small)
      const ofTenOffers = await read(`/pool/${(await pools.open(undefined, 10)).poolId}`, '.pool-page .list')
      let last = small
      for (let pool = 0; pool < 5; pool++) last = await season(20, OFFERS)
      const many = await measure(last)
      console.log(JSON.stringify({ ofTenOffers, few, many }))
      expect(holders).to.equal(10_100)
      expect(many.first.bytes).to.be.below(few.first.bytes * 1.25)
      expect(many.payout.bytes).to.be.below(few.payout.bytes * 1.25)
      expect(many.pool.bytes).to.be.below(few.pool.bytes * 1.25)
      expect(many.warning.bytes).to.be.below(few.warning.bytes * 1.25)
      expect(many.warning.maxEvents, 'no page reads all purchases').to.be.below(100)
    } finally {
      await run.stop()
    }
  })
})
