import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { ChannelsConfig } from '@nexus/runtime/alerts/config'
import { openJournal } from '@nexus/runtime/alerts/journal'
import { createTeller } from '@nexus/runtime/alerts/teller'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'

export interface Notice {
  to: Hex
  message: string
}

export interface Officers {
  /** Queues messages about a list, unless the last ones had the same `state` and are younger than REMINDER_SECONDS. */
  notify(list: string, state: string, notices: readonly Notice[], chainSeconds: number): void
  /** Sends what waits. A channel that fails raises the alarm `not-told`, and keeps its messages. */
  send(): Promise<void>
}

export const REMINDER_SECONDS = 2 * DAY

/** Tells each officer, by their own channels, of payments that wait for them. @param sender begins the IDs of messages */
export async function openOfficers(
  store: Store,
  clock: Clock,
  configs: Readonly<Record<string, ChannelsConfig>>,
  sender: string,
): Promise<Officers> {
  const entries = Object.entries(configs)
  const officers = await Promise.all(
    entries.map(async ([account, config]) => {
      const { channelsOf } = await import('@nexus/runtime/alerts/channels') // few keepers send e-mails
      const address = account.toLowerCase()
      const channels = channelsOf(config, 'Payments').map(({ name, send }) => ({ name: `${name} of ${address}`, send }))
      const names = channels.map(({ name }) => name)
      const journal = openJournal(store, names)
      return { address, journal, tell: createTeller(journal, channels, { sender, pauseSeconds: config.pauseSeconds }) }
    }),
  )
  const nowSeconds = () => Math.floor(clock.nowMs() / 1_000)
  return {
    notify(list, state, notices, chainSeconds) {
      // An officer who is added to the configuration is told of what waits.
      const stamp = `${state} ${officers.map(({ address }) => address)}`
      const last = store.get<{ state: string; at: number }>('SELECT * FROM officers_told WHERE list = ?', list)
      if (last?.state === stamp && (notices.length === 0 || chainSeconds < last.at + REMINDER_SECONDS)) return
      store.atomically(() => {
        store.run('INSERT OR REPLACE INTO officers_told VALUES (?, ?, ?)', list, stamp, chainSeconds)
        for (const { to, message } of notices)
          for (const { journal } of officers.filter(({ address }) => address === to))
            journal.add({ kind: 'orders-due', subject: list, message }, nowSeconds())
      })
    },
    send: async () => void (await Promise.all(officers.map(({ tell }) => tell(nowSeconds())))),
  }
}
