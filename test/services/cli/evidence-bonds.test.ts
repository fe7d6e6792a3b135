import { writeFileSync } from 'node:fs'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { requirePolicyBook } from '@nexus/chain/frozen'
import type { Manifest } from '@nexus/chain/manifest'
import { pqKeyHashOf } from '@nexus/evidence/aep/receipt'
import { zipPack } from '@nexus/evidence/aep/zip'
import { feedIdOf } from '@nexus/kit/feed'
import { formatUtcSeconds } from '@nexus/kit/time'
import { explainRevert } from '@nexus/lib/reverts/describe'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { coverPools } from '@nexus/practice/local/pools'
import type { Cover } from '@nexus/practice/local/scenario'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { erc20Abi, getAddress, type Hex, keccak256, stringToHex, toHex, zeroAddress, zeroHash } from 'viem'
import { checkBonds, checkCommittee } from '../../../deploy/doctor/evidence.ts'
import { type Suite, suite as suiteOf } from '../../support/frozen/suite.ts'
import { listStakingDuties } from '../../support/staking-duties.ts'
import { buildInput, JANUARY, samplePack } from '../evidence/aep/fixtures.ts'
import { auditJson } from '../payout/reconstruct/auditor.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const BOND = 10n ** 10n
const COVER = 400_000_000n // 400
const OFFERED = 100_000_000n // 100
const { operators, keeper, holders, depositors, governor } = accounts
const [household] = holders

