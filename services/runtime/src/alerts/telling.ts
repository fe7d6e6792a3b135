import { tryAgainError } from '@nexus/kit/errors'
import { openStore } from '../database/sqlite.ts'
import { systemClock } from '../service/clock.ts'
import { terminationSignal } from '../service/lifecycle.ts'
import { createLog } from '../service/log.ts'
import { startLoop } from '../service/loop.ts'
import type { Channel } from './channels.ts'
import { alertsMigration, type Finding, openJournal } from './journal.ts'
import { createTeller } from './teller.ts'

/** Nobody has to be told that a question is over. */
const withoutEnds = ({ name, send }: Channel): Channel => ({
  name,
  async send(notices, id) {
    const begun = notices.filter(({ state }) => state === 'began')
    if (begun.length > 0) await send(begun, id)
  },
})

/** Tells people each thing once, also after a restart. @param sender begins the IDs of messages */
export function openTelling(databaseFile: string, all: readonly Channel[], sender: string) {
  const channels = all.map(withoutEnds)
  const store = openStore(databaseFile, [alertsMigration])
  const names = channels.map(({ name }) => name)
  const journal = openJournal(store, names)
  const send = createTeller(journal, channels, { sender, pauseSeconds: 0 })
  return {
    /** @throws NexusError `not-told` (retryable) if a message did not leave: the next call sends it */
    async tell(findings: readonly Finding[]): Promise<void> {
      const now = Math.floor(Date.now() / 1_000)
      journal.update(findings, now)
      await send(now)
      const silent = names.filter(name => journal.waiting(name).length > 0)
      if (silent.length > 0)
        throw tryAgainError('not-told', `a message did not leave by ${silent.join(' and ')}: check its settings`, {
          channels: silent,
        })
    },
    close: () => store.close(),
  }
}

/** Looks again and again until the process is told to stop. */
export async function lookUntilStopped(
  name: string,
  lookSeconds: number,
  watch: { look(): Promise<void>; close(): void },
): Promise<void> {
  const stopped = terminationSignal()
  const loop = startLoop(
    { clock: systemClock, random: Math.random, log: createLog(name) },
    {
      name: 'watch',
      idleMs: lookSeconds * 1_000,
      async step() {
        await watch.look()
        return undefined
      },
    },
  )
  await stopped
  await loop.stop()
  watch.close()
}
