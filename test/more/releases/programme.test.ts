/** Today's code takes over a release's programme in mid-season, and finishes it. The tests continue each other. */
import { appendFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { readManifest } from '@nexus/chain/manifest'
import { chainEvents } from '@nexus/practice/local/events'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { erc20Abi, getAddress } from 'viem'
import { isCorrected } from '../../releases/kept/corrected.ts'
import { missing } from '../../releases/kept/results.ts'
import { withProgramme } from '../../releases/programme/files.ts'
import { openProgramme, type Programme } from '../../releases/programme/open.ts'
import { NODE_PORT } from '../../releases/programme/ports.ts'
import { computePayout } from '../../support/maize.ts'
import { nexus } from '../../support/nexus.ts'
import { WITHIN_MS } from '../../support/process.ts'

const ORDER = 'fiat order --approver $MANAGER --provider $SELLER --template pawapay --rate 129'
const SALES = `fiat sales --bridge http://127.0.0.1:${NODE_PORT + 12} --token-file node/payments/sales.token`
const POLL_MS = 2_500
/** The dollars that the practice world gave each person. */
const FAUCET = 10_000_000
const usd = (dollars: number) => BigInt(Math.round(dollars * 1e6))

for (const release of withProgramme)
  describe(`the programme that the ${release.name} release left in mid-season`, function () {
    this.bail(true)
    let programme: Programme
    let rpc: LocalRpc

    before(async () => {
      programme = await openProgramme(release)
      rpc = localRpc(programme.expand('$NEXUS_RPC'))
    })
    after(() => programme?.close())

    const readLines = (name: string) => programme.read(name).trim().split(/\r?\n/)
    const readRows = (name: string) =>
      readLines(name)
        .slice(1)
        .map(line => line.split(','))

    const addressOf = (name: string) => getAddress(programme.expand(name))
    const readBalance = (account: string) =>
      rpc.client.readContract({
        address: addressOf('$TOKEN'),
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [addressOf(account)],
      })

    /** Waits for the services, until the result has these fields. */
    async function waitFor(read: () => Promise<unknown>, expected: unknown): Promise<void> {
      for (const deadline = Date.now() + WITHIN_MS; ; await sleep(POLL_MS)) {
        const changes = missing(expected, await read())
        if (changes.length === 0) return
        if (Date.now() > deadline) expect.fail(`${changes}\n${programme.read('node.log').slice(-4_000)}`)
      }
    }
    const waitForBalance = (account: string, assets: bigint) =>
      waitFor(() => readBalance(account).then(String), `${assets}`)
    const waitForSeason = (pool: string, counts: object) =>
      waitFor(() => programme.run(`pool show ${pool} --season`), counts)

    /** The officers order and approve all that is owed. @returns the number of orders */
    async function releasePayments(file: string): Promise<number> {
      const { orders } = await programme.run<{ orders: number }>(`${ORDER} --out ${file}`, 'OFFICER')
      if (orders > 0) await programme.run(`fiat approve ${file} --yes`, 'MANAGER')
      return orders
    }

    /** The clock moves only to the end of a confirmation's challenge window, so that a slow machine misses no deadline. */
    async function waitUntilPaid(count: number): Promise<void> {
      await waitFor(async () => readPayouts().length >= count, true)
      const events = chainEvents(rpc, readManifest(path.join(programme.folder, 'manifest.json')))
      async function show() {
        const finalAt = Math.max(...(await events.anchors()).map(anchor => anchor.finalAt))
        await chainClock(rpc.request).moveTo(finalAt + 1)
        return programme.run('fiat show')
      }
      await waitFor(show, { states: { paid: count } })
    }

    /** What the phone company has paid, by its own record. */
    function readPayouts() {
      const records: { payoutId: string; phone: string; amount: string }[] = readLines('world/payouts.jsonl').map(
        line => JSON.parse(line),
      )
      return [...new Map(records.map(one => [one.payoutId, one])).values()]
    }

    /** @returns for each district, its rain from one day of 2027 to another. After `end` it is 5 mm a day, which pays nothing */
    async function readRain(end: string) {
      const districts = new Map<string, (first: string, last: string) => number[]>()
      for (const [name = '', latitude, longitude] of readRows('districts.csv')) {
        const query = `latitude=${latitude}&longitude=${longitude}&start_date=2027-03-15&end_date=2027-${end}`
        const response = await fetch(programme.expand(`$WEATHER/v1/archive?${query}&daily=precipitation_sum`))
        const { daily } = (await response.json()) as { daily: { time: string[]; precipitation_sum: number[] } }
        const isWithin = (day = '', first: string, last: string) => day >= `2027-${first}` && day <= `2027-${last}`
        districts.set(name, (first, last) =>
          last > end
            ? Array(41).fill(5)
            : daily.precipitation_sum.filter((_, n) => isWithin(daily.time[n], first, last)),
        )
      }
      return districts
    }

    /** Each farmer has one payment for each phase that paid, and each is what the term sheet adds in that phase. */
    async function expectPayments(phaseEnds: readonly string[]): Promise<void> {
      const phases = await Promise.all(phaseEnds.map(readRain))
      const payouts = readPayouts()
      const newNumbers = readRows('north.csv')
      const farmers = ['north.csv.old', 'south.csv'].flatMap(readRows)
      let count = 0
      for (const [, name, phone, district = '', insured] of farmers) {
        const phones = [phone, newNumbers.find(row => row[1] === name)?.[2]]
        const paid = payouts.filter(one => phones.includes(`+${one.phone}`))
        const totals = phases.map(rain => computePayout(rain.get(district) ?? expect.fail(district)))
        const due = totals
          .map((total, n) => ((total - (totals[n - 1] ?? 0)) * Number(insured)) / 10_000)
          .filter(Boolean)
        expect(paid, name).to.have.length(due.length)
        // An order rounds down to the cent.
        for (const [n, { amount }] of paid.entries()) expect(Number(amount), name).to.be.closeTo(due[n] ?? 0, 0.011)
        expect(`+${paid.at(-1)?.phone}`, name).to.equal(phones[1] ?? phone)
        count += paid.length
      }
      expect([farmers.length, count]).to.deep.equal([50, payouts.length])
    }

    it('says the same of its pools, payments, ledger, seats, rail and residents', async () => {
      const changes: string[] = []
      for (const [line, was] of Object.entries(programme.facts.reports))
        for (const change of missing(was, await programme.run(line)))
          if (!isCorrected(release, line, change)) changes.push(`nexus ${line}: ${change}`)
      expect(changes).to.deep.equal([])

      await programme.run('fiat show --out today.csv')
      const orders = readRows('today.csv').map(([person, shillings, , state, , , orderId]) => ({
        person,
        shillings,
        state,
        orderId,
      }))
      expect(orders).to.have.deep.members(programme.facts.orders)
    })

    it("sends the ledger's waiting import, and plans no payment twice", async () => {
      await programme.run('pay approve 2 --by manager')
      await programme.run('pay send 2')
      expect(readRows('payments-2.csv').map(([, phone]) => phone)).to.have.members(['254712345022', '254712345003'])
      const again = await programme.run('pay import flood.csv --provider mobile-money --by officer')
      expect(again).to.include({ people: 0, known: 5 })
    })

    it('finds that the chain is as the network file says, and that its admin can still revoke the arbiters', async () => {
      // Apply would also give the new desk its gas.
      const network = JSON.parse(programme.read('network.json'))
      network.payments.desk = false
      writeFileSync(path.join(programme.folder, 'network.json'), JSON.stringify(network))
      const plan = await programme.run<{ waits: string[]; warnings: string[] }>('deploy plan', 'ADMIN')
      expect(plan.waits.map(text => text.slice(0, 40))).to.deep.equal(['the seats decide to confirm the arbiters'])
      expect(plan.warnings.join()).to.include(
        programme.expand('$ADMIN can revoke 8 arbiters, also as a removed issuer'),
      )
      expect(plan.warnings.join()).to.match(/are not today's.*EvidenceHearings/)
      expect(plan).to.deep.nested.include({
        provider: programme.facts.ids['SELLER'],
        permanent: [],
        'cost.feesWei': '0',
      })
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
      expect(missing({ sales: programme.facts.sales }, await programme.run(SALES))).to.deep.equal([])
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
      await waitFor(() => programme.run('rail show --proposal $PROPOSAL'), { state: 'queued' })
      const treasury = await readBalance('$TREASURY')

      await programme.run('clock +3d')
      await programme.run('nvm execute --decision $DECISION --yes', 'SEAT0')
      await waitForBalance('$ENGINEER', usd(FAUCET + 100))
      expect(await readBalance('$TREASURY')).to.equal(treasury - usd(100))
    })

    it('finishes the payments in flight, and pays nobody twice', async () => {
      const { orders, inFlight } = programme.facts
      await programme.run('fiat approve signed.json --yes', 'MANAGER')
      expect(await releasePayments('owed.json')).to.equal(inFlight.owed)
      await waitUntilPaid(orders.length + inFlight.signed + inFlight.owed)
      await expectPayments(['04-20', '05-31'])
    })

    it('measures and pays the last phase', async () => {
      const before = readPayouts().length
      await fetch(programme.expand('$WEATHER/weather/wet'), { method: 'POST' })
      await programme.run('clock 2027-08-09')
      await waitForSeason('$POOL', { measured: 9 })
      await programme.run('clock +3d')
      await waitForSeason('$POOL', { final: 9, waiting: 0 })
      const orders = await releasePayments('harvest.json')
      expect(orders).to.be.above(0)
      await waitUntilPaid(before + orders)
      await expectPayments(['04-20', '05-31', '07-31'])
    })

    it("pays the city's projects and households, and closes every cover", async () => {
      const days = Array.from({ length: 92 }, (_, n) => new Date(Date.UTC(2027, 6, 1 + n)).toISOString().slice(0, 10))
      const levels = days.map(day => `${day},${day === '2027-08-15' ? '4.80' : '3.00'}\n`)
      appendFileSync(path.join(programme.folder, 'river.csv'), levels.join(''))
      const households = readRows('households.csv')
      await programme.run('clock 2027-10-01T01:00:00Z')
      await waitForSeason('$FLOOD_POOL', { measured: 2 })
      await programme.run('clock +3d')
      await waitForSeason('$FLOOD_POOL', { closed: 2, waiting: 0 })
      await waitForSeason('$POOL', { closed: 3, waiting: 0 })
      for (const [account = '', insured] of households)
        expect(await readBalance(account)).to.equal(usd(0.8 * Number(insured)))
      // The residents gave 4 x 25 and 25 + 100, which share the 1,000 as 300 to 100. The first milestone is 60 % of a match.
      await waitForBalance('$DYKE', usd(FAUCET + 100 + 0.6 * 750))
      await waitForBalance('$PUMPS', usd(FAUCET + 125 + 0.6 * 250))
      // The premium is 10 %. The rail pays 40 % of it for the households' 40,000, and earns 5 % of it, also on the port's 400,000.
      await waitForBalance('$TREASURY', usd(4_000 - 100 - 1_000 - 225 - 0.4 * 4_000 + 0.05 * 44_000))
      expect(await releasePayments('nothing.json')).to.equal(0)
      await programme.run('pool audit $POOL')
    })
  })
