/** Tells the clock of a practice world what an observatory is doing, and when it has more to measure. */
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import type { Job } from './config.ts'
import type { Correction } from './corrections.ts'
import type { Skipped } from './derive.ts'
import type { JobOutcome } from './outcome.ts'
import type { JobRecord } from './state.ts'

/** Late data are looked for daily for so long, and then weekly. */
const DAILY_SECONDS = 14 * DAY

export interface JobStanding {
  job: Pick<Job, 'name' | 'window' | 'season'>
  kind: JobOutcome['kind']
  record: Pick<JobRecord, 'state' | 'waitingFor'>
  /** How long after the window its sources may have the data. */
  delaysSeconds: readonly number[]
  /** How long after the window a gap is left open. */
  gapSeconds: number
}

interface Standing {
  now: number
  jobs: readonly JobStanding[]
  skipped: readonly Pick<Skipped, 'name' | 'window' | 'reasons'>[]
  sold: readonly Pick<SoldWindow, 'from' | 'to' | 'interimSeconds'>[]
  /** Somebody must dispute such evidence before it is final. */
  corrections?: readonly Pick<Correction, 'message'>[]
  /** A replica also stands by while the owner has nothing to seal. */
  isReplica: boolean
}

export function describeAgenda({ now, jobs, skipped, sold, corrections = [], isReplica }: Standing): Agenda {
  const agenda: Required<Agenda> = {
    pending: [],
    unanchored: [],
    deadlines: [],
    notes: [],
    isWatching: false,
    seenAt: now,
  }
  function awaitAnchor(work: string): void {
    agenda.pending.push(work)
    agenda.unanchored.push(work)
  }
  agenda.notes.push(...corrections.map(({ message }) => message))
  for (const { from, to, interimSeconds } of sold) {
    if (interimSeconds === undefined || now >= to) continue
    if (now < from) agenda.deadlines.push(from)
    else agenda.isWatching = true
  }
  for (const { name, window, reasons } of skipped) {
    if (now < window.to) agenda.deadlines.push(window.to)
    agenda[now < window.to ? 'notes' : 'pending'].push(`${name} is not measured: ${reasons.join('; ')}`)
  }
  for (const { job, kind, record, delaysSeconds, gapSeconds } of jobs) {
    const { name, window, season } = job
    if (kind === 'sealed') awaitAnchor(`${name} is sealed, and too few operators have signed it`)
    else if (kind === 'queued' || (kind === 'standby' && !isReplica)) awaitAnchor(`${name} waits for its turn`)
    else if (kind !== 'anchored' && !season) {
      agenda.deadlines.push(...[...delaysSeconds, gapSeconds || []].flat().map(delay => window.to + delay))
      const dueAt = window.to + Math.max(0, ...delaysSeconds)
      if (now < dueAt || kind === 'standby') continue
      const reasons = record.waitingFor.join('; ')
      if (record.state === 'waiting') agenda.pending.push(`${name} could not be measured: ${reasons}`)
      else if (now >= dueAt + DAILY_SECONDS)
        agenda.notes.push(`${name} has waited for data since ${formatUtcSeconds(dueAt).slice(0, 10)}: ${reasons}`)
      if (now < dueAt + DAILY_SECONDS) agenda.deadlines.push(now + DAY - (now % DAY))
      agenda.isWatching = true
    }
  }
  return { ...agenda, deadlines: [...new Set(agenda.deadlines)].filter(at => at > now) }
}
