import { sellerOf } from '@nexus/governance/grievance/seller'
import {
  acceptPool,
  buyCover,
  buyForMembers,
  deposit,
  getCover,
  getDirectory,
  getPool,
  type PoolDefinition,
  prepareOpenPool,
  settleCover,
} from '@nexus/lib/actions'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Hex, keccak256 } from 'viem'
import { assertSameMarket, describeMarket } from '../../directory/compare.ts'
import { withFirstPools } from '../../support/first-pools.ts'
import { openFirstPool } from '../../support/frozen/open-first-pool.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { droughtTerms, failure, poolHelpers } from './pool-fixtures.ts'

const { keeper: opener, underwriter, operators } = accounts

const anyReading = { terms: droughtTerms('2018-02-01', '2018-02-21', 'any'), premiumPercent: 5, reportDays: 30 }
const whole = { terms: droughtTerms('2018-03-01', '2018-03-11'), premiumPercent: 5, reportDays: 30 }
const pool: PoolDefinition = {
  version: 1,
  asset: 'nxUSD',
  startsAt: '2018-01-01',
  complaintBond: 100n * USD,
  offers: [anyReading, whole],
  sources: { kisumu: null },
}

describe('the SDK on pools of the first version', () => {
  let world: RecordsWorld
  let manifest: RecordsWorld['manifest']
  let help: ReturnType<typeof poolHelpers>
  let poolId: Hex

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    manifest = await withFirstPools(world.rpc, world.manifest)
    help = poolHelpers(world)
    await help.endow([opener])
    await suite(world.rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  })
  after(() => world?.stop())

  it('opens no new pool, and says how to get the contracts that do', async () => {
    const error = await prepareOpenPool(help.clientFor(opener), { manifest, pool }).catch(error => error)
    expect(error.code).to.equal('not-supported')
    expect(error.message).to.include('nexus deploy pools')
  })

  it('names a seller only if the manager opened the pool', async () => {
    const client = help.clientFor(opener)
    const terms = { startsAt: seconds('2018-01-01'), offers: [anyReading, whole] }
    const open = (manager: Hex) => openFirstPool({ rpc: world.rpc, manifest }, opener, { ...terms, manager })
    expect(await getPool(client, { manifest, poolId: await open(opener.address) })).to.include({
      version: 1,
      seller: opener.address,
    })
    poolId = await open(underwriter.address)
    expect(await getPool(client, { manifest, poolId })).to.include({ seller: null, awaitsConsent: false })
    expect(await failure(acceptPool(help.clientFor(underwriter), { manifest, poolId }))).to.equal('not-supported')

    await deposit(client, { manifest, poolId, assets: 200n * USD })
    await world.clock.moveTo(seconds('2018-01-01') + 60)
    const purchase = { manifest, poolId, sumInsuredAssets: 100n * USD, allowUnmeasured: true }
    await buyCover(client, { ...purchase, offer: 0 })
    const { coverId, sellerBond } = await buyCover(client, { ...purchase, offer: 1 })
    expect(sellerBond).to.equal(null)
    expect(await failure(sellerOf({ client: world.rpc.client, manifest }, BigInt(coverId)))).to.equal('no-seller')
    const members = [{ holder: opener.address, sumInsuredAssets: USD }]
    expect(await failure(buyForMembers(client, { manifest, coverId, members }))).to.equal('not-supported')
  })

  it('describes and settles by the earlier rule', async () => {
    const client = help.clientFor(opener)
    const cover = (offer: number) => ({ manifest, poolId, offer })
    await world.clock.moveTo(seconds('2018-02-21'))
    const aepId = await help.measure((await getCover(client, cover(0))).feedId, '2018-02-04', '2018-02-17', 50n)
    await world.clock.moveTo(seconds('2018-04-10'))
    const due = await getCover(client, cover(0))
    expect([due.windows, due.reading?.aepId, due.next?.kind]).to.deep.equal([null, aepId, 'settle'])
    expect(await settleCover(client, cover(0))).to.include({ status: 'open', payoutAssets: 75n * USD })
    expect(await settleCover(client, cover(1))).to.include({ status: 'refunded', refundAssets: 5n * USD })
    await world.clock.moveTo((await getCover(client, cover(0))).next?.at ?? 0)
    expect(await settleCover(client, cover(0))).to.deep.include({ status: 'paid', aepIds: [] })
  })

  it('has the same pools and sellers in the directory', async () => {
    const { client } = world.rpc
    await assertSameMarket(await getDirectory(client, { manifest }), await describeMarket({ client, manifest }))
  })
})
