import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { accounts } from '@nexus/practice/local/accounts'
import { chainClock } from '@nexus/practice/local/clock'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { concat, erc20Abi, type Hex, keccak256, toBytes, toHex } from 'viem'
import { barriers, isTooWide } from './support/barriers.ts'
import { type RecordedRun, startRecordedRun } from './support/recorded-run.ts'
import { type Session, startSession } from './support/session.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('complaints on the web pages', () => {
  const WORDS = 'I asked at the bank on 10 January. <img src=x onerror=alert(1)>'
  let session: Session
  let hearing: RecordedRun | undefined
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
    await hearing?.stop()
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
    await office.getByText('This account has too little nxUSD').waitFor()
    expect(sent()).to.equal(0)
    wallet.privateKey = accounts.sponsor.privateKey
    await press(office, 'Continue with Test Wallet')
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
    await phone.goto(`${place}?claim=${query?.slice(0, -4)}AAAA`)
    await phone.getByRole('alert').waitFor()
    expect(await phone.locator('blockquote').count()).to.equal(0)
  })

  it('are answered by the institution, and by nobody else', async () => {
    await press(office, 'Answer')
    await office.getByLabel('Your answer.').fill('We paid on 4 January.')
    await press(office, 'Continue with Test Wallet')
    await office.getByText(`Only ${accounts.underwriter.address} can answer.`).waitFor()
    wallet.privateKey = accounts.underwriter.privateKey
    await press(office, 'Continue with Test Wallet')
    await office.getByRole('heading', { name: 'The other side has answered' }).waitFor()
    expect(await office.locator('blockquote').allTextContents()).to.include('We paid on 4 January.')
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
    await office.getByText('The money was sent').waitFor()
    expect((await balance()) - before).to.equal(760_000_000n)
  })

  it('are decided by an arbiter, sealed first and then open', async () => {
    hearing = await startRecordedRun() // its clock moves by weeks
    const { url, rpcUrl, manifest } = hearing
    const later = localRpc(rpcUrl)
    const { sponsor, underwriter, arbiters } = accounts
    const { ledger = '0x', panels = '0x' } = manifest.grievance ?? {}
    const token = { address: manifest.assets['nxUSD'] ?? '0x', abi: erc20Abi } as const
    await later.send(sponsor, { ...token, functionName: 'approve', args: [ledger, 500_000_000n] })
    const filing = {
      complainant: sponsor.address,
      respondent: underwriter.address,
      railId: 0n,
      subjectKind: 3,
      subjectId: toHex(BigInt(policy().policyId), { size: 32 }),
      claimHash: keccak256('0x01'),
      claimedAssets: 1_000_000_000n,
      remedies: 0b1000, // an apology
    }
    await later.send(sponsor, { ...rail(), functionName: 'open', args: [filing] })
    const caseId = await later.client.readContract({ ...rail(), functionName: 'caseCount' })
    const filed = () => later.client.readContract({ ...rail(), functionName: 'grievanceOf', args: [caseId] })
    const advance = () => later.send(sponsor, { ...rail(), functionName: 'advance', args: [caseId] })
    await chainClock(later.request).moveTo((await filed()).deadline)
    await advance()
    while ((await later.client.getBlockNumber({ cacheTime: 0 })) <= (await filed()).drawBlock)
      await later.request('evm_mine')
    await advance()
    const panel = { address: panels, abi: grievancePanelsAbi } as const
    const seats = () => later.client.readContract({ ...panel, functionName: 'seatsOf', args: [caseId, 1] })
    const [own, ...others] = (await seats()).flatMap(seat => arbiters.filter(one => one.address === seat.arbiter))
    for (const other of others)
      await later.send(other, { ...panel, functionName: 'commit', args: [caseId, keccak256('0x02')] })

    const context = await session.browser.newContext({ locale: 'en-KE' })
    const signer = await installWallet(context, rpcUrl, own?.privateKey ?? '0x')
    const page = await context.newPage()
    const send = () => page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
    await page.goto(`${url}/#/complaint/${caseId}`)
    await press(page, 'Decide')
    await send()
    expect(signer.asked, 'with an empty form').to.deep.equal([])
    await page.getByLabel(/gets 750/).check()
    await page.getByLabel('apology').check()
    await page.getByLabel('Your reasons.').fill('The station stands too far away.')
    await send()
    await press(page, 'Open your decision')
    await send()
    await page.getByText('Your decision is open and counts.').waitFor()
    // bit 0: upheld; bits 1 to 3: quarters; bits 4 to 7: remedies
    expect((await seats())[0]?.ruling).to.equal(0b1000_011_1)
    await context.close()
  })

  it('say that the blockchain does not answer, and try again', async () => {
    await phone.goto('about:blank')
    await phone.route(`${session.run.rpcUrl}/**`, route => route.abort())
    await phone.goto(`${session.run.url}/#/complaint/1`)
    await phone.getByText('The blockchain does not answer').waitFor()
    await phone.unroute(`${session.run.rpcUrl}/**`)
    await press(phone, 'Try again')
    await phone.getByRole('heading', { name: 'The arbiters agreed: 750 nxUSD' }).waitFor()
  })
})
