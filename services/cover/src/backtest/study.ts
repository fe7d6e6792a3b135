import { createHash } from 'node:crypto'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import type { Design } from '../design/design.ts'
import type { Losses } from './losses.ts'

/** Past measurements. */
export interface History {
  file: string
  bytes: Uint8Array
  /** SHA-256 of the file. */
  historyHash: string
  /** Files that are too large to be read at once: `bytes` has only the beginning. Their stations are read one by one. */
  parts?: readonly string[]
}

/** A cover, and the past measurements to try it on. */
export interface Study extends History {
  catalogue: Catalogue
  design: Design
  /** Whose measurements these are, in a file with several stations. */
  station?: string
  losses: Losses | null
}

/** @throws NexusError `cannot-read`, `input-too-large` */
export async function historyIn(file: string): Promise<History> {
  const bytes = await readInputFile(file)
  return { file, bytes, historyHash: createHash('sha256').update(bytes).digest('hex') }
}
