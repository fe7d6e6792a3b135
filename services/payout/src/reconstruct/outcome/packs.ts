/** The packs of a cover's windows, as they stood at each settlement. It reads events and today's state, so the node needs no old state. */

import { createClientReader } from '@nexus/actions/client-reader'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import type { Period } from '@nexus/cover/onchain/pools/basket'
import { historyHash } from '@nexus/cover/terms/covers/counted'
import { DAY } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { readPackTimeline } from '@nexus/runtime/pools/evidence'
import { DisputeFlag, disputeLength, type ListedPack, REPLACE_SECONDS } from '@nexus/runtime/pools/rules'
import { type Address, type Hex, zeroAddress } from 'viem'
import { type BookFacts, once, onceEach } from '../book.ts'
import { readLifeEvents } from '../evidence.ts'
import { isBefore, type Position } from '../reader.ts'

type PackState = Omit<ListedPack, 'listedAt'>

/** How long the bonds wait for the successor of a closed committee. */
const SUCCESSION_SECONDS = 180 * DAY

export interface WindowPacks {
  /** The registry's hash of all packs of the window, and the hash from its events: the same unless a pack is missing. */
  kept: Hex
  listed: Hex
  packs: ListedPack[]
}

export interface PackReader {
  pack(aepId: Hex, at: Position): Promise<PackState>
  window(feedId: Hex, window: Period, at: Position): Promise<WindowPacks>
}

/**
 * @param known the chain up to `last`
 * @param last no settlement comes later
 */
export function openPacks(known: BookFacts, products: Address, last: Position): PackReader {
  const { client, ask, firstBlock, hinted } = known.chain
  const timeOf = onceEach(known.timeOf)
  const registry = async () => ({ address: await known.registry(), abi: windowRegistryAbi }) as const
  const replaceByAt = openFalseEvidence(known, products, timeOf)

  const lifeOf = onceEach(async (aepId: Hex) => {
    const first = async (name: Parameters<typeof readLifeEvents>[3]) =>
      (await readLifeEvents(known, last, aepId, name))[0]
    const [disputed, voided] = [await first('AepDisputed'), await first('AepVoided')]
    return {
      disputed,
      voided,
      extended: disputed && (await first('DisputeExtended')),
      upheld: disputed && (await first('AepUpheld')),
    }
  })

  /** Holds and proofs reach packs without naming them. A `finalAt` that has passed never moves, and no other moves into the past. */
  const readToday = onceEach(async (aepId: Hex) => {
    const contract = await registry()
    return ask('state of a pack', async () => {
      const [anchor, state] = await client.readContract({ ...contract, functionName: 'anchorOf', args: [aepId] })
      const timeline = await readPackTimeline(createClientReader(client), contract.address, aepId, anchorStateOf(state))
      return { anchor, voiding: timeline?.voidedAt ? timeline : undefined }
    })
  })

  /** Whether a pack was void with its committee at a settlement. Within one second, the order of events decides. */
  async function wasDiscredited(aepId: Hex, at: Position): Promise<boolean> {
    const [{ anchor, voiding }, now] = [await readToday(aepId), await timeOf(at.blockNumber)]
    if (!voiding || voiding.voidedAt >= anchor.finalAt) return false
    if (voiding.voidedAt !== now) return voiding.voidedAt < now
    const args = { configVersion: voiding.configVersion }
    const query = { ...(await registry()), eventName: 'CommitteeDiscredited', args, strict: true } as const
    const logs = await known.logs('CommitteeDiscredited', range => readEvents(client, { ...query, ...range }))
    return logs.some(log => isBefore(log, at))
  }

  async function pack(aepId: Hex, at: Position): Promise<PackState> {
    const [{ value, eql, flags }, life] = [await known.anchorOf(aepId), await lifeOf(aepId)]
    const [disputed, extended, upheld, voided] = [life.disputed, life.extended, life.upheld, life.voided].map(log =>
      log && isBefore(log, at) ? log : undefined,
    )
    const { anchor, voiding } = await readToday(aepId)
    const isVoid = voided !== undefined || (await wasDiscredited(aepId, at))
    // A ruling can follow the settlement within its second.
    const isUpheldLater = (anchor.flags & DisputeFlag.upheld) !== 0 && !upheld
    return {
      aepId,
      value,
      eql,
      flags,
      isVoid,
      finalAt: isUpheldLater ? Math.max(anchor.finalAt, (await timeOf(at.blockNumber)) + 1) : anchor.finalAt,
      disputeSeconds: disputed ? disputeLength(extended ? anchor.flags : anchor.flags & ~DisputeFlag.extended) : 0,
      disputedAt: disputed ? await timeOf(disputed.blockNumber) : null,
      voidAfterSeconds: isVoid && voiding ? voiding.voidedAt - voiding.anchoredAt : undefined,
      replaceBy: await replaceByAt(aepId, at),
    }
  }

  // The whole history is checked as of now, and then read up to the settlement.
  const newest = once(async () => {
    const block = await ask('newest block', () => client.getBlockNumber({ cacheTime: 0 }))
    const isBehind = block < last.blockNumber
    return isBehind ? last.blockNumber : block
  })
  const readListed = async (args: { feedId: Hex } & Partial<Period>) => {
    const query = { ...(await registry()), fromBlock: firstBlock, toBlock: await newest(), strict: true } as const
    return ask('PackListed', () => readEvents(client, { ...query, eventName: 'PackListed', args }))
  }
  const listedOnFeed = onceEach((feedId: Hex) => readListed({ feedId }))

  const historyOf = onceEach(async (key: string) => {
    const [feedId, from, to] = JSON.parse(key) as [Hex, number, number] // as `window` writes it
    const call = { ...(await registry()), blockNumber: await newest() }
    const kept = await ask('history of a window', () =>
      client.readContract({ ...call, functionName: 'historyOf', args: [feedId, from, to] }),
    )
    // One scan serves all windows of a feed. A proof file is checked window by window.
    const all = await (hinted ? readListed({ feedId, from, to }) : listedOnFeed(feedId))
    return { kept, logs: all.filter(({ args }) => args.from === from && args.to === to) }
  })

  return {
    pack,
    async window(feedId, { from, to }, at) {
      const { kept, logs } = await historyOf(JSON.stringify([feedId, from, to]))
      const packs = logs
        .filter(log => isBefore(log, at))
        .map(async ({ args }) => ({ ...(await pack(args.aepId, at)), listedAt: args.listedAt }))
      return { kept, listed: historyHash(logs.map(({ args }) => args)), packs: await Promise.all(packs) }
    },
  }
}

