/** Runs the plan of a command or an MCP tool as an operation, which its repetition resumes. */
import { createHash } from 'node:crypto'
import { accessSync, constants, createReadStream, existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { abandonOperation, type Operation, operationId, runOperation } from '@nexus/cover/onchain/operation'
import { makeFolder } from '@nexus/kit/durable'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { openJournalStore } from '@nexus/runtime/transactions/journal-store'
import { followedBy } from './follow-up.ts'
import type { Deps, Plan, SentCall } from './write.ts'

type StoredPlan = Pick<Plan, 'calls' | 'effects' | 'text' | 'json' | 'followUp'> & {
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

/** @param intent the command's name and input @throws NexusError `run-in-progress` */
export async function withOperation<T>(
  deps: Deps,
  intent: Record<string, unknown>,
  work: (operation: CommandOperation) => Promise<T>,
): Promise<T> {
  const id = operationId(deps.network.manifest, deps.account.address, intent)
  const unlock = await lock(id)
  try {
    return await runOperation<StoredPlan, T>(id, { say, timeoutMs: readTimeoutMs() }, operation =>
      work({
        deps: { ...deps, sending: operation },
        interrupted: operation.journal.entries
          .filter(({ state }) => state !== 'refused')
          .map(({ label, hashes }) => `${label}: ${hashes[0]}`),
        postpone() {
          operation.isPostponed = true
        },
        resume: () => resume(deps, operation),
        async storePlan({ calls, effects, text, json = {}, followUp, execute }) {
          if (execute) return // it reads from the chain what is left to do
          await operation.storePlan({
            calls,
            effects,
            text,
            json,
            followUp,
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
  const { files, followUp, ...plan } = stored
  const now = await hashFiles(Object.keys(files))
  const changed = Object.keys(files).find(file => now[file] !== files[file])
  if (changed) throw abandonOperation(operation, changed)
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
    hashes[file] = hash.digest('hex')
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
  const { lockFolder } = await import('@nexus/runtime/lock')
  try {
    return lockFolder(file)
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'run-in-progress') throw error
    throw tryAgainError('run-in-progress', 'the same command is running for this account: wait for its result')
  }
}
