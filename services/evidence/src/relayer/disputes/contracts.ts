import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { LATE_BLOCKS } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { readMulticall, tryMulticall } from '@nexus/runtime/rpc/multicall'
import { getAbiItem, toFunctionSelector, zeroHash } from 'viem'

export interface DisputeContract {
  address: Hex
  asset: Hex
  bondAssets: bigint
}

export interface ContractsOptions {
  registry: Hex
  fromBlock: number
  /** The configuration's DisputeBond. It is tried first, and must be authorised like any other. */
  preferred?: Hex | undefined
}

const EVENTS = [
  getAbiItem({ abi: accessManagerAbi, name: 'RoleGranted' }),
  getAbiItem({ abi: accessManagerAbi, name: 'TargetFunctionRoleUpdated' }),
] as const
const DISPUTE = toFunctionSelector(getAbiItem({ abi: evidenceRegistryAbi, name: 'dispute' }))
const HOLD_COMMITTEE = toFunctionSelector(getAbiItem({ abi: evidenceRegistryAbi, name: 'holdCommittee' }))
/** A longer search goes on at the next call, so that it holds up no alarm. */
const MAX_RANGES = 200

export const contractsMigration =
  'CREATE TABLE managed_contracts (address TEXT PRIMARY KEY, block_number INTEGER NOT NULL) STRICT'

export type Contracts = ReturnType<typeof openContracts>

/**
 * Finds contracts that a configuration may be older than, among those that the registry's access manager has named.
 * Each method throws a retryable NexusError if the chain cannot be read, or the search has not ended.
 */
export function openContracts(chain: Chain, store: Store, { registry, fromBlock, preferred }: ContractsOptions) {
  // Not stored: after an endpoint has lost events, a restart searches again.
  let nextBlock = fromBlock

  const readAuthority = (head: Head) =>
    createBatchReader(chain, head).read<Hex>({ address: registry, abi: evidenceRegistryAbi, functionName: 'authority' })

  function listKnown(): Hex[] {
    const rows = store.all<{ address: Hex }>('SELECT address FROM managed_contracts ORDER BY block_number DESC')
    return [...new Set([preferred ?? [], rows.map(({ address }) => address)].flat())]
  }

  /** @returns whether these blocks name any contract */
  async function readRange(authority: Hex, from: number, to: number): Promise<boolean> {
    const range = { fromBlock: BigInt(from), toBlock: BigInt(to) }
    const logs = await readChain(() =>
      readEvents(chain.client, { address: authority, abi: EVENTS, strict: true, ...range }),
    )
    store.atomically(() => {
      for (const { args, blockNumber } of logs) {
        const address = 'account' in args ? args.account : args.target
        store.run('INSERT OR IGNORE INTO managed_contracts VALUES (?, ?)', address.toLowerCase(), blockNumber)
      }
    })
    return logs.length > 0
  }

  /** Reads events only until `pick` finds a contract. */
  async function search<T>(head: Head, pick: (known: Hex[]) => Promise<T | undefined>): Promise<T | undefined> {
    let found = await pick(listKnown())
    if (found !== undefined) return found
    const [authority, last] = [await readAuthority(head), Number(head.number)]
    for (let ranges = 0; found === undefined && nextBlock <= last; ranges++) {
      if (ranges === MAX_RANGES)
        throw tryAgainError(
          'search-unfinished',
          `the access manager's events are read up to block ${nextBlock} of ${last}`,
        )
      const to = Math.min(last, nextBlock + chain.config.logBlocks - 1)
      if (await readRange(authority, nextBlock, to)) found = await pick(listKnown())
      nextBlock = to + 1
    }
    nextBlock = Math.max(fromBlock, Math.min(nextBlock, last - LATE_BLOCKS))
    return found
  }

  /** The first contract that may call a function of the registry now, and that `probe` accepts. */
  function findAuthorised<T>(head: Head, selector: Hex, probe: (address: Hex) => Promise<T | undefined>) {
    return search(head, async known => {
      const manager = { address: await readAuthority(head), abi: accessManagerAbi, functionName: 'canCall' }
      const questions = known.map(address => ({ ...manager, args: [address, registry, selector] }))
      const answers = await readMulticall<[isImmediate: boolean]>(chain, head, questions)
      for (const address of known.filter((_, n) => answers[n]?.[0])) {
        const found = await probe(address)
        if (found !== undefined) return found
      }
      return undefined
    })
  }

  return {
    registry,
    findDisputeBond: (head: Head): Promise<DisputeContract | undefined> =>
      findAuthorised(head, DISPUTE, async address => {
        const calls = ['registry', 'asset', 'bondAssets'].map(functionName => ({
          address,
          abi: disputeBondAbi,
          functionName,
        }))
        const [served, asset, bondAssets] = await readMulticall<Hex | bigint>(chain, head, calls)
        const isOurs = typeof served === 'string' && served.toLowerCase() === registry.toLowerCase()
        return isOurs && typeof asset === 'string' && typeof bondAssets === 'bigint'
          ? { address, asset, bondAssets }
          : undefined
      }),
    /** A network can have several dispute contracts. Only the one that opened a brief dispute can extend it. */
    findBriefDispute: (head: Head, aepId: Hex): Promise<Hex | undefined> =>
      findAuthorised(head, DISPUTE, async address => {
        const call = { address, abi: disputeBondAbi, functionName: 'isBrief', args: [aepId] }
        const [isBrief] = await readMulticall<boolean>(chain, head, [call])
        return isBrief ? address : undefined
      }),
    /** The contract that has the bonds of a committee. */
    findCommitteeBonds: (head: Head, configVersion: number): Promise<Hex | undefined> =>
      findAuthorised(head, HOLD_COMMITTEE, async address => {
        const call = { address, abi: evidenceBondsAbi, functionName: 'committeeOf', args: [configVersion] }
        const [committeeId = zeroHash] = await readMulticall<Hex>(chain, head, [call])
        return committeeId === zeroHash ? undefined : address
      }),
    /** For configurations that name no pools. A feed's ID is its hash, so no store can give a false one. */
    findTermsStore: (head: Head): Promise<Hex | undefined> =>
      search(head, async known => {
        const question = { abi: termsStoreAbi, functionName: 'feedPublishedIn', args: [zeroHash] }
        const calls = known.map(address => ({ ...question, address }))
        const answers = await tryMulticall(chain, head, calls)
        return known[answers.findIndex(answer => !answer.ok && answer.refusal === 'Terms_UnknownFeed')]
      }),
  }
}
