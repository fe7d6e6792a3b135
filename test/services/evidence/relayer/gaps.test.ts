import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createRegistry } from '@nexus/runtime/evidence-registry/registry'
import { openCalls } from '@nexus/runtime/sender/calls'
import { createSender } from '@nexus/runtime/sender/sender'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema, transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { keccak256 } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { watchGaps } from '../../../../services/evidence/src/relayer/disputes/gaps.ts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { createDisputes } from './support/disputes.ts'
import { catalogue, compute, sealed } from './support/parts.ts'
import { floodFeed, rainTable } from './support/sheet-feed.ts'
import { type Network, startNetwork } from './support/village.ts'

/** It does not sign: five of seven are enough. */
const honest = accounts.operators.at(-1) ?? accounts.deployer

/** What the source has of a season of five days. */
interface Story {
  /** Shortly before the feed's time; left out if the operator was down. */
  before?: string
  signed: string
  /** When the operator checks the anchor. */
  later: string
  hidesPack?: boolean
  isPremature?: boolean
  isInterim?: boolean
}

describe('an operator that checks a reading with gaps (long)', () => {
  let network: Network
  before(async () => {
    network = await startNetwork()
    const { actions, rpc, clock } = network
    await actions.announceCommittee(accounts.operators.map(({ address }) => keccak256(address)))
    await clock.moveBy(10 * DAY)
    const args = [honest.address, 10n ** 13n]
    await rpc.send(accounts.governor, { address: actions.asset, abi: testStablecoinAbi, functionName: 'mint', args })
  })
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })
  after(() => network?.stop())

  async function play(story: Story): Promise<'disputed' | 'alarm' | 'quiet'> {
    const { manifest } = network
    const from = Math.ceil((await network.clock.nowSeconds()) / DAY) * DAY
    const [window, deadline] = [{ from, to: from + (story.isInterim ? 4 : 5) * DAY }, from + 7 * DAY]
    const feed = floodFeed({ lastDay: formatUtcSeconds(from + 4 * DAY).slice(5, 10) })
    const feedId = feedIdOf(feed)
    let [now, published] = [deadline - 1_800, story.before ?? '']
    const clock = { ...systemClock, nowMs: () => now * 1_000 }
    const database = openStore(':memory:', migrations)
    const readings = createOwnReadings({
      catalogue,
      clock,
      compute,
      obtain: async () => rainTable(from, published, now),
    })
    if (story.before)
      await watchGaps({ database, readings, clock, log })([{ feedId, ...window, feed: async () => feed }])

    const { pack } = await sealed({ feed, window, obtain: async () => rainTable(from, story.signed, deadline) })
    await network.clock.moveTo(story.isPremature || story.isInterim ? window.to : deadline)
    await anchorReport(network, pack.report, { members: accounts.operators, signing: 5 })
    if (!story.hidesPack) openState(database).addReceived(pack.report, 0)

    // Late in the challenge window, even a doubt is disputed.
    await network.clock.moveBy(1.5 * DAY)
    now = await network.clock.nowSeconds()
    published = story.later
    const chain = connectChain(chainSchema.parse({ chainId: 31337, rpcUrls: [network.chain.url], confirmations: 1 }))
    const registry = createRegistry(chain, database, { address: manifest.registry, fromBlock: 0 })
    const account = privateKeyToAccount(honest.privateKey)
    const config = transactionsSchema.parse({})
    const sender = createSender({
      chain,
      account,
      calls: openCalls(database),
      clock,
      log,
      config,
      errors: disputeBondAbi,
    })
    const check = createDisputes({
      clock,
      log,
      chain,
      database,
      store: { files: () => new Map(pack.files) },
      registry,
      sender,
      readings,
      operator: honest.address.toLowerCase() as Hex, // still hex
      contract: manifest.disputeBond ?? '0x',
      maxOpen: 20,
      confirmMs: 0,
      isOurs: id => id === feedId,
      feeds: { read: async () => feed, isServed: () => true, isRevised: async () => false, listed: [], compute },
    })
    for (let round = 0; round < 3; round++) {
      await registry.sync()
      await check()
      await sender.step()
      await sender.step()
    }
    const state = await registry.stateOf(pack.aepId)
    database.close()
    return state === 'disputed' ? state : listAlarms().length > 0 ? 'alarm' : 'quiet'
  }

  const [WHOLE, ONE_GAP, TWO_GAPS] = ['120 20 30 0 1', '120 20 NA 0 1', '120 NA NA 0 1']
  const stories: [string, Story, Awaited<ReturnType<typeof play>>][] = [
    ['a gap that is filled late', { before: ONE_GAP, signed: ONE_GAP, later: WHOLE, hidesPack: true }, 'quiet'],
    ['gaps that are filled one by one', { before: TWO_GAPS, signed: ONE_GAP, later: WHOLE }, 'quiet'],
    ['a gap from a time when it was down', { signed: ONE_GAP, later: WHOLE }, 'alarm'],
    ['an invented gap', { before: WHOLE, signed: ONE_GAP, later: WHOLE }, 'disputed'],
    ['an invented gap beside a true one', { before: ONE_GAP, signed: TWO_GAPS, later: WHOLE }, 'disputed'],
    ['a false value beside a true gap', { before: ONE_GAP, signed: '160 20 NA 0 1', later: WHOLE }, 'disputed'],
    ['a rule for gaps that did not wait', { signed: ONE_GAP, later: ONE_GAP, isPremature: true }, 'disputed'],
    ['an interim reading from fewer days', { signed: '120 20', later: WHOLE, isInterim: true }, 'quiet'],
    ['an interim reading from days that nobody has', { signed: WHOLE, later: '120 20', isInterim: true }, 'disputed'],
  ]
  for (const [what, story, outcome] of stories)
    it(`${what}: ${outcome}`, async () => {
      expect(await play(story)).to.equal(outcome)
    })
})
