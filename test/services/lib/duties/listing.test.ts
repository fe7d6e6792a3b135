/** The listing of pools as a duty, and as a step of apply. The tests build on each other. */
import { readFileSync } from 'node:fs'
import type { Manifest } from '@nexus/chain/manifest'
import { readListedAt } from '@nexus/cover/onchain/pools/listing'
import { acceptPool, deposit, openPool } from '@nexus/lib/actions'
import { deployNexus, mintTokens, passDecision } from '@nexus/lib/testing'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { openFolder } from '../../../../deploy/apply/folder.ts'
import { planListing } from '../../../../deploy/apply/steps/listing.ts'
import { appointSeats } from '../../../../services/lib/src/testing/seats.ts'
import { connectSender } from '../../../../services/lib/src/write.ts'
import { dutiesIn, planDuty } from '../../../support/duties.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { droughtTerms, poolHelpers } from '../pool-fixtures.ts'

const { governor: admin, keeper: stranger, operators } = accounts
const seats = operators.slice(0, 6)

describe('the listing of a pool', () => {
  let world: RecordsWorld
  let manifest: Manifest
  const pools = {} as Record<'first' | 'second' | 'third' | 'strange' | 'larger', Hex>
  const chain = () => ({ client: world.rpc.client, manifest })
  const clientFor = (who: Account) => poolHelpers(world).clientFor(who)
  const dutiesOf = (who: Account) => dutiesIn(chain(), who.address, /^nvm\.listPool/)
  const subjectsOf = async (who: Account) => (await dutiesOf(who)).map(({ id }) => id.split(':')[1])

  async function open(seller: Account, startsAt: string, capital: bigint, manager = seller.address): Promise<Hex> {
    const offers = [{ terms: droughtTerms('2018-06-01', '2018-06-11'), premiumPercent: 5 }]
    const pool = { asset: 'nxUSD', manager, startsAt, complaintBond: 0n, offers }
    const { poolId } = await openPool(clientFor(seller), { manifest, pool, skipRehearsal: true })
    if (capital > 0n) await deposit(clientFor(seller), { manifest, poolId, assets: capital * USD })
    return poolId
  }

  async function planApply() {
    const file = { admin: admin.address }
    const folder = openFolder(world.file(''))
    return planListing({ ...chain(), file, folder, now: await world.clock.nowSeconds() })
  }

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    ;({ manifest } = await deployNexus(clientFor(admin)))
    await mintTokens(clientFor(admin), { manifest, to: stranger.address, assets: 100n * USD })
    pools.first = await open(admin, '2018-01-01', 10n)
    pools.second = await open(admin, '2018-01-10', 10n)
    pools.third = await open(admin, '2018-02-01', 10n)
    pools.strange = await open(stranger, '2018-01-05', 1n)
    pools.larger = await open(stranger, '2018-01-06', 2n)
    await open(stranger, '2018-01-07', 0n)
    await open(stranger, '2018-01-08', 5n, admin.address) // the admin has not accepted it
  })
  after(() => world?.stop())

  it("is the admin's duty from the pool's start until its window ends", async () => {
    expect([await dutiesOf(admin), await planApply()]).to.deep.equal([[], []])
    await world.clock.moveTo(seconds('2018-01-02'))
    const [duty = expect.fail('no duty'), ...others] = await dutiesOf(admin)
    expect([duty.deadline, duty.action.input, others]).to.deep.equal([seconds('2018-06-11'), { pool: pools.first }, []])
    expect(await dutiesOf(stranger)).to.deep.equal([])
    for (const call of (await planDuty(chain(), admin.address, duty)).calls) await world.rpc.send(admin, call)
    expect(await readListedAt(chain(), pools.first)).to.be.above(seconds('2018-01-02'))
    expect(await dutiesOf(admin)).to.deep.equal([])
  })

  it("is one duty for all strangers' pools, which chooses none", async () => {
    await world.clock.moveTo(seconds('2018-01-09'))
    const [duty = expect.fail('no duty'), ...others] = await dutiesOf(admin)
    expect([duty.deadline, duty.action.input, others]).to.deep.equal([null, {}, []])
    expect(duty.text).to.include('not listed: 2.').and.include(pools.larger)
  })

  it("is done by apply for the admin's pools, and for no stranger's", async () => {
    await world.clock.moveTo(seconds('2018-01-11'))
    const [change, ...others] = await planApply()
    expect([change.from, others]).to.deep.equal([admin.address, []])
    for (const call of await change.calls()) await world.rpc.send(admin, call)
    const listed = await Promise.all(Object.values(pools).map(poolId => readListedAt(chain(), poolId)))
    expect(listed.map(Boolean)).to.deep.equal([true, true, false, false, false])
    expect(await planApply()).to.deep.equal([])
  })

  it('passes to the seats, for whom apply writes the calls', async () => {
    const [seat = expect.fail()] = seats
    const own = await open(admin, '2018-01-20', 10n, seat.address)
    await acceptPool(clientFor(seat), { manifest, poolId: own })
    const sender = await connectSender(clientFor(admin), { manifest })
    manifest = await appointSeats(
      sender,
      seats.map(({ address }) => address),
    )
    await world.clock.moveTo(seconds('2018-02-02'))
    expect([await subjectsOf(admin), await subjectsOf(seat)]).to.deep.equal([[], [own, 'others']])

    const [write] = await planApply()
    await write.run(sender)
    const written = JSON.parse(readFileSync(world.file('decisions/listing.json'), 'utf8'))
    expect(written.map(({ data }) => `0x${data.slice(10)}`)).to.deep.equal([pools.third])

    const [duty = expect.fail()] = await dutiesOf(seat)
    expect(duty.deadline, 'the decision has a delay').to.be.below(seconds('2018-06-11'))
    const { calls, effects } = await planDuty(chain(), seat.address, duty, { reason: 'We know its depositors' })
    for (const call of calls) await world.rpc.send(seat, call)
    expect(await subjectsOf(seat), 'while the seats vote').to.deep.equal(['others'])
    await passDecision(clientFor(admin), { manifest, decisionId: effects.decisionId })
    expect(await readListedAt(chain(), own)).not.to.equal(null)

    await world.clock.moveTo(seconds('2018-06-11'))
    expect([await subjectsOf(seat), (await planApply()).map(({ text }) => text)]).to.deep.equal([
      [],
      ['remove decisions/listing.json, which is no longer needed'],
    ])
  })
})
