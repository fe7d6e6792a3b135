import { homedir } from 'node:os'
import path from 'node:path'

/** The folder of the user's vault, ledger and their keys. */
export const nexusHome = (): string =>
  path.resolve(process.env['NEXUS_HOME'] || path.join(process.env['HOME'] || homedir(), '.nexus'))
