import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { coverPoolsOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { readWork } from '../../../deploy/upgrade/work.ts'
import { testAccount } from '../payments/premiums/promise-world.ts'
import { startRunOrders } from '../payments/run-orders-world.ts'

const YEAR = 365 * DAY
const stranger = testAccount(9).address

describe('INV-UP-2: the work for which a retirement waits', function () {
  this.bail(true)
  let w: Awaited<ReturnType<typeof startRunOrders>>
  before(async () => {
    w = await startRunOrders(['ben,Ben Kiptoo,0712345022'])
    await w.rates.fix({ cover: w.maize, rate: '125' }, w.terms.asset)
    await w.addBuyer('ann', '+254712345030')
    await w.sellInGroup('ann', w.maize, 6_000, '125')
  })
  after(() => w?.stop())

  const now = async () => Number((await w.network.client.getBlock()).timestamp)
  /** Reads it for the network whose bridge has sold Ann her cover, unless `officers` names others. */
  async function read({ until, later = 0, officers }: { until?: number; later?: number; officers?: object } = {}) {
    const { initiator, approver } = w.terms
    const manifest = {
      ...w.network.manifest,
      officers: { initiator, approver, provider: w.client.account.address, ...officers },
    }
    const { work, ignored } = await readWork({ ...w.network, manifest }, (await now()) + later, until)
    return { work, texts: work.map(({ text }) => text), ignored: ignored.join('; ') }
  }

  /** The stranger spends two base units on a pool and its cover. */
  async function openPool(delay: number) {
    const { client } = w.network
    const pools = coverPoolsOf(w.manifest)
    const token = { address: w.terms.asset.address, abi: testStablecoinAbi }
    const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [BigInt(w.beans)] })
    const terms = {
      asset: token.address,
      manager: stranger,
      isManagerSeller: false,
      startsAt: (await now()) + 600,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers: [{ ...offer, from: offer.from + delay, to: offer.to + delay, maxBps: 10_000 }],
    }
    const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
    await w.send(token, 'mint', [stranger, 2n], stranger)
    await w.send(token, 'approve', [pools.address, 2n], stranger)
    await w.send(pools, 'open', [terms], stranger)
    await w.send(pools, 'deposit', [poolId, 1n, stranger], stranger)
    await w.wallet.request({ method: 'evm_mine', params: [terms.startsAt] } as never) // the node's own methods have no types
    await w.send(pools, 'buy', [poolId + 2n, 1n, stranger], stranger)
    return poolId
  }

  it("leaves out a stranger's pool for 70 years later, and names it", async () => {
    const before = await read()
    expect(before.texts).to.include('open covers: 1')
    const poolId = await openPool(70 * YEAR)
    const { work, ignored } = await read()
    expect(work).to.deep.equal(before.work)
    expect(ignored).to.include(`${tokenIdText(poolId)}, which insures 0.000001`)
  })

  it("has another insurer's next season, until the day that the admin chooses", async () => {
    await openPool(YEAR)
    expect((await read()).texts).to.include('open covers: 2')
    expect((await read({ until: 0 })).texts).to.include('open covers: 1')
    expect((await read({ until: (await now()) + 80 * YEAR })).texts).to.include('open covers: 3')
  })

  it('gains no pool after the upgrade, unless the network guarantees it', async () => {
    const manager = { address: w.manifest.accessManager, abi: accessManagerAbi }
    await w.send(manager, 'grantRole', [1001n, testAccount(8).address, 0])
    const poolId = await openPool(DAY)
    expect((await read()).texts).to.include('open covers: 2')
    for (const later of [3 * YEAR, 69 * YEAR]) expect((await read({ later })).texts).to.include('open covers: 1')
    const compensation = {
      address: w.manifest.contracts?.['PoolCompensation'] ?? expect.fail(),
      abi: poolCompensationAbi,
    }
    await w.send(compensation, 'listPool', [poolId])
    expect((await read()).texts).to.include('open covers: 3')
  })

  it("has the officers' runs, and a stranger's only once the network's provider takes it", async () => {
    const { approver, provider } = w.terms
    await w.measure(w.maize, '0', 0)
    await w.fiat(
      `order --template pawapay --approver ${approver} --provider ${provider} --rate 125 --out run.json --key-env OFFICER`,
    )
    await w.fiat('approve run.json --key-env MANAGER --yes')
    const inFlight = 'payments in flight: 1'
    expect((await read()).texts).to.include(inFlight)
    const officers = { initiator: stranger, provider }
    expect((await read({ officers })).texts).not.to.include(inFlight)
    await w.send(w.runs, 'take', [(await w.lastRun()).run], provider)
    expect((await read({ officers })).texts).to.include(inFlight)
    const ofOthers = await read({ officers: { initiator: stranger, provider: stranger } })
    expect(ofOthers.texts).not.to.include(inFlight)
    expect(ofOthers.ignored).to.include(inFlight)
  })
})
