import { listAlarms, remedyOf } from '../alarms.ts'
import { type LoopDeps, startLoop } from '../loop.ts'
import { openStore, type Store } from '../sqlite.ts'
import type { ChannelsConfig } from './config.ts'
import { alertsMigration, type Finding, type Journal, openJournal } from './journal.ts'
import { createTeller } from './teller.ts'

export interface AlarmTellerOptions extends LoopDeps {
  store: Store
  config: ChannelsConfig
  /** Begins the subject of e-mails: which service, of whom. */
  about: string
  /** Begins the ids of messages. */
  sender: string
}

const LOOK_MS = 60_000

/** For a journal of alarms. Remedies are not stored, so a notice that waited through an upgrade gets today's. */
export const withRemedies = (journal: Journal): Journal => ({
  ...journal,
  waiting(channel) {
    const alarms = listAlarms()
    return journal.waiting(channel).map(notice => {
      if (notice.state === 'ended') return notice
      const alarm = alarms.find(({ code, subject }) => code === notice.kind && subject === notice.subject)
      return { ...notice, remedy: remedyOf(alarm ?? { code: notice.kind }) }
    })
  },
})

/** Tells people of a service's alarms by e-mail or a webhook: once when one begins, and once when it is over. @returns what ends it */
export async function startAlarmTeller(options: AlarmTellerOptions): Promise<() => Promise<void>> {
  const { store, clock, config, about, sender } = options
  const { channelsOf } = await import('./channels.ts') // few services send e-mails
  const channels = channelsOf(config, about)
  const names = channels.map(({ name }) => name)
  function tellFrom(from: Store, sender: string) {
    const journal = openJournal(from, names)
    const tell = createTeller(withRemedies(journal), channels, { sender, pauseSeconds: config.pauseSeconds })
    return async (findings: readonly Finding[]) => {
      const now = Math.floor(clock.nowMs() / 1_000)
      journal.update(findings, now)
      await tell(now)
    }
  }
  const tell = tellFrom(store, sender)
  // People must hear of a full disk, which the journal on that disk cannot record.
  const memory = openStore(':memory:', [alertsMigration])
  const tellUnsaved = tellFrom(memory, `${sender}-unsaved-${clock.nowMs()}`)
  const step = async () => {
    const findings = listAlarms()
      .filter(({ code }) => code !== 'not-told')
      .map(({ code, subject, message }) => ({ kind: code, subject, message }))
    try {
      await tell(findings)
    } catch (error) {
      await tellUnsaved(findings)
      throw error
    }
    return undefined
  }
  const loop = startLoop(options, { name: 'alerts', idleMs: LOOK_MS, step })
  return async () => {
    await loop.stop()
    memory.close()
  }
}
