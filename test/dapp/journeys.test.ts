import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { startLocalGasPayer } from '@nexus/practice/local/gas-payer'
import { seats } from '@nexus/practice/local/nvm'
import { USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import type { Page } from 'playwright-core'
import { encodeFunctionData, erc20Abi, getAddress, type Hex, zeroHash } from 'viem'
import { launchOldChromium } from './support/chromium.ts'
import { type Reader, readerOf } from './support/keyboard.ts'
import { market } from './support/market.ts'
import { addFingerprintSensor, addSoftwarePasskey } from './support/passkey.ts'
import { deployCoverPools } from './support/pools.ts'
import { startProgramme } from './support/programme.ts'
import { type RecordedRun, startRecordedRun } from './support/recorded-run.ts'
import { readReviews } from './support/review.ts'
import { city } from './support/rounds.ts'
import { phone } from './support/screens.ts'
import { startSession } from './support/session.ts'
import { publishSite, slowDown } from './support/site.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
const [farmer, depositor] = accounts.holders

/** A chain with something to do for each journey. */
async function prepare(run: RecordedRun) {
  const place = market(run)
  const pools = await deployCoverPools(run)
  const { rpc, clock, address } = pools
  await place.mint(depositor.address, 100_000n * USD)
  await place.mint(farmer.address, 1_000n * USD)
  async function started() {
    const pool = await pools.open()
    await pools.deposit(depositor, pool.poolId, 10_000n * USD)
    await clock.moveTo(pool.startsAt)
    return pool
  }

  const paid = await started()
  await rpc.send(farmer, { address: place.asset, abi: erc20Abi, functionName: 'approve', args: [address, 100n * USD] })
  const bought = [BigInt(paid.coverId), 2_000n * USD, farmer.address]
  await rpc.send(farmer, { address, abi: coverPoolsAbi, functionName: 'buy', args: bought })
  await clock.moveTo(paid.window.to)
  await pools.measure(paid.window, 640n, 901)
  await clock.moveBy(30 * DAY)
  await pools.settle([BigInt(paid.coverId)], paid.window)
  const selling = await started()
  const taking = await pools.open()

  const town = city(run)
  const { round, contributeFrom } = await town.open()
  await town.accept(round, depositor, await town.apply(round, depositor, '# Wells'))
  await town.resident(farmer, 100n * USD)
  await clock.moveTo(contributeFrom)

  const programme = await startProgramme(run)
  const code = await programme.approve(await programme.sign('H-1'))

  const { governance, commons = '0x' } = run.manifest
  const nvm = seats(rpc, governance?.nvm ?? '0x')
  const grant = { decision: zeroHash, part: 0, asset: place.asset, to: farmer.address, assets: 25n * USD }
  const data = encodeFunctionData({ abi: commonsFundAbi, functionName: 'grant', args: [grant] })
  const decision = await nvm.open(0, 'The well needs a pump.', [{ to: commons, value: 0n, data }])

  const unitsOf = (id: Hex, account: Hex) =>
    rpc.client.readContract({ address, abi: coverPoolsAbi, functionName: 'balanceOf', args: [account, BigInt(id)] })
  const gasPayer = await startLocalGasPayer(run.rpcUrl, pools.manifest, ':memory:')
  const { passkeys } = gasPayer
  const site = await publishSite(run, { manifest: { ...pools.manifest, fiatOrders: programme.address }, passkeys })
  return { gasPayer, place, paid, selling, taking, town, round, code, nvm, decision, unitsOf, site }
}

interface Visit {
  reader: Reader
  run: RecordedRun
}
interface PreparedVisit extends Visit {
  world: Awaited<ReturnType<typeof prepare>>
  wallet: TestWallet
  addPasskeys(): Promise<unknown>
}

const rainOf = ({ outcome }: RecordedRun) => `#/payout/${outcome.policies[0]?.settleTx}`

/** Each begins on the first page. These need only the recorded run. */
const reading = {
  async 'a journalist checks a payout, and its measurement'({ reader, run }) {
    await reader.press(rainOf(run))
    expect(await reader.verdicts()).to.deep.equal(Array(6).fill('holds'))
    await reader.reads('rain.others')
    await reader.press('measured.more')
    await reader.reads('check.download')
  },
  async 'a household finds its cover by the place'({ reader, run }) {
    await reader.write('search.site', 'Hualien')
    await reader.press('search.find')
    await reader.press(`#/cover/${run.outcome.policies[2]?.policyId}`)
    await reader.reads('quake.circle')
    await reader.press('cover.see-payout')
    await reader.reads('checks.title')
  },
  async 'a household writes a complaint without a wallet'({ reader, run }) {
    await reader.press(rainOf(run))
    await reader.press('complaint.not-received')
    await reader.write('new.words', 'Nothing came')
    await reader.press('new.next')
    await reader.reads('draft.title')
  },
  async 'a judge looks up who measures'({ reader }) {
    await reader.press('#/staking')
    await reader.reads(accounts.operators[0]?.address.slice(0, 6) ?? 'no operator')
  },
} satisfies Record<string, (visit: Visit) => Promise<void>>

const acting: Record<string, (visit: PreparedVisit) => Promise<void>> = {
  async 'a household opens the receipt of its message'({ reader, world }) {
    await reader.press('#/offers')
    await reader.press('#/r/')
    await reader.write('receipt.enter', `${world.code}\n`)
    await reader.reads('receipt.step.opened')
    await reader.reads('receipt.why.more')
  },
  async 'a treasurer puts money into a pool'({ reader, world, wallet }) {
    wallet.privateKey = depositor.privateKey
    await reader.press('#/offers')
    await reader.press('#/pools')
    await reader.press(`#/pool/${world.taking.poolId}`)
    await reader.write('pool.amount', '500')
    await reader.press('send.with')
    await reader.confirm()
    await reader.reads('pool.given')
    expect(await world.unitsOf(world.taking.poolId, depositor.address)).to.equal(500n * USD)
  },
  async 'a farmer buys a cover'({ reader, world, wallet }) {
    wallet.privateKey = farmer.privateKey
    await reader.press('#/offers')
    await reader.press(`#/cover/${world.selling.coverId}`)
    await reader.write('buy.sum', '1000')
    await reader.press('send.with')
    await reader.confirm()
    await reader.reads('buy.done')
    expect(await world.unitsOf(world.selling.coverId, farmer.address)).to.equal(1_000n * USD)
  },
  async 'a farmer collects a payout'({ reader, world, wallet }) {
    wallet.privateKey = farmer.privateKey
    const before = await world.place.balanceOf(farmer.address)
    await reader.press('home.last')
    await reader.press('paid.collect')
    await reader.press('pool.show-mine')
    await reader.press('send.with')
    await reader.confirm()
    await reader.reads('pool.collected')
    expect((await world.place.balanceOf(farmer.address)) - before).to.equal(2_000n * USD)
  },
  async 'a resident gives to a project'({ reader, world, wallet }) {
    wallet.privateKey = farmer.privateKey
    const before = await world.place.balanceOf(farmer.address)
    await reader.press('#/rounds')
    await reader.press(`#/round/${world.round}`)
    await reader.write('give.amount', '10')
    await reader.press('basket.review')
    await reader.confirm()
    await reader.reads('give.done')
    expect(before - (await world.place.balanceOf(farmer.address))).to.equal(10n * USD)
  },
  async 'a seat votes'({ reader, world, wallet }) {
    wallet.privateKey = accounts.seats[2]?.privateKey ?? '0x'
    await reader.press('#/decisions')
    await reader.press(`#/decision/${world.decision.id}`)
    await reader.press('vote.yes')
    await reader.reads('reason.public')
    await reader.write('', 'Water comes first') // the ballot's only field
    await reader.press('vote.sign-only')
    await reader.press('vote.sign-with')
    await reader.confirm()
    await reader.reads('vote.signed')
    wallet.privateKey = accounts.sponsor.privateKey
    await reader.press('send.with')
    await reader.confirm()
    await reader.reads('vote.counted')
    expect((await world.nvm.decisionOf(world.decision.id)).yes).to.equal(1 << 2)
  },
  async 'a farmer without a wallet makes an account, and buys a cover with a fingerprint'({
    reader,
    world,
    addPasskeys,
  }) {
    await addPasskeys()
    await reader.press('me.link')
    await reader.press('start.make')
    await reader.reads('me.receive')
    const account = getAddress(await reader.code())
    await world.place.mint(account, 100n * USD)
    await reader.press('#/')
    await reader.press('#/offers')
    await reader.press(`#/cover/${world.selling.coverId}`)
    await reader.write('buy.sum', '400')
    await reader.press('key.continue')
    await reader.confirm()
    await reader.reads('buy.done')
    expect(await world.unitsOf(world.selling.coverId, account)).to.equal(400n * USD)
  },
}

const speak = (page: Page, language: string) =>
  page.addInitScript(`if (location.host) localStorage.setItem('nexus.language', '${language}')`)

describe('journeys by keyboard on a phone', () => {
  for (const [language, name] of [
    ['ar', 'a household finds its cover by the place'],
    ['sw', 'a household writes a complaint without a wallet'],
  ] as const)
    it(`${name}, in "${language}"`, async function () {
      const { browser, run } = await startSession(this)
      const page = await (await browser.newContext({ locale: language, ...phone })).newPage()
      await page.goto(run.url)
      await reading[name]({ reader: await readerOf(page, language), run })
      await page.context().close()
    })
})

/** Each engine runs in one language, and with `--full` in all. */
const sizeTag = (engine: string, language: string) => (language === (engine === 'old' ? 'ar' : 'sw') ? '' : ' (full)')

for (const engine of isDeep ? ['today', 'old'] : [])
  for (const language of ['en', 'ar', 'sw'])
    describe(`journeys by keyboard on a slow phone: ${engine} Chromium, "${language}"${sizeTag(engine, language)}`, () => {
      let visit: PreparedVisit
      let page: Page
      let close: () => Promise<void>
      const errors: string[] = []

      before(async function () {
        const { browser } = await startSession(this)
        const old = engine === 'old' ? await launchOldChromium() : undefined
        if (old === null) {
          console.log('skipped: the old Chromium is that of the Debian package python3-pyqt6.qtwebengine')
          this.skip()
        }
        page = old?.page ?? (await (await browser.newContext({ ...phone, serviceWorkers: 'allow' })).newPage())
        close = old?.stop ?? (() => page.context().close())
        console.log(`    ${/Chrome\/[\d.]+/.exec(await page.evaluate<string>('navigator.userAgent'))}`)
        const run = await startRecordedRun()
        const wallet = await installWallet(page.context(), run.rpcUrl, farmer.privateKey)
        const addPasskeys = async () =>
          old ? addSoftwarePasskey(page) : addFingerprintSensor(await page.context().newCDPSession(page))
        visit = { addPasskeys, run, wallet, world: await prepare(run), reader: await readerOf(page, language) }
        page.on('pageerror', error => errors.push(`${error}`))
        await speak(page, language)
        await readReviews(page)
        await slowDown(page)
      })
      after(() => Promise.all([close?.(), visit?.world.site.stop(), visit?.world.gasPayer.stop(), visit?.run.stop()]))

      for (const [name, journey] of Object.entries({ ...reading, ...acting }))
        it(name, async () => {
          await page.goto('about:blank')
          await page.goto(visit.world.site.url)
          await journey(visit)
          await page.evaluate('localStorage.clear()') // the next journey is another person's
          expect(errors.splice(0)).to.deep.equal([])
        })
    })
