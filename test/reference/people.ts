/** How people type commands, and hear of alarms. */
import { rmSync } from 'node:fs'
import { expect } from 'chai'
import { draw } from '../../examples/maize/invent.ts'
import { waitUntil } from './chain.ts'
import type { Trouble } from './schedule.ts'
import { MINUTE_MS } from './time.ts'
import type { World } from './world.ts'

const TRY_AGAIN = 75
const MAX_ATTEMPTS = 20

/** The trouble of this kind in the present year, which then counts as struck. */
export function meet({ schedule, calendar, struck }: World, kind: Trouble['kind'], phase?: number) {
  const found = schedule.troubles.find(
    one => one.kind === kind && calendar.today().startsWith(`${one.year}`) && one.phase === (phase ?? one.phase),
  )
  if (found) struck.add(found)
  return found
}

/** Runs a command, and again if it asks for that. */
export async function run(world: World, line: string, who?: string): Promise<string> {
  world.typed.push(line)
  for (let attempt = 1; ; attempt++) {
    const { status, stdout, stderr } = await world.network.attempt(line, who)
    if (status === TRY_AGAIN && world.struck.size > 0 && attempt < MAX_ATTEMPTS) continue
    expect(status, `nexus ${line}: ${stderr}${stdout}`).to.equal(0)
    return stdout
  }
}

/** The same for a person whose computer may crash, or who is unsure and types it twice. The repeat may be refused. */
export async function type(world: World, line: string, who?: string) {
  const { network, schedule, typed } = world
  const crash = { MACHINE_CRASH_MS: `${Math.round(700 + 3_000 * draw(schedule.seed, typed.length))}` }
  const first = meet(world, 'commands-killed') && (await network.attempt(`${line} --json`, who, crash))
  const [, out] = /--out (\S+)/.exec(line) ?? []
  // No command overwrites a file, and she does not trust one from a crash.
  if (out && first && first.status !== 0) rmSync(network.file(out), { force: true })
  const printed = first?.status === 0 ? first.stdout : await run(world, `${line} --json`, who)
  if (meet(world, 'commands-repeated')) await network.attempt(line, who)
  return JSON.parse(printed)
}

export interface Alarm {
  code: string
  subject: string
  message: string
  remedy: string
}

export async function readStatus({ network }: World) {
  const answer = await fetch(`http://127.0.0.1:${network.port}/ready`)
  const { services, alarms = [] } = (await answer.json()) as {
    services: { name: string; pid?: number; isReady?: boolean }[]
    alarms?: Alarm[]
  }
  return { services, alarms }
}

/** Waits until the node shows an alarm that names the remedy. */
export const hearAlarm = (world: World, code: string, remedy: string): Promise<Alarm> =>
  waitUntil(world, `the alarm ${code}, with the remedy "${remedy}"`, async () => {
    const { alarms } = await readStatus(world)
    const found = alarms.find(one => one.code === code && `${one.message} ${one.remedy}`.includes(remedy))
    if (!found) await world.calendar.skip(MINUTE_MS)
    return found ?? expect.fail(JSON.stringify(alarms))
  })
