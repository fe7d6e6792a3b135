/** Runs the programme of examples/maize through two bad years, with the installed package. */
import { cpSync, rmSync } from 'node:fs'
import { auditBooks } from './books.ts'
import { measureRun } from './figures.ts'
import type { Patch } from './old-faults.ts'
import type { Schedule } from './schedule.ts'
import { steps } from './steps.ts'
import { openWorld, type World } from './world.ts'

/** Farmers. With more, the books are audited after each sale and season. */
const MAX_ALWAYS_AUDITED = 5_000

function describeFailure({ seed, districts, members, troubles }: Schedule, step: string, folder: string): string {
  const kinds = troubles.map(one => one.kind).join() || 'none'
  return [
    `Seed ${seed} failed at "${step}". Its files and logs are in ${folder}. Its troubles:`,
    ...troubles.map(({ kind, year, phase, moment }) => `  ${kind}: ${year}, phase ${phase + 1}, ${moment}`),
    `Run it again, also with fewer: npm run simulate -- ${seed} --size ${districts.length},${members.length} --troubles ${kinds}`,
  ].join('\n')
}

export interface RunOptions {
  onStep?: (name: string, seconds: number) => void
  /** Chain and services run on until this resolves. */
  onFailure?: (world: World, cause: unknown) => Promise<void>
  /** The name of the last step. */
  until?: string | undefined
  patches?: readonly Patch[]
}

/** @throws if anybody ends with another amount than the checker says, or something that is due does not happen */
export async function runProgramme(schedule: Schedule, { onStep, onFailure, patches, until }: RunOptions = {}) {
  const world = await openWorld(schedule)
  if (patches) world.network.env['MACHINE_PATCHES'] = JSON.stringify(patches)
  const beganMs = performance.now()
  const readSeconds = () => Math.round((performance.now() - beganMs) / 1_000)
  let [current, deployedAtBlock] = ['', 0n]
  try {
    for (const [name, step] of steps) {
      current = name
      await step(world)
      if (schedule.members.length <= MAX_ALWAYS_AUDITED || /: (sell|close)$/.test(name)) await auditBooks(world)
      deployedAtBlock ||= await world.network.chain.client.getBlockNumber()
      onStep?.(name, readSeconds())
      if (name === until) break
    }
    return { seconds: readSeconds(), ...(await measureRun(world, deployedAtBlock)) }
  } catch (cause) {
    await onFailure?.(world, cause)
    const folder = `.nexus/simulate/failed-${schedule.seed}`
    await Promise.all(['node', 'partner'].map(world.network.stopProcess))
    rmSync(folder, { recursive: true, force: true })
    cpSync(world.network.file(''), folder, { recursive: true })
    throw new Error(`${cause}\n${describeFailure(schedule, current, folder)}`, { cause })
  } finally {
    await world.close()
  }
}