/** @returns a function that gives `PackState.replaceBy` */
function openFalseEvidence(known: BookFacts, products: Address, timeOf: BookFacts['timeOf']) {
  const { client, ask } = known.chain
  const catalogue = { address: products, abi: coverProductsAbi } as const
  const bonds = once(async () => {
    const address = await ask('bonds', () => client.readContract({ ...catalogue, functionName: 'bonds' }))
    return { address, abi: evidenceBondsAbi } as const
  })
  const bondsSet = once(async () => {
    const args = { bonds: (await bonds()).address }
    return known.logs('BondsSet', range =>
      readEvents(client, { ...catalogue, eventName: 'BondsSet', args, strict: true, ...range }),
    )
  })
  const proofs = async (args: { aepId: Hex } | { configVersion: number }, from: { fromBlock?: bigint } = {}) => {
    const query = { ...(await bonds()), eventName: 'EvidenceProvedFalse', args, strict: true } as const
    return known.logs('EvidenceProvedFalse', range => readEvents(client, { ...query, ...range, ...from }))
  }

  const falsehood = onceEach(async (aepId: Hex) => {
    const contract = await bonds()
    const [proof] = contract.address === zeroAddress ? [] : await proofs({ aepId })
    if (!proof) return null
    const { configVersion } = proof.args
    const registry = { address: await known.registry(), abi: windowRegistryAbi } as const
    const [[, , , activeUntil], { closedAt }] = await ask('end of a committee', () =>
      Promise.all([
        client.readContract({ ...registry, functionName: 'configuration', args: [configVersion] }),
        client.readContract({ ...contract, functionName: 'accountOf', args: [configVersion] }),
      ]),
    )
    // Today's state will do: an end that had passed at a settlement never moves, and one that had not never moves before it.
    const endsAt = Math.min(activeUntil, closedAt === 0 ? Infinity : closedAt + SUCCESSION_SECONDS)
    return { proof, endsAt, later: await proofs({ configVersion }, { fromBlock: proof.blockNumber }) }
  })

  return async (aepId: Hex, at: Position): Promise<number | null> => {
    const found = await falsehood(aepId)
    if (!found || !isBefore(found.proof, at) || !(await bondsSet()).some(log => isBefore(log, at))) return null
    const { blockNumber } = found.later.findLast(log => isBefore(log, at)) ?? found.proof
    return Math.max(found.endsAt, await timeOf(blockNumber)) + REPLACE_SECONDS
  }
}
