import { type FileRules, payingServiceFiles } from '@nexus/runtime/backup/named-files'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'

const files: FileRules = {
  ...payingServiceFiles,
  listsDir: { kind: 'input', default: 'lists' },
  'subscriptions.manifestFile': 'fixed',
  // Subscriptions hold signing secrets and addresses.
  'subscriptions.dir': 'secret',
}

export const keeper = {
  command: ['keeper'],
  file: 'keeper.json',
  create: ['keeper', 'init'],
  async run(file, onServing) {
    await requireRestored({ files }, file)
    return (await import('./main.ts')).runKeeper(file, onServing)
  },
  async doctor(file, shared?: SharedChecks) {
    const { readKeeperConfig } = await import('./config.ts')
    return (await import('./doctor.ts')).examineKeeper(readKeeperConfig(file), shared)
  },
  files,
} satisfies Role<{ url: string; address: string }>
