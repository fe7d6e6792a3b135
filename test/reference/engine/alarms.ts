/** An alarm that reaches a person must have a cause in the story, a remedy, and an end. */
import { expect } from 'chai'
import { DAY_MS } from './calendar.ts'
import { readStatus } from './network.ts'
import { hear } from './people.ts'
import { type Letter, ON_CALL } from './post.ts'
import { waitUntil } from './time.ts'
import type { World } from './world.ts'

/** These alarms are true for so many days from now, or until the result is called. */
export function allowAlarms({ trueAlarms, calendar }: World, codes: readonly string[], days = 1): () => void {
  const entry = { codes, fromMs: calendar.nowMs(), toMs: calendar.nowMs() + days * DAY_MS }
  trueAlarms.push(entry)
  return () => {
    entry.toMs = calendar.nowMs()
  }
}

/** Whoever is on call hears of it, with a remedy that has these words. */
export async function hearAlarm(world: World, code: string, remedy: string, days?: number): Promise<Letter> {
  const letter = await hear(world, ON_CALL, code, days)
  expect(`${letter.message} ${letter.remedy}`, `the remedy of ${code}`).to.include(remedy)
  return letter
}

/** The watcher's news are none, but its failures are. */
export const listAlarms = ({ post }: World): Letter[] =>
  post.letters.filter(
    ({ state, remedy, kind }) => state !== 'ended' && (remedy || ['unreadable', 'not-told'].includes(kind)),
  )

export function refuseFalseAlarms(world: World): void {
  const isTrue = ({ kind, atMs }: Letter) =>
    world.trueAlarms.some(({ codes, fromMs, toMs }) => codes.includes(kind) && fromMs <= atMs && atMs <= toMs)
  const unfounded = listAlarms(world).filter(one => !isTrue(one))
  const lines = unfounded.map(({ atMs, kind, message }) => `${new Date(atMs).toISOString()} ${kind}: ${message}`)
  if (lines.length > 0) expect.fail(`false alarms:\n${lines.join('\n')}`)
}

export async function auditAlarms(world: World): Promise<void> {
  await waitUntil(world, 'every alarm to end', async () => {
    const open = (await readStatus(world)).alarms.filter(
      ({ code }) => !world.trueAlarms.some(one => one.toMs === Number.POSITIVE_INFINITY && one.codes.includes(code)),
    )
    if (open.length > 0) expect.fail(open.map(one => `${one.code}: ${one.message}`).join('\n'))
  })
}
