import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { DAY } from '@nexus/kit/time'
import { deposit, fundSubsidy, getCover, openPool } from '@nexus/lib/actions'
import { readSettings } from '@nexus/payments/desk/settings'
import { invite, type Role } from '@nexus/payments/store/approvers'
import { openLedger } from '@nexus/payments/store/ledger'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { type Hex, keccak256, parseEther } from 'viem'
import { openNetwork } from '../../../services/cli/src/shared/network.ts'
import { launchChromium } from '../../dapp/support/chromium.ts'
import { installWallet } from '../../dapp/support/wallet.ts'
import { type RecordsWorld, startRecords } from '../../services/cli/records.ts'
import { droughtTerms, poolHelpers } from '../../services/lib/pool-fixtures.ts'
import { openDesk } from '../../services/payments/desk-world.ts'
import { openSeller, poolsOn, rival, type Seller, seller } from '../../services/payments/premiums/seller.ts'
import { eventually } from '../../support/process.ts'

const SECRET = 'a-secret-address-of-the-test'
const [FARMER, MEMBER, MISTYPED, CORRECTED] = ['254712345650', '254712000150', '254712000250', '254712000350']
const TRIGGER = 'Rain in the driest 10 days, 1 Feb to 10 Feb 2018: pays below 20 mm, 100% at 0 mm.'
const OWN_TRIGGER = TRIGGER.replace('100%', '10,000 KES')

