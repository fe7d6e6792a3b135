import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import { openPoolsContract } from '@nexus/runtime/pools/terms'
import type { Calls } from '@nexus/runtime/sender/calls'
import type { Submit } from '@nexus/runtime/sender/submit'
import type { Log } from '@nexus/runtime/service/log'
import { createCoverWork } from '../legacy/keeper/covers-work.ts'
import { createSeasonWork } from '../legacy/keeper/seasons.ts'
import { directStore, firstOf, packSource } from '../reconstruct/store.ts'
import { createAccusations } from './accusations.ts'
import type { KeeperConfig } from './config.ts'
import { createCovers } from './covers/book.ts'
import { createPacks } from './covers/packs.ts'
import { createPoolCovers } from './covers/pools.ts'
import { createPoolsWork } from './covers/pools-work.ts'
import { MAX_SIMULATED } from './covers/settling.ts'
import { createEquivocations } from './equivocations.ts'
import { watchFeeds } from './feeds/alarms.ts'
import { createHearingsWork } from './hearings.ts'
import type { Jobs } from './jobs/jobs.ts'
import { createRoundsWork } from './rounds.ts'

/** A keeper's work beside the policy book, where its configuration names the contracts. */
export interface Chores {
  /** One pass over all of them. @returns how many calls were queued. @throws NexusError `chain-unavailable` (retryable), `wrong-contract` */
  run(head: Head): Promise<number>
  /** How many covers are not closed. */
  activeCovers(): number
  /** When to look at covers again, in unix seconds, if no event comes before; Infinity if none will be due. */
  nextDueAt(nowSeconds: number): number
  missing(): readonly string[]
  /** Whether the endpoint has lost events. */
  isDoubted(): boolean
  clearAlarms(): void
}

export interface ChoresDeps {
  config: KeeperConfig
  chain: Chain
  store: Store
  calls: Pick<Calls, 'inState'>
  submit: Submit
  log: Log
  /** To relayers. */
  transport: Transport
  /** Whether the endpoint has lost events of the registry. */
  lacksAnchors?(): boolean
  /** Shares one follower and the gas budgets with the keeper's jobs. */
  jobs?: Pick<Jobs, 'follower' | 'enqueueSettlements'>
}

/** Before what could not be settled is tried again. */
const RETRY_SECONDS = 60

export function createChores(deps: ChoresDeps): Chores {
  const { config, chain, store, calls, submit, log, transport } = deps
  const { registry, fromBlock, covers: addresses, coverPools: pools, seasonPools = [], indexRounds = [] } = config.chain
  const packs = createPacks(chain, store, { registry, fromBlock, log })
  const covers = addresses && createCovers(chain, store, { ...addresses, registry, fromBlock, packs, log })
  const isDoubted = () => packs.missing().length > 0 || deps.lacksAnchors?.() === true
  const { follower, enqueueSettlements: enqueue } = deps.jobs ?? {}
  const contract = pools && openPoolsContract(pools)
  const poolCovers =
    pools && createPoolCovers(chain, store, { pools, registry, fromBlock, packs, isDoubted, log, follower, contract })
  const settling = {
    chain,
    submit,
    registry,
    waitingCalls: () => calls.inState('queued').length,
  }
  const atEachPass = [
    ...(addresses && covers ? [createCoverWork({ ...settling, ...addresses, covers })] : []),
    ...(pools && poolCovers
      ? [createPoolsWork({ ...settling, pools, covers: poolCovers, enqueue, packs, contract, log })]
      : []),
  ]
  const rounds = createRoundsWork({ chain, store, submit, registry, contracts: indexRounds })
  const live = indexRounds.filter(one => !config.chain.endedRounds?.includes(one))
  const feeds = watchFeeds({ chain, store, registry, contracts: live })
  const atEachHead = [
    createSeasonWork({ chain, submit, pools: seasonPools }),
    rounds,
    // With jobs, theirs advances all hearings.
    ...(config.chain.hearings && !deps.jobs
      ? [createHearingsWork({ chain, submit, packs, hearings: config.chain.hearings })]
      : []),
    ...(config.accuse
      ? [
          createAccusations({
            ...{ chain, store, submit, log, bonds: config.accuse.bonds },
            packs: firstOf(
              config.accuse.packs.map(at => (config.adoptedStores?.includes(at) ? directStore(at) : packSource(at))),
            ),
          }),
          createEquivocations({
            ...{ chain, store, submit, log, transport, bonds: config.accuse.bonds, registry },
            relayers: config.accuse.packs.filter(where => /^https?:/.test(where)),
          }),
        ]
      : []),
  ]
  let seen: Head | undefined
  return {
    async run(head) {
      let queued = 0
      for (const work of atEachPass) queued += await work(head)
      if (seen?.hash === head.hash) return queued
      for (const work of atEachHead) queued += await work(head)
      await feeds.look(head)
      seen = head
      return queued
    },
    isDoubted,
    clearAlarms: feeds.clear,
    activeCovers: () => (covers?.active() ?? 0) + (poolCovers?.active() ?? 0),
    nextDueAt(nowSeconds) {
      const times = [covers, poolCovers].flatMap(each => {
        const due = each?.due(nowSeconds, MAX_SIMULATED + 1).length ?? 0
        if (due > MAX_SIMULATED) return nowSeconds // one pass does not come to all of them
        return [due > 0 ? nowSeconds + RETRY_SECONDS : [], each?.nextDueAt(nowSeconds) ?? []].flat()
      })
      return Math.min(...times, rounds.nextDueAt())
    },
    missing: () => [...new Set([...(covers?.missing() ?? []), ...(poolCovers?.missing() ?? [])])],
  }
}
