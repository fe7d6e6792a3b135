import { type FileRules, tlsFiles } from '@nexus/runtime/backup/named-files'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'
import type { Clock } from '@nexus/runtime/service/clock'

const files: FileRules = {
  ...tlsFiles,
  keyFile: 'fixed',
  databaseFile: 'database',
  'folders.*.folder': 'external',
  'warnings.*': { kind: 'settings', files: { plan: 'fixed', smsGateway: 'fixed', 'people.file': 'input' } },
}

export const gateway = {
  command: ['station', 'run'],
  file: 'bridge.json',
  isFolder: true,
  create: ['station', 'init'],
  async run(file, onServing, clock?: Clock) {
    await requireRestored({ files }, file)
    return (await import('./main.ts')).runBridge(file, onServing, clock && { clock, isPractice: true })
  },
  async doctor(file, shared?: SharedChecks, clock?: Clock) {
    const { readBridgeConfig } = await import('./config.ts')
    return (await import('./doctor.ts')).examine(readBridgeConfig(file), shared, clock)
  },
  files,
  beside: ['devices.json', 'opcua-key.pem'],
} satisfies Role<{ url: string; mqttUrl?: string }>
