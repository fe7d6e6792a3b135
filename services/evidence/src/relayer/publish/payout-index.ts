import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Hex } from '@nexus/kit/canonical'
import { MAX_PROOF_BLOCKS } from '@nexus/kit/proof-file'
import { type Chain, type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { follow } from '@nexus/runtime/events/follow'
import { readEvents } from '@nexus/runtime/events/read'
import { listWindows } from '@nexus/runtime/pools/windows'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { zeroAddress } from 'viem'
import { entriesOf, type PayoutEvent, payoutEvents } from './payout-events.ts'

export const payoutIndexMigration = `
  CREATE TABLE payout_index (
    key TEXT NOT NULL, block_number INTEGER NOT NULL, log_index INTEGER NOT NULL, value TEXT NOT NULL,
    PRIMARY KEY (key, block_number, log_index)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX payout_index_block ON payout_index (block_number);
`

export interface IndexedContracts {
  registry: Hex
  coverPools: Hex
  fromBlock: number
}

const CURSOR = 'payout-index'
/** While the index catches up, packs are published between its passes. */
const MAX_REQUESTS_PER_SYNC = 50
const MAX_ROWS = 10 * MAX_PROOF_BLOCKS

/**
 * Knows in which blocks the events are that each payout of a pool rests on. Readers check these hints against contract state, so a
 * gap in the index costs them time and nothing else.
 */
export function openPayoutIndex(chain: Chain, database: Store, { registry, coverPools, fromBlock }: IndexedContracts) {
  const { client } = chain
  /** `bonds` is null for pools of the first version, and 0 until the products have learned theirs. */
  let contracts: { products: Hex; store: Hex; bonds: Hex | null } | undefined
  let syncedHash: Hex | undefined
  let revision = 0

  async function findContracts() {
    const products = await client.readContract({ address: coverPools, abi: coverPoolsAbi, functionName: 'products' })
    const store = await client.readContract({ address: products, abi: coverProductsAbi, functionName: 'termsStore' })
    const bonds = await client
      .readContract({ address: products, abi: coverProductsAbi, functionName: 'bonds' })
      .catch(error => (revertDataOf(error) === '0x' ? null : Promise.reject(error)))
    return { products, store, bonds }
  }

  function apply(event: PayoutEvent): void {
    for (const { key, value = '' } of entriesOf(event, contracts?.bonds ? 2 : 1)) {
      // Anyone can repeat a reading. Only the first one with each payout matters to later transactions.
      const isRepeat =
        key.startsWith('reading ') &&
        database.get('SELECT 1 FROM payout_index WHERE key = ? AND value LIKE ?', key, `${value.split(' ')[0]} %`)
      if (isRepeat) continue
      revision++
      database.run(
        'INSERT OR REPLACE INTO payout_index VALUES (?, ?, ?, ?)',
        key,
        event.blockNumber,
        event.logIndex,
        value,
      )
    }
  }

  return {
    /** @returns whether it has reached the head */
    async sync(head: Head, signal: AbortSignal): Promise<boolean> {
      if (head.hash === syncedHash) return true
      if (!contracts || contracts.bonds === zeroAddress) contracts = await readChain(findContracts)
      const { products, store, bonds } = contracts
      const address = [registry, coverPools, products, store, ...(bonds && bonds !== zeroAddress ? [bonds] : [])]
      const cursor = database.get<{ n: number }>('SELECT block_number AS n FROM followed WHERE name = ?', CURSOR)
      const { logBlocks, confirmations } = chain.config
      const limit = (cursor?.n ?? fromBlock) + MAX_REQUESTS_PER_SYNC * logBlocks + confirmations
      const number = BigInt(Math.min(Number(head.number), limit))
      await follow(
        chain,
        database,
        { ...head, number },
        {
          name: CURSOR,
          fromBlock,
          read(from, to) {
            signal.throwIfAborted()
            const range = { fromBlock: from, toBlock: to }
            return readChain(() => readEvents(client, { address, abi: payoutEvents, strict: true, ...range }))
          },
          forget(block) {
            revision += database.run('DELETE FROM payout_index WHERE block_number >= ?', block).changes
          },
          apply,
        },
      )
      if (number === head.number) syncedHash = head.hash
      return number === head.number
    },
    /** Transactions that settled or paid a cover, in order of their hash. */
    payoutsAfter: (tx: string, limit: number): Hex[] =>
      database
        .all<{ key: string }>(
          `SELECT DISTINCT key FROM payout_index WHERE key > ? AND key < 'payout!' ORDER BY key LIMIT ?`,
          `payout ${tx}`,
          limit,
        )
        .map(({ key }) => key.slice('payout '.length) as Hex), // the key of a transaction's hash
    newestPayouts: (limit: number): Hex[] =>
      database
        .all<{ tx: Hex }>(
          `SELECT DISTINCT substr(key, 8) AS tx FROM payout_index INDEXED BY payout_index_block
           WHERE substr(key, 1, 7) = 'payout ' ORDER BY block_number DESC LIMIT ?`,
          limit,
        )
        .map(({ tx }) => tx),
    /** Grows with each change of the index. */
    revision: () => revision,
    hasPayout: (tx: Hex): boolean => !!database.get('SELECT 1 FROM payout_index WHERE key = ?', `payout ${tx}`),
    blocksOf: (tx: Hex) => blocksOf(database, tx),
  }
}

/** Follows the keys from a payout to all that it rests on. @returns undefined if a proof file cannot name so many blocks */
function blocksOf(database: Store, tx: Hex): number[] | undefined {
  const blocks = new Set<number>()
  const known = new Map<string, string[][]>()
  let rowsLeft = MAX_ROWS
  /** Adds the blocks of a key, unless readers take its text from contract state. @returns the values of its entries */
  function visit(key: string, isInState = false): string[][] {
    const found = known.get(key)
    if (found || rowsLeft === 0) return found ?? []
    const rows = database.all<{ block: number; value: string }>(
      'SELECT block_number AS block, value FROM payout_index WHERE key = ? LIMIT ?',
      key,
      rowsLeft,
    )
    rowsLeft -= rows.length
    if (!isInState) for (const { block } of rows) blocks.add(block)
    const values = rows.flatMap(({ value }) => (value === '' ? [] : [value.split(' ')]))
    known.set(key, values)
    return values
  }
  function visitPack(aepId: string | undefined): void {
    for (const [configVersion] of visit(`pack ${aepId}`)) visit(`committee ${configVersion}`)
    if (visit(`false ${aepId}`).length > 0) visit('bonds')
  }
  const listKeys = (prefix: string) =>
    new Set(
      database
        .all<{ key: string }>('SELECT DISTINCT key FROM payout_index WHERE key > ? AND key < ?', prefix, `${prefix}~`)
        .map(({ key }) => key),
    )
  const hasPack = (key: string, aepIds: readonly string[]) =>
    database.get(
      'SELECT 1 FROM payout_index WHERE key = ? AND value IN (SELECT value FROM json_each(?))',
      key,
      JSON.stringify(aepIds),
    ) !== undefined
  /** @param chosen only the windows of these packs are needed @returns the product's fallback */
  function visitProduct(productId: string | undefined, from: number, to: number, chosen?: readonly string[]) {
    const [[first], [second]] = [visit(`product ${productId}`), visit(`product-2 ${productId}`, true)]
    const [feedId, formulaId, insteadId, ...windows] = second ?? first ?? []
    if (feedId === undefined) return undefined
    visit(`feed ${feedId}`)
    visit(`formula ${formulaId}`)
    const [lengthSeconds = to - from, stepSeconds = to - from] = second ? windows.map(Number) : []
    // Cumulative readings have a window for each day, and few of them a pack.
    const measured = lengthSeconds === 0 ? listKeys(`window ${feedId} ${from} `) : undefined
    for (const window of listWindows({ from, to, windows: { lengthSeconds, stepSeconds } })) {
      const key = `window ${feedId} ${window.from} ${window.to}`
      if (measured && !measured.has(key)) continue
      if (windows.length > 0 && chosen && !hasPack(key, chosen)) continue
      for (const [aepId] of visit(key)) visitPack(aepId)
    }
    return insteadId
  }
  function visitCover(coverId: string | undefined): void {
    const [[offered, from, to] = []] = visit(`offer ${coverId}`)
    const fallbacks = visit(`cover ${coverId}`).flat()
    const isClosed = visit(`closed ${coverId}`).length > 0
    // Until its deadline, an any-reading product pays on single windows.
    const counted = visit(`reading ${coverId}`).flatMap(([, aepId]) => aepId ?? [])
    for (const [n, productId] of [offered, ...fallbacks].entries())
      visitProduct(productId, Number(from), Number(to), isClosed || n < fallbacks.length ? undefined : counted)
    for (const part of visit(`basket ${offered}`, true).flat()) {
      const [first, start, end] = part.split('/')
      for (let productId = first; productId !== undefined;)
        productId = visitProduct(productId, Number(start), Number(end))
    }
    for (const aepId of counted) visitPack(aepId)
  }

  visit('pauses')
  const events = visit(`payout ${tx}`)
  for (const coverId of new Set(events.map(([id]) => id))) visitCover(coverId)
  for (const [coverId, account, aepId] of events) {
    if (account) visit(`holder ${coverId} ${account}`)
    if (aepId) visitPack(aepId)
  }
  return rowsLeft === 0 || blocks.size > MAX_PROOF_BLOCKS ? undefined : [...blocks]
}
