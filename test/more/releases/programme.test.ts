/** Today's code takes over the fifth release's programme in mid-season, and finishes it. The tests continue each other. */

import { appendFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { getAddress } from 'viem'
import { missing } from '../../releases/kept/results.ts'
import { type CostedPlan, expectOnlyRailFactory } from '../../releases/programme/fees.ts'
import { FAUCET, type Observer, observe, usd } from '../../releases/programme/observe.ts'
import { openProgramme, type Programme } from '../../releases/programme/open.ts'
import { BRIDGE } from '../../releases/programme/ports.ts'
import { releaseNamed } from '../../releases/releases.ts'
import { nexus } from '../../support/nexus.ts'

describe('the programme that the fifth release left in mid-season', function () {
  this.bail(true)
  let programme: Programme
  let observer: Observer

  before(async () => {
    programme = await openProgramme(releaseNamed('v5'))
    observer = observe(programme)
  })
  after(() => programme?.close())

  it('says the same of its pools, payments, ledger, seats, rail and residents', () => observer.expectRecordedFacts())

  it("sends the ledger's waiting import, and plans no payment twice", async () => {
    await programme.run('pay approve 2 --by manager')
    await programme.run('pay send 2')
    expect(observer.readRows('payments-2.csv').map(([, phone]) => phone)).to.have.members([
      '254712345022',
      '254712345003',
    ])
    const again = await programme.run('pay import flood.csv --provider mobile-money --by officer')
    expect(again).to.include({ people: 0, known: 5 })
  })

  it('finds that the chain is as the network file says, and that its admin can still revoke the arbiters', async () => {
    // Apply would also give the new desk its gas.
    const network = JSON.parse(programme.read('network.json'))
    network.payments.desk = false
    writeFileSync(path.join(programme.folder, 'network.json'), JSON.stringify(network))
    const plan = await programme.run<{ waits: string[]; warnings: string[] } & CostedPlan>('deploy plan', 'ADMIN')
    expect(plan.waits.map(text => text.slice(0, 40))).to.deep.equal([
      'the seats decide to open new rails with ',
      'seats add --manifest decisions/rails.man',
      'the seats decide to confirm the arbiters',
      programme.expand('the seats decide to list the pool $FLOOD_POOL').slice(0, 40),
    ])
    expect(plan.warnings.join()).to.include(programme.expand('$ADMIN can revoke 8 arbiters, also as a removed issuer'))
    expect(plan.warnings.join()).to.match(/are not today's.*EvidenceHearings/)
    expect(plan).to.deep.nested.include({
      provider: programme.facts.ids['SELLER'],
      permanent: [],
    })
    await expectOnlyRailFactory(programme, plan)
  })

  it('lists who has each key', async () => {
    const { keys } = await programme.run<{ keys: { key: string; holders: { account: string }[] }[] }>('doctor --keys')
    const holders = Object.fromEntries(keys.map(({ key, holders }) => [key, holders.map(({ account }) => account)]))
    const named = (...names: string[]) => names.map(name => getAddress(programme.expand(`$${name}`)))
    expect(holders).to.deep.include({
      admin: [],
      bondPayer: named('ADMIN'),
      formerIssuer: named('ADMIN'),
      provider: named('SELLER'),
      seat: named('SEAT0', 'SEAT1', 'SEAT2', 'SEAT3', 'SEAT4', 'SEAT5'),
      curator: named('ADMIN'),
      sponsor: named('TREASURY'),
      manager: named('INSURER'),
      seller: named('CLERK'),
      clerk: named('CLERK'),
      council: named('MAYOR'),
      attester: [],
    })
    const { stdout } = await nexus(['doctor'], { cwd: programme.folder, env: programme.env })
    expect(stdout).to.match(/✓ gate .* accepts the residents/)
  })

  it('starts the node, whose bridge knows its sales', async () => {
    await programme.startNode()
    expect(missing({ sales: programme.facts.sales }, await programme.run(`fiat sales ${BRIDGE}`))).to.deep.equal([])
  })

  it('reconstructs a payout of the first phase', async () => {
    expect(await programme.run('reconstruct $PAYOUT')).to.include({ ok: true })
  })

  it('lets the seats and the members finish their votes, and a resident use her letter', async () => {
    for (const seat of [2, 3])
      await programme.run(
        `nvm vote --decision $DECISION --seat ${seat} --choice yes --reason Checked --yes`,
        `SEAT${seat}`,
      )
    await programme.run('rail vote $PROPOSAL for --yes', 'MAYOR')
    const [, , , code] = [...programme.read('letters.html').matchAll(/<code>(.*?)</g)].map(match => match[1])
    await programme.run(`residents vote $ROUND 0=1 1=4 --code ${code} --yes`, 'DIA')
    await observer.waitFor(() => programme.run('rail show --proposal $PROPOSAL'), { state: 'queued' })
    const treasury = await observer.readBalance('$TREASURY')

    await programme.run('clock +3d')
    await programme.run('nvm execute --decision $DECISION --yes', 'SEAT0')
    await observer.waitForBalance('$ENGINEER', usd(FAUCET + 100))
    expect(await observer.readBalance('$TREASURY')).to.equal(treasury - usd(100))
  })

  it('finishes the payments in flight, and pays nobody twice', async () => {
    const { orders, inFlight } = programme.facts
    await programme.run('fiat approve signed.json --yes', 'MANAGER')
    expect(await observer.releasePayments('owed.json')).to.equal(inFlight.owed)
    await observer.expectPaid(orders.length + inFlight.signed + inFlight.owed)
    await observer.expectPayments(['04-20', '05-31'])
  })

  it('measures and pays the last phase', async () => {
    const before = observer.readPayouts().length
    await fetch(programme.expand('$WEATHER/weather/wet'), { method: 'POST' })
    await programme.run('clock 2027-08-09')
    await observer.waitForSeason('$POOL', { measured: 9 })
    await programme.run('clock +3d')
    await observer.waitForSeason('$POOL', { final: 9, waiting: 0 })
    const orders = await observer.releasePayments('harvest.json')
    expect(orders).to.be.above(0)
    await observer.expectPaid(before + orders)
    await observer.expectPayments(['04-20', '05-31', '07-31'])
  })

  it("pays the city's projects and households, and closes every cover", async () => {
    const days = Array.from({ length: 92 }, (_, n) => new Date(Date.UTC(2027, 6, 1 + n)).toISOString().slice(0, 10))
    const levels = days.map(day => `${day},${day === '2027-08-15' ? '4.80' : '3.00'}\n`)
    appendFileSync(path.join(programme.folder, 'river.csv'), levels.join(''))
    const households = observer.readRows('households.csv')
    await programme.run('clock 2027-10-01T01:00:00Z')
    await observer.waitForSeason('$FLOOD_POOL', { measured: 2 })
    await programme.run('clock +3d')
    await observer.waitForSeason('$FLOOD_POOL', { closed: 2, waiting: 0 })
    await observer.waitForSeason('$POOL', { closed: 3, waiting: 0 })
    for (const [account = '', insured] of households)
      expect(await observer.readBalance(account)).to.equal(usd(0.8 * Number(insured)))
    // The residents gave 4 x 25 and 25 + 100, which share the 1,000 as 300 to 100. The first milestone is 60 % of a match.
    await observer.waitForBalance('$DYKE', usd(FAUCET + 100 + 0.6 * 750))
    await observer.waitForBalance('$PUMPS', usd(FAUCET + 125 + 0.6 * 250))
    // The premium is 10 %. The rail pays 40 % of it for the households' 40,000, and earns 5 % of it, also on the port's 400,000.
    await observer.waitForBalance('$TREASURY', usd(4_000 - 100 - 1_000 - 225 - 0.4 * 4_000 + 0.05 * 44_000))
    expect(await observer.releasePayments('nothing.json')).to.equal(0)
    await programme.run('pool audit $POOL')
  })
})
