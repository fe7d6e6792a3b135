/** Remembers what each recipient was told. A notice and its record are one transaction, so a kill loses and repeats none. */
import { CALM_SECONDS, type Finding, type Notice } from '@nexus/runtime/alerts/journal'
import { openStore } from '@nexus/runtime/database/sqlite'
import type { DutyDescription } from '../describe.ts'
import { migrations } from './migrations.ts'
import type { Told } from './reminders.ts'

export interface DutyNotice extends Finding {
  duty?: DutyDescription & { account: string }
}

/** The result of one look for one recipient. */
export interface Entry {
  notices: readonly DutyNotice[]
  /** All news that holds now, told before or not. */
  news: readonly Finding[]
  /** All open duties, by their ID. */
  duties: ReadonlyMap<string, Told>
  /** Only then is a duty that is missing over. */
  isComplete: boolean
}

interface Addressee {
  /** Empty for the watcher's own `alerts`. */
  key: string
  channels: readonly { name: string }[]
}

const kindFor = ({ key }: Addressee, kind: string) => (key ? `${kind} ${key}` : kind)
const wallSeconds = () => Math.floor(Date.now() / 1_000)

export function openDutyJournal(file: string) {
  const store = openStore(file, migrations)
  store.run("DELETE FROM notices WHERE state = 'ended'") // nobody has to be told that a question is over

  function record(to: Addressee, { notices, news, duties, isComplete }: Entry): void {
    const now = wallSeconds()
    for (const { kind, subject, message, duty } of notices)
      for (const { name } of to.channels)
        store.run(
          "INSERT INTO notices (channel, kind, subject, message, state, at, duty) VALUES (?, ?, ?, ?, 'began', ?, ?)",
          ...[name, kind, subject, message, now, duty ? JSON.stringify(duty) : null],
        )
    for (const { kind, subject } of news)
      store.run("INSERT OR REPLACE INTO alerts VALUES (?, ?, '', ?)", kindFor(to, kind), subject, now)
    if (isComplete) {
      store.run('DELETE FROM duties WHERE recipient = ?', to.key)
      store.run('INSERT OR IGNORE INTO recipients VALUES (?)', to.key)
    }
    for (const [id, { since, deadline, reminders }] of duties)
      store.run('INSERT OR REPLACE INTO duties VALUES (?, ?, ?, ?, ?)', to.key, id, since, deadline, reminders)
  }

  return {
    isTold: (to: Addressee, { kind, subject }: Finding): boolean =>
      store.get('SELECT 1 FROM alerts WHERE kind = ? AND subject = ?', kindFor(to, kind), subject) !== undefined,
    /** False until one look has read all of the recipient's duties. */
    knows: ({ key }: Addressee): boolean =>
      store.get('SELECT 1 FROM recipients WHERE recipient = ?', key) !== undefined,
    toldOf: ({ key }: Addressee, id: string) =>
      store.get<Told>('SELECT since, deadline, reminders FROM duties WHERE recipient = ? AND id = ?', key, id),
    record: (entries: readonly (readonly [Addressee, Entry])[]) =>
      store.atomically(() => {
        for (const [to, entry] of entries) record(to, entry)
      }),
    /** Forgets news that is over, so that it is told if it comes again. What could not be read may not be over. */
    forget(isComplete: boolean): void {
      const ownKinds = "kind LIKE 'unreadable%' OR kind LIKE 'heartbeat%' OR kind = 'not-told'"
      store.run(
        `DELETE FROM alerts WHERE seenAt <= ? AND (? OR ${ownKinds})`,
        wallSeconds() - CALM_SECONDS,
        Number(isComplete),
      )
    },
    waiting: (channel: string): (Notice & DutyNotice)[] =>
      store
        .all<Notice & { duty: string | null }>(
          'SELECT id, kind, subject, message, state, at, duty FROM notices WHERE channel = ? ORDER BY id LIMIT 200',
          channel,
        )
        .map(({ duty, ...notice }) => ({ ...notice, ...(duty && { duty: JSON.parse(duty) }) })),
    markTold: (channel: string, lastId: number): void =>
      void store.run('DELETE FROM notices WHERE channel = ? AND id <= ?', channel, lastId),
    close: () => store.close(),
  }
}

export type DutyJournal = ReturnType<typeof openDutyJournal>
