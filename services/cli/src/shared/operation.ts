/** Runs the plan of a command or an MCP tool as an operation, which its repetition resumes. */

import { createHash } from 'node:crypto'
import { accessSync, constants, createReadStream, existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { toBareUnits } from '@nexus/actions/asset'
import { abandonOperation, type Operation, operationId, runOperation } from '@nexus/actions/operation'
import { makeFolder } from '@nexus/kit/durable'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { type Journal, openJournal } from '@nexus/runtime/transactions/journal'
import { openJournalStore } from '@nexus/runtime/transactions/journal-store'
import { followedBy } from './follow-up.ts'
import type { Deps, Plan, SentCall } from './write.ts'

type StoredPlan = Pick<Plan, 'calls' | 'effects' | 'text' | 'json' | 'followUp' | 'nextStep' | 'notes'> & {
  isReplanned?: boolean
  /** The hashes of the files that the command names. */
  files: Record<string, string>
}

export interface CommandOperation {
  deps: Deps
  /** What an interrupted run has sent, for people. Empty if there was none. */
  interrupted: string[]
  /** Leaves the interrupted run for later. */
  postpone(): void
  /** @returns the plan of the interrupted run, if that must be finished */
  resume(): Promise<Plan | undefined>
  /** Call it between `before` and the first call. */
  storePlan(plan: Plan): Promise<void>
}

const say = (line: string) => void process.stderr.write(`${line}\n`)

/** Gives paths and amounts one spelling. A path is known by its extension, since an output exists only in the repetition. */
function normalize(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalize)
  if (typeof value !== 'string' || value.includes('://')) return value
  if (/\.[a-z]\w+$/i.test(value)) return path.resolve(value)
  if (/^(?:\w+=)?\d+\s*base(?: units?)?$/.test(value)) return toBareUnits(value)
  const [, whole, fraction = '', symbol] = /^(?!0x)(\d+)(?:\.(\d+))?\s*([a-z]\S*)$/i.exec(value.trim()) ?? []
  return whole ? `${BigInt(whole)}.${fraction.replace(/0+$/, '')} ${symbol}` : value
}

function commandId({ network, account }: Deps, intent: Record<string, unknown>): string {
  const normalized = Object.entries(intent).map(([name, value]) => [name, normalize(value)])
  return operationId(network.manifest, account.address, Object.fromEntries(normalized))
}

const listSent = ({ entries }: Journal): string[] =>
  entries.filter(({ state }) => state !== 'refused').map(({ label, hashes }) => `${label}: ${hashes[0]}`)

/** For a dry run, whose "nothing was sent" would mislead after an interruption. */
export async function warnIfInterrupted(deps: Deps, intent: Record<string, unknown>): Promise<void> {
  const sent = listSent(await openJournal(openJournalStore(), commandId(deps, intent)))
  if (sent.length > 0)
    say(['Warning: without --dry-run, this command resumes an interrupted run, which sent:', ...sent].join('\n  '))
}

/** @param intent the command's name and input @throws NexusError `run-in-progress` */
export async function withOperation<T>(
  deps: Deps,
  intent: Record<string, unknown>,
  work: (operation: CommandOperation) => Promise<T>,
): Promise<T> {
  const id = commandId(deps, intent)
  const unlock = await lock(id)
  try {
    return await runOperation<StoredPlan, T>(id, { say, timeoutMs: readTimeoutMs() }, operation =>
      work({
        deps: { ...deps, sending: operation },
        interrupted: listSent(operation.journal),
        postpone() {
          operation.isPostponed = true
        },
        resume: () => resume(deps, operation),
        async storePlan({ calls, effects, text, json = {}, followUp, nextStep, notes, execute, isReplanned }) {
          await operation.storePlan(deps, {
            calls,
            effects,
            text,
            json,
            followUp,
            nextStep,
            notes: typeof notes === 'function' ? undefined : notes,
            isReplanned: isReplanned === true || execute !== undefined,
            files: await hashFiles(Object.values(intent).flat()),
          })
        },
      }),
    )
  } finally {
    unlock()
  }
}

async function resume(deps: Deps, operation: Operation<StoredPlan>): Promise<Plan | undefined> {
  const stored = await operation.resume(deps)
  if (!stored) return undefined
  const { files, followUp, isReplanned, ...plan } = stored
  const now = await hashFiles(Object.keys(files))
  const changed = Object.keys(files).find(file => now[file] !== files[file])
  if (changed) throw abandonOperation(operation, changed)
  if (isReplanned) return undefined
  say('finishing an interrupted run of this command: nothing is sent twice')
  const after = async (sent: readonly SentCall[]) => describeOpened(sent)
  return { ...plan, json: { ...plan.json, resumed: true }, ...(followUp ? followedBy(followUp) : { after }) }
}

/** The IDs that the note of the first run would have named. */
const describeOpened = (sent: readonly SentCall[]): string =>
  sent
    .flatMap(({ events }) => events)
    .flatMap(
      ({ event, args }) =>
        ({ CaseOpened: `case: ${args['caseId']}`, RoundOpened: `round: ${args['round']}` })[event] ?? [],
    )
    .join('\n')

async function hashFiles(values: readonly unknown[]): Promise<Record<string, string>> {
  const hashes: Record<string, string> = {}
  for (const file of values) {
    if (typeof file !== 'string' || !existsSync(file) || !statSync(file).isFile()) continue
    const hash = createHash('sha256')
    for await (const chunk of createReadStream(file)) hash.update(chunk)
    hashes[path.resolve(file)] = hash.digest('hex')
  }
  return hashes
}

function readTimeoutMs(): number | undefined {
  const { NEXUS_RECEIPT_TIMEOUT: text } = process.env
  if (!text) return undefined
  if (Number(text) > 0) return Number(text) * 1_000
  throw inputError('usage', `invalid NEXUS_RECEIPT_TIMEOUT "${text}": expected seconds, such as 600`)
}

/** Keeps another process from resuming a run that is still going on. */
async function lock(id: string): Promise<() => void> {
  const file = `${openJournalStore().locate(id)}`
  try {
    makeFolder(path.dirname(file))
    accessSync(path.dirname(file), constants.W_OK)
  } catch {
    return () => {} // the journal warns of this folder
  }
  const { lockFolder } = await import('@nexus/runtime/files/lock')
  try {
    return lockFolder(file)
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'run-in-progress') throw error
    throw tryAgainError('run-in-progress', 'the same command is running for this account: wait for its result')
  }
}
