import type { PoolLog } from '@nexus/cover/onchain/pools/audit'
import type { Address, PublicClient } from 'viem'

/** The functions by which a chain is read. Nothing here needs Node, so that a browser can read the same way. */
export interface ChainReader {
  client: Pick<
    PublicClient,
    'getBlock' | 'getBlockNumber' | 'getContractEvents' | 'getTransaction' | 'getTransactionReceipt' | 'readContract'
  > &
    Partial<Pick<PublicClient, 'getCode'>>
  chainId: number
  /** Nothing of the suite happened before this block. */
  firstBlock: bigint
  /** The contracts that publish terms, formulas and feeds. Left out, any emitter's text is tried, at the cost of a scan for each. */
  termsStores?: Address[] | undefined
  /** Runs a read; a chain that does not answer, or refuses to, is a reason to try again. */
  ask<T>(what: string, read: () => Promise<T>): Promise<T>
  /** Gives a client that finds events through indexes, if there are any. It may leave some out, which `client` never does. */
  indexed?: (() => Promise<ChainReader['client'] | undefined>) | undefined
  /** Present if events come from the blocks that a proof file names. */
  hinted?: {
    /** For what is no part of the check. */
    base?: ChainReader['client']
    /** The events of one cover and of the holders that a transaction paid. */
    coverEvents(settlement: {
      book: Address
      coverId: bigint
      blockNumber: bigint
      holders: ReadonlySet<Address>
    }): Promise<PoolLog[]>
  }
}

/** Reads logs of a block range, in order. The endpoint cuts a range into what its node accepts. */
export async function inChunks<T>(
  fromBlock: bigint,
  toBlock: bigint,
  read: (range: { fromBlock: bigint; toBlock: bigint }) => Promise<readonly T[]>,
): Promise<T[]> {
  return fromBlock > toBlock ? [] : [...(await read({ fromBlock, toBlock }))]
}

/** A position in the chain's order of events. */
export interface Position {
  blockNumber: bigint
  logIndex: number
}

export const isBefore = (a: Position, b: Position): boolean =>
  a.blockNumber < b.blockNumber || (a.blockNumber === b.blockNumber && a.logIndex < b.logIndex)
