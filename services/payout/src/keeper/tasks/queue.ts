import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readL1Gas } from '@nexus/runtime/gas/l1-fee'
import { createGasScale, type GasScale } from '@nexus/runtime/gas/schedule'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import type { Calls } from '@nexus/runtime/sender/calls'
import { finalRefusal } from '@nexus/runtime/sender/refusals'
import { describeRevert, EMPTY_REVERT } from '@nexus/runtime/sender/signing'
import type { Submit } from '@nexus/runtime/sender/submit'
import type { Shard, Work } from '@nexus/runtime/service/shard'
import { estimateTransaction } from '@nexus/runtime/transactions/estimate'
import { type Abi, encodeFunctionData } from 'viem'
import type { Budgets } from './budgets.ts'
import type { KeeperCall, Skipped } from './job.ts'
import type { Tasks } from './tables.ts'

export interface QueueDeps {
  chain: Chain
  store: Store
  /** The keeper's own. */
  account: Hex
  calls: Pick<Calls, 'get' | 'inState'>
  submit: Submit
  tasks: Pick<Tasks, 'wake'>
  budgets: Budgets
  /** Scales the caps of steps. The budgets should follow the same scale. */
  scale?: GasScale
  /** The wei that a step pays to its contract, if any. */
  weiOf?: (key: string) => bigint | undefined
  shard: Shard
  /** Names what contracts revert with. */
  errors: Abi
}

interface StepRow {
  key: string
  kind: string
  id: string
  target: Hex
  data: Hex
  what: string
  command: string
  budget: string | null
  weight: number
  max_gas: number
  since: number
  /** `standby`: left to another replica. */
  state: 'standby' | 'waiting' | 'submitted' | 'refused' | 'too-costly'
  reason: string | null
  gas_limit: number | null
}

const DEFAULT_MAX_GAS = 10_000_000
/** Steps of one budget in one pass. */
const MAX_STEPS = 50
/** More calls than this would only wait at the sender. */
const MAX_QUEUED_CALLS = 200
const MIN_RETRY_SECONDS = 60
/** A step that has just become due counts as if it had waited this long. */
const FIRST_SECONDS = 600

/** These are the words of endpoints, and OpenZeppelin's error for a call within a multicall that has run out of gas. */
const OUT_OF_GAS = /gas required exceeds|out of ?gas|^FailedCall/i
const mayLackGas = (reason: string): boolean => reason.includes(EMPTY_REVERT) || OUT_OF_GAS.test(reason)

export type Queue = ReturnType<typeof openQueue>

/** The gas limit that the sender may sign for a step; undefined for other calls. */
export function gasLimitOf(store: Store, key: string): bigint | undefined {
  const limit = store.get<Pick<StepRow, 'gas_limit'>>('SELECT gas_limit FROM steps WHERE key = ?', key)?.gas_limit
  return typeof limit === 'number' ? BigInt(limit) : undefined
}

/**
 * Steps wait here for gas. Within a budget, the largest weight times waiting time goes first, and nothing overtakes it: so dust cannot
 * keep a real payout waiting, however much of it there is. Steps without weight get only the upper half of a budget.
 */
