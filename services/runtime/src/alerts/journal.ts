import type { Store } from '../database/sqlite.ts'

/** Something that is wrong now. While it lasts, the same kind and subject are one alert. */
export interface Finding {
  kind: string
  /** Mostly the name of a device. */
  subject: string
  message: string
  /** As of an alarm. It is not stored. */
  causedBy?: readonly string[] | undefined
}

export const alertsMigration = `
  CREATE TABLE alerts (
    kind TEXT NOT NULL, subject TEXT NOT NULL, message TEXT NOT NULL,
    seenAt INTEGER NOT NULL, -- unix seconds
    PRIMARY KEY (kind, subject)
  ) STRICT;
  CREATE TABLE notices (
    id INTEGER PRIMARY KEY AUTOINCREMENT, channel TEXT NOT NULL,
    kind TEXT NOT NULL, subject TEXT NOT NULL, message TEXT NOT NULL, state TEXT NOT NULL, at INTEGER NOT NULL
  ) STRICT`

/** Something that began or ended, still to be told. */
export interface Notice extends Finding {
  id: number
  state: 'began' | 'ended'
  /** Unix seconds. */
  at: number
  /** Of an alarm that began. */
  remedy?: string
}

/** A problem that comes and goes within this time is one alert. */
export const CALM_SECONDS = 1_800

/** Remembers what was told, so that each alert is told once when it begins and once when it ends, also after a restart. */
export interface Journal {
  /** Takes the current findings. What is new or over waits to be told in each channel. */
  update(findings: readonly Finding[], now: number): void
  /** Something that happened once, and is never over. */
  add(event: Finding, now: number): void
  waiting(channel: string): Notice[]
  markTold(channel: string, lastId: number): void
}

export function openJournal(store: Store, channels: readonly string[]): Journal {
  const tell = ({ kind, subject, message }: Finding, state: Notice['state'], at: number) => {
    for (const channel of channels)
      store.run(
        'INSERT INTO notices (channel, kind, subject, message, state, at) VALUES (?, ?, ?, ?, ?, ?)',
        ...[channel, kind, subject, message, state, at],
      )
  }
  return {
    update(findings, now) {
      store.atomically(() => {
        for (const finding of findings) {
          const { kind, subject, message } = finding
          const seen = 'UPDATE alerts SET seenAt = ? WHERE kind = ? AND subject = ?'
          if (store.run(seen, now, kind, subject).changes > 0) continue
          store.run('INSERT INTO alerts VALUES (?, ?, ?, ?)', kind, subject, message, now)
          tell(finding, 'began', now)
        }
        const calmSince = now - CALM_SECONDS
        for (const alert of store.all<Finding>(
          'SELECT kind, subject, message FROM alerts WHERE seenAt <= ?',
          calmSince,
        )) {
          store.run('DELETE FROM alerts WHERE kind = ? AND subject = ?', alert.kind, alert.subject)
          tell(alert, 'ended', now)
        }
      })
    },
    add: (event, now) => tell(event, 'began', now),
    waiting: channel =>
      store.all<Notice>(
        'SELECT id, kind, subject, message, state, at FROM notices WHERE channel = ? ORDER BY id LIMIT 1000',
        channel,
      ),
    markTold: (channel, lastId) => void store.run('DELETE FROM notices WHERE channel = ? AND id <= ?', channel, lastId),
  }
}

/** The alerts that have begun and not ended. */
export const listOpenAlerts = (store: Store): Finding[] =>
  store.all<Finding>('SELECT kind, subject, message FROM alerts')

/** Makes these the open alerts, as seen just now: a time in which nobody looked ends none of them. */
export function resumeAlerts(store: Store, open: readonly Finding[], now: number): void {
  store.atomically(() => {
    store.run('DELETE FROM alerts')
    for (const { kind, subject, message } of open)
      store.run('INSERT INTO alerts VALUES (?, ?, ?, ?)', kind, subject, message, now)
  })
}
