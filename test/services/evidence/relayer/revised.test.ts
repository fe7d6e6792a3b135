import { rmSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { parseTerms } from '@nexus/cover/terms/terms'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { feedSpecFor, feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { disputesSchema, type RelayerConfig, readRelayerConfig } from '@nexus/evidence/relayer/config'
import { createDisputeLoop } from '@nexus/evidence/relayer/disputes/wiring'
import { evaluate } from '@nexus/evidence/relayer/evaluate'
import { openParts } from '@nexus/evidence/relayer/parts'
import { makeReceipt } from '@nexus/evidence/relayer/receipts'
import { createCollector } from '@nexus/evidence/scope/collector'
import { roleId } from '@nexus/governance/powers/roles'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { coverPools } from '@nexus/practice/local/pools'
import { type Cover, scenario } from '@nexus/practice/local/scenario'
import { termsOf } from '@nexus/practice/local/suite'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { openKey } from '@nexus/runtime/keys/keystore'
import { systemClock } from '@nexus/runtime/service/clock'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, zeroHash } from 'viem'
import { type Publishers, startPublishers } from '../../../support/publishers.ts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { type Cluster, startCluster } from './support/cluster.ts'
import { CENTRE, startComcat } from './support/comcat.ts'
import { catalogue, operatorWithKey } from './support/parts.ts'
import { BOND } from './support/watching.ts'

const HOUR = 3_600
const WAD = `${10n ** 18n}`
const PORTWATCH = bindSource(namedSource(catalogue, 'portwatch'), { chokepoint: '1' })
/** A day has at most 31 ships, and 100 more once it is revised. */
const SHIPS = feedSpecFor({
  catalogue,
  model: 'series',
  params: { decimals: 0 },
  decimals: 0,
  adapter: 'series',
  ...PORTWATCH,
  datasetVersion: '1',
  uncertainty: null,
})
const QUAKES = feedSpecOfDataset(catalogue, 'usgs-comcat', 'quake-max-magnitude', { ...CENTRE, radiusKm: '50' })
/** In days after a window of ships: it is final, and its first answer stops counting. */
const [FINAL, HOLD_END] = [40, 54]

describe("a relayer and a publisher's revision (INV-REL-19) (long)", () => {
  let cluster: Cluster
  let publishers: Publishers
  let comcat: Awaited<ReturnType<typeof startComcat>>
  let config: RelayerConfig
  let key: Awaited<ReturnType<typeof openKey>>
  let relayer: ReturnType<typeof open> | undefined
  let registry: { address: Hex; abi: typeof evidenceRegistryAbi }
  let [now, sequence, challengeSeconds, configVersion] = [0, 0, 0, 0]
  const clock = { ...systemClock, nowMs: () => now * 1_000, nowSeconds: () => now }

  function open() {
    const life = createLifecycle(log)
    const { account, account: privateKey } = key
    const operator = account.address.toLowerCase() as Hex // still hex
    const { signer } = operatorWithKey(1)
    const parts = openParts(
      config,
      {},
      { clock, random: Math.random, log, life, account, privateKey, signer, operator },
    )
    return { life, parts, loop: createDisputeLoop(parts) }
  }
  const running = () => {
    relayer ??= open()
    return relayer
  }
  async function stop() {
    await relayer?.life.stop()
    relayer = undefined
  }

  before(async () => {
    cluster = await startCluster('revised')
    publishers = await startPublishers(0)
    comcat = await startComcat(() => now)
    config = readRelayerConfig(cluster.layout.operator(6).config)
    config.peers = []
    config.chain.rpcUrls = [cluster.chain.url]
    config.sources = {
      portwatch: { kind: 'http', baseUrl: publishers.at('portwatch'), licence: 'unknown', requestsPerSecond: 1_000 },
      'usgs-comcat': { kind: 'http', baseUrl: comcat.baseUrl, licence: 'public-domain' },
    }
    key = await openKey(config.operator)
    registry = { address: cluster.manifest.registry, abi: evidenceRegistryAbi }
    challengeSeconds = await cluster.rpc.client.readContract({ ...registry, functionName: 'challengeSeconds' })
    configVersion = await cluster.rpc.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  })
  afterEach(async () => {
    await stop()
    rmSync(config.databaseFile, { force: true })
    publishers.reset()
    Object.assign(comcat, { versions: [], isHistoryDown: false, historiesAsked: 0 })
    config.disputes = disputesSchema.parse({})
    delete config.ownRelayers
  })
  after(async () => {
    comcat?.close()
    await publishers?.close()
    await cluster?.stop()
  })

  async function moveTo(time: number) {
    await cluster.clock.moveTo(Math.round(time))
    now = await cluster.clock.nowSeconds()
    publishers.today = Math.floor(now / DAY)
  }
  const reviseShips = () => {
    publishers.alter = ({ body }) => ({
      body: body.replace(/("portid":[^}]*:)(\d+)\}/g, (_, at, n) => `${at}${+n + 100}}`),
    })
  }

  /** Sells covers on two days, which pay from this scaled value on. The relayer is left with tokens for one bond. */
  async function sell(feed: FeedSpec, trigger: number): Promise<[Window, Window]> {
    const { rpc, manifest, actions } = cluster
    const startsAt = (await cluster.clock.nowSeconds()) + DAY
    const from = (Math.ceil(startsAt / DAY) + 30) * DAY
    const windows: [Window, Window] = [
      { from, to: from + DAY },
      { from: from + DAY, to: from + 2 * DAY },
    ]
    const covers = windows.map(window => ({
      ...scenario(catalogue).covers.dry,
      feed,
      feedId: feedIdOf(feed),
      from: formatUtcSeconds(window.from).slice(0, 10),
      to: formatUtcSeconds(window.to).slice(0, 10),
      knots: [{ x: `${trigger}`, below: '0', at: WAD, above: WAD }],
    }))
    const publish = async (cover: Cover) => {
      await actions.publish(cover)
      return parseTerms({ ...termsOf(cover, actions.asset), minEql: 1 }) // the level of PortWatch
    }
    const pool = await coverPools(rpc, manifest, { ...actions, publish }).open(covers, startsAt)
    await pool.deposit('junior', accounts.underwriter, 10n ** 12n)
    await moveTo(startsAt)
    for (const cover of covers) await pool.buy(cover, accounts.sponsor.address)
    const token = { address: actions.asset, abi: testStablecoinAbi } as const
    const { address } = key.account
    const balance = await rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [address] })
    if (balance < BOND) await rpc.send(accounts.sponsor, { ...token, functionName: 'mint', args: [address, BOND] })
    return windows
  }

  /** What an observatory makes of the publisher's present answer. */
  async function seal(feed: FeedSpec, window: Window, revises: Hex | null = null) {
    const access = config.sources[feed.source.dataset]
    const produced = await produceAep({ catalogue, feed, window, access, clock, revises, sequence: ++sequence })
    return produced.kind === 'aep' ? produced.pack : expect.fail(JSON.stringify(produced.result))
  }
  type Pack = Awaited<ReturnType<typeof seal>>

  async function anchor(...packs: Pack[]): Promise<Pack[]> {
    for (const { report } of packs) await anchorReport(cluster, report, { signing: 5, configVersion })
    return packs
  }

  /** As if pulled from a peer. */
  async function show(packs: readonly Pack[]) {
    const { store, state } = running().parts
    for (const { aepId, files, report } of packs) {
      await store.receive(aepId, files)
      await store.keep(aepId, [])
      state.addReceived(report, clock.nowMs())
      state.archive(aepId, clock.nowMs())
    }
  }

  async function collect(windows: readonly Window[]) {
    const { collection } = running().parts
    const collector = createCollector({ catalogue, sources: config.sources, collection, clock, log, retryMs: 1 })
    await collector.collect(windows.map(window => ({ feedId: feedIdOf(SHIPS), ...window, feed: async () => SHIPS })))
    await stop()
  }

  async function pass(count = 4, seconds = 300) {
    const { parts, loop } = running()
    for (let n = 0; n < count; n++) {
      await moveTo((await cluster.clock.nowSeconds()) + seconds)
      await parts.registry.sync()
      await loop.step(new AbortController().signal)
      for (let step = 0; step < 2; step++) await parts.sender.step()
    }
  }

  /** The relayer comes back when less than half of the challenge window is left, so it acts at once. */
  async function returnLate(packs: readonly Pack[]) {
    await stop()
    await moveTo(now + 0.6 * challengeSeconds)
    await show(packs)
    await pass()
  }

  const findAlarm = (wanted: string) => listAlarms().find(({ code }) => code === wanted)?.message
  async function outcome(packs: readonly Pack[]) {
    const states = await Promise.all(packs.map(({ aepId }) => running().parts.registry.stateOf(aepId)))
    const holds = await cluster.rpc.client.readContract({
      ...registry,
      functionName: 'committeeHolds',
      args: [configVersion],
    })
    return {
      disputes: states.filter(state => state === 'disputed').length,
      isHeld: holds.some(({ heldUntil }) => heldUntil > now),
      alarms: ['evidence-not-checked', 'false-evidence'].filter(findAlarm),
    }
  }
  const QUIET = { disputes: 0, isHeld: false, alarms: [] }
  const DOUBTED = { disputes: 0, isHeld: false, alarms: ['evidence-not-checked'] }
  const DISPUTED = { disputes: 1, isHeld: false, alarms: ['false-evidence'] }

  describe('of an earthquake', () => {
    /** Each day has one of M 6.1, and the cover pays from M 6. The chain is left three days after them. */
    async function shake() {
      const windows = await sell(QUAKES, 600)
      comcat.versions = windows.map(({ from }) => ({
        id: `us${from}`,
        time: from + 60,
        publishedAt: from + 900,
        mag: 6.1,
      }))
      await moveTo(windows[1].to + 3 * DAY)
      return windows
    }
    const revise = (change: object, publishedAt: number) =>
      comcat.versions.push(...comcat.versions.map(version => ({ ...version, ...change, publishedAt })))

    it("leaves two revised windows alone that it never saw, by the catalogue's history", async () => {
      const [first, second] = await shake()
      const packs = await anchor(await seal(QUAKES, first), await seal(QUAKES, second))
      revise({ mag: 5.9 }, now + 5 * HOUR)
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal(QUIET)
    })

    it('leaves alone an event that left the circle between the signing and the anchor', async () => {
      const pack = await seal(QUAKES, (await shake())[0])
      revise({ isFar: true }, now + 60)
      await moveTo(now + 600)
      await returnLate(await anchor(pack))
      expect(await outcome([pack])).to.deep.equal(QUIET)
    })

    it('disputes a version that was replaced hours before the anchor, and reads its history once', async () => {
      const pack = await seal(QUAKES, (await shake())[0])
      revise({ mag: 5.9 }, now + 60)
      await moveTo(now + 2 * HOUR)
      await returnLate(await anchor(pack))
      expect([await outcome([pack]), comcat.historiesAsked]).to.deep.equal([DISPUTED, 1])
    })

    it('disputes a magnitude that the catalogue never had, although it has revised that event', async () => {
      const [window] = await shake()
      const published = comcat.versions
      comcat.versions = published.map(version => ({ ...version, mag: 7 }))
      const packs = await anchor(await seal(QUAKES, window))
      comcat.versions = published
      revise({ mag: 5.9 }, now + 5 * HOUR)
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal(DISPUTED)
    })

    it('disputes a pack that names a true event, and leaves out a larger one that has shrunk since', async () => {
      const [window] = await shake()
      const packs = await anchor(await seal(QUAKES, window))
      comcat.versions.push({ id: 'uslarge', time: window.from + 99, publishedAt: window.to, mag: 7 })
      revise({ mag: 5.9 }, now + 5 * HOUR)
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal(DISPUTED)
    })

    it('waits for a history that fails, but only for half of the challenge window', async () => {
      const packs = await anchor(await seal(QUAKES, (await shake())[0]))
      revise({ mag: 5.9 }, now + 60)
      comcat.isHistoryDown = true
      await pass(5, HOUR)
      expect(await outcome(packs)).to.deep.equal(DOUBTED)
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal({ ...DOUBTED, disputes: 1 })
    })

    it('leaves alone a pack that it signed for another chain, but not a report that misstates it', async () => {
      const [first, second] = await shake()
      const [pack, misstated] = [await seal(QUAKES, first), await seal(QUAKES, second)]
      const inputs = [
        { name: 'a.json', sha256: pack.aepId, obtained: 'own-fetch', retrievedAt: formatUtcSeconds(now) },
      ] as const
      publishers.alter = (_, { pathname }) => {
        const { report } = pathname.endsWith(pack.aepId) ? pack : misstated
        return { body: new TextDecoder().decode(makeReceipt(operatorWithKey(1).signer, report, 1, inputs).bytes) }
      }
      config.ownRelayers = [publishers.at('other-chain')]
      comcat.versions = comcat.versions.map(version => ({ ...version, mag: 5.9 })) // without a trace
      await anchor(pack, { ...misstated, report: { ...misstated.report, value: 700n } })
      await returnLate([pack, misstated])
      expect([await outcome([misstated]), (await outcome([pack])).disputes]).to.deep.equal([DISPUTED, 0])
    })

    for (const [what, ageSeconds, expected] of [
      ['leaves alone what it signed itself in a pack that lost the race', 60, QUIET],
      ['disputes what it signed hours before the anchor', 2 * HOUR, DISPUTED],
    ] as const)
      it(what, async () => {
        const [window] = await shake()
        const [own, winner] = [await seal(QUAKES, window), await seal(QUAKES, window)]
        const { state } = running().parts
        state.addReceived(own.report, clock.nowMs())
        state.accept(own.aepId, [], { operator: '0x', bytes: new Uint8Array(), configVersion }, clock.nowMs())
        comcat.versions = comcat.versions.map(version => ({ ...version, mag: 5.9 })) // without a trace
        await moveTo(now + ageSeconds)
        await returnLate(await anchor(winner))
        expect(await outcome([winner])).to.deep.equal(expected)
      })
  })

  describe('of a series, whose publisher keeps no history', () => {
    it('leaves two revised windows alone by the answers that it saved, also after their hold has ended', async () => {
      const windows = await sell(SHIPS, 50)
      await moveTo(windows[0].to + FINAL * DAY)
      await collect(windows)
      await moveTo(windows[0].to + (HOLD_END - 0.1) * DAY)
      const packs = await anchor(await seal(SHIPS, windows[0]), await seal(SHIPS, windows[1]))
      reviseShips()
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal(QUIET)
    })

    it('disputes the answer that it saved, if that is anchored after the hold', async () => {
      const [window] = await sell(SHIPS, 50)
      await moveTo(window.to + FINAL * DAY)
      await collect([window])
      const pack = await seal(SHIPS, window)
      reviseShips()
      await moveTo(window.to + (HOLD_END + 1) * DAY)
      await returnLate(await anchor(pack))
      expect(await outcome([pack])).to.deep.equal(DISPUTED)
    })

    it('leaves the revised value alone while it holds the first, and disputes a third', async () => {
      const windows = await sell(SHIPS, 50)
      await moveTo(windows[0].to + FINAL * DAY)
      await collect(windows)
      reviseShips()
      const [revised, lie] = [await seal(SHIPS, windows[0]), await seal(SHIPS, windows[1])]
      await returnLate(await anchor(revised))
      expect(await outcome([revised])).to.deep.equal(QUIET)
      await returnLate(await anchor({ ...lie, report: { ...lie.report, value: 77n } }))
      expect(await outcome([lie])).to.deep.equal(DISPUTED)
    })

    /** Two windows that the relayer never saw before their revision. */
    async function missBoth(trigger: number, change = (pack: Pack) => pack) {
      const windows = await sell(SHIPS, trigger)
      await moveTo(windows[0].to + FINAL * DAY)
      const packs = await anchor(change(await seal(SHIPS, windows[0])), await seal(SHIPS, windows[1]))
      reviseShips()
      return packs
    }

    it('spends nothing on differences that change no payout, also while it still fetches the packs', async () => {
      const packs = await missBoth(500)
      await moveTo(now + 0.6 * challengeSeconds)
      await pass(3, 60)
      await show(packs)
      await pass()
      expect(await outcome(packs)).to.deep.equal(DOUBTED)
      expect(findAlarm('evidence-not-checked')).to.contain('No sold cover depends on the difference')
    })

    it('disputes such a difference if the pack also claims a higher level', async () => {
      const packs = await missBoth(500, pack => ({ ...pack, report: { ...pack.report, eql: 3 } }))
      await returnLate(packs)
      expect(await outcome(packs)).to.include({ disputes: 1, isHeld: false })
    })

    it('says beforehand what it will do about a payout, and leaves alone what its operator has confirmed', async () => {
      const packs = await missBoth(50)
      await moveTo(now + 2 * HOUR)
      await show(packs)
      await pass()
      expect(await outcome(packs)).to.deep.equal(DOUBTED)
      expect(findAlarm('evidence-not-checked')).to.match(
        /will dispute by .*hold the whole committee.*disputes.confirmed/,
      )
      config.disputes = disputesSchema.parse({ confirmed: packs.map(({ aepId }) => aepId) })
      await returnLate([])
      expect(await outcome(packs)).to.deep.equal(QUIET)
    })

    it("signs a window again that a panel has voided, and spends no bond on a doubt until the hearings' hold ends", async () => {
      const { rpc, manifest } = cluster
      const hearings = accounts.sponsor
      const access = { address: manifest.accessManager, abi: accessManagerAbi } as const
      await rpc.send(accounts.deployer, {
        ...access,
        functionName: 'grantRole',
        args: [roleId('COMMITTEE'), hearings.address, 0],
      })
      const [window, heard] = await sell(SHIPS, 50)
      await moveTo(window.to + FINAL * DAY)
      const voided = await seal(SHIPS, heard)
      await anchor(voided)
      await moveTo(now + 2 * challengeSeconds)
      const again = await seal(SHIPS, heard, voided.aepId)
      const judge = async () => {
        const { parts } = running()
        await parts.registry.sync()
        return (await evaluate(parts.evaluation, again, again.files)).kind
      }
      expect(await judge()).to.equal('differs')
      const packs = await anchor(await seal(SHIPS, window))
      await rpc.send(hearings, {
        ...registry,
        functionName: 'voidAndHold',
        args: [voided.aepId, hearings.address, zeroHash],
      })
      expect(await judge()).to.equal('agrees')

      reviseShips()
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal({ ...DOUBTED, isHeld: true })
      await rpc.send(hearings, { ...registry, functionName: 'liftHold', args: [configVersion, hearings.address] })
      await returnLate([])
      expect(await outcome(packs)).to.deep.equal(DISPUTED)
    })

    // Last, since an operator can hold its committee only once.
    it('lets no payout rest on the word of the signers: with one bond for two windows, it holds (INV-EV-27)', async () => {
      const packs = await missBoth(50)
      await returnLate(packs)
      expect(await outcome(packs)).to.deep.equal({ ...DISPUTED, isHeld: true })
    })
  })
})
