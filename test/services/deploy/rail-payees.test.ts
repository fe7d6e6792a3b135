import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { coverIdOf, poolHoldings } from '@nexus/cover/onchain/pools/read'
import { findPayingReason } from '@nexus/edge-bridge/outputs/reading-reason'
import { getDuties } from '@nexus/lib/index'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { getAddress, type Hex, keccak256 } from 'viem'
import { z } from 'zod'
import { openLockedFolder } from '../../../deploy/engine/folder.ts'
import { copyName, readCopies, readPayeeTable, shareBudget, writeCopy } from '../../../deploy/rail/payees.ts'
import { planSalesStart } from '../../../deploy/rail/pools.ts'
import { listChangedTopics } from '../../../services/governance/src/rail/file/changes.ts'
import { whileUnmeasured } from '../../support/unmeasured.ts'
import { anchorReport } from '../cli/anchor-report.ts'
import { DAY, UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, history, townFile } from './rail-clerk.ts'

const { governor: admin, underwriter: manager, sponsor: clinic, operators } = accounts
const seconds = (day: string) => Date.parse(day) / 1_000

describe("a plan's payees", () => {
  const payees = [ana, ben, cleo].map(({ address }, n) => ({ account: address, weight: BigInt(n + 1) }))
  let folder: ReturnType<typeof openLockedFolder>
  before(() => {
    folder = openLockedFolder(mkdtempSync(path.join(tmpdir(), 'nexus-payees-')), 'lock.json', z.unknown())
  })
  after(() => rmSync(folder.at(), { recursive: true }))

  it('share the whole budget by weight', () => {
    expect(shareBudget(100n, payees).map(one => one.sumInsuredAssets)).to.deep.equal([16n, 34n, 50n])
    expect(shareBudget(1n, payees)).to.deep.equal([{ holder: cleo.address, sumInsuredAssets: 1n }])
  })

  it('have a hash that the list alone does not give, and that no edited copy has', async () => {
    await writeCopy(folder, payees)
    await writeCopy(folder, payees)
    const [first = expect.fail(), second = expect.fail()] = readCopies(folder)
    expect(first.hash).not.to.equal(second.hash)
    await folder.write(copyName(first.hash), `${folder.read(copyName(first.hash))}`.replace('"3"', '"30"'))
    expect(readCopies(folder)).to.deep.equal([{ hash: second.hash, payees }])
  })

  it('go on with a warning if an applied table marks one as deceased, and are refused in a new table', async () => {
    const rows = payees.map(({ account, weight }, n) => `${account},${weight},${n === 1 ? 'deceased' : 'active'}`)
    await folder.write('marked.csv', ['account,weight,status', ...rows].join('\n'))
    const read = (applied: typeof payees) => readPayeeTable(folder, 'marked.csv', [{ hash: '0x', payees: applied }])
    expect(read(payees).payees.map(({ weight }) => weight)).to.deep.equal([1n, 2n, 3n])
    expect(read(payees).departures.join()).to.match(/^marked.csv: .*has died.*line 3\. /)
    expect(() => read(payees.slice(1))).to.throw('line 3: "status" says "deceased"')
  })

  it('are led to the import, if they have only phones', async () => {
    await folder.write('people.csv', 'id,name,phone,amount\n1,A,0712345001,10\n')
    expect(() => readPayeeTable(folder, 'people.csv')).to.throw(/people.csv: .*nexus fiat import --accounts/)
  })

  it('can be named for up to 30 days, after time for two votes', () => {
    const votes = { min: DAY, usual: 3 * DAY, consent: 0 }
    const startOn = (day: string) => planSalesStart({ now: seconds(day), seconds: votes }, seconds('2027-05-01'))
    expect(['2027-01-01', '2027-04-10T09:00Z', '2027-04-27'].map(startOn)).to.deep.equal(
      ['2027-04-01', '2027-04-17', '2027-04-30'].map(seconds),
    )
  })
})

