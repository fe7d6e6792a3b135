/** Makes the ledger say what the chain says of the programme's runs. A run that has not changed costs nothing. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assetAt } from '@nexus/actions/asset'
import { withChainErrors } from '@nexus/actions/reading'
import { LINES } from '@nexus/cover/runs/formats'
import { lastRunOf, readBasis } from '@nexus/cover/runs/funding'
import { isSameOfficers, type Officers } from '@nexus/cover/runs/groups'
import type { RunRecord } from '@nexus/cover/runs/history'
import { CHUNK_RECORDS, listFault, loadList, recordsOf } from '@nexus/cover/runs/list'
import { isReturnedWhole, readStates } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import type { Template } from '../../formats/template.ts'
import { personal } from '../../store/encryption/personal.ts'
import { IS_TRANSFERRED } from '../../store/transfers.ts'
import type { PayoutDeps } from '../deps.ts'
import { dropBatch, ORDER_STATES, recordOpened } from '../record.ts'
import { type RunDraft, toDraftOrder } from './lines.ts'
import { listApprovedRuns } from './record.ts'
import { readRuns } from './view.ts'

interface Moment {
  at: string
  /** Of the chain. */
  nowSeconds: number
  template: Template | undefined
}

/** The pairs of officers who act for this programme's people. */
export const listOwnOfficers = ({ store, vault, terms }: PayoutDeps): Officers[] =>
  terms
    ? [terms]
    : [
        ...store.all<Officers>('SELECT DISTINCT initiator, approver FROM sale_groups'),
        ...(vault.accounts?.lists() ?? []),
        ...listApprovedRuns(store).map(({ run }) => run),
      ]

const isFollowed = (store: Store, runId: Hex, version: string): boolean =>
  store.get('SELECT runId FROM followed_runs WHERE runId = ? AND version = ?', runId, version) !== undefined

function markFollowed(store: Store, runId: Hex, version: string): void {
  const sql =
    'INSERT INTO followed_runs (runId, version) VALUES (?, ?) ON CONFLICT (runId) DO UPDATE SET version = excluded.version'
  store.run(sql, runId, version)
}

/** A payment that the book's bridge has handed over keeps the state that the provider says. */
function setState(store: Store, by: 'orderId' | 'runId', id: Hex, name: keyof typeof ORDER_STATES): void {
  const [state, reason] = ORDER_STATES[name]
  store.run(
    `UPDATE payments SET state = ?, reason = ?
     WHERE id IN (SELECT paymentId FROM payout_orders WHERE ${by} = ?) AND state <> ? AND NOT ${IS_TRANSFERRED}`,
    state,
    personal(store, reason),
    id,
    state,
  )
}

/** Whether the contract would still take a run that is not on chain. */
async function judgeUnopened(view: RunsView, { run, sources }: RunDraft, nowSeconds: number) {
  if (sources.some(({ id, previous }) => previous !== lastRunOf(view, run, id))) return 'overtaken'
  if (run.sendBy <= nowSeconds) return 'expired'
  for (const { id, coverId, coverAssets } of sources)
    if (coverId > 0n && (await readBasis(view, run, { kind: 'cover', id })).coverAssets !== coverAssets)
      return 'overtaken'
  return 'open'
}

const findRow = (store: Store, orderId: Hex) =>
  store.get<{ batch: number; isOpened: number; runId: Hex | null; state: string | null }>(
    'SELECT batch, isOpened, runId, state FROM payout_orders LEFT JOIN payments ON id = paymentId WHERE orderId = ?',
    orderId,
  )

