import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { coverStoreAbi } from '@nexus/chain/abi/CoverStore'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readMulticall } from '@nexus/runtime/rpc/multicall'

/** Terms that are read in one pass. */
const MAX_TERMS = 500

interface PublishedCover {
  parts: readonly { feedId: Hex; from: number; to: number; reportingDeadline: number }[]
  pausedSeconds: number
}

/** The alarm of covers that nobody can settle here. */
const UNREAD = 'terms-not-read'

/** @param unread how many covers of a contract have terms that a node does not give */
export function tellUnread(contract: Hex, unread: number): void {
  const message = `the terms of ${unread} covers of ${contract} cannot be read, so these covers are not paid`
  if (unread > 0) raiseAlarm({ code: UNREAD, subject: contract, message, isBlocking: true })
  else clearAlarm(UNREAD, contract)
}

/** Reads the parts of published covers that the database does not have. What a node does not answer is asked again, and told. */
export function createTermsReader(chain: Chain, database: Store, { book, store }: { book: Hex; store: Hex }) {
  return async (head: Head): Promise<void> => {
    const unknown = database.all<{ cover_hash: Hex; policy_id: string }>(
      `SELECT cover_hash, min(policy_id) AS policy_id FROM covers
       WHERE cover_hash NOT IN (SELECT cover_hash FROM cover_parts) GROUP BY cover_hash LIMIT ?`,
      MAX_TERMS,
    )
    if (unknown.length === 0) return tellUnread(book, 0)
    const policies = await readMulticall<{ termsIndex: number }>(
      chain,
      head,
      unknown.map(({ policy_id: id }) => ({
        address: book,
        abi: coverBookAbi,
        functionName: 'policyOf',
        args: [BigInt(id)],
      })),
    )
    const read = unknown.flatMap((cover, n) => (policies[n] ? { coverHash: cover.cover_hash, ...policies[n] } : []))
    const published = await readMulticall<PublishedCover>(
      chain,
      head,
      read.map(({ termsIndex }) => ({
        address: store,
        abi: coverStoreAbi,
        functionName: 'coverAt',
        args: [termsIndex],
      })),
    )
    database.atomically(() => {
      for (const [n, { coverHash }] of read.entries())
        published[n]?.parts.forEach(({ feedId, from, to, reportingDeadline }, part) => {
          const deadline = reportingDeadline - (published[n]?.pausedSeconds ?? 0)
          database.run(
            'INSERT INTO cover_parts VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING',
            ...[coverHash, part, feedId, from, to, deadline],
          )
        })
    })
    const unread = unknown.length - published.filter(cover => cover !== undefined).length
    tellUnread(book, unread)
  }
}
