/** The transactions of one command or action, from before they leave until its result is reported. */
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { Trace } from './outcome.ts'

export interface JournalEntry extends Trace {
  label: string
  /** A repetition reuses the receipt of a `step` or an `approval`. Without a role, the chain's state shows that it is done. */
  role?: 'step' | 'approval' | undefined
  state: 'sent' | 'refused' | 'mined'
  /** The newest first: each pays a higher fee. Empty until a wallet has answered. */
  hashes: Hex[]
  /** The signed transaction, if we signed it. */
  raw?: Hex | undefined
  /** A block that the chain had. It tells whether a development chain was reset. */
  anchor: { number: number; hash: Hex }
}

export interface JournalStore {
  read(name: string): Promise<string | undefined>
  /** Durable when it resolves. Undefined deletes. */
  write(name: string, text: string | undefined): Promise<void>
  /** Where a user finds the record. Undefined if it ends with this process. */
  locate(name: string): string | undefined
}

export interface Journal {
  entries: JournalEntry[]
  save(): Promise<void>
  locate(): string | undefined
}

export const encodeRecord = (value: unknown): string =>
  JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? { $bigint: `${one}` } : one))

/** @throws NexusError `bad-journal` */
export async function readRecord<T>(store: JournalStore, name: string): Promise<T | undefined> {
  try {
    const text = await store.read(name)
    return text === undefined ? undefined : JSON.parse(text, (_, one) => (one?.$bigint ? BigInt(one.$bigint) : one))
  } catch (cause) {
    const journal = store.locate(name)
    const message = `cannot read ${journal}, the record of an interrupted run: look up the account's last transactions, then delete it`
    throw inputError('bad-journal', message, { journal }, cause)
  }
}

export async function openJournal(store: JournalStore, name: string): Promise<Journal> {
  const journal: Journal = {
    entries: (await readRecord<JournalEntry[]>(store, name)) ?? [],
    save: () => store.write(name, journal.entries.length > 0 ? encodeRecord(journal.entries) : undefined),
    locate: () => store.locate(name),
  }
  return journal
}

const unsaved = new Map<string, string>()

/** Keeps in memory what a store cannot write, as in a read-only container, and warns. */
export function withMemoryFallback(store: JournalStore, warn: (line: string) => void): JournalStore {
  let hasWarned = false
  return {
    read: async name => unsaved.get(name) ?? store.read(name),
    locate: name => (unsaved.has(name) ? undefined : store.locate(name)),
    async write(name, text) {
      unsaved.delete(name)
      try {
        await store.write(name, text)
      } catch (error) {
        // A stale record would mislead the next run.
        if ((await store.read(name)) !== undefined) throw error
        if (text === undefined) return
        unsaved.set(name, text)
        if (!hasWarned)
          warn(
            `cannot write the transaction journal (${(error as Error).message}), so an interrupted run cannot resume: set NEXUS_JOURNAL to a writable folder`,
          )
        hasWarned = true
      }
    },
  }
}
