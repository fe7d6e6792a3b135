import type { FileRules } from '@nexus/runtime/backup/named-files'
import type { Role } from '@nexus/runtime/node/role'
import { connectionFiles, findBookFile, templateFiles } from '../bridge/role.ts'

/** The book is backed up with whichever service names its vault. */
const files: FileRules = {
  'payouts.bridge': 'external',
  'payouts.manifest': 'fixed',
  'payouts.account.keystoreFile': 'fixed',
  'payouts.vault.folder': { kind: 'input', linked: findBookFile },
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