export function openQueue(deps: QueueDeps) {
  const {
    chain,
    store,
    account,
    calls,
    submit,
    tasks,
    budgets,
    shard,
    errors,
    scale = createGasScale(chain.client),
  } = deps
  /** By budget: the step that waits for it to refill, and until when. */
  const blocked = new Map<string, { data: Hex; until: number }>()

  const stepsOf = (kind: string, id: string) =>
    store.all<StepRow>('SELECT * FROM steps WHERE kind = ? AND id = ?', kind, id)
  const mark = (key: string, state: StepRow['state'], reason: string | null, gasLimit: number | null = null) =>
    store.run('UPDATE steps SET state = ?, reason = ?, gas_limit = ? WHERE key = ?', state, reason, gasLimit, key)

  /** Retries less often the longer the step has been due. */
  function retryLater(row: StepRow, state: StepRow['state'], reason: string, now: number): void {
    mark(row.key, state, reason)
    const backoff = Math.min(DAY, Math.max(MIN_RETRY_SECONDS, Math.floor((now - row.since) / 4)))
    // A step that costs too much is planned again once soon, so that its job can split it.
    const isHopeless = state === 'too-costly' && now - row.since >= MIN_RETRY_SECONDS
    tasks.wake(row.kind, row.id, now + (isHopeless ? DAY : backoff))
  }

  /** The gas of a step, or why it cannot be sent. @throws NexusError `chain-unavailable`, retryable */
  async function estimate({ key, target: to, data }: StepRow): Promise<number | string> {
    const value = deps.weiOf?.(key)
    try {
      return Number(await estimateTransaction(chain.client, { account, to, data, ...(value ? { value } : {}) }))
    } catch (error) {
      const revert = revertDataOf(error)
      if (revert !== undefined) return describeRevert(revert, errors)
      const failure = explainFailure(error) as Error & { code?: string } // all that it returns are errors
      if (failure.code === 'chain-unavailable') throw failure
      return finalRefusal(error) ?? failure.message
    }
  }

  /** The limit that a step exceeds, or the budget that it waits for. */
  async function findObstacle(row: StepRow, gas: number, gasLimit: number, now: number) {
    const { budget, target: to, data } = row
    const cap = scale.apply(row.max_gas)
    // The cap is on what a call does. The budget also pays for its data.
    const l1Gas = gas > cap ? await readL1Gas(chain.client, chain.config.chainId, { to, data }) : 0n
    if (gas - Number(l1Gas) > cap) return { kind: 'limit', limit: `the ${cap} that such a call may use` } as const
    if (budget === null) return undefined
    const perDay = budgets.perDayOf(budget)
    const needed = gasLimit + (row.weight === 0 ? perDay / 2 : 0)
    if (needed > perDay) return { kind: 'limit', limit: `the budget "${budget}" allows` } as const
    const seconds = budgets.secondsUntil(budget, needed, now)
    return seconds > 0 ? ({ kind: 'wait', budget, seconds } as const) : undefined
  }

  async function send(
    row: StepRow,
    now: number,
    rescale: GasScale['measure'],
  ): Promise<'sent' | 'not-sent' | 'blocked'> {
    const { key, budget, data } = row
    const last = budget === null ? undefined : blocked.get(budget)
    if (last?.data === data && now < last.until) return 'blocked'
    const gas = await estimate(row)
    if (typeof gas === 'string') {
      retryLater(row, 'refused', gas, now)
      return 'not-sent'
    }
    const gasLimit = Math.ceil(gas * 1.25)
    let obstacle = await findObstacle(row, gas, gasLimit, now)
    // A fork may have raised the chain's gas costs since the limits were last scaled.
    if (obstacle && (await rescale())) obstacle = await findObstacle(row, gas, gasLimit, now)
    if (obstacle?.kind === 'limit') {
      retryLater(row, 'too-costly', `it needs ${gas} gas, more than ${obstacle.limit}`, now)
      return 'not-sent'
    }
    if (obstacle) {
      blocked.set(obstacle.budget, { data, until: now + obstacle.seconds })
      return 'blocked'
    }
    // Stored before the call is: a kill in between wastes budget, and never exceeds it.
    store.atomically(() => {
      if (budget !== null) budgets.charge(budget, gasLimit, now)
      mark(key, 'submitted', null, gasLimit)
      tasks.wake(row.kind, row.id)
    })
    if (submit({ key, to: row.target, data })) return 'sent'
    store.atomically(() => {
      if (budget !== null) budgets.charge(budget, -gasLimit, now)
      store.run('UPDATE tasks SET look_at = NULL WHERE kind = ? AND id = ?', row.kind, row.id)
      retryLater(row, 'refused', calls.get(key)?.reason ?? 'its last transaction reverted, or is not confirmed', now)
    })
    return 'not-sent'
  }

  return {
    /** Replaces the steps of a task. They keep the waiting time of those that were not sent. */
    put(kind: string, id: string, steps: readonly KeeperCall[], nowSeconds: number): void {
      for (const { key, budget, gas_limit: gasLimit } of stepsOf(kind, id)) {
        const call = calls.get(key)
        // Somebody else was faster, and nothing was signed.
        if (budget !== null && gasLimit !== null && call?.state === 'dropped' && call.nonce === null)
          budgets.charge(budget, -gasLimit, nowSeconds)
      }
      const unsent = stepsOf(kind, id).filter(
        ({ key, state }) => state !== 'submitted' || calls.get(key)?.success !== true,
      )
      const since = Math.min(nowSeconds, ...unsent.map(row => row.since))
      store.run('DELETE FROM steps WHERE kind = ? AND id = ?', kind, id)
      if (steps.length === 0) shard.done({ kind, id })
      const isOurs = steps.length > 0 && shard.take({ kind, id }, steps.map(({ what }) => what).join())
      for (const { key, call, what, command, budget, weight = 1, maxGas = DEFAULT_MAX_GAS } of steps)
        store.run(
          `INSERT OR REPLACE INTO steps VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL)`,
          key,
          kind,
          id,
          call.address,
          encodeFunctionData(call),
          what,
          command,
          budget ?? null,
          weight,
          maxGas,
          since,
          isOurs ? 'waiting' : 'standby',
          isOurs ? null : 'it is left to another replica',
        )
    },
    /** Removes the steps of a task that were not sent. */
    cancel(kind: string, id: string): void {
      store.run(`DELETE FROM steps WHERE kind = ? AND id = ? AND state != 'submitted'`, kind, id)
      shard.done({ kind, id })
    },
    /** Has the tasks planned again that other replicas left undone: only steps of a fresh plan are taken over. */
    wakeOverdue(wake: (task: Work) => void): void {
      const standby = store.all<{ kind: string; id: string }>(
        `SELECT DISTINCT kind, id FROM steps WHERE state = 'standby'`,
      )
      const overdue = standby.filter(task => !shard.waits(task))
      if (overdue.length === 0) return
      store.atomically(() => {
        for (const task of overdue) {
          store.run('DELETE FROM steps WHERE kind = ? AND id = ?', task.kind, task.id)
          wake(task)
        }
      })
    },
    statesOf: (kind: string, id: string) => stepsOf(kind, id).map(({ state }) => state),
    /** Whether a step needs more gas than the keeper, the endpoint or the chain allows. */
    isTooLarge: (kind: string, id: string): boolean =>
      stepsOf(kind, id).some(({ state, reason }) => state === 'too-costly' || mayLackGas(reason ?? '')),
    hasReverted: (kind: string, id: string): boolean =>
      stepsOf(kind, id).some(({ key }) => calls.get(key)?.success === false),
    /** Why the steps of a task were not sent, if the queue knows. */
    reasonOf(kind: string, id: string): string | undefined {
      const row = stepsOf(kind, id).find(({ state }) => state !== 'submitted')
      return row && (row.reason ?? (row.budget === null ? undefined : `the gas budget "${row.budget}" is used up`))
    },
    /** Hands to the sender what the budgets allow. @returns how many calls it queued */
    async flush({ timestamp: now }: Head): Promise<number> {
      let room = MAX_QUEUED_CALLS - calls.inState('queued').length
      let sent = 0
      let measured: Promise<boolean> | undefined
      const rescale = () => (measured ??= scale.measure())
      const names = store.all<Pick<StepRow, 'budget'>>(
        `SELECT DISTINCT budget FROM steps WHERE state = 'waiting' ORDER BY budget`,
      )
      for (const name of blocked.keys()) if (!names.some(({ budget }) => budget === name)) blocked.delete(name)
      for (const { budget } of names) {
        const rows = store.all<StepRow>(
          `SELECT * FROM steps WHERE state = 'waiting' AND budget IS ? ORDER BY weight * (? - since) DESC, since, rowid LIMIT ?`,
          budget,
          now + FIRST_SECONDS,
          MAX_STEPS,
        )
        for (const row of rows) {
          if (room <= 0) return sent
          const outcome = await send(row, now, rescale)
          if (outcome === 'blocked') break
          if (budget !== null) blocked.delete(budget)
          if (outcome !== 'sent') continue
          sent++
          room--
        }
      }
      return sent
    },
    /** When a budget will have refilled enough, in unix seconds. */
    nextAt: (): number => Math.min(...[...blocked.values()].map(({ until }) => until)),
    /** Steps that cost too much, and those that wait for a budget; the most valuable first. */
    skipped(limit: number): { count: number; first: Skipped[] } {
      const rows = store.all<StepRow & { count: number }>(
        `SELECT what, command, budget, reason, count(*) OVER () AS count FROM steps
         WHERE state = 'too-costly' OR (state = 'waiting' AND budget IN (SELECT value FROM json_each(?)))
         ORDER BY weight DESC LIMIT ?`,
        JSON.stringify([...blocked.keys()]),
        limit,
      )
      const first = rows.map(({ what, command, budget, reason }) => ({
        what,
        why: reason ?? `it waits for the gas budget "${budget}"`,
        command,
      }))
      return { count: rows[0]?.count ?? 0, first }
    },
  }
}