describe('a household harmed by false evidence, on a chain with EvidenceBonds (long)', () => {
  let w: RecordsWorld
  let manifest: Manifest
  let suite: Suite
  let policyId: bigint
  /** The same insurance, from a pool with fixed offers. */
  let poolId: bigint
  let coverId: bigint
  const pack = samplePack()
  const anchor = (aepRoot: Hex, value: bigint, sequence: number, configVersion: number) =>
    anchorReport(w, { ...pack.report, aepRoot, value, sequence }, { signing: 5, configVersion })
  const liar = operators[0] as Account
  const failing = async (from: Account, ...args: string[]) =>
    (await w.nexus(from, ...args, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')).error().code
  async function expectReturned(...options: string[]): Promise<void> {
    const balance = () =>
      w.rpc.client.readContract({
        address: suite.asset,
        abi: testStablecoinAbi,
        functionName: 'balanceOf',
        args: [keeper.address],
      })
    const before = await balance()
    const left = await w.act(keeper, 'operator', 'leave', '--operator', liar.address, ...options)
    expect(left.stdout, 'scripts read the label').to.match(/"label": ?"withdraw"/)
    expect((await balance()) - before).to.equal(BOND)
  }
  const claim = (id = policyId) =>
    w.nexus(household, 'operator', 'claim', `${id}`, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
  const bonds = () => ({ address: manifest.operatorBonds as Hex, abi: evidenceBondsAbi }) as const

  before(async () => {
    w = await startRecords({ start: '2011-10-01T00:00:00Z', frozen: true })
    manifest = w.manifest
    suite = suiteOf(w.rpc, manifest)
    await suite.announceCommittee(operators.map(({ address }) => keccak256(address)))
    await suite.deposit(depositors[0], 10n ** 12n)
    const { feed } = buildInput()
    const cover = {
      name: 'January rain',
      feed,
      feedId: feedIdOf(feed),
      from: '2012-01-01',
      to: '2012-01-04',
      coverAssets: COVER,
      premiumAssets: 10n ** 7n,
      boundAt: '2011-11-01',
      waitingDays: 30,
      trigger: '3.5 mm or more',
      unit: 'mm',
      expectedPaid: COVER,
      knots: [{ x: '35', below: '0', at: `${10n ** 18n}`, above: `${10n ** 18n}` }],
    }
    policyId = await suite.bind(cover as unknown as Parameters<Suite['bind']>[0], household)
    const startsAt = (await w.clock.nowSeconds()) + 120 // its committee is in force by then
    const offered = cover as unknown as Cover
    const pool = await coverPools(w.rpc, manifest, suite).open([offered], startsAt, 1)
    poolId = pool.poolId
    await pool.deposit('junior', depositors[1], 10n * OFFERED)
    const id = toHex(poolId, { size: 32 })
    expect(await w.refused(governor, 'pool', 'list-for-compensation', id)).to.equal('Pools_NotStarted')
    await w.clock.moveTo(startsAt)
    coverId = await pool.buy(offered, household.address, OFFERED)
    const block = await w.rpc.client.getBlockNumber({ cacheTime: 0 })
    const asked = await w.nexus(governor, 'pool', 'list', id, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    expect([asked.status, await w.rpc.client.getBlockNumber({ cacheTime: 0 })], '`pool list` sends').to.eql([2, block])
    await w.act(governor, 'pool', 'list-for-compensation', id)
  })
  after(() => w?.stop())

  it('is told since when a pool is listed, and sends no second listing', async () => {
    const id = toHex(poolId, { size: 32 })
    const block = await w.rpc.client.getBlockNumber({ cacheTime: 0 })
    const list = (...more: string[]) => w.nexus(governor, 'pool', 'list-for-compensation', id, ...w.on, ...more)
    const again = await list('--key-env', 'THE_KEY', '--yes', '--json')
    const { sent, transactions, effects } = again.json()
    expect([again.status, sent, transactions, effects.poolId]).to.deep.equal([0, false, [], id])
    const since = `Pool ${id} has been listed since ${formatUtcSeconds(effects.listedAt)}`
    expect(await w.read('pool', 'list-for-compensation', id, '--dry-run')).to.contain(`${since}; nothing to do`)
    const asCalls = await list('--as-calls')
    expect([asCalls.json()[0].function, asCalls.stderr.includes(`warning: ${since}`)]).to.deep.equal(['listPool', true])
    expect(await w.rpc.client.getBlockNumber({ cacheTime: 0 })).to.equal(block)
  })

  it('gets the calls of a fault for a pack that is not anchored yet, with --later', async () => {
    const unknown = keccak256(stringToHex('not anchored'))
    const rule = ['dispute', 'rule', unknown, '--fault', '--reason', 'It lies', '--as-calls', '--later']
    expect((await w.nexus(governor, ...rule, ...w.on)).json()[0].function).to.equal('declareCulpable')
  })

  it('can see whether more rests on the evidence than on the bonds', async () => {
    await w.clock.moveBy(120) // the committee starts a minute after its announcement
    const { coverAssets, stakes, warning } = (await w.look('operator', 'stakes')).json()
    expect([coverAssets, warning]).to.deep.equal([`${COVER + OFFERED}`, null])
    const told = stakes.map((one: { can: string; winAssets: string; loseAssets: string }) => [
      one.can,
      Number(one.winAssets) / 1e6,
      Number(one.loseAssets) / 1e6,
    ])
    expect(told).to.deep.equal([
      ['nothing', 0, 10_000],
      ['nothing', 0, 20_000],
      ['delay', 0, 30_000],
      ['delay', 0, 40_000],
      ['lie', 500, 50_000],
      ['lie', 500, 60_000],
      ['lie', 500, 70_000],
    ])
    const text = await w.read('operator', 'stakes', '--elsewhere', '4000000 nxUSD')
    expect(text).to.contain('Warning: covers and other contracts of 4000500 nxUSD rest on 50000 nxUSD of bonds')
  })

  it('is warned of covers in a second token, and sees what would be paid during a dispute (K13)', async () => {
    const SUM = 4_000_000n * 10n ** 6n
    const { client } = w.rpc
    const bytecode = ownArtifact('TestStablecoin').bytecode
    const hash = await w.rpc
      .walletOf(keeper)
      .deployContract({ abi: testStablecoinAbi, bytecode, args: ['O', 'otUSD', 6] })
    const token = {
      address: getAddress((await client.waitForTransactionReceipt({ hash })).contractAddress ?? ''),
      abi: testStablecoinAbi,
    }
    const pools = { address: manifest.contracts?.['CoverPools'] as Hex, abi: coverPoolsAbi } as const
    const { offer } = await client.readContract({ ...pools, functionName: 'coverOf', args: [coverId] })
    const startsAt = (await w.clock.nowSeconds()) + 600
    const terms = {
      asset: token.address,
      manager: zeroAddress,
      isManagerSeller: false,
      startsAt,
      seniorPerJunior: 0,
      juniorPremiumPercent: 100,
      offers: [{ ...offer, maxBps: 10_000 }],
    }
    const offers = [{ documentHash: zeroHash, sponsor: zeroAddress, subsidyBps: 0 }]
    const details = { bonds: zeroAddress, maxBondPercent: 0, paysDuringDispute: true, shares: [], offers }
    const opening = { ...pools, functionName: 'openPool', args: [terms, details] } as const
    const { result: id } = await client.simulateContract(opening)
    await w.rpc.send(keeper, opening)
    await w.rpc.send(keeper, { ...token, functionName: 'mint', args: [keeper.address, 2n * SUM] })
    await w.rpc.send(keeper, { ...token, functionName: 'approve', args: [pools.address, 2n * SUM] })
    await w.rpc.send(keeper, { ...pools, functionName: 'deposit', args: [id, SUM, keeper.address] })
    await w.clock.moveTo(startsAt)
    await w.rpc.send(keeper, { ...pools, functionName: 'buy', args: [id + 2n, SUM, keeper.address] })

    const { tokens, warning } = (await w.look('operator', 'stakes')).json()
    const feedId = feedIdOf(buildInput().feed)
    expect(tokens.map(({ feeds }: { feeds: unknown }) => feeds)).to.deep.equal([
      [{ feedId, coverAssets: `${OFFERED}`, duringDisputeAssets: '0' }],
      [{ feedId, coverAssets: `${SUM}`, duringDisputeAssets: `${SUM}` }],
    ])
    expect(warning).to.contain(`4000000 otUSD (unlisted token ${token.address})`)
    expect(await w.read('operator', 'stakes')).to.contain('can win up to 500 nxUSD and 4000000 otUSD')
  })

  it('has the liars accused, whose committee can sign nothing more', async () => {
    await w.clock.moveTo(JANUARY.to + DAY)
    // five of seven say that no rain fell, and nobody disputes it
    await anchor(pack.aepId, 0n, 1, 1)
    await w.clock.moveBy(3 * DAY)
    const book = { address: requirePolicyBook(manifest), abi: policyBookAbi }
    await w.rpc.send(keeper, { ...book, functionName: 'lapse', args: [policyId, pack.aepId] })
    const settled = (await w.act(keeper, 'pool', 'settle', toHex(coverId, { size: 32 }))).json()
    // the terms that name the pool include its limit
    const { tx } = settled.transactions.at(-1)
    const derived = [
      await auditJson(tx, w.chain.url, w.file('.')),
      await reconstruct({
        tx,
        rpcUrl: w.chain.url,
        packs: packSource(w.file('.')),
        book: [manifest.contracts?.['CoverPools'] as Hex],
      }),
    ]
    for (const { steps } of derived) expect(steps.find(({ step }) => step === 'terms')).to.include({ ok: true })

    const early = await claim()
    expect([early.status, early.error().code]).to.deep.equal([2, 'no-loss'])
    writeFileSync(w.file('pack.zip'), zipPack(pack.files))
    const accused = await w.act(household, 'operator', 'accuse', pack.aepId, '--pack', w.file('pack.zip'))
    expect(accused.json().effects).to.include({ signers: 5 })
    const { lostBonds } = await w.rpc.client.readContract({ ...bonds(), functionName: 'accountOf', args: [1] })
    expect(lostBonds).to.equal(5)
    const waiting = await claim()
    expect([waiting.status, waiting.error().details.reason]).to.deep.equal([75, 'Corrected_NotSettled'])

    const network = { client: w.rpc.client, manifest: w.manifest }
    for (const { state, remedy } of [await checkCommittee(network), await checkBonds(network)]) {
      expect(state).to.equal('bad')
      expect(remedy)
        .to.match(/^replace the committee/)
        .and.not.include('operator bond')
    }
    expect(await w.read('operator', 'list'))
      .to.match(/in office +no \(its committee is closed\)/)
      .and.not.match(/in office +yes/)
    expect(explainRevert('Pools_NotListed', [`${coverId}`, '0']).reason).to.include('have not listed its pool')

    const files = operators.slice(0, 4).map(({ address }, n) => {
      const key = Buffer.alloc(1952, n)
      const keys = { pqPublicKey: key.toString('base64'), pqPublicKeyHash: pqKeyHashOf(key), certificate: null }
      const registration = { version: 1, operator: address.toLowerCase(), url: `https://o${n}.example.org`, ...keys }
      writeFileSync(w.file(`operator-${n}.json`), JSON.stringify(registration))
      return w.file(`operator-${n}.json`)
    })
    const now = await w.clock.nowSeconds()
    const post = (days: number) => ['operator', 'bond', ...files, '--active-from', formatUtcSeconds(now + days * DAY)]
    await w.rpc.send(keeper, {
      address: suite.asset,
      abi: testStablecoinAbi,
      functionName: 'mint',
      args: [keeper.address, 2n * BOND],
    })
    expect(await failing(keeper, ...post(3))).to.equal('not-a-member')
    expect(await failing(keeper, ...post(1), '--operator', liar.address)).to.equal('too-late')
    // Nobody announces these two. One stays until its operator serves again.
    for (const days of [3, 4]) await w.act(keeper, ...post(days), '--operator', liar.address)
    expect(await failing(liar, 'operator', 'leave')).to.equal('not-payer')
    expect(await failing(keeper, 'operator', 'leave', '--operator', liar.address)).to.equal('not-free')
    const unused = async () =>
      (await listStakingDuties({ client: w.rpc.client, manifest }, keeper.address)).filter(
        ({ action }) => action.input['unannounced'] === 'true',
      )
    expect(await unused()).to.have.length(0)
    await w.clock.moveBy(30 * DAY)
    expect(await unused()).to.have.length(2)
    await expectReturned()
    expect(await unused()).to.have.length(1)
  })

  it('is paid from their bonds once the next committee has anchored the truth, without a dispute', async () => {
    const now = await w.clock.nowSeconds()
    const activeFrom = now + 3 * DAY
    const keys = operators.map(({ address }) => keccak256(address))
    const content = [operators.map(({ address }) => address), keys, 5, 2n] as const
    const id = await w.rpc.client.readContract({ ...bonds(), functionName: 'committeeIdOf', args: content })
    const token = { address: suite.asset, abi: testStablecoinAbi } as const
    for (const operator of operators) {
      await w.rpc.send(operator, { ...token, functionName: 'mint', args: [operator.address, BOND] })
      await w.rpc.send(operator, { ...token, functionName: 'approve', args: [bonds().address, BOND] })
      await w.rpc.send(operator, { ...bonds(), functionName: 'post', args: [id, operator.address] })
    }
    await w.rpc.send(governor, { ...bonds(), functionName: 'announce', args: [...content, activeFrom] })
    await w.clock.moveTo(activeFrom + 60)
    await anchor(keccak256(stringToHex('the truth')), 35n, 2, 2)
    await w.clock.moveBy(5 * DAY)

    const owed = async () =>
      (await listStakingDuties({ client: w.rpc.client, manifest }, household.address))
        .filter(({ role }) => role === 'holder')
        .map(({ kind, action }) => `${kind} ${BigInt(action.input['cover'] ?? 0)}`)
    expect(await owed()).to.deep.equal([`staking.report ${coverId}`])
    const reported = await claim()
    expect([reported.status, reported.json?.().sent], reported.stderr).to.deep.equal([0, true])
    expect((await claim(coverId)).json().sent).to.equal(true)
    expect(await owed()).to.deep.equal([])
    const early = await claim()
    expect([early.status, early.error().code]).to.deep.equal([75, 'not-divided'])
    await w.clock.moveTo(Date.parse(early.error().details.closesAt) / 1_000)
    const balance = () => w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [household.address] })
    const before = await balance()
    expect(await owed()).to.have.members([`staking.claim ${policyId}`, `staking.claim ${coverId}`])
    const paid = await claim()
    expect(paid.status, paid.stderr).to.equal(0)
    expect((await balance()) - before).to.equal(COVER)
    expect((await claim(coverId)).json().sent).to.equal(true)
    await w.act(household, 'pool', 'collect', toHex(poolId, { size: 32 }))
    expect((await balance()) - before).to.equal(COVER + OFFERED)
    expect(await owed()).to.deep.equal([])
    const again = await claim()
    expect([again.status, again.error().code]).to.deep.equal([2, 'already-paid'])
  })

  it('is shown who got how much of the bonds, as the token has moved it', async () => {
    const readShares = async () => {
      const { slashed } = (await w.look('dispute', 'show', pack.aepId)).json()
      expect([slashed.lostAssets, slashed.losses.length]).to.deep.equal([`${5n * BOND}`, 5])
      expect((await w.look('operator', 'list')).json().slashings).to.deep.equal([slashed])
      return slashed.shares.map(({ kind, account, assets, isPaid }) => [kind, account, BigInt(assets), isPaid])
    }
    const before = await readShares()
    await w.act(keeper, 'operator', 'divide', '1')
    const transfers = await w.rpc.client.getContractEvents({
      address: suite.asset,
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { from: bonds().address },
      fromBlock: 0n,
    })
    // The keeper only took back a bond of its own.
    const sent = transfers.filter(({ args }) => args.to !== keeper.address).map(({ args }) => args.value ?? 0n)
    const commons = sent.at(-1) ?? 0n
    const reward = sent.length === 4 ? (sent[0] ?? 0n) : expect.fail(`transfers: ${sent}`)
    expect(sent.slice(1, 3)).to.deep.equal([COVER, OFFERED])
    expect(reward + COVER + OFFERED + commons).to.equal(5n * BOND)
    const paid = [
      ['accuser', household.address, reward, true],
      ['victims', null, COVER + OFFERED, true],
    ]
    expect(before).to.deep.equal([...paid, ['commons', null, commons, false]])
    expect(await readShares()).to.deep.equal([...paid, ['commons', null, commons, true]])
    expect(await w.read('dispute', 'show', pack.aepId)).to.match(/500 nxUSD paid to covers and pools/)
    expect(await w.read('operator', 'list')).to.include(`paid to the accuser ${household.address}`)
  })

  it('and honest operators leave with their bonds once the next committee is over or can be closed', async () => {
    const honest = operators.at(-1) as Account
    const left = (await w.act(honest, 'operator', 'leave', '--committee', '1')).json()
    expect(left.effects).to.include({ operator: honest.address, bondAssets: `${BOND}` })
    const notice = (await w.act(honest, 'operator', 'leave')).json()
    const days = (Date.parse(notice.effects.freeAt) / 1_000 - (await w.clock.nowSeconds())) / DAY
    expect(days).to.be.closeTo(180 + 60, 1)
    await expectReturned('--unannounced')
    expect(await failing(keeper, 'operator', 'leave', '--operator', liar.address, '--unannounced')).to.equal('no-bond')
  })
})
