import { createRequire } from 'node:module'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { assessmentHash, nameAssessment } from '@nexus/governance/assessment'
import { readOpened } from '@nexus/governance/decisions'
import { accounts } from '@nexus/practice/local/accounts'
import { type OpenDecision, type Seats, seats } from '@nexus/practice/local/nvm'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import type { BrowserContext, Page } from 'playwright-core'
import {
  concat,
  createWalletClient,
  encodeFunctionData,
  erc20Abi,
  type Hex,
  http,
  publicActions,
  slice,
  toFunctionSelector,
  toHex,
} from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { readerOf } from './support/keyboard.ts'
import { readReviews, reviewOf } from './support/review.ts'
import { desktop, phone } from './support/screens.ts'
import { type Session, startDemoSession, startSession } from './support/session.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('the page of a decision', () => {
  let session: Session
  let nvm: Seats
  let decision: OpenDecision
  let context: BrowserContext
  /** With a passkey, and no wallet. */
  let mobile: BrowserContext | undefined
  let page: Page
  let wallet: TestWallet

  before(async function () {
    session = await startSession(this)
    const { manifest, rpcUrl } = session.run
    const { governance, commons, assets } = manifest
    if (!governance || !commons || !assets['nxUSD']) throw new Error('the recorded run has no NVM or no commons')
    nvm = seats(localRpc(rpcUrl), governance.nvm)
    const [, , , farmer] = accounts.people
    const terms = {
      decision: `0x${'07'.repeat(32)}`,
      part: 0,
      asset: assets['nxUSD'],
      to: farmer?.address ?? '0x',
    } as const
    const args = [{ ...terms, assets: 2_500_000_000n }] as const
    const data = encodeFunctionData({ abi: commonsFundAbi, functionName: 'grant', args })
    const why = 'The well needs a pump. <img src=x onerror=alert(1)>'
    const form = '# Who could be harmed by a pump\n\nTwo families without a path to the well.'
    const url = 'https://city.example/assessment.md'
    const named = nameAssessment({ url, hash: assessmentHash(Buffer.from(form)) }, why)
    decision = await nvm.open(0, named, [{ to: commons, value: 0n, data }])
    await nvm.relay(decision, { 1: ['no', 'too dear'] })

    context = await session.browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-KE' })
    await context.route(url, route => route.fulfill({ body: form, headers: { 'access-control-allow-origin': '*' } }))
    wallet = await installWallet(context, rpcUrl, accounts.seats[2]?.privateKey ?? '0x')
    page = await context.newPage()
    await page.goto(`${session.run.url}/#/decision/${decision.id}`)
  })
  after(async () => {
    await context?.close()
    await mobile?.close()
  })

  const says = (text: string | RegExp) => page.getByText(text).filter({ visible: true }).first().waitFor()
  const voteYes = () => vote('Yes')
  const vote = async (name: string) => {
    await page.getByRole('button', { name, exact: true }).click()
    await page.getByRole('textbox', { name: 'Your reason' }).fill('Water comes first')
    const sign = page.getByRole('button', { name: 'Sign with Test Wallet' })
    if (!(await sign.isVisible())) await page.getByText('Sign only').click()
    await sign.click()
  }

  async function reviewYes(): Promise<void> {
    await readReviews(page)
    await page.getByRole('button', { name: 'Yes', exact: true }).click()
    await page.getByRole('textbox', { name: 'Your reason' }).fill('It looks small')
    await page.getByRole('button', { name: 'Review your vote' }).click()
    await reviewOf(page).getByRole('button', { name: 'Vote yes' }).waitFor()
  }

  it('tells what would change, what it costs, and why, with the text of others as text', async () => {
    await page.getByRole('heading', { name: 'Pay a grant' }).waitFor()
    await says('2,500 nxUSD')
    await says('0 of 4 yes votes')
    await says('The well needs a pump. <img src=x onerror=alert(1)>')
    const seat = page.locator('.seats > li', { has: page.getByTitle(`${accounts.seats[1]?.address}`) })
    expect(await seat.locator('.badge').textContent()).to.equal('No')
    expect(await page.locator('.effects .row:has(.change)').textContent()).to.match(
      new RegExp(`^\\s*${accounts.people[3]?.address}\\s*\\+2,500\\snxUSD$`),
    )
    expect(await page.locator('.stepper > [aria-current] > strong').textContent()).to.equal('Seats vote')
    expect(await page.locator('[aria-pressed=true]').count(), 'no answer is chosen').to.equal(0)
  })

  it('shows who could be harmed before the buttons to vote, and only as it was when the decision was made', async () => {
    await says('Two families without a path to the well.')
    const text = (await page.locator('.decision').textContent()) ?? ''
    expect(text.indexOf('Read first: who could be harmed')).to.be.above(0).and.below(text.indexOf('YesNoVeto'))
    expect(text).not.to.include('Human-rights assessment:')
    const other = await session.browser.newContext({ locale: 'en-KE' })
    await other.route('https://city.example/*', route =>
      route.fulfill({ body: 'Nobody.', headers: { 'access-control-allow-origin': '*' } }),
    )
    const seen = await other.newPage()
    await seen.goto(`${session.run.url}/#/decision/${decision.id}`)
    await seen.getByText('was changed since the decision was proposed').waitFor()
    await other.close()
  })

  it('says that nothing was signed when the wallet refuses', async () => {
    wallet.refuses = true
    await voteYes()
    await says('You said no, so nothing was signed or sent.')
    wallet.refuses = false
    expect(wallet.asked).not.to.include('eth_sendTransaction')
  })

  it('tells an account without a seat that it has none', async () => {
    const { privateKey } = wallet
    wallet.privateKey = accounts.sponsor.privateKey
    await voteYes()
    await says('This account holds no seat.')
    wallet.privateKey = privateKey
  })

  it('has a wallet sign a vote, and any account send it, once', async () => {
    await voteYes()
    await says('Signed, and not sent yet.')
    expect((await nvm.decisionOf(decision.id)).yes).to.equal(0)
    await page.reload()
    const send = page.getByRole('button', { name: 'Continue with Test Wallet' })
    await send.click()
    await says('This account has too little money for the network fee')
    wallet.privateKey = accounts.sponsor.privateKey
    await send.click()
    await says('Your vote is on the chain and counts.')
    await says('1 of 4 yes votes')
    expect((await nvm.decisionOf(decision.id)).yes).to.equal(1 << 2)
    expect(await send.count()).to.equal(0)
  })

  it('does not send another vote of a seat, where the NVM is of a release that keeps the first', async () => {
    const sent = wallet.asked.filter(method => method === 'eth_sendTransaction').length
    wallet.privateKey = accounts.seats[2]?.privateKey ?? '0x'
    await page.reload()
    await vote('No')
    await says('Seat 2 has voted already.')
    await page.getByRole('button', { name: 'Review your vote' }).click()
    await says('the NVM of this network keeps the first vote')
    expect(wallet.asked.filter(method => method === 'eth_sendTransaction')).to.have.length(sent)
    wallet.privateKey = accounts.sponsor.privateKey
  })

  it('has a passkey sign for its seat in a browser without a wallet, and a link carry the vote to one that has it', async () => {
    const { manifest, rpcUrl } = session.run
    const rpc = localRpc(rpcUrl)
    mobile = await session.browser.newContext({
      ...{ ...phone, locale: 'en-KE', permissions: ['clipboard-read', 'clipboard-write'] },
    })
    const own = await mobile.newPage()
    const authenticator = await mobile.newCDPSession(own)
    await authenticator.send('WebAuthn.enable')
    const options = {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
    } as const
    await authenticator.send('WebAuthn.addVirtualAuthenticator', {
      options: { ...options, isUserVerified: true, automaticPresenceSimulation: true },
    })
    await own.goto(`${session.run.url}/#/passkey`)
    await own.getByRole('button', { name: 'Make a passkey' }).click()
    const key = (await own.locator('pre').textContent()) as Hex

    // The seat changes its key by a decision of the other five, which has to wait before it is carried out.
    const replace = async () => {
      const [nvmAt, owner] = [manifest.governance?.nvm ?? '0x', accounts.seats[5]?.address ?? '0x'] as const
      const clock = chainClock(rpc.request)
      const args = [5, concat([await deployVerifier(rpcUrl), key]), owner, (await clock.nowSeconds()) + YEAR] as const
      const data = encodeFunctionData({ abi: nexusValidationModuleAbi, functionName: 'replaceSeat', args })
      const change = await nvm.open(0, 'a passkey for seat 5', [{ to: nvmAt, value: 0n, data }])
      await nvm.relay(change, Object.fromEntries([0, 1, 2, 3, 4].map(seat => [seat, ['yes', 'fine']])))
      await clock.moveTo((await nvm.decisionOf(change.id)).readyAt)
      await nvm.execute(change)
    }
    await replace()

    for (const [seat, screen] of [phone, desktop].entries()) {
      const again = await nvm.open(seat, 'again', decision.calls)
      await own.setViewportSize(screen.viewport)
      await own.goto(`${session.run.url}/#/decision/${again.id}`)
      await own.getByRole('button', { name: 'Veto' }).click()
      await own.getByRole('textbox', { name: 'Your reason' }).fill('We have paid for this well before')
      await own.getByRole('button', { name: 'Sign with the passkey of seat 5' }).click()
      await own.locator('section:has(> .sending)').getByRole('button', { name: 'Copy link' }).click()
      await own.getByText('Copied').waitFor()
      await page.setViewportSize(screen.viewport)
      await page.goto(await own.evaluate<string>('navigator.clipboard.readText()'))
      await says('Seat 5 has signed a vote on this: veto.')
      await says('We have paid for this well before')
      await page.getByRole('button', { name: 'Continue with Test Wallet' }).click()
      await says('Your vote is on the chain and counts.')
      expect((await nvm.decisionOf(again.id)).veto).to.equal(1 << 5)
    }
  })

  it('takes the vote of the owner of a seat whose passkey is lost, by keyboard alone', async () => {
    const owner = accounts.seats[5] ?? accounts.sponsor
    const rpc = localRpc(session.run.rpcUrl)
    const gas = { to: owner.address, value: 10n ** 18n }
    await rpc.client.waitForTransactionReceipt({ hash: await rpc.walletOf(accounts.sponsor).sendTransaction(gas) })
    const third = await nvm.open(2, 'once more', decision.calls)
    await page.goto(`${session.run.url}/#/decision/${third.id}`)
    wallet.privateKey = owner.privateKey
    await page.reload() // the keyboard starts at the top
    const reader = await readerOf(page, 'en')
    await reader.press('Other answers')
    await reader.press('Abstain')
    await reader.write('Your reason', 'I am not sure')
    await reader.press('Review your vote')
    await says('It keeps only the hash of your reason.')
    await reader.confirm()
    await reader.reads('Your vote is on the chain and counts.')
    expect((await nvm.decisionOf(third.id)).abstain).to.equal(1 << 5)
  })

  it('shows an allowance as money, and writes out the bidi controls of the rationale', async () => {
    const { nxUSD = '0x' } = session.run.manifest.assets
    const spender = accounts.keeper.address
    const data = encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [spender, 5_000_000n] })
    const { id } = await nvm.open(3, 'Größe \u202e001', [{ to: nxUSD, value: 0n, data }])
    const seen = await context.newPage()
    await seen.goto(`${session.run.url}/#/decision/${id}`)
    expect(await seen.locator('.effects .row:has(.change)').textContent()).to.match(
      new RegExp(`^\\s*${spender}\\s*Can take this at any time, without another vote.\\s*\\+5\\snxUSD$`),
    )
    expect(await seen.locator('.effects :is(.warning li, .basis)').allInnerTexts()).to.deep.equal([
      `It lets ${spender} take 5\u00a0nxUSD from Safe, at any time.`,
      'Simulated on the latest block: the calls succeed, and the constitution allows them.',
    ])
    expect(await seen.locator('.card > .reason').textContent()).to.equal('Größe \\u{202e}001')
    await seen.close()
  })

  it('warns of a call that it cannot explain, also beside the button to vote', async () => {
    const { id } = await nvm.open(3, 'a small thing', [{ to: accounts.keeper.address, value: 0n, data: '0x12345678' }])
    await page.goto(`${session.run.url}/#/decision/${id}`)
    await page.locator('.effects').getByRole('alert').getByText('Nexus cannot explain call 1').waitFor()
    expect(await page.locator('main .main:visible, [aria-pressed=true]').count(), 'no answer stands out').to.equal(0)
    await reviewYes()
    await reviewOf(page).getByText('Nexus cannot explain call 1').waitFor()
    await page.keyboard.press('Escape')
  })

  it('names in its title who loses how much, and a key that would vote for another', async function () {
    const { manifest, rpcUrl, url } = (await startDemoSession(this)).run
    const opened = await readOpened({ client: localRpc(rpcUrl).client, manifest })
    const selector = toFunctionSelector('declareCulpable(bytes32,bytes32)')
    const fault = opened.find(({ proposal }) => proposal.calls[0]?.data.startsWith(selector)) ?? expect.fail()
    await page.goto(`${url}/#/decision/${fault.id}`)
    await page.getByRole('heading', { name: /^Take the bond of 10,000\snxUSD from each operator who signed/ }).waitFor()
    const key = accounts.keeper.address
    const until = (await chainClock(localRpc(session.run.rpcUrl).request).nowSeconds()) + YEAR
    const args = [2, key, accounts.seats[2]?.address ?? '0x', until] as const
    const data = encodeFunctionData({ abi: nexusValidationModuleAbi, functionName: 'replaceSeat', args })
    const { id } = await nvm.open(3, 'routine', [{ to: session.run.manifest.governance?.nvm ?? '0x', value: 0n, data }])
    await page.goto(`${session.run.url}/#/decision/${id}`)
    await page.getByRole('heading', { name: /^Let the key .* vote for seat 2/ }).waitFor()
    await page.locator('.effects > .warning:first-child').getByText(`let the key ${key} vote for seat 2`).waitFor()
  })

  it('stays usable if a call has a date that no calendar has', async () => {
    const valid = encodeFunctionData({ abi: nexusValidationModuleAbi, functionName: 'renewSeat', args: [1, 0] })
    const data = concat([slice(valid, 0, 36), toHex(10n ** 15n, { size: 32 })])
    const { id } = await nvm.open(3, 'a long term', [
      { to: session.run.manifest.governance?.nvm ?? '0x', value: 0n, data },
    ])
    await page.goto(`${session.run.url}/#/decision/${id}`)
    await says(/The term ends on\s*1000000000000000/)
    await page.getByRole('button', { name: 'Veto' }).waitFor()
  })

  it('warns who would get which power over which money, also beside the button to vote', async () => {
    const { accessManager } = session.run.manifest
    const stranger = privateKeyToAccount(generatePrivateKey()).address
    const data = encodeFunctionData({
      abi: accessManagerAbi,
      functionName: 'grantRole',
      args: [0n, stranger, 0],
    })
    const power = await nvm.open(3, 'a small change', [{ to: accessManager, value: 0n, data }])
    await page.goto(`${session.run.url}/#/decision/${power.id}`)
    await page.getByRole('heading', { name: 'Give somebody control over everything' }).waitFor()
    await reviewYes()
    const warning = reviewOf(page).locator('.effects .warning')
    await warning.getByText(`${stranger} gets the highest power`).waitFor()
    await warning.getByText(/This power decides over money: [\d,.]+\snxUSD/).waitFor()
    await warning.getByText('This page does not know this account.').waitFor()
  })
})

const YEAR = 365 * 86_400

/** As OpenZeppelin publishes it. */
async function deployVerifier(rpcUrl: string): Promise<Hex> {
  const file = '@openzeppelin/contracts/build/contracts/ERC7913WebAuthnVerifier.json'
  const { abi, bytecode } = createRequire(import.meta.url)(file)
  const account = privateKeyToAccount(accounts.sponsor.privateKey)
  const wallet = createWalletClient({ account, transport: http(rpcUrl) }).extend(publicActions)
  const hash = await wallet.deployContract({ abi, bytecode, chain: null })
  return (await wallet.waitForTransactionReceipt({ hash })).contractAddress ?? '0x'
}
