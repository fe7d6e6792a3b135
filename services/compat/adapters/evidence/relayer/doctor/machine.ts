import path from 'node:path'
import { checkFreeSpace } from '@nexus/runtime/doctor/machine'
import type { Finding } from '@nexus/runtime/finding'

export { checkClock } from '@nexus/runtime/doctor/machine'
export { checkFiles } from '../../../../../evidence/src/relayer/operator/doctor/files.ts'

export const checkDisk = (
  { databaseFile, storeDir }: { databaseFile: string; storeDir: string },
  minFreeBytes?: number,
): Finding => checkFreeSpace([path.dirname(databaseFile), storeDir], minFreeBytes)
