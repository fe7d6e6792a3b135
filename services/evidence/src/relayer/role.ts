import { type FileRules, tlsFiles } from '@nexus/runtime/backup/named-files'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import type { Role } from '@nexus/runtime/node/role'
import { adoptedFile, networkFiles } from '../network/files.ts'
import { sourceFiles } from '../packs/source-files.ts'
import { operatorFiles } from './operator/files.ts'
import type { RelayerDeps } from './parts.ts'

const files: FileRules = {
  ...networkFiles,
  ...tlsFiles,
  ...sourceFiles,
  'operator.keystoreFile': 'fixed',
  'operator.pqKeyFile': 'fixed',
  'publish.folder': 'external',
  // Its peers may be on the same disk.
  storeDir: 'store',
  databaseFile: { kind: 'database', isRequired: true },
}

export const relayer = {
  command: ['relayer'],
  file: 'relayer.json',
  evidence: 'signs',
  create: ['operator', 'init'],
  async run(file, onServing, deps: Pick<RelayerDeps, 'openGrids' | 'readCoverName'> = {}) {
    await requireRestored({ files }, file)
    return (await import('./main.ts')).runRelayer(file, onServing, deps)
  },
  async doctor(file, shared?: SharedChecks) {
    const { readRelayerConfig } = await import('./config.ts')
    const { examine } = await import('./operator/doctor/doctor.ts')
    const { relayerFollower } = await import('./follower.ts')
    const { examineFollowing } = await import('../network/doctor.ts')
    return examineFollowing(relayerFollower, readRelayerConfig(file), config => examine(config, shared))
  },
  files,
  beside: [operatorFiles.registration, operatorFiles.card, adoptedFile(operatorFiles.database)],
  markCopy: async file => (await import('./operator/mark-copy.ts')).markCopy(file),
} satisfies Role<{ url: string; operator: string }>
