import { readWatchConfig } from '@nexus/governance/watch/config'
import { watcher } from '@nexus/governance/watch/role'
import { requireRestored } from '@nexus/runtime/backup/restored'
import { action } from '../shared/define.ts'
import { flag, required } from '../shared/fields.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'

export const watch = action({
  description:
    'Send e-mails about decisions: what they do, reminders to vote or veto, what your own vote counts for, hearings on evidence, and complaints that the commons pay. Also tells arbiters of their cases, and members of their rail’s proposals. Runs until it is stopped, and looks every five minutes unless "lookSeconds" says otherwise.',
  example: '--config watch.json --rpc $RPC_URL --manifest nexus.json',
  options: {
    config: required('file', 'Who is told, and how (JSON, described in docs/how-to/seats.md)'),
    once: flag('Look once, send what is new and exit, for example every hour by cron'),
    ...networkOptions,
  },
  async run({ config, once, ...options }) {
    await requireRestored(watcher, config)
    const settings = readWatchConfig(config)
    const network = await openNetwork(options)
    const { openWatch, runWatch } = await import('@nexus/governance/watch/watch')
    if (!once) return runWatch(network, settings)
    const watching = openWatch(network, settings)
    try {
      await reading(() => watching.look())
    } finally {
      watching.close()
    }
  },
})
