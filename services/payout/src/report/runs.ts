/** The people behind groups and payout runs, from the published lists. What an unread list would decide is null. */
import { findOrigin } from '@nexus/cover/runs/check'
import { accountOf, sourceIdOf } from '@nexus/cover/runs/groups'
import type { RunRecord, RunStep } from '@nexus/cover/runs/history'
import { readLineIndex } from '@nexus/cover/runs/line-index'
import { listFault } from '@nexus/cover/runs/list'
import { recipientIdOf } from '@nexus/cover/runs/order'
import { readMembers } from '@nexus/cover/runs/owed'
import { runsOf } from '@nexus/cover/runs/reader'
import { readLines, readStates } from '@nexus/cover/runs/states'
import { publicLists } from '@nexus/cover/runs/stores'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Address, Hex } from 'viem'
import type { Chain, CoverFact, Facts, Place } from './facts.ts'

export const readRuns = (chain: Chain, toBlock?: bigint): Promise<RunsView> =>
  runsOf(chain, publicLists(chain)).read({ toBlock })

/** Counts a group's members in place of its account. A top-up, or a second seller, makes no second person. */
export async function withMembers(view: RunsView, facts: Facts): Promise<Facts> {
  const groups = new Map([...view.groups.values()].map(one => [`${one.cover} ${accountOf(view.payoutRuns, one)}`, one]))
  async function count(cover: CoverFact): Promise<CoverFact> {
    const holders = new Set<Hex>()
    let isKnown = true
    for (const account of cover.holderAccounts ?? []) {
      const group = groups.get(`${cover.id} ${account}`)
      if (!group) {
        holders.add(account)
        continue
      }
      const { initiator, approver } = group
      const payer = { initiator, approver, asset: cover.asset.address }
      const { members, unread } = await readMembers(view, payer, { kind: 'cover', id: group.id })
      for (const id of members.keys()) holders.add(recipientIdOf({ initiator, approver, id }))
      isKnown &&= unread.length === 0
    }
    return { ...cover, holders: isKnown ? holders.size : null, holderAccounts: [...holders] }
  }
  const covers: CoverFact[] = []
  for (const cover of facts.covers) covers.push(await count(cover))
  const money = facts.money.map(one => (groups.has(`${one.cover} ${one.paidTo}`) ? { ...one, isToGroup: true } : one))
  return { ...facts, covers, money }
}

/** The accounts from which a run takes money. */
export const listSourceAccounts = ({ payoutRuns }: RunsView, { run, sources }: RunRecord): Address[] =>
  sources.map(({ id }) => accountOf(payoutRuns, { ...run, id }))

/**
 * A run's origins with their accounts, or null if the state of some line is unknown. Verdicts are cumulative, so a return that was never
 * published matters only until the next one.
 */
export async function readOrigins(view: RunsView, record: RunRecord) {
  const { run, runId, steps } = record
  try {
    const [{ ranges }, { unread }] = [await readLineIndex(view, run), await readStates(view, runId)]
    const answered = steps.slice(0, steps.findLastIndex(({ kind }) => kind === 'verdict') + 1)
    if (unread.some(hash => !answered.some(step => step.kind === 'return' && step.lines.hash === hash))) return null
    return [...ranges.keys()].map(id => {
      const origin = findOrigin(view, record, id)?.origin ?? ({ kind: 'single', id } as const)
      return { origin, account: accountOf(view.payoutRuns, { ...run, id: sourceIdOf(origin) }) }
    })
  } catch (error) {
    listFault(error)
    return null
  }
}

/** The lines of one group that one verdict confirmed, and that have not come back. */
export interface PaidLines extends Place {
  runId: Hex
  openedAt: bigint
  token: Address
  /** Null for a whole run whose lists were not read. `people` leaves out those whom an earlier entry counts. */
  lines: { account: Address; assets: bigint; payments: number; people: number } | null
}

const toEntry = ({ runId, run, opened }: RunRecord, { at }: RunStep, lines: PaidLines['lines']): PaidLines => ({
  runId,
  openedAt: opened.blockNumber,
  token: run.asset,
  block: at.blockNumber,
  tx: at.transactionHash,
  lines,
})

const findConfirmation = ({ steps }: RunRecord, firstBlock: bigint) =>
  steps.findLast(step => step.kind === 'verdict' && step.verdict.paidAssets > 0n && step.at.blockNumber >= firstBlock)

/** One entry for each run with a confirmation since that block. It reads no list. */
export const listPaidRuns = ({ runs }: RunsView, firstBlock: bigint): PaidLines[] =>
  [...runs.values()].flatMap(record => {
    const step = findConfirmation(record, firstBlock)
    return step ? toEntry(record, step, null) : []
  })

/** @param counted the recipient IDs of people who are counted already; it adds to them */
export async function readPaidLines(
  view: RunsView,
  firstBlock: bigint,
  counts: (money: { token: Address; account: Address }) => boolean,
  counted: Set<Hex>,
): Promise<PaidLines[]> {
  const entries: PaidLines[] = []
  for (const record of view.runs.values()) {
    const { initiator, approver, asset: token } = record.run
    const last = findConfirmation(record, firstBlock)
    if (!last || !listSourceAccounts(view, record).some(account => counts({ token, account }))) continue
    const origins = await readOrigins(view, record)
    if (!origins) entries.push(toEntry(record, last, null))
    for (const { origin, account } of origins?.filter(({ account }) => counts({ token, account })) ?? []) {
      const { stepOf } = await readStates(view, record.runId)
      const totals = new Map<RunStep, NonNullable<PaidLines['lines']>>()
      for await (const lines of readLines(view, record.runId, origin.id))
        for (const { state, number, member, assets } of lines) {
          const step = stepOf(number)
          if (state !== 'paid' || !step || step.at.blockNumber < firstBlock) continue
          const total = totals.get(step) ?? { account, assets: 0n, payments: 0, people: 0 }
          const before = counted.size
          total.people += counted.add(recipientIdOf({ initiator, approver, id: member })).size - before
          total.payments++
          total.assets += assets
          totals.set(step, total)
        }
      for (const [step, total] of totals) entries.push(toEntry(record, step, total))
    }
  }
  return entries
}
