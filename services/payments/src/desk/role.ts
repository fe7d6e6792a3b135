import type { FileRules } from '@nexus/runtime/backup/named-files'
import type { Role } from '@nexus/runtime/node/role'
import { connectionFiles, templateFiles } from '../fiat-bridge/role.ts'

/** The book is backed up with the bridge, which names it. */
const files: FileRules = {
  'payouts.bridge': 'external',
  'payouts.manifest': 'fixed',
  'payouts.account.keystoreFile': 'fixed',
  'payouts.vault.folder': 'input',
  'payouts.providerVault.folder': 'input',
  'providers.*.template': templateFiles,
  'providers.*.connection': connectionFiles,
  screening: connectionFiles,
  sms: 'fixed',
}

export const desk = {
  command: ['pay', 'serve'],
  file: 'desk.json',
  doctor: async (file, shared) => (await import('./doctor.ts')).examineDesk(file, shared),
  files,
} satisfies Role
