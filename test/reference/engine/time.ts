/**
 * Time passes in ticks. A tick moves the calendar, waits until no machine has work, and lets people act. So services keep their
 * default settings, and a busy computer changes neither the story nor its cost.
 */
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { draw } from '../../../examples/maize/invent.ts'
import { findNextStop } from '../../../services/practice/src/world/time/calendar.ts'
import { FINALITY_BLOCKS } from '../../support/miner.ts'
import { DAY_MS, HOUR_MS, MINUTE_MS } from './calendar.ts'
import { type Letter, ON_CALL, topicOf } from './post.ts'
import { isAnyMainThreadWorking, isAnyThreadWorking, listFamily } from './processes.ts'
import { pick, sum } from './troubles.ts'
import type { World } from './world.ts'

/** An idle service looks at the chain once a minute. */
export const TICK_MS = MINUTE_MS + 1_000
/** It wakes only those that have work under way, and costs little. */
const BEAT_MS = 11_000
/** Ticks grow while nothing happens. */
const QUIET_TICKS_MS = [
  BEAT_MS,
  TICK_MS,
  BEAT_MS,
  11 * MINUTE_MS,
  BEAT_MS,
  TICK_MS,
  HOUR_MS,
  BEAT_MS,
  TICK_MS,
  6 * HOUR_MS,
  BEAT_MS,
  TICK_MS,
]
/** After so many quiet ticks, the calendar skips to the next appointment. */
const SETTLED_TICKS = 3
const LOOK_MS = 40
const MAX_BUSY_MS = 120_000
const NUDGE_MS = 1_500
/** Pauses before a retry or a restart take real time. */
const REAL_PAUSE_MS = 1_000

function listPids({ network, machines, computers }: World): number[] {
  const roots = [...[...machines].map(network.findPid), computers.real.findPid(), computers.running.findPid()]
  return roots.flatMap(pid => (pid ? listFamily(pid) : []))
}

async function isAtRest(world: World, pids: readonly number[]): Promise<boolean> {
  const { chain } = world
  const { requests } = chain
  for (const isWorking of [isAnyMainThreadWorking, isAnyThreadWorking, isAnyMainThreadWorking]) {
    await sleep(LOOK_MS)
    if (chain.openRequests > 0 || chain.requests > requests || isWorking(pids)) return false
  }
  return listPids(world).every(pid => pids.includes(pid))
}

export async function awaitRest(world: World): Promise<void> {
  const endMs = performance.now() + MAX_BUSY_MS
  while (!(await isAtRest(world, listPids(world))) && performance.now() < endMs) await sleep(2 * LOOK_MS)
}

/** While a command or a phone waits for services or for blocks, time passes at its real speed. */
export async function inRealTime<T>(world: World, work: Promise<T>): Promise<T> {
  const { chain, calendar } = world
  const ended = Promise.allSettled([work])
  calendar.wake() // the second observatory sleeps through a long skip, and a slow command would leave it unready for real minutes
  while (!(await Promise.race([ended, sleep(NUDGE_MS, false)]))) {
    if (!(await isAtRest(world, listPids(world)))) continue
    await chain.mine(chain.hasUnfinal ? FINALITY_BLOCKS : 1)
    calendar.wake()
  }
  return work
}

/** Nobody acts. */
export async function skip(world: World, ms = TICK_MS): Promise<void> {
  const toMs = world.calendar.nowMs() + ms
  for (const prepare of world.beforeSkip) await prepare(toMs)
  await world.calendar.skipTo(toMs)
  await awaitRest(world)
  world.pace.ticks++
}

/** The calendar will stop just after this time, such as the end of a delay. */
export function stopAt({ agenda, calendar }: World, ms: number): void {
  if (ms > calendar.nowMs() && !agenda.some(one => one.atMs === ms + TICK_MS)) agenda.push({ atMs: ms + TICK_MS })
}

/** People are hours late, but miss no deadline unless `delays` says so. */
export function findAnswerTime({ delays, schedule }: World, letter: Letter): number {
  const { to, atMs, duty } = letter
  const own = delays.get(to)?.(letter)
  if (own !== undefined) return atMs + own * HOUR_MS
  const hours = pick(
    to === ON_CALL ? [0.25, 0.5] : [3, 3, 20],
    Math.floor(6 * draw(schedule.seed, to, topicOf(letter))),
  )
  return atMs + Math.min(hours * HOUR_MS, (1_000 * (duty?.deadline ?? Number.POSITIVE_INFINITY) - atMs) / 2)
}

