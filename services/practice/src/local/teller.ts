import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { ChainClock } from '@nexus/runtime/localchain/clock'
import { type Account, accounts } from './accounts.ts'
import type { Anchored, ChainEvents } from './events.ts'
import type { Households } from './households.ts'
import { getJson } from './http.ts'
import type { Fault } from './outcome.ts'
import { until } from './poll.ts'
import type { CoverPools, Pool } from './pools.ts'
import type { Progress } from './progress.ts'
import { CHALLENGE_SECONDS, type Cover, type Scenario, type ScenarioFeed, seconds } from './scenario.ts'
import type { Stack } from './stack.ts'
import type { Suite } from './suite.ts'

/** Long, for a machine that is busy and processes that are killed. */
export const ANCHORED_WITHIN_MS = 900_000
export const PAID_WITHIN_MS = 900_000

export interface StoryDeps {
  stack: Stack
  suite: Suite
  pools: CoverPools
  pool: Pool
  /** Called before each purchase, to open the cover's pool. */
  offer?: (cover: Cover) => Promise<void>
  households: Households
  clock: ChainClock
  events: ChainEvents
  progress: Progress
  scenario: Scenario
  /** Called between steps; tests kill processes here. */
  onStep?: ((step: string) => Promise<void>) | undefined
}

export interface BoundCover {
  cover: Cover
  holder: Account
  /** Of the cover from the pool. */
  policyId: bigint
}

interface Refusal {
  feedId: Hex
  aepId: Hex
  value: string
  differences: { mine?: unknown; theirs?: unknown }[]
}

/** Moves the clock to the day of the sale. */
export async function sellCover(
  { pool, offer, clock }: Pick<StoryDeps, 'pool' | 'offer' | 'clock'>,
  cover: Cover,
  holder: Account,
): Promise<BoundCover> {
  await offer?.(cover)
  await clock.moveTo(seconds(cover.boundAt))
  return { cover, holder, policyId: await pool.buy(cover, holder.address) }
}

export type Teller = ReturnType<typeof tellerOf>

/** The steps that all chapters have, and what they write down. */
export function tellerOf(deps: StoryDeps) {
  const { stack, pools, clock, events, progress } = deps
  const { relayers, relayerUrls } = stack
  const bound: BoundCover[] = []
  const faults: Fault[] = []
  const timings = { readingToAnchoredMs: 0, readingToPaidMs: 0, challengeSecondsSkipped: 0 }
  const last = relayers.length - 1
  const operator = (index: number) => accounts.operators[index]?.address as Hex // an operator for each relayer
  const step = async <T>(title: string, work: (say: (detail: string) => void) => Promise<T>): Promise<T> => {
    const result = await progress.step(title, work)
    await deps.onStep?.(title)
    await stack.chain.ready() // a test may have killed it
    return result
  }

  const buy = (cover: Cover, holder: Account): Promise<BoundCover> =>
    step(`${cover.boundAt}: buy the cover "${cover.name}"`, async say => {
      const sold = await sellCover(deps, cover, holder)
      say(`covers ${cover.from} to ${cover.to}; pays if ${cover.trigger}`)
      return sold
    })
  const bind = async (cover: Cover, holder: Account) => void bound.push(await buy(cover, holder))

  /** Refusals of a feed that each of the given relayers has on record. */
  const refusalsOf = (feedId: Hex, indexes: readonly number[], what: string, withinMs = ANCHORED_WITHIN_MS) =>
    Promise.all(
      indexes.map(index =>
        until(
          async () => {
            const list = await getJson<{ refusals: Refusal[] }>(`${relayerUrls[index]}/refusals`)
            return list?.refusals.find(refusal => refusal.feedId === feedId)
          },
          { what: `${what}, operator ${index + 1}`, withinMs },
        ),
      ),
    )
  const anchorOf = async (reading: ScenarioFeed, began: number) => {
    const anchor = await events.anchorOf(reading.feedId, ANCHORED_WITHIN_MS)
    timings.readingToAnchoredMs = Math.max(timings.readingToAnchoredMs, performance.now() - began)
    return anchor
  }
  const passChallenge = async (anchors: readonly Anchored[]) => {
    await clock.moveTo(Math.max(...anchors.map(({ finalAt }) => finalAt)))
    timings.challengeSecondsSkipped += CHALLENGE_SECONDS
  }
  /** Moves past the challenge window, and waits until the keeper has settled the covers and paid their holders. */
  const settle = (covers: readonly Cover[], anchors: readonly Anchored[], began: number) =>
    step('nobody disputes the evidence; the keeper settles what is due, and pays the holders', async say => {
      await passChallenge(anchors)
      const due = bound.filter(({ cover }) => covers.includes(cover))
      for (const { policyId, holder } of due) await pools.paidTo(policyId, holder.address, PAID_WITHIN_MS)
      timings.readingToPaidMs = Math.max(timings.readingToPaidMs, performance.now() - began)
      say(`${due.length} settled`)
    })
  return { ...deps, ...stack, bound, faults, timings, last, operator, step, buy, bind, refusalsOf, anchorOf, settle }
}

export const indexOf = ({ value }: Pick<Anchored, 'value'>, { feed }: ScenarioFeed) =>
  unscaleDecimal(value, feed.decimals)
