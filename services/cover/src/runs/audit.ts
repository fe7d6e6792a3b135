/** What a pool's groups did with their payouts: their members, and every line of their runs. */
import type { Address, Hex } from 'viem'
import { checkRun, type RunCheck } from './check.ts'
import { spendingOf } from './funding.ts'
import { accountOf } from './groups.ts'
import { readMembers } from './owed.ts'
import { isReturnedWhole } from './states.ts'
import type { RunsView } from './view.ts'

export interface GroupAudit {
  cover: Hex
  account: Address
  /** Null if a list is unread. */
  members: number | null
  enrolledAssets: bigint
}

export interface RunAudit {
  runId: Hex
  asset: Address
  lines: number
  assets: bigint
  paidAssets: bigint
  returnedAssets: bigint
  check: RunCheck
}

export interface GroupsAudit {
  groups: GroupAudit[]
  /** Without those that were returned whole. */
  runs: RunAudit[]
}

/** @param covers the token of each cover to audit */
export async function auditGroups(view: RunsView, covers: ReadonlyMap<Hex, Address>): Promise<GroupsAudit> {
  const audit: GroupsAudit = { groups: [], runs: [] }
  const named = new Set<Hex>()
  for (const group of view.groups.values()) {
    const { id, cover, initiator, approver, enrolledAssets } = group
    const asset = covers.get(cover)
    if (!asset) continue
    const payer = { initiator, approver, asset }
    const { members, unread } = await readMembers(view, payer, { kind: 'cover', id })
    const account = accountOf(view.payoutRuns, group)
    audit.groups.push({ cover, account, members: unread.length > 0 ? null : members.size, enrolledAssets })
    for (const { runId } of spendingOf(view, payer, id).runs) named.add(runId)
  }
  for (const record of view.runs.values()) {
    const { runId, run, sources, paidAssets, returnedAssets } = record
    // A run can also reach the groups' money through the returns of another.
    if (sources.some(({ id, assets }) => assets > 0n && named.has(id))) named.add(runId)
    if (!named.has(runId) || isReturnedWhole(record)) continue
    const check = await checkRun(view, record)
    audit.runs.push({
      runId,
      asset: run.asset,
      lines: run.count,
      assets: run.assets,
      paidAssets,
      returnedAssets,
      check,
    })
  }
  return audit
}
