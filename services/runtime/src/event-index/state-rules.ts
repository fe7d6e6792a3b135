/** For some kinds of events, the state of their contract shows whether an index has left one out. */

import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { ANCHOR_EVENT_FLAGS } from '@nexus/chain/states'
import { type Abi, type Address, createClient, custom, type Hex, slice, toEventSelector, zeroAddress } from 'viem'
import type { EventSource, ReadCached } from '../events/cache.ts'
import type { EventFilter, RpcEvent } from '../events/late-events.ts'
import type { Call } from '../rpc/multicall-batches.ts'
import { readCalls } from '../rpc/read-calls.ts'
import { alternatives } from './format.ts'
import { findContradictedRun, RUN_STEPS } from './run-state.ts'

/** One contract, at the block that was the newest when it was opened. Read its state first: nodes soon drop that of older blocks. */
interface Contract {
  address: Address
  readState<T>(calls: readonly Call[]): Promise<T[]>
  call<T>(functionName: string, args: readonly (readonly unknown[])[]): Promise<T[]>
  /** @param subjects values of the first indexed argument; none means all */
  find(names: readonly string[], subjects?: readonly string[]): Promise<readonly RpcEvent[]>
}

interface Rule {
  /** Completes the words "it leaves out". */
  what: string
  abi: Abi
  events: readonly string[]
  addressIn(manifest: Manifest): Address | readonly Address[] | undefined
  /** The rule looks only at the subjects that a query names. */
  isBySubject?: true
  isComplete(open: () => Promise<Contract>, subjects: readonly string[], manifest: Manifest): Promise<boolean>
}

const counted = (event: string, counter: string): Pick<Rule, 'events' | 'isComplete'> => ({
  events: [event],
  async isComplete(open) {
    const { call, find } = await open()
    const [count] = await call<bigint>(counter, [[]])
    return (await find([event])).length === Number(count)
  },
})

const SALES = ['CoverBought', 'CoverCancelled']
const BUDGETS = ['BudgetOpened', 'CoverBudgetOpened']
const topicsOf = (abi: Abi, names: readonly string[]): string[] =>
  abi.flatMap(item => (item.type === 'event' && names.includes(item.name) ? toEventSelector(item) : []))

const RULES: readonly Rule[] = [
  {
    what: 'a rail',
    abi: railFactoryAbi,
    addressIn: ({ rails }) => listRailFactories(rails),
    events: ['RailOpened'],
    async isComplete(open, _, { rails }) {
      // A factory's count includes the rails of the one before it, which is closed.
      const { address, readState, find } = await open()
      const factories = listRailFactories(rails)
      const counters = [address, factories[factories.indexOf(address) - 1]].filter(one => one !== undefined)
      const [count = 0n, before = 0n] = await readState<bigint>(
        counters.map((one): Call => ({ address: one, abi: railFactoryAbi, functionName: 'railCount', args: [] })),
      )
      return (await find(['RailOpened'])).length === Number(count - before)
    },
  },
  {
    what: 'a round',
    abi: roundFactoryAbi,
    addressIn: ({ funding }) => funding?.factory,
    ...counted('RoundOpened', 'roundCount'),
  },
  {
    what: 'a budget for fees',
    abi: feedFeesAbi,
    addressIn: ({ feedFees }) => feedFees,
    events: BUDGETS,
    async isComplete(open) {
      // Budgets are numbered from 1 without a gap.
      const { length } = await (await open()).find(BUDGETS)
      const [next] = await (await open()).call<{ asset: Address }>('budgetOf', [[length + 1]])
      return next?.asset === zeroAddress
    },
  },
  {
    what: 'a step of a dispute',
    abi: evidenceRegistryAbi,
    addressIn: ({ registry }) => registry,
    events: Object.keys(ANCHOR_EVENT_FLAGS),
    isBySubject: true,
    async isComplete(open, subjects) {
      const anchored = await (await open()).find(['AepAnchored'], subjects)
      const aepIds = anchored.map(({ topics }) => topics[1])
      const { call, find } = await open()
      // A named pack without its event must be unknown to the registry, whose state for it is 0.
      const unseen = subjects.filter(aepId => !aepIds.includes(aepId)).map(aepId => [aepId])
      if ((await call<number>('stateOf', unseen)).some(state => state !== 0)) return false
      const anchors = await call<[{ flags: number }]>(
        'anchorOf',
        aepIds.map(aepId => [aepId]),
      )
      const steps = await find(Object.keys(ANCHOR_EVENT_FLAGS), subjects)
      const found = new Set(steps.map(({ topics }) => `${topics[0]} ${topics[1]}`))
      return Object.entries(ANCHOR_EVENT_FLAGS).every(([name, flag]) => {
        const [topic] = topicsOf(evidenceRegistryAbi, [name])
        return anchors.every(([{ flags }], n) => (flags & flag) === 0 || found.has(`${topic} ${aepIds[n]}`))
      })
    },
  },
  {
    what: 'a sale of a cover',
    abi: coverPoolsAbi,
    addressIn: ({ contracts }) => contracts?.['CoverPools'],
    events: SALES,
    isBySubject: true,
    async isComplete(open, coverIds) {
      if (coverIds.length === 0) return true // nothing counts the covers themselves
      const { call, find } = await open()
      const covers = await call<{ soldAssets: bigint }>(
        'coverOf',
        coverIds.map(coverId => [BigInt(coverId)]),
      )
      const [bought] = topicsOf(coverPoolsAbi, ['CoverBought'])
      const sold = new Map<string | undefined, bigint>()
      for (const event of await find(SALES, coverIds)) {
        const [topic, coverId] = event.topics
        // The data of both events begins with the sum insured.
        const assets = BigInt(slice((event as RpcEvent & { data: Hex }).data, 0, 32))
        sold.set(coverId, (sold.get(coverId) ?? 0n) + (topic === bought ? assets : -assets))
      }
      return covers.every(({ soldAssets }, n) => soldAssets === (sold.get(coverIds[n]) ?? 0n))
    },
  },
  {
    what: 'a step of a payout run',
    abi: payoutRunsAbi,
    addressIn: ({ payoutRuns }) => payoutRuns,
    events: RUN_STEPS,
    isBySubject: true,
    async isComplete(open, subjects) {
      // Nothing counts the runs themselves, so these are the named ones, or those that have any step.
      const known =
        subjects.length > 0 ? subjects : (await (await open()).find(RUN_STEPS)).map(({ topics }) => topics[1])
      if (known.length === 0) return true
      const contract = await open()
      return !(await findContradictedRun(contract, known, () => contract.find(RUN_STEPS, subjects)))
    },
  },
]