function sortLetters(world: World): void {
  const { post, pace, habits, agenda } = world
  for (const letter of post.letters.slice(pace.sortedLetters)) {
    const [topic, key] = [topicOf(letter), `${letter.to} ${letter.duty?.id ?? letter.kind + letter.subject}`]
    if (!habits.has(topic) || letter.state === 'ended' || agenda.some(one => one.key === key)) continue
    const atMs = findAnswerTime(world, letter)
    letter.isTaken = Number.isFinite(atMs)
    if (letter.isTaken) agenda.push({ atMs, key, act: async () => habits.get(topic)?.(letter) })
  }
  pace.sortedLetters = post.letters.length
}

/** Those who would act within minutes of each other act together. */
async function letPeopleAct(world: World): Promise<void> {
  const { agenda, calendar, pace } = world
  for (;;) {
    sortLetters(world)
    agenda.sort((a, b) => a.atMs - b.atMs)
    const next = agenda.findIndex(({ atMs, act }) => atMs <= calendar.nowMs() + (act ? 10 * MINUTE_MS : 0))
    if (next < 0) return
    const [{ act } = {}] = agenda.splice(next, 1)
    if (act) await act()
    else pace.quietTicks = 0
  }
}

/** A line that repeats is no step. Nor is publishing, which ends a job. */
function countLoggedSteps({ network, machines }: World): number {
  const read = (name: string) => readFileSync(network.file(`${name}.log`), 'latin1')
  return sum(
    [...machines].map(
      name =>
        new Set(
          read(name)
            .matchAll(/^\{"level":"info","time":"[^"]*"(?!.*"msg":"published")(.*)/gm)
            .map(([, rest]) => rest),
        ).size,
    ),
  )
}

function noteProgress(world: World): void {
  const { chain, pawapay, pace } = world
  const progress = countLoggedSteps(world) + chain.transactions + pawapay.wallet.transactions().length
  if (progress !== pace.progress) [pace.progress, pace.quietTicks] = [progress, 0]
}

/** @param isSought whether the limit is a time to reach, and not the end of patience */
async function tick(world: World, limitMs: number, isSought: boolean): Promise<void> {
  const { pace, agenda, calendar } = world
  sortLetters(world)
  noteProgress(world)
  const nextMs = findNextStop(
    agenda.map(one => one.atMs),
    limitMs,
  )
  const canSkip = pace.quietTicks >= SETTLED_TICKS && (isSought || nextMs < limitMs)
  const usualMs = QUIET_TICKS_MS[pace.quietTicks] ?? pick([DAY_MS, BEAT_MS, TICK_MS], pace.quietTicks)
  if (!canSkip && usualMs >= HOUR_MS) await sleep(REAL_PAUSE_MS).then(() => awaitRest(world))
  await skip(world, Math.min(nextMs - calendar.nowMs(), canSkip ? Number.POSITIVE_INFINITY : usualMs))
  pace.quietTicks++
  await letPeopleAct(world)
}

/** Until a date, or a time in milliseconds. Work that falls due on the way, without an appointment, is done at the end. */
export async function passTime(world: World, until: string | number): Promise<void> {
  const endMs = typeof until === 'string' ? Date.parse(until) : until
  while (world.calendar.nowMs() < endMs) await tick(world, endMs, true)
}

/** Lets time pass until an assertion holds. @throws its last error after so many days */
export async function waitUntil<T>(world: World, what: string, assert: () => T | Promise<T>, days = 0.5): Promise<T> {
  const { calendar, pace, schedule } = world
  const limitMs = calendar.nowMs() + DAY_MS * (days + schedule.people / 20_000)
  for (let looks = 0; ; looks++) {
    try {
      return await assert()
    } catch (cause) {
      if (calendar.nowMs() >= limitMs) throw new Error(`waited ${days} days for ${what}: ${cause}`, { cause })
    }
    if (looks === 0) pace.quietTicks = 0
    await tick(world, limitMs, false)
  }
}
