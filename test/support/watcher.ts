import { dutyCommands } from '@nexus/cli/duties/command-line'
import { watchSchema } from '@nexus/governance/watch/config'
import type { DutyNotice } from '@nexus/lib/duties/watch/journal'
import { openDutyWatch } from '@nexus/lib/duties/watch/watch'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { startInbox } from './inbox.ts'

/** What a new watcher with these settings sends to its own `alerts` at its first look. */
export async function firstNotices(chain: ChainReader, settings: object = {}): Promise<DutyNotice[]> {
  const inbox = await startInbox()
  const config = watchSchema.parse({ ...settings, databaseFile: ':memory:', heartbeatHours: 0, alerts: inbox.alerts })
  const watch = openDutyWatch(chain, config, dutyCommands)
  try {
    await watch.look()
    return inbox.take()
  } finally {
    watch.close()
    inbox.stop()
  }
}
