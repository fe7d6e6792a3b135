/** What each member of one origin is owed. A list that is unread can only make it less. */

import { max, min } from '@nexus/kit/bigint'
import type { Hex } from 'viem'
import { lower } from './bytes.ts'
import { MEMBERS } from './formats.ts'
import { balanceOf, listReturns, readBasis, shareOf, spendingOf } from './funding.ts'
import { type Origin, type Payer, sourceIdOf } from './groups.ts'
import { findGroup } from './history.ts'
import { type ListRoot, listFault, readHead, readRange } from './list.ts'
import type { Basis, Run } from './run.ts'
import { isReturnedWhole, readLines, readStates, type StatedLine } from './states.ts'
import type { RunsView } from './view.ts'

export interface EarlierLine extends StatedLine {
  runId: Hex
  run: Run
}

export interface MemberOwed {
  /** Of all her leaves: her sum insured, or her weight. */
  sumAssets: bigint
  /** Her share of all that the origin has received. */
  entitledAssets: bigint
  /** That share, less her lines that are not returned and funded. */
  owedAssets: bigint
  /** Oldest first. */
  lines: readonly EarlierLine[]
}

export interface Members {
  members: Map<Hex, MemberOwed>
  /** Lists without which somebody may be owed more. */
  unread: Hex[]
  /** Member lists that insure nobody. */
  invalid: Hex[]
}

export interface Ledger extends Members {
  /** What runs took from the origin and did not spend on its lines. It lies in their returns. */
  returnedAssets: bigint
}

export interface OriginOwed extends Ledger {
  basis: Basis
  /** Missing, as after a wrong run was paid. Each `owedAssets` is cut in proportion. */
  shortAssets: bigint
}

const NO_LINES: readonly EarlierLine[] = []

/** Each member's sum, with nothing owed yet. It asks the chain nothing. */
export async function readMembers(view: RunsView, payer: Payer, origin: Origin): Promise<Members> {
  const found: Members = { members: new Map(), unread: [], invalid: [] }
  function add(members: Members['members'], member: Hex, sumAssets: bigint): void {
    const known = members.get(member)
    if (known) known.sumAssets += sumAssets
    else members.set(member, { sumAssets, entitledAssets: 0n, owedAssets: 0n, lines: NO_LINES })
  }
  /** A list counts whole or not at all. */
  async function addList(root: ListRoot | Hex): Promise<void> {
    const own: Members['members'] = new Map()
    try {
      for await (const leaves of readRange(view.lists, MEMBERS, await readHead(view.lists, MEMBERS, root)))
        for (const { member, assets } of leaves) add(own, member, assets)
    } catch (error) {
      found[listFault(error)].push(typeof root === 'string' ? root : root.hash)
      return
    }
    if (found.members.size === 0) found.members = own
    else for (const [member, { sumAssets }] of own) add(found.members, member, sumAssets)
  }
  if (origin.kind === 'single') add(found.members, lower(origin.id), 1n)
  else if (origin.kind === 'list') await addList(origin.id)
  else for (const { members } of findGroup(view, payer, origin.id)?.batches ?? []) await addList(members)
  return found
}

function sumOf({ members }: Members, field: 'sumAssets' | 'owedAssets'): bigint {
  let sum = 0n
  for (const member of members.values()) sum += member[field]
  return sum
}

/** The entitlements on a given basis. With `viewBefore` and a run's source, they are those from which its lines were computed. */
export async function readLedger(
  view: RunsView,
  payer: Payer,
  origin: Origin,
  basis: Basis,
  { withLines = false } = {},
): Promise<Ledger> {
  const found = await readMembers(view, payer, origin)
  const totalWeight = origin.kind === 'cover' ? basis.coverAssets : sumOf(found, 'sumAssets')
  for (const member of found.members.values()) {
    member.entitledAssets = shareOf(basis.receivedAssets, member.sumAssets, totalWeight)
    member.owedAssets = member.entitledAssets
  }
  const { runs, takenAssets } = spendingOf(view, payer, sourceIdOf(origin))
  let returnedAssets = takenAssets
  for (const record of runs) {
    const { runId, run } = record
    const isVoid = isReturnedWhole(record)
    if (isVoid && !withLines) continue
    try {
      for await (const lines of readLines(view, runId, lower(origin.id)))
        for (const line of lines) {
          const member = found.members.get(line.member)
          if (member && withLines) member.lines = member.lines.concat(Object.assign(line, { runId, run }))
          if (line.isFunded) continue
          returnedAssets -= line.assets
          if (member) member.owedAssets = max(0n, member.owedAssets - line.assets)
        }
      if (!isVoid) found.unread.push(...(await readStates(view, runId)).unread)
    } catch (error) {
      listFault(error)
      if (isVoid) continue
      // The run may have paid any of them.
      found.unread.push(run.lines)
      for (const member of found.members.values()) member.owedAssets = 0n
      returnedAssets = 0n
    }
  }
  return { ...found, returnedAssets: max(0n, returnedAssets) }
}

/** What a new run can pay each member. Read one origin after the other: the result holds all of its members. */
export async function readOwed(
  view: RunsView,
  payer: Payer,
  origin: Origin,
  { withLines = true } = {},
): Promise<OriginOwed> {
  const basis = await readBasis(view, payer, origin)
  const ledger = await readLedger(view, payer, origin, basis, { withLines })
  const inReturns = listReturns(view, payer).reduce((sum, { assets }) => sum + assets, 0n)
  const available = balanceOf(view, payer, origin, basis) + min(ledger.returnedAssets, inReturns)
  const owed = sumOf(ledger, 'owedAssets')
  if (owed > available)
    for (const member of ledger.members.values()) member.owedAssets = shareOf(available, member.owedAssets, owed)
  return { ...ledger, basis, shortAssets: max(0n, owed - available) }
}