describe("the changes of a rail's file", () => {
  it('have a topic for each field, also for an unknown one', () => {
    const plan = { kind: 'plan', season: '05-01..08-31', payees: 'a.csv' }
    const file = { year: 2027, signals: { flu: { url: 'a' } }, playbooks: { plan } }
    const topics = (edit: object) => listChangedTopics(file, { ...file, ...edit }).join()
    expect(topics({})).to.equal('')
    expect(topics({ signals: { flu: { url: 'b' } }, year: 2028 })).to.equal('signals,year')
    expect(topics({ playbooks: { plan: { ...plan, season: '05-02..08-31' } } })).to.equal('payouts')
    expect(topics({ playbooks: { plan: { ...plan, payees: 'b.csv' } } })).to.equal('payees')
    expect(topics({ playbooks: { plan, siren: { kind: 'warning' } } })).to.equal('warnings')
    expect(topics({ future: true })).to.equal('other')
  })
})

describe('a rail with two plans, of which one never gets payees (long)', () => {
  const table = history('level (m)', 2, [3, 5, 3, 3, 4.2, 3, 3, 6, 3, 3, 3, 4.6, 3])
  const server = createServer((_, reply) => reply.end(table))
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let url: string
  let poolId: Hex
  const network = () => ({ client: world.rpc.client, manifest: world.manifest })
  const list = (second: Account) =>
    writeFileSync(
      world.file('clinics.csv'),
      `Name;Account;Weight\nNorth;${clinic.address};3\nSouth;${second.address};1`,
    )
  const holdings = () =>
    Promise.all(
      [clinic, ben, cleo].map(
        async ({ address }) => (await poolHoldings(network(), address, [coverIdOf(poolId, 0)]))[0],
      ),
    )
  const held = async () => (await holdings()).map(one => Number(one?.units) / 1e6)

  async function tasks({ address: account }: Account): Promise<string> {
    const { duties, unread } = await getDuties(world.rpc.client, { manifest: world.manifest, account })
    expect(unread).to.deep.equal([])
    return duties.map(({ task }) => task).join('\n')
  }

  function write(is: string, budget: string, settings = {}): void {
    const plan = { kind: 'plan', signal: 'river', season: '07-01..07-31' }
    const file = {
      ...townFile,
      version: 4,
      year: 2018,
      signals: { river: { history: 'river.csv', variable: 'level', publisher: 'River office', url } },
      playbooks: {
        surge: { ...plan, payees: 'clinics.csv', stages: [{ name: 'act', is, budget }] },
        boats: { ...plan, payees: 'crews.csv', stages: [{ name: 'launch', is: '>= 5', budget: '70 USD' }] },
      },
      pools: { surge: { manager: manager.address, ...settings } },
    }
    writeFileSync(world.file('rail.json'), JSON.stringify(file))
  }

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    await suite(world.rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    clerk = createClerk(world)
    const [port] = await freePorts(1)
    await once(server.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}/river.csv`
    writeFileSync(world.file('river.csv'), table)
    writeFileSync(world.file('charter.md'), 'Each ward has one vote.')
  })
  after(async () => {
    server.close()
    await world?.stop()
  })

  it('names a missing table, and puts only the hash of the other into the vote on the pools', async () => {
    write('>= 4.5', '400 USD')
    list(ben)
    expect((await clerk.apply()).left.warnings.join()).to.include('crews.csv: there is no such file')
    await clerk.apply(admin)
    const { left } = await clerk.apply()
    poolId = left.pools['surge'] ?? expect.fail()
    const token = { address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi } as const
    await world.rpc.send(ana, { ...token, functionName: 'mint', args: [left.treasury ?? '0x', 1_000n * UNIT] })
    expect(readFileSync(world.file('proposals/1.json'), 'utf8').toLowerCase())
      .to.include('the 2 accounts in clinics.csv, whose salted hash is 0x')
      .and.not.to.include(clinic.address.slice(2).toLowerCase())
    await clerk.pass(1)
    expect(await tasks(manager)).to.match(/From 2018-06-01T00:00:00Z, apply .* 400 nxUSD/)
    expect(await tasks(ana)).to.include('has no payees for 70 nxUSD')
  })

  it('proposes no capital for a budget that is raised after the vote', async () => {
    write('>= 4.5', '600 USD')
    const plan = await clerk.plan()
    expect(JSON.stringify(plan.votes)).not.to.include('into the pool')
    expect(plan.warnings.join()).to.include('at most 400 nxUSD in 2018')
  })

  it('buys nothing while a correction is in its vote, whose title says what changes', async () => {
    await world.clock.moveTo(seconds('2018-06-02'))
    write('>= 4', '100 USD', { salesFrom: '06-20' })
    list(cleo)
    await clerk.apply()
    await clerk.apply(manager)
    expect(await held()).to.deep.equal([0, 0, 0])
    expect(await tasks(ben)).to.include('subject: Adopt a file that changes the payout terms of new pools, the payees,')
    const { proposals, terms } = await clerk.show()
    expect(proposals[1].calls[0].words).to.equal(
      'adopt a file that changes the payout terms of new pools, the payees, and the funding or sales of pools',
    )
    expect(terms.proposed[0].added.join()).to.include('100 USD')
    await clerk.pass(2)
  })

  it('buys nothing without the copy that was voted on', async () => {
    renameSync(world.file('payees'), world.file('elsewhere'))
    const { changes, votes, warnings } = await clerk.plan()
    expect([changes.filter(text => /buy|salted/.test(text)), votes]).to.deep.equal([[], []])
    expect(warnings.join()).to.match(/payees\/\w+\.json is missing/)
    renameSync(world.file('elsewhere'), world.file('payees'))
  })

  it('buys the voted budget once, also after a part of it was bought', async () => {
    await world.act(
      manager,
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      '0',
      '--amount',
      '300 nxUSD',
      '--holder',
      clinic.address,
    )
    await clerk.apply(manager)
    expect(await held()).to.deep.equal([300, 0, 100])
    expect((await clerk.apply(manager)).done).to.deep.equal([])
    expect(await tasks(manager)).not.to.include('payees')
  })

  it('corrects a bought list once the wrong payee has given her cover back', async () => {
    list(ben)
    expect((await clerk.plan()).warnings.join()).to.include('accounts hold more of the stage act than clinics.csv')
    await world.act(cleo, 'pool', 'cancel', coverIdOf(poolId, 0), '100 nxUSD')
    await clerk.apply()
    expect(await tasks(ben)).to.include('Its subject: Decide whom a plan pays.')
    await clerk.pass(3)
    await whileUnmeasured(world, async () => {
      expect((await clerk.tryApply(manager)).json().refused.join()).to.match(
        /will not measure.*add --allow-unmeasured/s,
      )
      expect(await held()).to.deep.equal([300, 0, 0])
      await clerk.apply(manager, '--allow-unmeasured')
    })
    expect(await held()).to.deep.equal([300, 100, 0])
    expect(readdirSync(world.file('payees'))).to.have.length(2)
  })

  it('states the terms in force in the season, and pays by them', async () => {
    await world.clock.moveTo(seconds('2018-08-02'))
    const { inForce, later } = (await clerk.show()).terms
    expect(JSON.stringify(inForce)).to.include('>= 4.5').and.not.to.include('100 USD')
    expect(later.join()).to.include('100 USD').and.to.include('06-20').and.not.to.include('boats')
    expect((await clerk.plan()).warnings.join()).to.include('boats of 2018 has no payees, and cannot pay its 70 nxUSD')
    const { feedId, coverId, formula } = await describeOffer(network(), coverIdOf(poolId, 0))
    const season = { from: seconds('2018-07-01'), to: seconds('2018-08-01') }
    const value = 5n * 10n ** BigInt(formula.xDecimals)
    expect(await findPayingReason(network(), coverId)).to.be.a('string')
    await anchorReport(
      world,
      { feedId, ...season, value, aepRoot: coverId, eql: 1, sequence: 1, flags: 0 },
      { signing: 5 },
    )
    expect(await findPayingReason(network(), coverId), 'for its message').to.include({ feedId, value: `${value}` })
    await world.clock.moveTo(seconds('2018-08-12'))
    await world.act(ben, 'pool', 'settle', coverId)
    expect((await holdings()).map(one => one?.collectableAssets)).to.deep.equal([300n * UNIT, 100n * UNIT, 0n])
  })
})
