import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { riskPoolAbi } from '@nexus/chain/abi/RiskPool'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { policyStatusOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { type ContractFunctionReturnType, toHex } from 'viem'
import { type CoverReader, type OpenCover, type Part, sumStored } from './cover.ts'
import type { CoverEvents } from './events.ts'

type Policy = ContractFunctionReturnType<typeof policyBookAbi, 'view', 'policyOf'>
type PolicyTerms = ContractFunctionReturnType<typeof termsStoreAbi, 'view', 'termsAt'>
type PublishedCover = ContractFunctionReturnType<typeof coverStoreAbi, 'view', 'coverAt'>
type Bound = OpenCover & { maxAssets: bigint }

const PROVISIONAL = 1
const ANY = 1

const partOf = ({ feedId, from, to, minEql, evidence, readings }: PolicyTerms[0]): Part => ({
  ...{ feedId, from, to, minEql },
  acceptsProvisional: evidence === PROVISIONAL,
  acceptsParts: readings === ANY,
})

/** A policy that lapses without evidence is paid nothing, so it has no deadline here. */
export const policyBookReader = (address: Hex, events: CoverEvents): CoverReader =>
  bookReader<PolicyTerms>(address, events, { abi: termsStoreAbi, functionName: 'termsAt' }, (id, [terms, , max]) => ({
    id,
    maxAssets: max,
    parts: [partOf(terms)],
    deadlineOf: () => Number.POSITIVE_INFINITY,
    onReading: aepId => ({ calls: [{ address, abi: policyBookAbi, functionName: 'settle', args: [id, aepId] }] }),
  }))

export const coverBookReader = (address: Hex, events: CoverEvents): CoverReader =>
  bookReader<PublishedCover>(address, events, { abi: coverStoreAbi, functionName: 'coverAt' }, (id, cover) => ({
    id,
    maxAssets: cover.mostAssets,
    parts: cover.parts.map(partOf),
    deadlineOf: (n, pausedSeconds) => (cover.parts[n]?.reportingDeadline ?? 0) - cover.pausedSeconds + pausedSeconds,
    onHistories: packs => ({ calls: [{ address, abi: coverBookAbi, functionName: 'settle', args: [id, packs] }] }),
  }))

/** Events name the policies. A pool locks what its active policies can still pay: if the known ones add up to that, none was missed. */
function bookReader<T>(
  address: Hex,
  events: CoverEvents,
  termsCall: { abi: readonly unknown[]; functionName: string },
  coverOf: (id: bigint, terms: T) => Bound,
): CoverReader {
  const book = { address, abi: policyBookAbi } // both books have these reads
  const known = new Map<string, { state: string; covers: Bound[]; lockedAssets: bigint }>()
  const terms = new Map<number, T>()
  const closed = new Set<bigint>()

  return async readAll => {
    async function activeOf(all: readonly bigint[]) {
      const ids = all.filter(id => !closed.has(id))
      const policies = await readAll<Policy>(ids.map(id => ({ ...book, functionName: 'policyOf', args: [id] })))
      const active = policies.flatMap((policy, n) => {
        const [id, status] = [ids[n] ?? 0n, policyStatusOf(policy.status)]
        if (status !== 'active' && status !== 'none') closed.add(id)
        return status === 'active' ? { ...policy, id } : []
      })
      const unread = [...new Set(active.map(({ termsIndex }) => termsIndex))].filter(index => !terms.has(index))
      const [store] = await readAll<Hex>(unread.length > 0 ? [{ ...book, functionName: 'termsStore' }] : [])
      const found = await readAll<T>(unread.map(index => ({ ...termsCall, address: store, args: [index] })))
      for (const [n, one] of found.entries()) terms.set(unread[n] ?? 0, one)
      const covers = active.map(({ id, termsIndex }) => coverOf(id, terms.get(termsIndex) as T)) // read just above
      const lockedAssets =
        sumStored(covers.map(cover => cover.maxAssets)) - sumStored(active.map(policy => policy.paidAssets))
      return { covers, lockedAssets }
    }

    const policies = Map.groupBy(events.ids(address, 'policy').map(BigInt), (id): string =>
      toHex(id >> 96n, { size: 20 }),
    )
    const pools = [...new Set([...events.ids(address, 'pool'), ...policies.keys()])]
    const locked = await readAll<bigint>(
      pools.map(pool => ({ address: pool, abi: riskPoolAbi, functionName: 'lockedAssets' })),
    )
    const doubts: string[] = []
    for (const [n, pool] of pools.entries()) {
      const ids = policies.get(pool) ?? []
      const state = `${locked[n]} ${ids.length}`
      if (known.get(pool)?.state !== state) known.set(pool, { state, ...(await activeOf(ids)) })
      const explained = known.get(pool)?.lockedAssets
      if (explained !== locked[n])
        doubts.push(`pool ${pool} has locked ${locked[n]} of its assets, and its known covers explain ${explained}`)
    }
    return { covers: pools.flatMap(pool => known.get(pool)?.covers ?? []), doubts }
  }
}
