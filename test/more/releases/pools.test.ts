import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { readEarlierRelease } from '@nexus/deploy/network/earlier-release'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { governanceOf } from '@nexus/governance/contracts'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { editConfig } from '@nexus/practice/local/edit-config'
import { chainEvents } from '@nexus/practice/local/events'
import { sendEther } from '@nexus/practice/local/faucet'
import { runLayout } from '@nexus/practice/local/layout'
import { type NvmCall, type Seats, seats } from '@nexus/practice/local/nvm'
import { addOwnSources } from '@nexus/practice/local/own-sources'
import { coverPools } from '@nexus/practice/local/pools'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { readEvents } from '@nexus/runtime/events/read'
import { type ChainClock, chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { readPoolsVersion } from '@nexus/runtime/pools/version'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Address, encodeFunctionData, type Hex } from 'viem'
import { releaseNamed } from '../../releases/releases.ts'
import { layRunFolder } from '../../releases/run-folder.ts'
import { openFirstPool } from '../../support/frozen/open-first-pool.ts'
import { nexus } from '../../support/nexus.ts'
import { until } from '../../support/process.ts'

/** Long, for a machine that is busy. */
const HOUR = 3_600_000
const { underwriter, sponsor, operators } = accounts

describe("the network of the third release, with today's pools beside its own", () => {
  let folder: string
  let rpc: LocalRpc
  let clock: ChainClock
  let nvm: Seats
  let url: string
  let first: Manifest
  let second: Manifest
  /** The day that the old cover insures. The new one insures the next. */
  let day: number
  let oldCover: bigint
  const stops: (() => Promise<unknown>)[] = []
  const at = (name: string) => path.join(folder, name)
  const holders = { old: `0x${'a1'.repeat(20)}`, new: `0x${'b2'.repeat(20)}` } as const
  const token = () => ({ address: first.assets['nxUSD'] ?? '0x', abi: testStablecoinAbi }) as const
  const mint = (to: Account, assets: bigint) =>
    rpc.send(to, { ...token(), functionName: 'mint', args: [to.address, assets] })

  const attempt = (by: Account, manifest: string, ...args: string[]) =>
    nexus([...args, '--rpc', url, '--manifest', manifest, '--key-env', 'THE_KEY', '--yes', '--json'], {
      cwd: folder,
      env: { THE_KEY: by.privateKey },
    })
  async function act(by: Account, manifest: string, ...args: string[]) {
    const { status, stdout, stderr } = await attempt(by, manifest, ...args)
    expect(status, stderr).to.equal(0)
    return JSON.parse(stdout)
  }

  async function pass(why: string, calls: readonly NvmCall[]) {
    const decision = await nvm.open(0, why, calls)
    await nvm.relay(decision, Object.fromEntries([0, 1, 2, 3, 4].map(seat => [seat, ['yes', why]])))
    const { readyAt } = await nvm.decisionOf(decision.id)
    if (readyAt > (await clock.nowSeconds())) await clock.moveTo(readyAt)
    return decision
  }

  /** Sells 1,000 against the rain of one day: nothing at 0 mm, and all from 50 mm. */
  async function sell(manifest: string, from: number, holder: Address): Promise<bigint> {
    const startsAt = (await clock.nowSeconds()) + DAY
    const terms = {
      version: 1,
      feed: {
        model: 'rain-sum-extreme',
        modelVersion: '1.1.0',
        params: { days: 1 },
        datasetVersion: '1',
        decimals: 1,
        source: { adapter: 'csv', dataset: 'village-rain', options: {} },
        uncertainty: null,
      },
      xDecimals: 1,
      formula: {
        rounding: 'down',
        knots: [
          { x: '0 mm', below: '0 %', at: '0 %', above: '0 %' },
          { x: '50 mm', below: '100 %', at: '100 %', above: '100 %' },
        ],
      },
      asset: token().address,
      coverAssets: `${1_000n * USD}`,
      window: { from: formatUtcSeconds(from), to: formatUtcSeconds(from + DAY) },
      minEql: 1,
      waitingSeconds: 0,
      reportingDeadline: formatUtcSeconds(from + 365 * DAY),
    }
    writeFileSync(at('rain-terms.json'), JSON.stringify(terms))
    const pool = {
      version: 1,
      asset: 'nxUSD',
      manager: underwriter.address,
      startsAt: formatUtcSeconds(startsAt),
      complaintBond: '500 nxUSD',
      offers: [{ terms: 'rain-terms.json', premiumPercent: 5 }],
    }
    writeFileSync(at('pool.json'), JSON.stringify(pool))
    await mint(underwriter, 2_500n * USD)
    await mint(sponsor, 50n * USD)
    const offers = [{ terms, premiumPercent: 5 }]
    const poolId =
      manifest === 'manifest.json'
        ? await openFirstPool({ rpc, manifest: first }, underwriter, { manager: underwriter.address, startsAt, offers })
        : (await act(underwriter, manifest, 'pool', 'create', '--skip-rehearsal', '--allow-unmeasured', 'pool.json'))
            .effects.poolId
    await act(underwriter, manifest, 'pool', 'deposit', poolId, '--amount', '2000 nxUSD')
    await clock.moveTo(startsAt)
    const order = ['--offer', '0', '--amount', '1000 nxUSD', '--holder', holder]
    return BigInt((await act(sponsor, manifest, 'pool', 'buy', '--allow-unmeasured', poolId, ...order)).effects.coverId)
  }

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-added-pools-'))
    await layRunFolder(releaseNamed('v3'), folder)
    const { chain: port } = JSON.parse(readFileSync(at('ports.json'), 'utf8'))
    const chain = await spawnLocalChain({ journal: at('chain.jsonl'), port })
    stops.push(() => chain.stop())
    url = chain.url
    rpc = localRpc(url)
    clock = chainClock(rpc.request)
    first = readManifest(at('manifest.json'))
    nvm = seats(rpc, governanceOf(first).nvm)
    day = (Math.ceil((await clock.nowSeconds()) / DAY) + 90) * DAY
    oldCover = await sell('manifest.json', day, holders.old)
  })
  after(async () => {
    for (const stop of stops.reverse()) await stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('gets the new contracts once, and keeps its manifest', async () => {
    const before = readFileSync(at('manifest.json'), 'utf8')
    const refusal = async (manifest: string, ...files: string[]) =>
      JSON.parse((await attempt(sponsor, manifest, 'deploy', 'pools', ...files)).stderr).code
    expect(await refusal('manifest.json', 'calls.json', 'manifest.json')).to.equal('usage')
    writeFileSync(at('copy.json'), before)
    expect(await refusal('manifest.json', 'calls.json', 'copy.json')).to.equal('manifest-exists')

    await act(sponsor, 'manifest.json', 'deploy', 'pools', 'calls.json', 'second.json')
    const block = await rpc.client.getBlockNumber()
    await act(underwriter, 'manifest.json', 'deploy', 'pools', 'calls.json', 'second.json')
    expect(await rpc.client.getBlockNumber()).to.equal(block)
    expect(await refusal('second.json', 'calls-3.json', 'third.json')).to.equal('has-new-pools')

    expect(readFileSync(at('manifest.json'), 'utf8')).to.equal(before)
    second = readManifest(at('second.json'))
    const versions = [first, second].map(manifest => readPoolsVersion({ client: rpc.client, manifest }))
    expect(await Promise.all(versions)).to.deep.equal([1, 2])
    const verified = await nexus(['deploy', 'verify', '--rpc', url, '--manifest', at('second.json')])
    expect(verified.status, verified.stdout + verified.stderr).to.equal(0)
    expect(verified.stdout).to.match(/is CoverPools$/m)

    const bondsOf = ({ operatorBonds = '0x' }: Manifest) => ({ address: operatorBonds, abi: evidenceBondsAbi }) as const
    for (const functionName of ['asset', 'bondAssets', 'rewardAssets', 'liabilitySeconds', 'commons'] as const)
      expect(await rpc.client.readContract({ ...bondsOf(second), functionName }), functionName).to.equal(
        await rpc.client.readContract({ ...bondsOf(first), functionName }),
      )
    for (const book of [
      first.compensation,
      first.contracts?.['PoolCompensation'],
      second.contracts?.['PoolCompensation'],
    ])
      expect(
        await rpc.client.readContract({ ...bondsOf(second), functionName: 'isBook', args: [book ?? '0x'] }),
      ).to.equal(true)
  })

  it('is complete for `nexus deploy`, which replaces contracts only before they have their roles', async () => {
    expect(await readEarlierRelease(rpc.client, first, first)).to.equal(null)
    expect(await readEarlierRelease(rpc.client, first, second)).to.equal('complete')
    expect(await readEarlierRelease(rpc.client, second, first)).to.equal('unfinished')
  })

  it('announces its next committee through the new bonds, and none through the earlier ones', async () => {
    const opening = ['nvm', 'open', '--seat', '2', '--calls', 'calls.json', '--reason', 'New pools and bonds']
    expect(await act(accounts.seats[2] ?? sponsor, 'second.json', ...opening)).to.include({ sent: true })
    const written: Omit<NvmCall, 'value'>[] = JSON.parse(readFileSync(at('calls.json'), 'utf8'))
    await nvm.execute(
      await pass(
        'new pools',
        written.map(call => ({ ...call, value: 0n })),
      ),
    )

    const registry = { address: first.registry, abi: evidenceRegistryAbi } as const
    const announced = await readEvents(rpc.client, {
      ...registry,
      eventName: 'ConfigurationAnnounced',
      fromBlock: 0n,
      strict: true,
    })
    const { operators: members = [], pqKeyHashes = [], quorum = 0 } = announced.at(-1)?.args ?? {}
    const activeFrom = (await clock.nowSeconds()) + 30 * DAY
    const committee = [members, pqKeyHashes, quorum, BigInt(activeFrom)] as const
    async function announceThrough({ operatorBonds = '0x' }: Manifest) {
      const bonds = { address: operatorBonds, abi: evidenceBondsAbi } as const
      const id = await rpc.client.readContract({ ...bonds, functionName: 'committeeIdOf', args: committee })
      const assets = BigInt(members.length) * (await rpc.client.readContract({ ...bonds, functionName: 'bondAssets' }))
      await mint(sponsor, assets)
      await rpc.send(sponsor, { ...token(), functionName: 'approve', args: [operatorBonds, assets] })
      for (const member of members) await rpc.send(sponsor, { ...bonds, functionName: 'post', args: [id, member] })
      const data = encodeFunctionData({ ...bonds, functionName: 'announce', args: [...committee, activeFrom] })
      return pass(`a committee of ${operatorBonds}`, [{ to: operatorBonds, value: 0n, data }])
    }
    expect(await nvm.executeRefused(await announceThrough(first))).to.equal('Nvm_CallFailed')
    await nvm.execute(await announceThrough(second))
    await clock.moveTo(activeFrom)

    const products = { address: second.contracts?.['CoverProducts'] ?? '0x', abi: coverProductsAbi } as const
    expect(await rpc.client.readContract({ ...products, functionName: 'bonds' })).to.equal(second.operatorBonds)
    const disputes = { address: second.disputeBond ?? '0x', abi: disputeBondAbi } as const
    expect(await rpc.client.readContract({ ...disputes, functionName: 'operatorBonds' })).to.deep.equal([
      first.operatorBonds,
      second.operatorBonds,
    ])
    const { stdout } = await nexus(['deploy', 'verify', '--rpc', url, '--manifest', at('second.json')])
    expect(stdout).to.include(`${first.operatorBonds} is EvidenceBonds of the third release`)
  })

  it('measures, pays and reconstructs a cover of the earlier pools and one of the new', async () => {
    const newCover = await sell('second.json', day + DAY, holders.new)
    const date = (time: number) => formatUtcSeconds(time).slice(0, 10)
    writeFileSync(at('rain.csv'), `date,rain\n${date(day)},20.0\n${date(day + DAY)},35.0\n`)
    const layout = runLayout(folder)
    const source = { kind: 'pinned', path: at('rain.csv'), url: 'https://example.org/rain.csv', licence: 'CC0-1.0' }
    addOwnSources(layout, { 'village-rain': source })
    const relayers = operators.map((_, index) => layout.operator(index).config)
    const chain = { coverPools: second.contracts?.['CoverPools'], earlierCoverPools: first.contracts?.['CoverPools'] }
    for (const file of relayers) editConfig(file, { chain })
    editConfig(layout.observatory.config, { chain, jobs: [] })

    const keeperInit = ['keeper', 'init', '--dir', 'keeper-2', '--rpc', url, '--manifest', 'second.json', '--json']
    const made = await nexus(keeperInit, { cwd: folder })
    expect(made.status, made.stderr).to.equal(0)
    await sendEther(rpc, JSON.parse(made.stdout).address, '10')
    const polling = { confirmations: 1, pollMs: 250, idleMs: 250 }
    editConfig(at('keeper-2/keeper.json'), { chain: polling, listen: { port: 0 }, drandUrls: [] })

    await clock.moveTo(day + 4 * DAY)
    const deps = { log: silentLog }
    const running = await Promise.all([
      ...relayers.map(file => startRelayer(readRelayerConfig(file), deps)),
      startObservatory(readObservatoryConfig(layout.observatory.config), deps),
    ])
    const stopMeasuring = () => Promise.all(running.splice(0).map(service => service.stop()))
    stops.push(stopMeasuring)
    const events = chainEvents(rpc, first)
    const anchors = await until(
      async () => {
        const found = (await events.anchors()).filter(({ from }) => from >= day)
        return found.length === 2 ? found : undefined
      },
      { what: 'an anchor for each cover', withinMs: HOUR, everyMs: 1_000 },
    )
    await clock.moveTo(Math.max(...anchors.map(({ finalAt }) => finalAt)))
    // The earlier keeper has the configuration of its release.
    for (const file of ['keeper/keeper.json', 'keeper-2/keeper.json']) {
      const keeper = await startKeeper(readKeeperConfig(at(file)), deps)
      stops.push(() => keeper.stop())
    }

    for (const [manifest, coverId, holder, due] of [
      [first, oldCover, holders.old, 400n * USD],
      [second, newCover, holders.new, 700n * USD],
    ] as const) {
      const balance = () => rpc.client.readContract({ ...token(), functionName: 'balanceOf', args: [holder] })
      const paid = await until(async () => (await balance()) || undefined, {
        what: `a payout to ${holder}`,
        withinMs: HOUR,
        everyMs: 500,
      })
      expect(paid).to.equal(due)
      const [payment] = (await coverPools(rpc, manifest, suite(rpc, manifest)).eventsOf(coverId)).payments
      const payoutTx: Hex = payment?.transactionHash ?? '0x'
      const args = ['reconstruct', payoutTx, '--rpc', url, '--store', at('operators/0/packs'), '--json']
      const { status, stdout, stderr } = await nexus(args)
      expect(status, stdout + stderr).to.equal(0)
      expect(JSON.parse(stdout)).to.include({ payoutTx, ok: true })
    }
  })
})
