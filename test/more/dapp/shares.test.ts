import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import type { Hex } from 'viem'
import { city, USD } from '../../dapp/support/rounds.ts'
import { desktop } from '../../dapp/support/screens.ts'
import { startLaterRun, startSession } from '../../dapp/support/session.ts'
import { installWallet } from '../../dapp/support/wallet.ts'

const WEEK = 7 * 86_400

describe('a round whose shares are posted', () => {
  const [wells, roof] = accounts.projects as [Account, Account]
  const [ana, ben] = accounts.people as [Account, Account]
  let town: ReturnType<typeof city>
  let round: Hex
  let page: Page

  before(async function () {
    const { browser } = await startSession(this)
    const run = await startLaterRun()
    town = city(run)
    const open = await town.open({ posted: true })
    round = open.round
    await town.accept(round, wells, await town.apply(round, wells, 'Wells'))
    await town.accept(round, roof, await town.apply(round, roof, 'A roof'))
    await town.fund(round, 1_000n * USD)
    const [ofAna, ofBen] = [await town.resident(ana, 100n * USD), await town.resident(ben, 100n * USD)]
    await town.clock.moveTo(open.contributeFrom)
    await town.give(round, ana, ofAna, { 0: 4n, 1: 16n })
    await town.give(round, ben, ofBen, { 0: 9n })
    await town.clock.moveTo(open.reviewUntil)
    await town.mint(accounts.sponsor, 10_000n * USD)

    const context = await browser.newContext({ ...desktop, locale: 'en-KE' })
    await installWallet(context, run.rpcUrl, accounts.sponsor.privateKey)
    page = await context.newPage()
    await page.goto(`${run.url}/#/round/${round}`)
  })
  after(() => page?.context().close())

  const says = (text: string) => page.getByText(text).first().waitFor()
  const step = async (name: string) => {
    await page.getByRole('button', { name }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
  }

  it('gets them from anybody, and applies them once nobody can challenge them any more', async () => {
    await page.locator('details.run summary').click()
    await says('Nobody has done that yet.')
    await step('Post the shares')
    await says('They can be challenged until')
    await town.clock.moveBy(WEEK)
    await page.reload()
    await page.locator('details.run summary').click()
    await step('Make the shares final')
    await says('The shares of the projects are final.')
    const [root] = await town.rpc.client.readContract({
      address: round,
      abi: quadraticRoundAbi,
      functionName: 'result',
    })
    expect(root).to.match(/[1-9a-f]/)
  })
})
