import { expect } from 'chai'
import type { Page } from 'playwright-core'

/** On the page of an underpriced pool or facility: the deposit is refused, and goes through with the box that then appears. */
export async function depositDespitePrice(page: Page): Promise<void> {
  const send = () => page.getByRole('button', { name: 'Continue with Test Wallet' }).first().click()
  const box = page.getByLabel('Deposit, although I can expect to lose money')
  await page.getByLabel('Amount').fill('10')
  expect(await box.count()).to.equal(0)
  await send()
  await page.getByRole('alert').filter({ hasText: 'priced below their expected loss' }).waitFor()
  await box.check()
  await send()
  await page.getByText('Your 10 nxUSD arrived').waitFor()
}
