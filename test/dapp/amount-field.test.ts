import { expect } from 'chai'
import { deployCoverPools } from './support/pools.ts'
import { desktop } from './support/screens.ts'
import { startSession } from './support/session.ts'

describe('an amount that people type', () => {
  it('is shown back, in the language of the page and not of the browser, and the mouse wheel leaves it alone', async function () {
    const { browser, run } = await startSession(this)
    const context = await browser.newContext({ locale: 'en-US', ...desktop })
    const pools = await deployCoverPools(run)
    const { poolId } = await pools.open()
    await pools.showIn(context)
    const page = await context.newPage()
    await page.goto(`${run.url}/#/pool/${poolId}`)
    await page.getByRole('combobox').selectOption('fr')
    const field = page.getByLabel('Montant')
    await field.fill('5,50')
    await page.getByText(/Vous versez 5,50\s*nxUSD/).waitFor()
    await field.hover()
    await page.mouse.wheel(0, 100)
    expect(await field.inputValue()).to.equal('5,50')
    await field.fill('1.500')
    await page.getByText('Écrivez-le ainsi').waitFor()
    await context.close()
  })
})
