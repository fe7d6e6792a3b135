/** Plan and apply, for networks and rails. Each step reads what is missing, so a killed apply goes on where it stopped. */
import path from 'node:path'
import { withChainErrors } from '@nexus/actions/reading'
import { lockFolder } from '@nexus/runtime/files/lock'

type Steps<World, Item> = readonly ((world: World) => Promise<Item[]>)[]

/** A step that is listed twice is asked once. */
export async function planSteps<World, Item>(steps: Steps<World, Item>, world: World): Promise<Item[]> {
  const items: Item[] = []
  for (const step of new Set(steps)) items.push(...(await step(world)))
  return items
}

interface Runner<World, Item> {
  read(): Promise<World>
  /** Carries out what one step found. @returns the changes that it made */
  carryOut(items: Item[], world: World): Promise<string[]>
}

/** Each step sees what the earlier ones have changed. */
export async function applySteps<World, Item>(
  steps: Steps<World, Item>,
  first: World,
  { read, carryOut }: Runner<World, Item>,
) {
  const done: string[] = []
  let world = first
  for (const step of steps) {
    const made = await carryOut(await step(world), world)
    done.push(...made)
    if (made.length > 0) world = await read()
  }
  return { done, world }
}

/** One apply at a time works in a file's folder. @throws NexusError `run-in-progress` */
export function withApplyLock<T>(fileName: string, work: () => Promise<T>): Promise<T> {
  const unlock = lockFolder(path.resolve(path.dirname(fileName), '.apply'))
  return withChainErrors(work).finally(unlock)
}
