import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { beginCalls } from '@nexus/governance/agents/begin'
import { managerAbi } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import { ensureFramework } from '@nexus/governance/agents/framework'
import { linkBytes } from '@nexus/governance/agents/link'
import { mandateId, parseMandate, type SignedMandate, signMandate } from '@nexus/governance/agents/mandate'
import { asOwner, ensurePurse } from '@nexus/governance/agents/purse'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { encodeFunctionData, type Hex, parseAbi } from 'viem'
import { market } from './support/market.ts'
import { type CoverPools, deployCoverPools } from './support/pools.ts'
import { type RecordedRun, startRecordedRun } from './support/recorded-run.ts'
import { phone } from './support/screens.ts'
import { type Session, startSession } from './support/session.ts'
import { fitsPhone } from './support/slow-phone.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

const USD = 10n ** 6n
const [owner, village] = accounts.holders
const { reviewer: agent, keeper: stranger, sponsor } = accounts

describe('the page on which people answer an AI agent', () => {
  let session: Session
  let run: RecordedRun
  let pools: CoverPools
  let place: ReturnType<typeof market>
  let pool: Awaited<ReturnType<CoverPools['open']>>
  let purse: Hex
  let mandate: SignedMandate
  let page: Page
  let wallet: TestWallet

  before(async function () {
    session = await startSession(this)
    run = await startRecordedRun() // its clock moves by months
    pools = await deployCoverPools(run)
    place = market(run)
    pool = await pools.open()
    const { rpc, address } = pools
    await place.mint(sponsor.address, 50_000n * USD)
    const token = { address: place.asset, abi: testStablecoinAbi } as const
    await rpc.send(sponsor, { ...token, functionName: 'approve', args: [address, 50_000n * USD] })
    const deposit = { address, abi: coverPoolsAbi, functionName: 'deposit' } as const
    await rpc.send(sponsor, { ...deposit, args: [BigInt(pool.poolId), 50_000n * USD, sponsor.address] })
    await pools.clock.moveTo(pool.startsAt)

    const key = rpc.walletOf(owner).account
    const wiring = { client: rpc.client, wallet: rpc.walletOf(owner) }
    await ensureFramework(wiring)
    purse = await ensurePurse(wiring, owner.address, agent.address)
    await place.mint(purse, 60n * USD)
    const { chainId } = run.manifest
    const places = { asset: place.asset, pools: address }
    const args = await asOwner(chainId, key, purse, beginCalls(places, 10n * USD))
    await rpc.send(owner, { address: manager, abi: managerAbi, functionName: 'redeemDelegations', args })
    const file = parseMandate({
      ...{ version: 1, agent: { name: 'Helper', account: agent.address }, total: '10 nxUSD' },
      ...{
        buy: [{ cover: pool.coverId, holder: village.address, maxPremium: '10 nxUSD' }],
        until: '2100-01-01T00:00:00Z',
      },
    })
    const since = { at: new Date(0).toISOString(), block: 0 }
    const limits = { chainId, owner: owner.address, nonce: 1n, since, maxPremiums: [10n * USD], ...places }
    mandate = await signMandate(key, file, limits)
  })
  after(() => run?.stop())
  afterEach(() => page?.context().close())

  async function open(where: string, privateKey: Hex): Promise<void> {
    const context = await session.browser.newContext({ locale: 'en-KE', ...phone })
    await pools.showIn(context)
    wallet = await installWallet(context, run.rpcUrl, privateKey)
    page = await context.newPage()
    await page.goto(`${run.url}/#${where}`)
  }
  const linkTo = (draft: Hex, coverAssets: bigint, by: Hex = agent.address) => {
    const asked = { draft, cover: pool.coverId, holder: village.address, coverAssets, agent: by }
    const bytes = linkBytes({ mandate: mandateId(mandate, mandate.signed), end: mandate.signed.end, asked })
    return `/agent/${Buffer.from(bytes.slice(2), 'hex').toString('base64url')}`
  }
  const says = (text: string | RegExp) => page.getByText(text).first().waitFor()
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click()
  const confirm = () => page.getByRole('dialog').getByRole('button', { name: 'Continue with Test Wallet' }).click()
  const insured = () =>
    pools.rpc.client.readContract({
      ...{ address: pools.address, abi: coverPoolsAbi, functionName: 'balanceOf' },
      args: [village.address, BigInt(pool.coverId)],
    } as const)

  it('says what a purchase does, and lets only the owner say yes, once', async () => {
    const link = linkTo(`0x${'a1'.repeat(32)}`, 400n * USD)
    await open(link, stranger.privateKey)
    await page.getByRole('heading', { name: 'Insure 400 nxUSD', exact: true }).waitFor()
    const rows = (await page.locator('.rows > li').allInnerTexts()).map(text => text.replace(/\s+/g, ' ').trim())
    expect(rows[0]).to.match(/^Your agent’s purse pays .* −20 nxUSD$/)
    expect(rows[1]).to.equal(`${village.address} This account gets the payouts. up to 400 nxUSD`)
    await says('It costs 20 nxUSD. Your agent’s purse has 60 nxUSD.')
    await says(/^The seller is 0x/)
    await says('≤ magnitude 5.99: 0%')
    await says('≥ magnitude 6: 100%')
    expect(await page.getByText('your agent gains').count()).to.equal(0)
    await fitsPhone(page, 'Answer')
    await press('Yes, buy it')
    await confirm()
    await says(`Only ${owner.address} can answer.`)
    expect(wallet.asked).not.to.include('eth_signTypedData_v4')

    wallet.privateKey = owner.privateKey
    await confirm()
    await says('You said yes. The cover is bought.')
    expect(await insured()).to.equal(400n * USD)
    expect(await place.balanceOf(purse)).to.equal(40n * USD)
    await page.context().close()
    await open(link, owner.privateKey)
    await says('You said yes. The cover is bought.')
    expect(await page.getByRole('button', { name: 'Yes, buy it' }).count()).to.equal(0)
  })

  it('lets the owner say no, and stop the agent with one confirmation', async () => {
    await open(linkTo(`0x${'b2'.repeat(32)}`, 100n * USD, sponsor.address), owner.privateKey) // the pool's depositor
    await says('Warning: your agent gains from this.')
    await press('No, refuse it')
    await confirm()
    await says('You said no. Nobody can do this any more.')
    expect(await insured()).to.equal(400n * USD)
    await page.context().close()

    await open(linkTo(`0x${'c3'.repeat(32)}`, 100n * USD), stranger.privateKey)
    await press('Continue with Test Wallet')
    await says('This agent is stopped. It can buy nothing.')
    expect(wallet.asked.filter(method => /sign|send/i.test(method))).to.deep.equal(['eth_sendTransaction'])
    expect(await place.balanceOf(purse)).to.equal(40n * USD)
  })

  it('lets a seat propose a decision that an agent prepared', async () => {
    const abi = parseAbi(['function pause(uint40 seconds)'])
    const data = encodeFunctionData({ abi, functionName: 'pause', args: [3_600] })
    const calls = JSON.stringify([{ to: run.manifest.registry, value: '0', data }])
    const seat = accounts.seats[2] ?? expect.fail()
    const gas = { to: seat.address, value: 10n ** 18n }
    await pools.rpc.client.waitForTransactionReceipt({ hash: await pools.rpc.walletOf(sponsor).sendTransaction(gas) })
    await open(`/propose/${Buffer.from(calls).toString('base64url')}`, seat.privateKey)
    await says('An AI agent prepared this decision.')
    await fitsPhone(page, 'Propose it')
    await page.getByLabel('Why do you propose it?').fill('A feed is wrong')
    await press('Continue with Test Wallet')
    await says('You proposed it, and voted yes.')
    await page.getByRole('link', { name: 'See the decision' }).click()
    await says('A feed is wrong')
  })
})
