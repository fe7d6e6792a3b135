import { rankOf } from '@nexus/evidence/relayer/committee'
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { verificationError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { accounts } from './accounts.ts'
import type { Anchored } from './events.ts'
import { type FloodDeps, type FloodTold, tellFlood } from './flood/story.ts'
import { getJson } from './http.ts'
import type { NetworkDeps } from './network.ts'
import type { Fault, HouseholdsOutcome } from './outcome.ts'
import { submitReading } from './own-reading.ts'
import { until } from './poll.ts'
import { seconds } from './scenario.ts'
import {
  ANCHORED_WITHIN_MS,
  type BoundCover,
  indexOf,
  PAID_WITHIN_MS,
  type StoryDeps,
  type Teller,
  tellerOf,
} from './teller.ts'

export type { BoundCover, StoryDeps }

const PRESSED_WITHIN_MS = 15_000

export interface Told {
  bound: BoundCover[]
  /** Waits for its evidence when the main job is over. */
  liedAbout: BoundCover
  faults: Fault[]
  households: HouseholdsOutcome
  timings: { readingToAnchoredMs: number; readingToPaidMs: number; challengeSecondsSkipped: number }
  flood: FloodTold
}

/** The main job, told in order: from readings to money, with what goes wrong on the way. */
export async function tell(deps: StoryDeps & FloodDeps): Promise<Told> {
  const teller = tellerOf(deps)
  await forgedValue(teller)
  await crashedOperator(teller, deps)
  const households = await forgedSource(teller)
  const { liedAbout, ...flood } = await tellFlood(teller, deps)
  const { bound, faults, timings } = teller
  return { bound, liedAbout, faults, households, timings, flood }
}

async function forgedValue(teller: Teller): Promise<void> {
  const { progress, clock, relayers, sandbox, faults, last, operator, step, bind, refusalsOf, anchorOf, settle } =
    teller
  const { dry } = teller.scenario.covers
  const [dryHolder] = accounts.holders
  progress.chapter('Seattle 2012: a drought that lasts into October, and an operator that forges data')
  await bind(dry, dryHolder)
  await step(`operator ${last + 1} starts to sign forged values`, async () => {
    await relayers[last]?.stop()
    await sandbox.relayer.start()
  })
  let began = performance.now()
  const dryAnchor = await step('2012-11-02: the operators check the evidence and put it on chain', async say => {
    await clock.moveTo(seconds(dry.to) + DAY)
    began = performance.now()
    const anchor = await anchorOf(dry, began)
    say(`${indexOf(anchor, dry)} mm, signed by ${signersOf(anchor).length} operators`)
    return anchor
  })
  await step(`the other six refuse the forged value of operator ${last + 1}`, async say => {
    const honest = relayers.map((_, index) => index).filter(index => index !== last)
    const [refusal] = await refusalsOf(dry.feedId, honest, 'six refusals of the forged value')
    const detail = `${honest.length} refused ${unscaleDecimal(BigInt(refusal?.value ?? 0), dry.feed.decimals)} mm: their own source gives ${indexOf(dryAnchor, dry)} mm`
    faults.push({ operator: operator(last), kind: 'forged-value', outcome: 'refused', detail })
    say(detail)
  })
  await settle([dry], [dryAnchor], began)
  await step(`operator ${last + 1} runs an honest relayer again`, async () => {
    await sandbox.relayer.stop()
    await relayers[last]?.start()
  })
}

async function crashedOperator(teller: Teller, network: NetworkDeps): Promise<void> {
  const { progress, clock, events, scenario, relayers, relayerUrls, faults, operator, step, bind, anchorOf, settle } =
    teller
  const { wet } = teller.scenario.covers
  const [, wetHolder] = accounts.holders
  progress.chapter('Seattle 2015: the wettest day, and an operator that crashes')
  await bind(wet, wetHolder)
  let began = performance.now()
  const leader = accounts.operators.findIndex(
    ({ address }) =>
      rankOf({ operators: accounts.operators.map(each => lower(each.address)) }, lower(address), wet.feedId, 1) === 0,
  )
  await step(`kill operator ${leader + 1}, whose turn it is to send the next transaction`, async () => {
    await relayers[leader]?.kill9({ stayDown: true })
  })
  const wetAnchor = await step('2016-01-02: another operator takes over', async say => {
    await clock.moveTo(seconds(wet.to) + DAY)
    began = performance.now()
    const anchor = await anchorOf(wet, began)
    say(`${indexOf(anchor, wet)} mm`)
    return anchor
  })
  await step(`operator ${leader + 1} restarts and fetches what it missed`, async say => {
    await relayers[leader]?.start()
    await hasPack(relayerUrls[leader] ?? '', wetAnchor.aepId)
    const detail =
      'killed before its turn: another operator sent the transaction, and it fetched the evidence pack after its restart'
    faults.push({ operator: operator(leader), kind: 'killed', outcome: 'taken-over', detail })
    say('it has every evidence pack')
  })
  await settle([wet], [wetAnchor], began)
  await step('a researcher sends the operators a drought index of her own', async say => {
    const { spi } = scenario
    await submitReading(network, spi, relayerUrls)
    const anchor = await events.anchorOf(spi.feedId, ANCHORED_WITHIN_MS)
    say(`SPI-3 ${indexOf(anchor, spi)} at EQL${anchor.eql}, which no cover accepts`)
  })
}

async function forgedSource(teller: Teller): Promise<HouseholdsOutcome> {
  const {
    progress,
    clock,
    events,
    relayers,
    relayerUrls,
    observatory,
    sandbox,
    faults,
    operator,
    step,
    bind,
    refusalsOf,
    anchorOf,
    settle,
    households,
  } = teller
  const { hualien, tokyo } = teller.scenario.covers
  const [, , hualienHolder, tokyoHolder] = accounts.holders
  progress.chapter('Hualien and Tokyo 2018: a forged data source, and three operators down')
  await bind(hualien, hualienHolder)
  await bind(tokyo, tokyoHolder)
  await step(`${tokyo.boundAt}: insure six households on one list, on both earthquake indices`, say => {
    say('their covers are parts of the same two')
    return households.buy([hualien, tokyo])
  })
  await step('an attacker controls the observatory and reports M 6.9 instead of 6.4', async say => {
    await observatory.stop()
    await clock.moveTo(seconds(hualien.to) + DAY)
    const everyone = relayers.map((_, index) => index)
    const pressed = async () => {
      await sandbox.forge(hualien) // it offers its pack once: whoever is down just then has not seen it
      return refusalsOf(hualien.feedId, everyone, 'seven refusals of the forged source', PRESSED_WITHIN_MS)
    }
    const refusals = await until(pressed, { what: 'the forged source to reach everyone', withinMs: ANCHORED_WITHIN_MS })
    const forged = unscaleDecimal(BigInt(refusals[0]?.value ?? 0), hualien.feed.decimals)
    const detail = `all ${refusals.length} operators refused M ${forged}: their own copies of the source say otherwise`
    faults.push({ operator: 'observatory', kind: 'forged-source', outcome: 'refused', detail })
    say(detail)
  })
  const down = [0, 1, 2]
  await step('kill three of the seven operators', async () => {
    await Promise.all(down.map(index => relayers[index]?.kill9({ stayDown: true })))
  })
  const began = performance.now()
  await step('the honest observatory is back; four operators sign, which is not enough', async say => {
    await observatory.start()
    const alive = relayers.map((_, index) => index).filter(index => !down.includes(index))
    await Promise.all(alive.map(index => hasSigned(relayerUrls[index] ?? '', [hualien.feedId, tokyo.feedId])))
    const early = (await events.anchors()).filter(({ feedId }) => feedId === hualien.feedId || feedId === tokyo.feedId)
    if (early.length > 0)
      throw verificationError('anchored-without-quorum', 'four of seven anchored a report', { early })
    say('five are needed')
  })
  const quakeAnchors = await step('one operator restarts, and five sign', async say => {
    await relayers[down[0] ?? 0]?.start()
    const anchors = await Promise.all([anchorOf(hualien, began), anchorOf(tokyo, began)])
    say(`Hualien M ${indexOf(anchors[0], hualien)}, Tokyo: no earthquake`)
    return anchors
  })
  for (const index of down)
    faults.push({
      operator: operator(index),
      kind: 'killed',
      outcome: 'waited',
      detail:
        index === down[0]
          ? 'its restart completed the quorum'
          : 'no evidence was accepted while three operators were down',
    })
  await step('the other two operators restart', async () => {
    await Promise.all(down.slice(1).map(index => relayers[index]?.start()))
  })
  await settle([hualien, tokyo], quakeAnchors, began)
  return step('the keeper pays each of the six households its share', () => households.share(PAID_WITHIN_MS))
}

export const signersOf = ({ signers }: Pick<Anchored, 'signers'>): Hex[] =>
  accounts.operators.filter((_, index) => (signers & (1 << index)) !== 0).map(({ address }) => address)

const lower = (address: Hex) => address.toLowerCase() as Hex // lower-casing keeps it hex

async function hasPack(relayerUrl: string, aepId: Hex): Promise<void> {
  await until(async () => (await fetch(`${relayerUrl}/packs/${aepId}.zip`, { method: 'HEAD' })).ok || undefined, {
    what: `pack ${aepId} at ${relayerUrl}`,
    withinMs: ANCHORED_WITHIN_MS,
  })
}

/** Waits until a relayer serves a pack of each feed: it has checked and signed them. */
async function hasSigned(relayerUrl: string, feedIds: readonly Hex[]): Promise<void> {
  await until(
    async () => {
      const list = await getJson<{ packs: { feedId: Hex }[] }>(`${relayerUrl}/packs`)
      return feedIds.every(feedId => list?.packs.some(pack => pack.feedId === feedId)) || undefined
    },
    { what: `both packs at ${relayerUrl}`, withinMs: ANCHORED_WITHIN_MS },
  )
}
