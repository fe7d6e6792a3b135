import { charterRegistryAbi } from '@nexus/chain/abi/CharterRegistry'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { requirePolicyBook } from '@nexus/chain/frozen'
import { accounts } from '@nexus/practice/local/accounts'
import { seats } from '@nexus/practice/local/nvm'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { encodeFunctionData, keccak256, parseEther, stringToHex, toFunctionSelector, zeroHash } from 'viem'
import { barriers, isTooWide } from './support/barriers.ts'
import { confirmReview } from './support/review.ts'
import { type Session, startSession } from './support/session.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('the page of a rail, and the emergency stop', () => {
  const [member] = accounts.holders
  const [first = accounts.sponsor, second = accounts.sponsor] = accounts.seats
  let session: Session
  let rpc: LocalRpc
  let page: Page
  let wallet: TestWallet

  before(async function () {
    session = await startSession(this)
    const { browser, run } = session
    rpc = localRpc(run.rpcUrl)
    await openCharter()
    const context = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-KE' })
    wallet = await installWallet(context, run.rpcUrl, member.privateKey)
    page = await context.newPage()
    await page.goto(`${run.url}/#/decisions`)
    await page.getByRole('link', { name: 'Rail “Pacific Northwest Rail”' }).click()
  })
  after(() => page?.context().close())

  /** By a decision of four institutions: with one clause, and in the hands of the rail. */
  async function openCharter(): Promise<void> {
    const { manifest, outcome } = session.run
    const nvm = seats(rpc, manifest.governance?.nvm ?? '0x')
    const to = manifest.registries?.charter ?? '0x'
    const name = 'What the river needs'
    const id = keccak256(stringToHex(name))
    const selector = toFunctionSelector('setFee(bytes32,uint16)')
    const carrier = { kind: 0, target: manifest.rails?.book ?? '0x', selector, id: zeroHash }
    const clause = { label: 'Fees', text: 'The fee stays <b>small</b>.', carriers: [carrier] }
    const abi = charterRegistryAbi
    const calls = [
      encodeFunctionData({ abi, functionName: 'open', args: [name, manifest.governance?.safe ?? '0x'] }),
      encodeFunctionData({ abi, functionName: 'amend', args: [id, 0, [clause], id] }),
      encodeFunctionData({ abi, functionName: 'changeKeeper', args: [id, outcome.governance.rail.timelock, id] }),
    ]
    const decision = await nvm.open(
      0,
      'a charter',
      calls.map(data => ({ to, value: 0n, data })),
    )
    await nvm.relay(decision, Object.fromEntries([0, 1, 2, 3].map(seat => [seat, ['yes', 'fine']])))
    await chainClock(rpc.request).moveTo((await nvm.decisionOf(decision.id)).readyAt)
    await nvm.execute(decision)
  }
  const says = (text: string | RegExp) => page.getByText(text).first().waitFor()
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click()
  const confirm = () => page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()

  it('shows proposals with their evidence, members, money and the charter', async () => {
    await page.getByRole('heading', { name: 'Pacific Northwest Rail' }).waitFor()
    await says(/Its evidence was found wrong\..*Cancelled/)
    await says('Members: 4')
    await says('The rail has no budget.')
    await says(member.address)
    await page.locator('summary', { hasText: 'Fees' }).click()
    await says('The fee stays <b>small</b>.')
    await says('RailBook.setFee')
    expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
  })

  it('stops the sale of covers once two institutions want it', async () => {
    const book = { address: requirePolicyBook(session.run.manifest), abi: policyBookAbi } as const
    const pausedUntil = () => rpc.client.readContract({ ...book, functionName: 'pausedUntil' })
    const before = await pausedUntil()
    for (const { address } of [first, second]) {
      const hash = await rpc.walletOf(accounts.sponsor).sendTransaction({ to: address, value: parseEther('1') })
      await rpc.client.waitForTransactionReceipt({ hash })
    }
    await page.goto(`${session.run.url}/#/stop`)
    await page.getByRole('button', { name: 'Stop this' }).nth(1).click()
    await page.getByRole('dialog').getByRole('textbox').fill('A pool pays wrong amounts')
    await confirm()
    await says('This account is neither a guardian nor a seat.')
    wallet.privateKey = first.privateKey
    await confirm()
    await page.getByRole('status').getByRole('link', { name: 'The decision' }).click()
    await says('A pool pays wrong amounts')
    await says('1 of 2 yes votes')
    expect(await pausedUntil()).to.equal(before)

    wallet.privateKey = second.privateKey
    await press('Yes')
    await page.getByRole('textbox', { name: 'Your reason' }).fill('I see it too')
    await press('Review your vote')
    await says('It keeps only the hash of your reason.')
    await confirmReview(page)
    await says('Your vote is on the chain and counts.')
    await press('Carry it out')
    await confirm()
    await says('This was decided and carried out.')
    await says('It is stopped until')
    const { timestamp } = await rpc.client.getBlock()
    expect((await pausedUntil()) - Number(timestamp)).to.be.within(86_000, 86_400)
    await page.goto(`${session.run.url}/#/stop`)
    await says('Stopped until')
    await page.getByRole('button', { name: 'Stop this' }).nth(1).click()
    await says('A stop is already in force until')
  })
})
