/** How far a run's lines are, on chain and at the provider. They are counted again only after an event or an answer. */
import type { LineState } from '@nexus/cover/runs/formats'
import { readLineIndex } from '@nexus/cover/runs/line-index'
import type { Store } from '@nexus/runtime/database/sqlite'
import { contradictionsIn } from '../../store/heard.ts'
import type { RunDeps } from './deps.ts'
import type { FollowedRun } from './events.ts'
import { requireStates } from './lines.ts'

interface OnChain {
  /** For the bridge, a line that it has given back is returned: it neither pays it nor gives it back again. */
  stateOf(number: number): LineState
  /** The lines that are given back, and wait for a verdict. */
  claimed: number[]
  assetsOf(number: number): bigint
  /** Of the lines in each state. The contract's totals differ if a return came between a verdict's signing and its use. */
  assets: Record<LineState, bigint>
  openCount: number
}

export interface Tally extends OnChain {
  /** Open on chain, and paid by the provider. */
  paid: number[]
  paidAssets: bigint
  /** Open on chain, and neither paid nor refused by the provider. */
  unanswered: number
}

/** Changes with every answer of the provider. */
export const lastAnswer = (store: Store): number =>
  store.get<{ last: number | null }>('SELECT max(number) AS last FROM payment_answers')?.last ?? 0

export const sumAssets = ({ assetsOf }: OnChain, lines: readonly number[]): bigint =>
  lines.reduce((sum, number) => sum + assetsOf(number), 0n)

export function createTallies({ store, runs }: RunDeps) {
  const known = new WeakMap<FollowedRun, { tally: Tally; answer: number }>()

  async function readOnChain({ runId, run }: FollowedRun): Promise<OnChain> {
    const view = runs.view()
    const states = await requireStates(view, runId)
    const stateOf = (number: number) => (states.isClaimed(number) ? 'returned' : states.stateOf(number))
    const claimed: number[] = []
    const { assetsOf } = await readLineIndex(view, run)
    const assets = { open: 0n, paid: 0n, returned: 0n }
    let openCount = 0
    for (let number = 0; number < run.count; number++) {
      assets[stateOf(number)] += assetsOf(number)
      if (stateOf(number) === 'open') openCount++
      if (states.isClaimed(number)) claimed.push(number)
    }
    return { stateOf, claimed, assetsOf, assets, openCount }
  }

  function addAnswers({ runId, run }: FollowedRun, onChain: OnChain): Tally {
    const unclear = new Set(contradictionsIn(store))
    const answered = store
      .all<{ line: number; id: string; state: string }>(
        `SELECT line, id, payments.state AS state FROM fiat_orders JOIN payments ON id = payment_id
         WHERE run_id = ? AND fiat_orders.state = 'sent' AND payments.state IN ('paid', 'refused') AND line >= 0 AND line < ?`,
        runId,
        run.count,
      )
      .filter(({ line, id }) => onChain.stateOf(line) === 'open' && !unclear.has(id))
    const paid = [...new Set(answered.flatMap(({ line, state }) => (state === 'paid' ? line : [])))]
    const unanswered = onChain.openCount - answered.length
    return { ...onChain, paid, paidAssets: sumAssets(onChain, paid), unanswered }
  }

  /** @throws NexusError `list-unread` */
  return async (record: FollowedRun): Promise<Tally> => {
    const last = known.get(record)
    const answer = lastAnswer(store)
    if (last && (last.answer === answer || last.tally.openCount === 0)) return last.tally
    const tally = addAnswers(record, last?.tally ?? (await readOnChain(record)))
    known.set(record, { tally, answer })
    return tally
  }
}
