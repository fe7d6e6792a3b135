import type { Address, Hex } from 'viem'
import type { Payer } from './groups.ts'
import { foldRuns, type GroupRecord, type RunEvent, type RunHistory } from './history.ts'
import type { ListSource } from './list.ts'
import type { Basis } from './run.ts'

export interface RunsContext {
  chainId: number
  payoutRuns: Address
  /** What was verified is cached for as long as this object lives. */
  lists: ListSource
  /** Asks the chain what a source has received by now. Nothing about an opened run needs it. */
  readBasis(payer: Payer, sourceId: Hex, group: GroupRecord | undefined): Promise<Basis>
}

/** The contract at one moment. A view remembers balances, and which lists it could not read: to try again, take a new one. */
export interface RunsView extends RunsContext, RunHistory {
  events: readonly RunEvent[]
}

export const viewOf = (context: RunsContext, events: readonly RunEvent[]): RunsView => ({
  ...context,
  ...foldRuns(events),
  events,
})

/** A new view: just before a run was opened, or of the same moment if it was not. */
export function viewBefore(view: RunsView, runId: Hex): RunsView {
  const end = view.events.findIndex(event => event.eventName === 'RunOpened' && event.args.runId === runId)
  return viewOf(view, end < 0 ? view.events : view.events.slice(0, end))
}
