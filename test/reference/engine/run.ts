/** Runs a programme with the installed package. */
import { cpSync, rmSync } from 'node:fs'
import { refuseFalseAlarms } from './alarms.ts'
import { measureRun } from './figures.ts'
import { type Choice, type Schedule, YEARS } from './troubles.ts'
import type { World } from './world.ts'

export type Step<W> = readonly [name: string, run: (world: W) => unknown]

/** A patch is a text that stands once in the package's bundled code, and what replaces it. */
export type Patch = readonly [text: string, replacement: string]

/** A fault of earlier code. It is put back as the installed package loads, to show that a run catches it. */
export interface OldFault {
  seed: number
  troubles: string[]
  patches: Patch[]
  /** The step that must fail. */
  caughtAt: string
  /** Its error says this. */
  because: RegExp
}

export interface Programme<W extends World> {
  name: string
  kinds: readonly string[]
  smallSize: readonly number[]
  /** @throws RangeError for a size that it cannot have */
  createSchedule(seed: number, size: readonly number[], choice?: Choice): W['schedule']
  /** @param env for every command and service */
  open(schedule: W['schedule'], env: NodeJS.ProcessEnv): Promise<W>
  steps: readonly Step<W>[]
  /** The fewest steps that show the outcome of troubles of the first year. */
  listShortSteps(schedule: Schedule): readonly Step<W>[]
  oldFaults: Record<string, OldFault>
}

export interface RunOptions {
  size?: readonly number[] | undefined
  choice?: Choice
  /** The run leaves out what follows the first season, unless a trouble needs it. */
  isShort?: boolean | undefined
  onStep?: (name: string, seconds: number) => void
  /** Chain and services stay until this resolves. */
  onFailure?: (world: World, cause: unknown) => Promise<void>
  /** The name of the last step. */
  until?: string | undefined
  patches?: readonly Patch[]
}

function describeTroubles(
  name: string,
  size: readonly number[],
  { seed, troubles }: Schedule,
  { choice = {}, isShort }: RunOptions,
): string {
  const options = [`--size ${size}`, `--troubles ${troubles.map(one => one.kind).join() || 'none'}`]
  if (choice.year !== undefined) options.push(`--year ${choice.year}`)
  if (choice.phase !== undefined) options.push(`--phase ${choice.phase + 1}`)
  if (isShort) options.push('--short')
  return [
    ...troubles.map(({ kind, year, phase, moment }) => `  ${kind}: ${year}, phase ${phase + 1}, ${moment}`),
    `Run it again, also with fewer: npm run simulate -- ${name} ${seed} ${options.join(' ')}`,
  ].join('\n')
}

export async function runStep<W extends World>(world: W, [name, step]: Step<W>): Promise<void> {
  world.note(`step: ${name}`)
  await step(world)
  for (const follow of world.afterStep) if (await follow()) world.afterStep.delete(follow)
  refuseFalseAlarms(world)
}

/** A run says nothing about a trouble that found no occasion, such as a fault of a payment in a year without one. */
export function requireStruck({ schedule, struck }: World): void {
  const missed = schedule.troubles.filter(one => !struck.has(one)).map(one => one.kind)
  if (missed.length > 0) throw new Error(`${missed.join(', ')} never struck: choose another seed, year or phase`)
}

/** @throws if anybody ends with another amount than the checker says, nobody is told of what is due, or an alarm is false */
export async function runProgramme<W extends World>(programme: Programme<W>, seed: number, options: RunOptions = {}) {
  const { size = programme.smallSize, choice = {}, onStep, onFailure, patches, until } = options
  const schedule = programme.createSchedule(seed, size, choice)
  const isShort = options.isShort && schedule.troubles.every(({ year }) => year === YEARS[0])
  const steps = isShort ? programme.listShortSteps(schedule) : programme.steps
  const world = await programme.open(schedule, patches ? { MACHINE_PATCHES: JSON.stringify(patches) } : {})
  const beganMs = performance.now()
  const readSeconds = () => Math.round((performance.now() - beganMs) / 1_000)
  let [current, deployedAtBlock] = ['', 0n]
  try {
    for (const step of steps) {
      current = step[0]
      await runStep(world, step)
      deployedAtBlock ||= await world.network.chain.client.getBlockNumber()
      onStep?.(current, readSeconds())
      if (current === until) break
    }
    if (choice.kinds && until === undefined) requireStruck(world)
    return { seconds: readSeconds(), ...(await measureRun(world, deployedAtBlock)) }
  } catch (cause) {
    await onFailure?.(world, cause)
    const folder = `.nexus/simulate/failed-${programme.name}-${seed}`
    await Promise.all([...world.machines].map(world.network.stopProcess))
    rmSync(folder, { recursive: true, force: true })
    cpSync(world.network.file(''), folder, { recursive: true })
    const where = `Seed ${seed} failed at "${current}". ${folder} has its story.log and its other files. Its troubles:`
    throw new Error(`${cause}\n${where}\n${describeTroubles(programme.name, size, schedule, options)}`, { cause })
  } finally {
    await world.close()
  }
}
