import { listAlarms, remedyOf } from '../alarms/alarms.ts'
import { openStore, type Store } from '../database/sqlite.ts'
import type { Cause } from '../doctor/finding.ts'
import { type LoopDeps, startLoop } from '../service/loop.ts'
import { type DependsOnChain, withoutEffects } from './causes.ts'
import type { ChannelsConfig } from './config.ts'
import { alertsMigration, type Finding, type Journal, listOpenAlerts, openJournal, resumeAlerts } from './journal.ts'
import { createTeller } from './teller.ts'

export interface AlarmTellerOptions extends LoopDeps {
  store: Store
  config: ChannelsConfig
  /** Begins the subject of e-mails: which service, of whom. */
  about: string
  /** Begins the ids of messages. */
  sender: string
  /** Asked before a new alarm is told, since an effect can show before its cause is an alarm. */
  findCauses?(): Promise<Cause[]>
  /** Left out, every alarm does. */
  dependsOnChain?: DependsOnChain
  /** Chooses among the alarms at each look. */
  filter?(findings: readonly Finding[]): Finding[]
}

const LOOK_MS = 60_000

const isSame = (a: Finding, b: Finding) => a.kind === b.kind && a.subject === b.subject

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
  /** What people were told, whichever journal has it. */
  let open: Finding[] = listOpenAlerts(store)

  async function selectCauses(findings: readonly Finding[]): Promise<Finding[]> {
    const isOpen = (one: Finding) => open.some(other => isSame(one, other))
    const fresh = withoutEffects(
      findings.filter(one => !isOpen(one)),
      open,
      options.dependsOnChain,
    )
    const causes = (fresh.length > 0 && (await options.findCauses?.())) || []
    const suspected = causes.map(({ code, subject }) => ({ kind: code, subject, message: '' }))
    return [...findings.filter(isOpen), ...withoutEffects(fresh, suspected, options.dependsOnChain)]
  }

  function tellFrom(from: Store, sender: string) {
    const journal = openJournal(from, names)
    return {
      journal,
      tell: createTeller(withRemedies(journal), channels, { sender, pauseSeconds: config.pauseSeconds }),
    }
  }
  const saved = tellFrom(store, sender)
  // People must hear of a full disk, which the journal on that disk cannot record.
  const memory = openStore(':memory:', [alertsMigration])
  const unsaved = tellFrom(memory, `${sender}-unsaved-${clock.nowMs()}`)
  /** The journal that was written last. The other one takes over its open alerts, so none is told twice. */
  let last: Store | undefined

  function record(to: Store, journal: Journal, findings: readonly Finding[], now: number): void {
    if (last !== to) resumeAlerts(to, open, now)
    journal.update(findings, now)
    last = to
    open = listOpenAlerts(to)
  }

  const step = async () => {
    const findings = listAlarms()
      .filter(({ code }) => code !== 'not-told')
      .map(({ code, subject, message, causedBy }) => ({ kind: code, subject, message, causedBy }))
    const causes = await selectCauses(options.filter?.(findings) ?? findings)
    const now = Math.floor(clock.nowMs() / 1_000)
    try {
      record(store, saved.journal, causes, now)
    } catch (error) {
      record(memory, unsaved.journal, causes, now)
      throw error
    } finally {
      await unsaved.tell(now)
    }
    await saved.tell(now)
    return undefined
  }
  const loop = startLoop(options, { name: 'alerts', idleMs: LOOK_MS, step })
  return async () => {
    await loop.stop()
    memory.close()
  }
}