export interface StateCheck {
  /** Checks with one key have one result. */
  key: string
  what: string
  /** @returns the events that explain the state, or undefined if the indexes leave one out */
  confirm(): Promise<readonly RpcEvent[] | undefined>
}

/** Lists the checks that bear on the answer to a filter. */
export function listStateChecks(
  { send, read, manifest }: Pick<EventSource, 'send'> & { read: ReadCached; manifest: Manifest },
  filter: EventFilter,
): StateCheck[] {
  const generations = [...(manifest.earlier ?? []), manifest]
  const from = BigInt(Math.max(1, Math.min(...generations.map(({ deployedAtBlock }) => deployedAtBlock))))
  const [addresses, names, named] = [
    alternatives(filter.address),
    alternatives(filter.topics?.[0]),
    alternatives(filter.topics?.[1]),
  ]

  async function open(address: Address, abi: Abi, onFound: (events: readonly RpcEvent[]) => void): Promise<Contract> {
    const transport = custom({ request: ({ method, params }) => send(method, params) }, { retryCount: 0 })
    const to = BigInt(String(await send('eth_blockNumber', [])))
    const readState: Contract['readState'] = calls => readCalls(createClient({ transport }), calls, to)
    return {
      address,
      readState,
      call: (functionName, lists) => readState(lists.map((args): Call => ({ address, abi, functionName, args }))),
      async find(names, subjects = []) {
        const topics = [topicsOf(abi, names), ...(subjects.length > 0 ? [subjects] : [])]
        const events = await read({ address, topics }, { from, to })
        onFound(events)
        return events
      },
    }
  }

  return RULES.flatMap(({ what, abi, events, addressIn, isBySubject, isComplete }) => {
    const subjects = isBySubject ? named : []
    const isAsked = () => names.length === 0 || topicsOf(abi, events).some(topic => names.includes(topic))
    return generations
      .flatMap(generation => addressIn(generation) ?? [])
      .filter(address => addresses.includes(address.toLowerCase()) && isAsked())
      .map(address => ({
        key: `${address} ${subjects}`,
        what,
        async confirm() {
          const found: (readonly RpcEvent[])[] = []
          const openContract = () => open(address, abi, events => found.push(events))
          return (await isComplete(openContract, subjects, manifest)) ? found.flat() : undefined
        },
      }))
  })
}