/** Finds the lines that the ledger lacks, or has in another state. @returns the function that enters them */
async function readLineChanges(
  { store, vault, network }: PayoutDeps,
  view: RunsView,
  record: RunRecord,
  { at, template }: Moment,
) {
  const { chainId, payoutRuns: contract } = view
  const { runId, run, sources, opened } = record
  const draft = { chainId, contract, runId, run, sources }
  const list = await loadList(view.lists, run.lines)
  const { stateOf } = await readStates(view, runId)
  const changed = new Uint8Array(run.count).fill(1)
  const handed = 'SELECT line FROM fiat_orders JOIN transfers ON transfers.id = payment_id WHERE run_id = ?'
  for (const { line } of store.all<{ line: number }>(handed, runId)) changed[line] = 0
  const eachChanged = () =>
    recordsOf(LINES, list)
      .filter(({ number }) => changed[number])
      .map(line => ({ ...toDraftOrder(draft, line), number: line.number }))
  for (const { orderId, order, number } of eachChanged()) {
    if (number % CHUNK_RECORDS === 0) await nextTurn()
    const row = findRow(store, orderId)
    const isSame = row?.isOpened === 1 && (row.state === null || row.state === ORDER_STATES[stateOf(number)][0])
    if (isSame || (!row && !vault.get(order.payee))) changed[number] = 0
  }
  if (!changed.includes(1)) return () => {}
  const asset = await assetAt(network, run.asset)
  const block = await withChainErrors(() => network.client.getBlock({ blockNumber: opened.blockNumber }))
  const openedAt = new Date(Math.min(Number(block.timestamp) * 1_000, Date.parse(at))).toISOString()

  function update({ orderId, number }: { orderId: Hex; number: number }): void {
    store.run('UPDATE payout_orders SET isOpened = 1, runId = ? WHERE orderId = ?', runId, orderId)
    setState(store, 'orderId', orderId, stateOf(number))
  }
  function* eachMissing() {
    for (const one of eachChanged()) {
      yield one
      update(one)
    }
  }
  return () => {
    for (const one of eachChanged()) {
      const row = findRow(store, one.orderId)
      if (row?.state === 'imported') dropBatch(store, row.batch) // its money has left another way
      const isEntered = row && row.state !== 'imported' && (row.state !== null || row.isOpened === 1)
      if (isEntered) update(one)
      if (isEntered || !vault.get(one.order.payee)) changed[one.number] = 0
    }
    if (changed.includes(1))
      recordOpened(store, vault, { orders: eachMissing(), template, at: openedAt, chainId, contract, asset })
  }
}

/** @returns the changes to make in one transaction, and which runs could not be read. Those are read again next time */
export async function readRunChanges(deps: PayoutDeps, moment: Moment) {
  const { store, network } = deps
  const changes: (() => void)[] = []
  const problems: string[] = []
  const view = await readRuns(network)
  if (!view) return { changes, problems }
  for (const draft of listApprovedRuns(store)) {
    const { runId, chainId, contract } = draft
    if (view.runs.has(runId) || chainId !== view.chainId || contract !== view.payoutRuns) continue
    const state = await judgeUnopened(view, draft, moment.nowSeconds)
    if (isFollowed(store, runId, state)) continue
    changes.push(() => {
      store.run(
        `UPDATE payout_orders SET isOpened = 0 WHERE runId = ? AND isOpened = 1 AND paymentId NOT IN (SELECT id FROM transfers)`,
        runId,
      )
      setState(store, 'runId', runId, state)
      markFollowed(store, runId, state)
    })
  }
  const officers = listOwnOfficers(deps)
  for (const record of view.runs.values()) {
    const { runId, run, steps, opened } = record
    const version = `${steps.length} ${(steps.at(-1)?.at ?? opened).transactionHash}`
    if (!officers.some(pair => isSameOfficers(pair, run)) || isFollowed(store, runId, version)) continue
    let isRead = false
    try {
      changes.push(await readLineChanges(deps, view, record, moment))
      isRead = (await readStates(view, runId)).unread.length === 0
    } catch (error) {
      listFault(error)
    }
    if (isRead) changes.push(() => markFollowed(store, runId, version))
    else if (!isReturnedWhole(record))
      problems.push(
        `The ledger may be behind the run ${runId}, because one of its lists cannot be read: check the operators' stores`,
      )
  }
  return { changes, problems }
}
