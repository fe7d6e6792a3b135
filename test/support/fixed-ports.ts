import { setTimeout as sleep } from 'node:timers/promises'
import { reserve } from '@nexus/runtime/http/ports'
import { noteProgress } from './progress/watch.ts'

const claimed = new Map<number, Promise<void>>()

async function waitForPort(port: number): Promise<void> {
  for (;;)
    try {
      return await reserve(port)
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'EADDRINUSE')) throw error
      noteProgress() // the test that has the ports watches its own progress
      await sleep(1_000)
    }
}

/** Waits until no other test on this machine has the fixed ports that begin with this one, and keeps them until this process ends. */
export function claimFixedPorts(first: number): Promise<void> {
  const claim = claimed.get(first) ?? waitForPort(first)
  claimed.set(first, claim)
  return claim
}
