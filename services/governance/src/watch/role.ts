import { good, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { Role } from '@nexus/runtime/node/role'

/** Its configuration names the network, or its command does with `--rpc` and `--manifest`. */
export const watcher = {
  command: ['nvm', 'watch'],
  file: 'watch.json',
  async doctor(file) {
    const { alerts, chain, manifestFile } = (await import('./config.ts')).readWatchConfig(file)
    return [
      alerts.mail || alerts.webhook
        ? good('alerts', `it tells by ${alerts.mail ? 'mail' : 'webhook'}`)
        : warning('alerts', 'nobody hears when a contact cannot be reached', 'Add "alerts" with "mail" or "webhook".'),
      ...(chain && manifestFile
        ? []
        : [unknown('chain', 'its command names the network: check that with `nexus doctor`')]),
    ]
  },
  files: { databaseFile: { kind: 'database', default: 'told.sqlite' }, contactsFile: 'input', manifestFile: 'fixed' },
} satisfies Role
