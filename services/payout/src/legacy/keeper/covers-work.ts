import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { exposeCall, settleCall } from '@nexus/cover/legacy/cover/calls'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { type Answer, readMulticall, tryMulticall } from '@nexus/runtime/rpc/multicall'
import type { OpenCover } from '../../keeper/covers/book.ts'
import { readRegistryTime } from '../../keeper/covers/registry-time.ts'
import { createSettling, type Possible, type SettlingDeps } from '../../keeper/covers/settling.ts'

export interface CoverWorkDeps extends SettlingDeps {
  chain: Chain
  book: Hex
  /** Of the terms of covers. */
  store: Hex
  registry: Hex
}

/** Settles covers of which something is certain, and exposes those that wait for evidence while depositors want to leave. */
export function createCoverWork(deps: CoverWorkDeps): (head: Head) => Promise<number> {
  const { chain, book, store, registry } = deps

  /** With another registry or store than the book's, no cover would ever seem to be due. */
  async function check(head: Head): Promise<void> {
    const named = { registry, termsStore: store }
    const names = ['registry', 'termsStore'] as const
    const found = await readMulticall<Hex>(
      chain,
      head,
      names.map(functionName => ({ address: book, abi: coverBookAbi, functionName })),
    )
    names.forEach((name, n) => {
      const expected = found[n]?.toLowerCase()
      if (!expected) throw tryAgainError('chain-unavailable', `the cover book ${book} cannot be read now`)
      if (expected === named[name]) return
      const message = `the cover book ${book} works with the ${name} ${expected}, the configuration names ${named[name]}`
      throw inputError('wrong-contract', message, { expected, actual: named[name] })
    })
  }

  /** Pools with a queue in which somebody waits to leave. Exposure changes nothing for others, nor in a pool with seasons. */
  async function poolsWithQueue(head: Head, due: readonly OpenCover[]): Promise<ReadonlySet<Hex>> {
    const pools = [...new Set(due.map(({ pool }) => pool))]
    const answers = await readMulticall<bigint>(
      chain,
      head,
      pools.flatMap(address =>
        (['season', 'queuedShares'] as const).map(functionName => ({ address, abi: seasonPoolAbi, functionName })),
      ),
    )
    return new Set(pools.filter((_, n) => answers[2 * n] === undefined && (answers[2 * n + 1] ?? 0n) > 0n))
  }

  return createSettling(deps, {
    address: book,
    check,
    readTime: head => readRegistryTime(chain, head, registry),
    async possible(head, covers, partsOf) {
      const queues = await poolsWithQueue(head, covers)
      const calls = covers.map(cover => ({
        cover,
        settle: settleCall(book, cover.policyId, partsOf(cover)),
        expose: exposeCall(book, cover.policyId, partsOf(cover)),
      }))
      const answers = await tryMulticall<unknown>(
        chain,
        head,
        calls.flatMap(({ settle, expose }) => [settle, expose]),
      )
      return calls.map(({ cover: { policyId, pool }, settle, expose }, n): Possible => {
        const [settled, exposed] = answers.slice(2 * n, 2 * n + 2) as [Answer<unknown>, Answer<unknown>]
        const planned = settled.ok ? settle : exposed.ok && queues.has(pool) ? expose : undefined
        return {
          call: planned && { key: `${planned.functionName}-cover:${policyId}`, planned },
          isNothingDue: !planned && !settled.ok && settled.refusal === 'Covers_NothingDue',
        }
      })
    },
  })
}
