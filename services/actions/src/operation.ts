/**
 * An operation is one command, SDK action or MCP call. Until its result is reported, repeating it resumes its transactions.
 * It then sends the calls that it planned at first: a new plan could have another salt, or fail because the money is spent.
 */
import type { Manifest } from '@nexus/chain/manifest'
import { inputError, NexusError } from '@nexus/kit/errors'
import {
  encodeRecord,
  type Journal,
  type JournalEntry,
  type JournalStore,
  openJournal,
  readRecord,
  withMemoryFallback,
} from '@nexus/runtime/transactions/journal'
import { openJournalStore } from '@nexus/runtime/transactions/journal-store'
import { resumeTransactions } from '@nexus/runtime/transactions/send'
import { type Address, keccak256, stringToBytes } from 'viem'
import { isApproval } from './approval.ts'
import { DEVELOPMENT_CHAINS, rememberLastBlock } from './caught-up.ts'
import type { PlannedCall } from './planned-call.ts'
import { withChainErrors } from './reading.ts'
import { type Sender, type SendingContext, sendDeps } from './send-calls.ts'

export interface StoredPlan {
  calls: readonly PlannedCall[]
  /** More work follows the calls, so a repetition plans anew. The record only keeps other input from paying again. */
  isReplanned?: boolean
}

export interface Operation<P extends StoredPlan> extends SendingContext {
  /** The user has declined to resume, and has not heard the outcome. */
  isPostponed?: true
  /** Settles the transactions of an interrupted run. @returns its plan, if more than approvals came of it */
  resume(sender: Sender): Promise<P | undefined>
  /** Call it before the first of the calls is sent. @throws NexusError `unfinished-run` */
  storePlan(sender: Sender, plan: P): Promise<void>
}

interface PlanRecord<P> {
  plan: P
  /** The record that leads from the plan's calls to this operation. */
  indexName: string
}

/** Longer plans pay out lists. They are planned again from what the chain has paid. */
const MAX_STORED_CALLS = 500
/** After these errors the stored calls cannot go on. The repetition plans anew, and skips the calls that were mined. */
const DEAD_ENDS = ['would-revert', 'reverted']

/** @param intent what the user asked for, without what only says how to send it */
export function operationId(manifest: Manifest, account: Address, intent: unknown): string {
  const { chainId, genesis, deployedAtBlock } = manifest
  const text = JSON.stringify([chainId, genesis, deployedAtBlock, account.toLowerCase(), intent], canonical)
  return keccak256(stringToBytes(text)).slice(2, 34)
}

/** Identifies calls without their approvals: a new plan lacks one that was mined. */
export function callsId(manifest: Manifest, account: Address, calls: readonly PlannedCall[]): string {
  const steps = calls.filter(call => !isApproval(call))
  return operationId(
    manifest,
    account,
    steps.map(({ address, functionName, args }) => [address, functionName, args]),
  )
}

function canonical(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key]
  if (original instanceof Uint8Array) return keccak256(original)
  if (typeof value === 'bigint') return `${value}`
  if (typeof value === 'string' && /^0x[0-9a-f]+$/i.test(value)) return value.toLowerCase()
  if (value instanceof Map || value instanceof Set) return [...value]
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Equal operations of one process take turns: each is meant, and none may resume one that still runs. */
const turns = new Map<string, Promise<unknown>>()

/** The record is deleted when `work` resolves, so `work` reports the result itself if it can. */
export async function runOperation<P extends StoredPlan, T>(
  id: string,
  options: Pick<SendingContext, 'say' | 'timeoutMs'>,
  work: (operation: Operation<P>) => Promise<T>,
): Promise<T> {
  const run = () => runAlone(id, options, work)
  const turn = (turns.get(id) ?? Promise.resolve()).then(run, run)
  turns.set(id, turn)
  try {
    return await turn
  } finally {
    if (turns.get(id) === turn) turns.delete(id)
  }
}

