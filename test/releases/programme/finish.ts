/** Today's code takes over a release's book, runs and rail in mid-season. The tests continue each other; the deep ones run its node. */

import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { missing } from '../kept/results.ts'
import { ordinalOf, releaseNamed } from '../releases.ts'
import { type CostedPlan, expectOnlyRailFactory } from './fees.ts'
import { FAUCET, type Observer, ORDER, observe, usd } from './observe.ts'
import { openProgramme, type Programme } from './open.ts'
import { WRONG_NUMBERS } from './payments.ts'
import { BRIDGE, NODE_PORT } from './ports.ts'

const DESK = `http://127.0.0.1:${NODE_PORT + 13}`

/**
 * Declares the tests of a programme that was recorded by the sixth release's story, or a later one.
 * @param outdated that release's contracts whose code has changed since
 */
export function finishSeason(release: string, outdated: readonly string[]): void {
  let programme: Programme
  let observer: Observer

  const readHouseholds = () =>
    observer.readRows('households.csv').map(([, , phone = '', sum]) => ({ phone, sum: Number(sum) }))
  /** The first payment of Member 7 returned. */
  const expectPayments = (...phaseEnds: string[]) =>
    observer.expectPayments(phaseEnds, { late: 'Member 7', others: readHouseholds().map(({ phone }) => phone) })

  /** Two payments were refused. Since the seventh release, the second is owed again only once the operators' finding is final. */
  const countUnconfirmedReturns = () => 2 - programme.facts.orders.filter(({ state }) => state === 'returned').length

  before(async () => {
    programme = await openProgramme(releaseNamed(release))
    observer = observe(programme)
  })
  after(() => programme?.close())

  it('says the same of its pools, runs, book, closed month, seats, rail and residents', async () => {
    expect(new Set(programme.facts.orders.map(({ state }) => state))).to.have.keys('paid', 'returned', 'sent', 'open')
    await programme.withSite(observer.expectRecordedFacts)
  })

  it('finds that the chain is as the network file says', async () => {
    const plan = await programme.run<{ warnings: string[] } & CostedPlan>('deploy plan', 'ADMIN')
    const named = plan.warnings.join().match(new RegExp(`\\w+(?= \\(${ordinalOf(programme.release)} release\\))`, 'g'))
    expect(named ?? []).to.have.members(outdated)
    expect(plan).to.deep.nested.include({
      provider: programme.facts.ids['SELLER'],
      permanent: [],
    })
    // The ninth release brought the second rail factory.
    if (programme.release.version < 9) await expectOnlyRailFactory(programme, plan)
    else expect(plan.cost.feesWei).to.equal('0')
  })

  it("applies the rail's file, which only collects the capital that backs no sold cover", async () => {
    const before = await observer.readBalance('$TREASURY')
    await programme.run('rail apply --yes', 'CLERK')
    expect(await observer.readBalance('$TREASURY')).to.equal(before + usd(250_000 - 4_500))
    const { reports } = programme.facts
    expect(await programme.run('rail plan', 'CLERK')).to.deep.include({
      changes: [],
      round: Reflect.get(Object(reports['round show $CITY_ROUND']), 'round'),
      pools: { heat: Reflect.get(Object(reports['pool show $CITY_POOL']), 'poolId') },
    })
  })

  it("sends the book's approved import, and plans no payment twice", async () => {
    await programme.run('pay send 2')
    const phones = observer.readRows('payments-2.csv').map(([, phone]) => phone)
    expect(phones).to.have.members(['254712345022', '254712345003'])
    const again = await programme.run('pay import flood.csv --provider mobile-money --by officer')
    expect(again).to.include({ people: 0, known: 5 })
  })

  it('approves the signed run, and would order what is owed, but not to a number that was refused', () =>
    programme.withSite(async () => {
      const { signed, owed } = programme.facts.inFlight
      expect(await programme.run('fiat approve signed.json --yes', 'MANAGER')).to.nested.include({
        'effects.orders': signed,
        'effects.changes': 1,
      })
      const draft = await programme.run(`${ORDER} --out draft.json --dry-run`, 'OFFICER')
      const refusedBefore = 1 - countUnconfirmedReturns()
      expect({ refusedBefore: 0, ...Object(draft) }).to.include({ orders: owed - refusedBefore, refusedBefore })
    }))

  describe('with its node (deep)', () => {
    before(() => programme.startNode())

    it('knows its sales, and reconstructs a payout of the first phase', async () => {
      expect(missing({ sales: programme.facts.sales }, await programme.run(`fiat sales ${BRIDGE}`))).to.deep.equal([])
      expect(await programme.run('reconstruct $PAYOUT')).to.include({ ok: true })
    })

    it('lets the officer sign in on the desk, with her browser and password', async () => {
      const headers = { cookie: programme.facts.login ?? expect.fail('no login was recorded') }
      const form = await (await fetch(DESK, { headers })).text()
      const proof = /name="proof" value="(\w+)"/.exec(form)?.[1] ?? expect.fail(form)
      const body = new URLSearchParams({ proof, password: 'long rains 2027' })
      const response = await fetch(`${DESK}/sign-in`, { method: 'POST', headers, body, redirect: 'manual' })
      expect(response.status, await response.text()).to.equal(303)
    })

    it('lets the seats and the members finish their votes, and a resident use her letter', async () => {
      const { reached, duties } = await observer.passTime('+30d')
      expect(reached).to.equal(false)
      expect(duties).to.include.members(['SEAT2 nvm.vote', 'MAYOR rail.vote', 'OFFICER payments.order'])
      for (const seat of [2, 3])
        await programme.run(
          `nvm vote --decision $DECISION --seat ${seat} --choice yes --reason Checked --yes`,
          `SEAT${seat}`,
        )
      await programme.run('rail vote $PROPOSAL for --yes', 'MAYOR')
      const code = programme
        .read('letters.csv')
        .match(/(\w{4}-){5}\w{4}/g)
        ?.at(-1)
      await programme.run(`residents vote $CITY_ROUND 0=4 1=1 --code ${code} --yes`, 'CEM')
      const { news } = await observer.passTime('+3d --ignore-duties')
      expect(news.join('\n')).to.match(/^The proposal ".+" is executed$/m)
      await programme.run('nvm execute --decision $DECISION --yes', 'SEAT0')
      expect(await observer.readBalance('$ENGINEER')).to.equal(usd(FAUCET + 100))
    })

    it('finishes the open lines, pays the returned ones to corrected numbers, and pays nobody twice', async () => {
      const { orders, inFlight } = programme.facts
      // pawaPay has no record of a payment that it rejected, so the operators wait until the run can no longer be sent.
      if (countUnconfirmedReturns() > 0) await observer.passTime('2027-06-22 --ignore-duties')
      const { wrong, right } = WRONG_NUMBERS.uncorrected
      writeFileSync(path.join(programme.folder, 'north.csv'), programme.read('north.csv').replace(wrong, right))
      await programme.run('fiat import north.csv --cooperative north --template pawapay --consent form --by officer')
      expect(await observer.releasePayments('owed.json')).to.equal(inFlight.owed + countUnconfirmedReturns())
      const unreturned = orders.filter(({ state }) => state !== 'returned').length
      await observer.expectPaid(unreturned + inFlight.signed + inFlight.owed)
      await expectPayments('04-20', '05-31')
    })

    it("measures the town's season and the last phase, and pays both in one run", async () => {
      const before = observer.readPayouts().length
      await fetch(programme.expand('$WEATHER/weather/wet'), { method: 'POST' })
      await observer.passTime('2027-08-12 --ignore-duties')
      expect(await observer.readSeason('$POOL')).to.include({ final: 9, waiting: 0 })
      expect(await observer.readSeason('$CITY_POOL')).to.include({ final: 1, waiting: 0 })
      const orders = await observer.releasePayments('harvest.json')
      expect(orders).to.be.above(readHouseholds().length)
      await observer.expectPaid(before + orders)
      await expectPayments('04-20', '05-31', '07-31')
    })

    it('has paid each household 2 % of its sum for each hot day after the tenth', async () => {
      const query = 'latitude=-1.5&longitude=37.3&start_date=2027-05-01&end_date=2027-06-30&daily=temperature_2m_max'
      const response = await fetch(programme.expand(`$WEATHER/v1/archive?${query}`))
      const highs: number[] = JSON.parse(await response.text()).daily.temperature_2m_max
      const hotDays = highs.filter(celsius => celsius >= 34).length
      expect(hotDays).to.be.within(11, 59)
      for (const { phone, sum } of readHouseholds()) {
        const payouts = observer.readPayouts().filter(one => `+${one.phone}` === phone)
        const paid = payouts.reduce((total, { amount }) => total + Number(amount), 0)
        expect(paid, phone).to.equal((sum * (hotDays - 10)) / 50)
      }
    })

    it("pays the town's projects, and closes every cover and the books", async () => {
      await observer.passTime('2027-10-02 --ignore-duties')
      expect(await observer.readSeason('$POOL')).to.include({ closed: 3, waiting: 0 })
      expect(await observer.readSeason('$CITY_POOL')).to.include({ closed: 1, waiting: 0 })
      // Three residents gave 100 and 25 each, which share the 20,000 as 4 to 1. The first milestone is 60 % of a match.
      await observer.waitForBalance('$DYKE', usd(FAUCET + 300 + 0.6 * 16_000))
      await observer.waitForBalance('$PUMPS', usd(FAUCET + 75 + 0.6 * 4_000))
      expect(await observer.releasePayments('nothing.json')).to.equal(0)
      await programme.run('pool audit $POOL')
      expect(await programme.run('pay close 2027-09 --by officer')).to.include({
        month: '2027-09',
        unexplainedAmount: '0',
      })
    })
  })
}
