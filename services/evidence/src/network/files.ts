import type { FileRules } from '@nexus/runtime/backup/named-files'
import { isUrl } from './settings.ts'

export const networkFiles: FileRules = { 'network.source': { kind: 'external', when: source => !isUrl(source) } }

/** Where a service keeps what it has adopted. Its configuration may be read-only; its database's folder is not. */
export const adoptedFile = (databaseFile: string): string => `${databaseFile.replace(/\.db$/, '')}.adopted.json`
