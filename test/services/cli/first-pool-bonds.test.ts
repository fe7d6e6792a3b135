import { writeFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { writeManifest } from '@nexus/chain/manifest'
import { zipPack } from '@nexus/evidence/aep/zip'
import { roleId } from '@nexus/governance/powers/roles'
import { feedIdOf } from '@nexus/kit/feed'
import { accounts } from '@nexus/practice/local/accounts'
import { coverPools } from '@nexus/practice/local/pools'
import type { Cover } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { getAddress, type Hex, keccak256, stringToHex, toHex } from 'viem'
import { firstArtifact, withFirstPools } from '../../support/first-pools.ts'
import { suite as suiteOf } from '../../support/frozen/suite.ts'
import { listStakingDuties } from '../../support/staking-duties.ts'
import { buildInput, JANUARY, samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const SUM = 100_000_000n
const PRICE = 500_000_000n
const { operators, keeper, holders, depositors, governor, deployer, sponsor } = accounts
const [household] = holders

describe('bonds and disputes by command, with the contracts of the third release', () => {
  let w: RecordsWorld
  after(() => w?.stop())

  it('shows the stakes, forfeits a bond at its timeout, and reports a loss (long)', async () => {
    w = await startRecords({ start: '2011-10-01T00:00:00Z', frozen: true })
    const manifest = await withFirstPools(w.rpc, w.manifest)
    const suite = suiteOf(w.rpc, manifest)
    const args = [manifest.registry, suite.asset, PRICE, sponsor.address]
    const hash = await w.rpc.walletOf(deployer).deployContract({ ...firstArtifact('DisputeBond'), args })
    const disputeBond = getAddress((await w.rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '')
    const access = { address: manifest.accessManager, abi: accessManagerAbi }
    await w.rpc.send(deployer, { ...access, functionName: 'grantRole', args: [roleId('DISPUTER'), disputeBond, 0] })
    writeManifest(w.manifestFile, { ...manifest, disputeBond })
    await suite.announceCommittee(operators.map(({ address }) => keccak256(address)))

    const { feed } = buildInput()
    const feedId = feedIdOf(feed)
    const knots = [{ x: '35', below: '0', at: `${10n ** 18n}`, above: `${10n ** 18n}` }]
    // A pool reads only these fields of a scenario's cover.
    const offered = {
      name: 'January rain',
      feed,
      feedId,
      knots,
      from: '2012-01-01',
      to: '2012-01-04',
      coverAssets: SUM,
      premiumAssets: SUM / 10n,
      waitingDays: 30,
    } as unknown as Cover
    const startsAt = (await w.clock.nowSeconds()) + 120
    const pool = await coverPools(w.rpc, manifest, suite).open([offered], startsAt, 1)
    await pool.deposit('junior', depositors[1], 10n * SUM)
    await w.clock.moveTo(startsAt)
    const coverId = await pool.buy(offered, household.address, SUM)
    await w.act(governor, 'pool', 'list-for-compensation', toHex(pool.poolId, { size: 32 }))
    const { tokens } = (await w.look('operator', 'stakes')).json()
    expect(tokens[0].feeds).to.deep.equal([{ feedId, coverAssets: `${SUM}`, duringDisputeAssets: null }])

    const { report, aepId, files } = samplePack()
    await w.clock.moveTo(JANUARY.to + DAY)
    await anchorReport(w, { ...report, value: 0n, sequence: 1 }, { signing: 5 })
    const token = { address: suite.asset, abi: testStablecoinAbi }
    await w.rpc.send(household, { ...token, functionName: 'mint', args: [household.address, PRICE] })
    await w.act(household, 'dispute', 'open', aepId, '--reason', 'it rained')
    await w.clock.moveBy(4 * DAY)
    expect((await w.act(keeper, 'dispute', 'settle', aepId)).json().effects).to.include({ isReturned: false })
    await w.act(keeper, 'pool', 'settle', toHex(coverId, { size: 32 }))

    await anchorReport(w, { ...report, aepRoot: keccak256(stringToHex('the truth')), sequence: 2 }, { signing: 5 })
    await w.clock.moveBy(3 * DAY)
    writeFileSync(w.file('pack.zip'), zipPack(files))
    await w.act(household, 'operator', 'accuse', aepId, '--pack', w.file('pack.zip'))
    const reports = async ({ address }: { address: Hex }) =>
      (await listStakingDuties({ client: w.rpc.client, manifest }, address))
        .filter(({ kind }) => kind === 'staking.report')
        .map(({ deadline, action }) => [deadline, action.input])
    // In that release, the time for reports has no end until a successor is announced.
    expect(await reports(household)).to.deep.equal([[null, { cover: toHex(coverId, { size: 32 }) }]])
    expect(await reports(depositors[1]), 'the pool lost nothing').to.deep.equal([])
    await w.act(household, 'operator', 'claim', `${coverId}`)
    expect(await reports(household)).to.deep.equal([])
    const harm = await w.rpc.client.readContract({
      address: manifest.operatorBonds as Hex,
      abi: evidenceBondsAbi,
      functionName: 'harmOf',
      args: [manifest.contracts?.['PoolCompensation'] as Hex, coverId],
    })
    expect(harm.assets).to.equal(SUM)
  })
})
