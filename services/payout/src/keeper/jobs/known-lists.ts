import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import { structOf } from '@nexus/cover/onchain/distribution/read'
import type { ListView } from '@nexus/cover/terms/distribution/list'
import type { Hex } from '@nexus/kit/canonical'
import type { Alarm } from '@nexus/runtime/alarms/alarms'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import { getContractAddress } from 'viem'
import { type ListFile, openListFiles } from './list-files.ts'
import { lower } from './tokens.ts'

export interface KnownList extends ListFile {
  distribution: Hex
  holder: Hex
}

export type KnownLists = ReturnType<typeof openKnownLists>

/** The holder is the first contract that a distribution creates. */
export const holderOf = (distribution: Hex): Hex => lower(getContractAddress({ from: distribution, nonce: 1n }))

/** The lists in the keeper's folder, with their addresses on chain. @param factory undefined if the configuration names none */
export function openKnownLists(chain: Chain, folder: string, factory: Hex | undefined) {
  const files = openListFiles(folder, { accepts: true })
  const addresses = new WeakMap<ListView, Hex>()
  let lists = new Map<Hex, KnownList>()
  let byHolder = new Map<Hex, KnownList>()
  let changed: Hex[] = []

  return {
    folder,
    /** Whether a file came, went or changed. It makes no request. */
    hasNews: files.refresh,
    /** @throws NexusError `chain-unavailable`, retryable */
    async sync(head: Head): Promise<void> {
      files.refresh()
      const fresh = factory ? files.all().filter(({ list }) => !addresses.has(list)) : []
      const calls = fresh.map(({ list }) => ({
        address: factory,
        abi: distributionFactoryAbi,
        functionName: 'addressOf',
        args: [structOf(list.terms)],
      }))
      const found = await readMulticall<Hex>(chain, head, calls)
      for (const [n, { list }] of fresh.entries()) if (found[n]) addresses.set(list, lower(found[n]))
      const before = lists
      lists = new Map(
        files.all().flatMap(({ file, list }) => {
          const distribution = addresses.get(list)
          if (!distribution) return []
          const holder = before.get(distribution)?.holder ?? holderOf(distribution)
          return [[distribution, { file, list, distribution, holder }]]
        }),
      )
      byHolder = new Map([...lists.values()].map(known => [known.holder, known]))
      changed = [...new Set([...before.keys(), ...lists.keys()])].filter(
        id => before.get(id)?.list !== lists.get(id)?.list,
      )
    },
    /** The distributions whose file came or went at the last sync. */
    changed: (): readonly Hex[] => changed,
    get: (distribution: string) => lists.get(lower(distribution)),
    ofHolder: (holder: Hex) => byHolder.get(holder),
    all: () => [...lists.values()],
    householdsOf(holder: Hex, asset: Hex): number | undefined {
      const list = byHolder.get(holder)?.list
      return list && lower(list.terms.asset) === lower(asset) ? list.entries.length : undefined
    },
    alarms(): Alarm[] {
      const lost = files.all().find(({ list }) => !addresses.has(list))
      if (!lost) return files.alarms()
      const why = factory ? `there is no factory at chain.distributions, ${factory}` : 'chain.distributions is not set'
      const message = `the keeper cannot claim for ${lost.file}: ${why}. Set it to "distributions" of the manifest`
      return [...files.alarms(), { code: 'list-unreadable', subject: folder, message }]
    },
  }
}
