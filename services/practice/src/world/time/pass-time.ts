/** Moves time from one deadline to the next. It keeps nothing between calls: the chain and the services know what is due. */
import type { Duty } from '@nexus/actions/duty'
import { DAY } from '@nexus/kit/time'
import type { Agenda } from '@nexus/runtime/service/agenda'
import { findNextStop } from './calendar.ts'
import { mustAct } from './duties.ts'

const WEEK = 7 * DAY
/** Time alone can bring a duty, such as the renewal of a seat. */
const MAX_STRIDE = 4 * WEEK
/** Half of the shortest challenge window. */
const TOGETHER_SECONDS = 1_800

export interface TimeDeps<D extends Duty> {
  nowSeconds(): Promise<number>
  moveTo(seconds: number): Promise<unknown>
  awaitRest(now: number): Promise<Agenda[]>
  /** The deadlines that the chain's events name, such as the ends of challenge windows. */
  listDeadlines(): readonly number[]
  /** Left out, the clock waits for nobody. */
  readDuties?: (() => Promise<D[]>) | undefined
  warn(text: string): void
}

/** @returns the time that it has reached, and the duties for which somebody must act now */
export async function passTime<D extends Duty>(deps: TimeDeps<D>, until: number) {
  const told = new Set<string>()
  for (;;) {
    // Blocks go on while the services work. A deadline that passes meanwhile still gets its stop.
    const stoppedAt = await deps.nowSeconds()
    const agendas = await deps.awaitRest(stoppedAt)
    for (const note of agendas.flatMap(({ notes = [] }) => notes)) {
      if (!told.has(note)) deps.warn(note)
      told.add(note)
    }
    const all = (await deps.readDuties?.()) ?? []
    const now = await deps.nowSeconds()
    const duties = all.filter(duty => mustAct(duty, now, until))
    if (duties.length > 0 || stoppedAt >= until) return { now, duties }
    const deadlines = [
      ...agendas.flatMap(agenda => agenda.deadlines),
      ...deps.listDeadlines(),
      ...all.flatMap(({ deadline }) => deadline ?? []),
    ]
    const midnight = now - (now % DAY)
    if (agendas.some(({ isWatching }) => isWatching)) deadlines.push(midnight + WEEK)
    if (deps.readDuties) deadlines.push(midnight + MAX_STRIDE)
    // Some contracts act only in the second after a deadline.
    const stops = deadlines.filter(at => at >= stoppedAt).map(at => at + 1)
    await deps.moveTo(findNextStop(stops, until, TOGETHER_SECONDS))
  }
}