async function runAlone<P extends StoredPlan, T>(
  id: string,
  options: Pick<SendingContext, 'say' | 'timeoutMs'>,
  work: (operation: Operation<P>) => Promise<T>,
): Promise<T> {
  const store = withMemoryFallback(openJournalStore(), options.say ?? console.warn)
  const journal = await openJournal(store, id)
  const planName = `${id}.plan`
  const matters = ({ state, role }: JournalEntry) => state !== 'mined' || role === 'step'
  let chainId: number | undefined
  async function clear(): Promise<void> {
    if (chainId !== undefined) await rememberLastBlock(store, chainId, journal.entries)
    journal.entries = []
    await journal.save()
    await deletePlan()
  }
  async function deletePlan(): Promise<void> {
    const stored = await readRecord<PlanRecord<P>>(store, planName)
    if (stored && (await readRecord(store, stored.indexName)) === id) await store.write(stored.indexName, undefined)
    await store.write(planName, undefined)
  }
  const readPlan = async () => (await readRecord<PlanRecord<P>>(store, planName))?.plan
  const operation: Operation<P> = {
    ...options,
    journal,
    done: [],
    async resume(sender) {
      chainId = sender.network.manifest.chainId
      if (await wasReset(sender, journal)) await clear()
      await resumeTransactions(sendDeps({ ...sender, sending: operation }))
      if (!journal.entries.some(matters)) await clear()
      operation.done = [...journal.entries]
      return readPlan()
    },
    async storePlan(sender, plan) {
      chainId = sender.network.manifest.chainId
      if (plan.calls.length === 0 || plan.calls.length > MAX_STORED_CALLS) return deletePlan()
      if (plan.calls.some(call => call.isDifference)) return deletePlan()
      const indexName = `${callsId(sender.network.manifest, sender.account.address, plan.calls)}.calls`
      const otherId = await readRecord<string>(store, indexName)
      if (otherId && !turns.has(otherId)) await requireFinished(sender, store, otherId)
      await store.write(planName, encodeRecord({ plan: { ...plan, calls: plan.calls.map(withShortAbi) }, indexName }))
      await store.write(indexName, encodeRecord(id))
    },
  }
  try {
    const result = await work(operation)
    if (!operation.isPostponed) await clear()
    return result
  } catch (error) {
    if (!journal.entries.some(matters)) await clear()
    else if (error instanceof NexusError && DEAD_ENDS.includes(error.code) && !(await readPlan())?.isReplanned)
      await deletePlan()
    throw error
  }
}

/** Other arguments can mean the same calls: base units for an amount, a default spelled out, a copy of a file. */
async function requireFinished(sender: Sender, store: JournalStore, id: string): Promise<void> {
  const journal = await openJournal(store, id)
  const entry = journal.entries.findLast(({ role, state }) => role === 'step' && state !== 'refused')
  if (!entry || (await wasReset(sender, journal))) return
  const [tx = null] = entry.hashes
  const record = journal.locate()
  const message = `an unfinished run with other arguments has sent the same calls (${entry.label}: ${tx ?? 'no hash yet'}), so nothing was sent now. Repeat that run with its own arguments to finish it${record ? `. To pay once more without that, delete ${record}` : ''}`
  throw inputError('unfinished-run', message, { tx, journal: record })
}

/** Ends an operation whose input has changed since it was interrupted, and tells the user what it had sent. */
export function abandonOperation({ journal }: Pick<Operation<StoredPlan>, 'journal'>, file: string): NexusError {
  const transactions = journal.entries.splice(0).map(({ label, hashes: [tx] }) => ({ label, tx }))
  const sent = transactions.map(({ label, tx }) => `${label}: ${tx}`).join('; ')
  const message = `${file} has changed since an interrupted run, which sent: ${sent}. Nothing was sent for the new content. Take out of it what is done, then run the command again`
  return inputError('input-changed', message, { file, transactions })
}

const withShortAbi = (call: PlannedCall): PlannedCall => ({
  ...call,
  abi: call.abi.filter(
    item => item.type === 'error' || (item.type === 'function' && [call.functionName, 'allowance'].includes(item.name)),
  ),
})

/** A development chain can start again from the same genesis, or go back to a snapshot. */
async function wasReset({ network: { client } }: Sender, { entries }: Journal): Promise<boolean> {
  const anchor = entries.at(-1)?.anchor
  if (!anchor || !DEVELOPMENT_CHAINS.includes(client.chain.id)) return false
  const block = await withChainErrors(() =>
    client.getBlock({ blockNumber: BigInt(anchor.number) }).catch((error: Error) => {
      if (error.name !== 'BlockNotFoundError') throw error
    }),
  )
  return block?.hash !== anchor.hash
}
