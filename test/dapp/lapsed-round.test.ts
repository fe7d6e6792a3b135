import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { startRecordedRun } from './support/recorded-run.ts'
import { city, USD } from './support/rounds.ts'
import { startSession } from './support/session.ts'

describe('the pages of a round that has lapsed', () => {
  it('say why, and show no share of the pool', async function () {
    const { browser } = await startSession(this)
    const run = await startRecordedRun() // its clock moves by weeks
    const page = await browser.newPage({ locale: 'en-KE' })
    try {
      const town = city(run)
      const [wells] = accounts.projects as [Account]
      const { round, contributeFrom, reviewUntil } = await town.open({ posted: true })
      await town.accept(round, wells, await town.apply(round, wells, 'Wells'))
      await town.fund(round, 900n * USD)
      await town.clock.moveTo(contributeFrom)
      for (const person of accounts.people.slice(0, 2))
        await town.give(round, person, await town.resident(person, 16n * USD), { 0: 16n })
      await town.clock.moveTo(reviewUntil + 15 * 86_400)
      await town.rpc.send(accounts.sponsor, { ...town.on(round), functionName: 'lapse', args: [] })

      await page.goto(`${run.url}/#/rounds`)
      await page.locator('.card', { hasText: 'No result was final in time' }).click()
      await page.locator('.page-lead', { hasText: 'the projects get no share' }).waitFor()
      const share = await page.locator('.projects .match strong').textContent()
      expect(share).to.match(/0/).and.not.to.match(/[1-9]/)
      expect(await page.locator('.round-money').textContent()).to.match(
        /due now32\snxUSDStill to return to funders900\s/,
      )
    } finally {
      await page.close()
      await run.stop()
    }
  })
})
