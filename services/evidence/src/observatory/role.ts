import { type FileRules, tlsFiles } from '@nexus/runtime/backup/named-files'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'
import { adoptedFile, networkFiles } from '../network/files.ts'
import type { OpenGrids } from '../packs/grid-inputs.ts'
import { sourceFiles } from '../packs/source-files.ts'

const files: FileRules = {
  ...networkFiles,
  ...tlsFiles,
  ...sourceFiles,
  relayerConfig: 'external',
  'publish.folder': 'external',
  'jobs.*.feedFile': 'fixed',
  // Nobody else has the packs that it has not delivered yet.
  storeDir: 'store',
  databaseFile: 'database',
}

export const observatory = {
  command: ['observatory'],
  file: 'observatory.json',
  evidence: 'measures',
  create: ['observatory', 'init'],
  async run(file, onServing, deps: { openGrids?: OpenGrids } = {}) {
    await requireRestored({ files }, file)
    return (await import('./main.ts')).runObservatory(file, onServing, deps)
  },
  async doctor(file, shared?: SharedChecks) {
    const { readObservatoryConfig } = await import('./config.ts')
    const { examineObservatory } = await import('./doctor.ts')
    const { observatoryFollower } = await import('./follower.ts')
    const { examineFollowing } = await import('../network/doctor.ts')
    return examineFollowing(observatoryFollower, readObservatoryConfig(file), config =>
      examineObservatory(config, shared),
    )
  },
  files,
  beside: [adoptedFile('observatory.db')],
} satisfies Role<{ url: string }>
