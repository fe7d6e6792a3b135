import { adoptedFile, networkFiles } from '@nexus/evidence/network/files'
import { type FileRules, payingServiceFiles } from '@nexus/runtime/backup/named-files'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'

const files: FileRules = {
  ...networkFiles,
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
    const { examineKeeper } = await import('./doctor.ts')
    const { keeperFollower } = await import('./follower.ts')
    const { examineFollowing } = await import('@nexus/evidence/network/doctor')
    return examineFollowing(keeperFollower, readKeeperConfig(file), config => examineKeeper(config, shared))
  },
  files,
  beside: [adoptedFile('keeper.db')],
} satisfies Role<{ url: string; address: string }>
