import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { accounts } from '@nexus/practice/local/accounts'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { concat, erc20Abi, type Hex, keccak256, toBytes } from 'viem'
import { barriers, isTooWide } from './support/barriers.ts'
import { confirmReview } from './support/review.ts'
import { type Session, startSession } from './support/session.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('complaints on the web pages', () => {
  const WORDS = 'I asked at the bank on 10 January. <img src=x onerror=alert(1)>'
  let session: Session
  let rpc: LocalRpc
  let phone: Page
  let office: Page
  let wallet: TestWallet
  /** The link that the household sends to whoever files for it. */
  let link: string

  before(async function () {
    session = await startSession(this)
    const { browser, run } = session
    rpc = localRpc(run.rpcUrl)
    const household = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-KE' })
    const helper = await browser.newContext({ viewport: { width: 1280, height: 900 }, locale: 'en-KE' })
    wallet = await installWallet(helper, run.rpcUrl, accounts.sponsor.privateKey)
    phone = await household.newPage()
    office = await helper.newPage()
  })
  after(async () => {
    await phone?.context().close()
    await office?.context().close()
  })

  const policy = () => session.run.outcome.policies[0] as { policyId: string; holder: Hex; settleTx: Hex }
  const rail = () => ({ address: session.run.manifest.grievance?.rail ?? '0x', abi: grievanceRailAbi }) as const
  const sent = () => wallet.asked.filter(method => method === 'eth_sendTransaction').length
  const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
  /** Waits for the page: on a busy machine, the next address would otherwise find the old form still filled in. */
  async function backToLink(): Promise<void> {
    await phone.goto(link)
    await phone.getByRole('heading', { name: 'Your complaint is written, but not filed yet' }).waitFor()
  }

  it('are written on a phone or a desktop, from the payout that did not arrive, without a wallet', async () => {
    for (const page of [office, phone]) {
      await page.goto(`${session.run.url}/#/payout/${policy().settleTx}`)
      await page.getByRole('link', { name: 'I did not get it' }).click()
      await page.getByLabel('The money did not arrive').waitFor()
      expect(await barriers(page)).to.deep.equal([])
      await page.getByLabel('How much should you still get?').fill('1200.50')
      await page.getByLabel('What happened?').fill(WORDS)
      await press(page, 'Continue')
      await page.getByRole('heading', { name: 'Your complaint is written, but not filed yet' }).waitFor()
      expect(await page.locator('blockquote').textContent()).to.contain(WORDS)
      expect([await isTooWide(page), await barriers(page)]).to.deep.equal([false, []])
    }
    expect(wallet.asked).to.deep.equal([])
    link = phone.url()
  })

  it('keep the words when they are changed', async () => {
    await phone.getByRole('link', { name: 'Change it' }).click()
    expect(await phone.getByLabel('What happened?').inputValue()).to.equal(WORDS)
    await backToLink()
  })

  it('say at each field what is missing, in the language of the page, until it is answered', async () => {
    await phone.goto(`${link.split('#')[0]}#/complaint/new`)
    await phone.getByRole('combobox').selectOption('fr')
    await press(phone, 'Continuer')
    const alerts = phone.getByRole('alert')
    await alerts.nth(3).waitFor()
    expect(await alerts.allTextContents()).to.deep.equal(Array(4).fill('Répondez à ceci pour continuer.'))
    expect(await barriers(phone)).to.deep.equal([])
    await phone.keyboard.type('12a') // the first of them has the focus
    await phone.getByRole('radio').first().check()
    await alerts.nth(2).waitFor({ state: 'detached' })
    await press(phone, 'Continuer')
    await phone.getByText('Écrivez un nombre entier').waitFor()
    await phone.getByRole('combobox').selectOption('en')
    await backToLink()
  })

  it('say that no cover has a mistyped number, and keep the words for the right one', async () => {
    for (const mistyped of ['987654', '9'.repeat(78)]) {
      await phone.goto(link.replace(/cover=\d+/, `cover=${mistyped}`))
      await phone.getByRole('heading', { name: 'No cover has this number' }).waitFor()
      await phone.getByRole('link', { name: 'Correct the number' }).click()
      await phone.getByLabel('Number of your cover').waitFor()
      expect(await phone.getByLabel('What happened?').inputValue()).to.equal(WORDS)
    }
    await backToLink()
  })

  it('ask for no more than a complaint can win', async () => {
    await phone.getByRole('link', { name: 'Change it' }).click()
    const amount = phone.getByLabel('How much should you still get?')
    expect(await amount.inputValue()).to.equal('1,200.5')
    await amount.fill('50,001')
    await phone.getByText(/50,000.nxUSD at most/).waitFor()
    await press(phone, 'Continue')
    expect(phone.url()).to.contain('edit=1')
    await amount.fill('٥٠٠')
    await press(phone, 'Continue')
    await phone.locator('dd', { hasText: /^500.nxUSD$/ }).waitFor()
    await phone.goto(link)
  })

  it('are filed by somebody else, from the link, for who holds the cover', async () => {
    await office.goto(link)
    await office.getByText('File it, for yourself or for somebody else').click()
    wallet.privateKey = keccak256(toBytes('an account that no other test funds'))
    await press(office, 'Continue with Test Wallet')
    await office.getByText(/This needs 10.nxUSD, and the account has 0/).waitFor()
    expect(sent()).to.equal(0)
    wallet.privateKey = accounts.sponsor.privateKey
    await press(office, 'Continue with Test Wallet')
    await office.getByText('There are too few arbiters to hear an appeal.').waitFor()
    await confirmReview(office)
    await office.getByRole('heading', { name: 'Waits for an answer' }).waitFor()

    const caseId = await rpc.client.readContract({ ...rail(), functionName: 'caseCount' })
    const filed = await rpc.client.readContract({ ...rail(), functionName: 'grievanceOf', args: [caseId] })
    expect([filed.complainant, filed.respondent]).to.deep.equal([policy().holder, accounts.underwriter.address])
    expect([filed.claimedAssets, BigInt(filed.subjectId)]).to.deep.equal([1_200_500_000n, BigInt(policy().policyId)])
    const [claim] = await rpc.client.getContractEvents({
      ...{ ...rail(), eventName: 'CaseClaim', args: { caseId }, fromBlock: 0n, strict: true },
    } as const)
    const packed = Buffer.from(new URL(link.replace('#/', '')).searchParams.get('claim') ?? '', 'base64url')
    const text = keccak256(toBytes(`The money did not arrive.\n\n${WORDS}`))
    expect(claim?.args.claimHash).to.equal(keccak256(concat([packed.subarray(0, 32), toBytes(text)])))
  })

  it('are followed with the same link, and never filed twice', async () => {
    const before = sent()
    for (const page of [phone, office]) {
      await page.goto('about:blank')
      await page.goto(link)
      await page.getByRole('heading', { name: 'Waits for an answer' }).waitFor()
      await page.getByText('These are exactly the words that were filed.').waitFor()
    }
    expect([await isTooWide(phone), await barriers(phone)]).to.deep.equal([false, []])
    expect(sent()).to.equal(before)
    expect((await phone.content()).toLowerCase()).not.to.contain(policy().holder.slice(2).toLowerCase())
  })

  it('show no words that were not filed', async () => {
    const [place, query] = phone.url().split('?claim=')
    await press(phone, 'Remove them from this device')
    await press(phone, 'Remove')
    await phone.getByText('These words are private, and are not on this device.').waitFor()
    await phone.goto(`${place}?claim=${query?.slice(0, -4)}AAAA`)
    await phone.getByRole('alert').waitFor()
    expect(await phone.locator('blockquote').count()).to.equal(0)
  })

  it('are answered by nobody but the institution', async () => {
    const before = sent()
    await press(office, 'Answer')
    await office.getByLabel('Your answer', { exact: true }).fill('We paid on 4 January.')
    await press(office, 'Continue with Test Wallet')
    await office.getByText('This account cannot do this for this complaint.').waitFor()
    expect(sent()).to.equal(before)
  })

  it('say "sent" only once the money has arrived', async () => {
    const { commons } = session.run.outcome
    const token = { address: session.run.manifest.assets['nxUSD'] ?? '0x', abi: erc20Abi } as const
    const args = [commons.grievance.practice?.complainant as Hex] as const
    const balance = () => rpc.client.readContract({ ...token, functionName: 'balanceOf', args })
    const before = await balance()
    await office.goto(`${session.run.url}/#/complaint/${commons.grievance.practice?.caseId}`)
    await office.getByRole('heading', { name: 'The arbiters have decided: 750 nxUSD' }).waitFor()
    await press(office, 'Continue with Test Wallet')
    await office.getByText('760 nxUSD is ready and not sent yet').waitFor()
    expect([await balance(), await office.getByText(/was sent/).count()]).to.deep.equal([before, 0])
    await press(office, 'Continue with Test Wallet')
    await office
      .getByText(/750.nxUSD was sent to the person who complained. .* came from .* The deposit of 10.nxUSD was/)
      .waitFor()
    const history = (await office.locator('.timeline > li > strong').allInnerTexts()).join('\n')
    expect(history)
      .to.match(/paid 750\snxUSD/)
      .and.to.match(/The deposit of 10\snxUSD went back/)
    expect((await balance()) - before).to.equal(760_000_000n)
  })

  it('say that the blockchain does not answer, and try again', async () => {
    await phone.goto('about:blank')
    await phone.route(`${session.run.rpcUrl}/**`, route => route.abort())
    await phone.goto(`${session.run.url}/#/complaint/1`)
    await phone.getByText('The blockchain does not answer').waitFor()
    await phone.unroute(`${session.run.rpcUrl}/**`)
    await press(phone, 'Try again')
    await phone.getByRole('heading', { name: 'The arbiters ruled: 750 nxUSD' }).waitFor()
  })
})