describe('a farmer with a basic phone', () => {
  let world: RecordsWorld
  let helpers: ReturnType<typeof poolHelpers>
  let shop: Seller
  let poolId: Hex
  let maize: Hex
  let beans: Hex
  let policy: string | undefined
  const stops: (() => Promise<unknown>)[] = []

  const post = (phone: string, sessionId: string, text: string, secret = SECRET) =>
    fetch(`${shop.url()}/ussd/${secret}`, {
      method: 'POST',
      body: new URLSearchParams({
        sessionId,
        serviceCode: '*384*70#',
        networkCode: '63902',
        phoneNumber: `+${phone}`,
        text,
      }),
    })
  /** The gateway sends each request twice. @returns the screens */
  async function dial(phone: string, ...inputs: string[]): Promise<string[]> {
    const session = `ATUid_${randomUUID()}`
    const screens: string[] = []
    for (let n = 0; n <= inputs.length; n++) {
      const request = async () => (await post(phone, session, inputs.slice(0, n).join('*'))).text()
      const [screen, copy] = await Promise.all([request(), request()])
      expect(screen)
        .to.equal(copy)
        .and.match(/^(CON|END) .{1,160}$/s)
      screens.push(screen)
    }
    return screens
  }
  const lastScreen = async (...args: Parameters<typeof dial>) => (await dial(...args)).at(-1)
  const textTo = (phone: string, part: string) =>
    eventually(
      `an SMS with "${part}"`,
      async () => shop.texts().find(({ to, text }) => to === `+${phone}` && text.includes(part))?.text,
    )
  const purchases = (cover: Hex) => poolsOn(world.rpc, world).purchases(cover)

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    helpers = poolHelpers(world)
    const { manifest, rpc } = world
    for (const { address } of [rival, seller, accounts.manager]) {
      await poolsOn(rpc, world).mint(address, 200_000n * USD)
      const hash = await rpc.walletOf(accounts.deployer).sendTransaction({ to: address, value: parseEther('10') })
      await rpc.client.waitForTransactionReceipt({ hash })
    }
    await suite(rpc, manifest).announceCommittee(accounts.operators.map(({ address }) => keccak256(address)))
    const offer = (from: string, to: string) => ({
      terms: droughtTerms(from, to),
      premiumPercent: 5,
      cancelFeePercent: 0,
      maxPercent: 10,
      reportDays: 30,
    })
    const sponsor = { account: rival.address, percent: 50 }
    const client = helpers.clientFor(rival)
    const opened = await openPool(client, {
      manifest,
      allowUnmeasured: true,
      pool: {
        sources: { kisumu: null },
        asset: 'nxUSD',
        startsAt: seconds('2018-01-01'),
        complaintBond: 0n,
        offers: [
          offer('2018-02-01', '2018-02-11'),
          { ...offer('2018-02-11', '2018-02-21'), sponsor },
          { ...offer('2018-02-21', '2018-03-03'), sponsor },
        ],
      },
    })
    poolId = opened.poolId
    ;[maize = '0x', beans = '0x'] = opened.coverIds
    await deposit(client, { manifest, poolId, assets: 100_000n * USD })
    for (const coverId of opened.coverIds.slice(1))
      await fundSubsidy(client, { manifest, coverId, seller: seller.address, assets: 100n * USD })
    await world.clock.moveTo(seconds('2018-01-02'))
    shop = await openSeller(world, {
      name: 'seller',
      rpcUrl: world.chain.url,
      offers: opened.coverIds.map((cover, n) => ({ cover, name: `${['Maize', 'Beans', 'Millet'][n]}`, rate: '125' })),
      times: { lateMs: 8_000 },
      more: {
        ussd: { secretFile: 'ussd.secret', languages: ['en', 'sw'] },
        maxSubsidised: '8000',
        sms: { gateway: 'gateway.json', seller: 'Shamba', ask: '0800 720 600' },
      },
    })
    shop.write('ussd.secret', SECRET)
    await shop.start()
  })
  after(async () => {
    for (const stop of stops) await stop()
    await shop?.close()
    await world?.stop()
  })

  it('buys once, after she has seen the trigger and the price (INV-PREM-5)', async () => {
    expect((await post(FARMER, 'guess', '', 'another-address')).status).to.equal(404)
    expect(await (await post(FARMER, 'unknown', '1*1*1*1*5000*1')).text()).to.include('1 English')
    expect(await lastScreen(FARMER, '1', '1', '1', '1', '7000')).to.include('Price 350 KES') // the call drops here
    expect(await dial(FARMER, '1', '1', '1', '1', '900000', '10000', '1')).to.deep.equal([
      'CON Shamba\n1 English\n2 Kiswahili',
      'CON Shamba\n1 Buy cover\n2 My cover\n3 My payments\n4 Complain',
      'CON Choose:\n1 Maize',
      `CON ${TRIGGER} A measurement decides, not your loss.\n1 Continue\n2 Cancel`,
      'CON Sum to insure in KES, digits only:',
      'CON That is too much. Sum to insure in KES, digits only:',
      'CON Price 500 KES. Pays up to 10,000 KES.\n1 Pay\n2 Cancel',
      'END Enter your mobile money PIN when your phone asks. An SMS confirms your cover.',
    ])
    expect(await textTo(FARMER, 'you paid 500 KES'))
      .to.include(OWN_TRIGGER)
      .and.not.include('http')
    policy = /Policy P\d{10}/.exec(await textTo(FARMER, 'you paid'))?.[0]
    expect((await dial(FARMER, '1', '1')).slice(1)).to.deep.equal([
      'CON Choose:\n1 Maize',
      `CON Maize is insured for up to 10,000 KES, 1 Feb to 10 Feb 2018. ${policy}.\n1 Add to my sum\n2 Cancel`,
    ])
    expect([shop.movesOn(FARMER), (await purchases(maize)).length]).to.deep.equal([[-50_000], 1])
  })

  it('is insured by her cooperative, whose list of numbers can be corrected', async () => {
    const sell = async (...args: string[]) => {
      const { stdout, stderr } = await shop.sell(
        ...args,
        '--amount',
        '5000',
        '--cover',
        beans,
        '--cooperative',
        'Tana',
        '--paid-by',
        'Tana',
      )
      return stdout + stderr
    }
    const sellList = (...phones: string[]) => {
      shop.write('members.csv', ['Phone number', ...phones].join('\n'))
      return sell('--list', 'members.csv')
    }
    expect(await sellList(MEMBER, MISTYPED)).to.include('2 people to be insured for 10,000 KES. Tana pays you 250 KES')
    await textTo(MISTYPED, 'Tana paid for you')
    expect(await sellList('0712 000 150', CORRECTED)).to.match(
      /^0 people.*still insured: tana::tel-254712000250\nrow 3: held/s,
    )
    expect(await sell('--id', 'tana::tel-254712000250', '--phone', CORRECTED)).to.include('1 number corrected')
    await textTo(CORRECTED, 'Beans is insured')
    expect(await sellList(MEMBER, CORRECTED)).to.match(/^0 people.*2 people enrolled before[^\n]*\n$/s)
    expect(await sellList(MEMBER, MISTYPED)).to.match(/^0 people.*row 3: .*cannot be changed/s)
    expect(await lastScreen(MISTYPED, '1', '2')).to.equal('END This number has no cover.')
    expect([shop.pawapay.deposits.size, (await purchases(beans)).length]).to.deep.equal([1, 2])
  })

  it('gets a sponsored offer as a member, up to one cap for all (INV-PREM-6)', async () => {
    const screens = await dial(MEMBER, '2', '1', '3', '99', '1', '3001', '3000', '1')
    expect(screens[3]).to.include('hulipa chini ya 20 mm')
    expect(screens[6]).to.equal(screens[5]).and.include('Isizidi 3,000 KES')
    await textTo(MEMBER, 'umelipa 75 KES')
    expect(await lastScreen(MEMBER, '1')).to.equal('CON Chagua:\n1 Maize')
  })

  it('gets her money and a text after a dry season and two approvals on the desk', async function () {
    const browser = await launchChromium()
    if (!browser) {
      console.log('skipped: the desk needs Chromium: install the Debian package chromium-headless-shell or chromium')
      return this.skip()
    }
    stops.push(() => browser.close())
    const bonded = await shop.run('fiat', 'deposit', '200 nxUSD', '--yes', '--key-env', 'SELLER_KEY')
    expect(bonded.status, bonded.stderr).to.equal(0)
    shop.pawapay.wallet.book({ id: 'top-up', phone: '', cents: 1_000_000 })
    const { feedId } = await getCover(helpers.clientFor(), { manifest: world.manifest, coverId: maize })
    await world.clock.moveTo(seconds('2018-02-12'))
    await helpers.measure(feedId, '2018-02-01', '2018-02-11', 50n)
    await world.clock.moveBy(60 * DAY)
    await world.act(accounts.keeper, 'pool', 'settle', maize)
    await world.act(accounts.keeper, 'pool', 'collect', poolId, '--account', `${(await purchases(maize))[0]?.holder}`)
    expect(await textTo(FARMER, 'Measured')).to.equal(
      `7,500 KES is due to you, and will come to your phone. Shamba, ${policy}: Maize. Sum insured: 10,000 KES. ${OWN_TRIGGER} Measured: 5 mm. Questions: 0800 720 600`,
    )

    shop.write('desk.json', { payouts: { bridge: 'bridge.json', wholeUnits: true } })
    const ledger = openLedger(shop.file('ledger'), { keyFile: shop.file('ledger.key') })
    const desk = openDesk(ledger, readSettings(shop.file('desk.json'), {}, openNetwork))
    stops.push(() => desk.server.close().then(ledger.close))
    const url = await desk.server.listen({ host: '127.0.0.1', port: 0 })
    void desk.background.run()
    const press = (page: Page, words: string) =>
      Promise.all([
        page.waitForEvent('load'),
        page.locator('a, button').filter({ hasText: words }).first().click(),
      ]).catch(async () => expect.fail(`${words}: ${await page.locator('main').textContent()}`))
    const logIn = async (name: string, role: Role, { privateKey }: Account) => {
      const context = await browser.newContext()
      await installWallet(context, world.chain.url, privateKey, { announces: false })
      const page = await context.newPage()
      await page.goto(`${url}/join/${invite(ledger, name, desk.now(), { role })}`)
      await press(page, `I am ${name}`)
      return page
    }
    const officer = await logIn('Olive', 'officer', accounts.officer)
    await eventually('the payout on the desk', async () => {
      await officer.goto(url)
      return (await officer.getByText('Review the payouts').count()) || undefined
    })
    await press(officer, 'Review the payouts')
    await officer.getByLabel('Rate').first().fill('125')
    await press(officer, 'Prepare the orders')
    await press(officer, 'Sign in your wallet')
    const approver = await logIn('Amani', 'approver', accounts.manager)
    await approver.goto(`${url}/payouts/1`)
    expect(await approver.locator('main').textContent()).to.include('7,500 KES')
    expect(shop.movesOn(FARMER)).to.deep.equal([-50_000])
    await press(approver, 'Approve in your wallet')
    await press(approver, 'Send from your wallet')

    expect((await textTo(FARMER, 'paid to you')).replace(/ on \d+ \w+ \d{4}/, '')).to.equal(
      `7,500 KES was paid to you. Shamba, ${policy}. If you did not get it, call 0800 720 600.`,
    )
    expect(shop.movesOn(FARMER)).to.deep.equal([-50_000, 750_000])
    expect(await lastScreen(FARMER, '3')).to.match(/7,500 KES .*\nMaize: you paid 500 KES\.$/)
  })

  it('complains, gets a reference and an answer, and is taken to the grievance rail', async () => {
    const screen = await lastScreen(FARMER, '4', 'My field * dried up')
    const [reference = ''] = screen?.match(/C\d{7}/) ?? expect.fail(screen)
    expect(await lastScreen(FARMER, '4', 'My field * dried up')).to.equal(screen)
    const answer = ['--answer', 'We take it to the arbiters', '--by', 'Olive']
    const { stdout } = await shop.ask('sales', '--complaint', reference, ...answer, '--claim-file', 'claim.txt')
    expect(await textTo(FARMER, 'arbiters')).to.equal(
      `Shamba: Complaint ${reference}: We take it to the arbiters (${policy})`,
    )
    expect(readFileSync(shop.file('claim.txt'), 'utf8'))
      .to.include('My field * dried up')
      .and.not.include('712345650')
    const command = stdout.split('Next: nexus ')[1]?.trim().split(' ').slice(0, -1) ?? []
    const opened = await shop.run(...command, '20 nxUSD', '--key-env', 'MANAGER_KEY', '--yes')
    expect(opened.status, opened.stderr).to.equal(0)
    for (const name of ['bridge.db', 'bridge.log'])
      expect(/dried up|712345650|secret-address/.test(readFileSync(shop.file(name), 'latin1')), name).to.equal(false)
  })
})
