import { existsSync } from 'node:fs'
import path from 'node:path'
import { CARDS_FILE } from '@nexus/runtime/network/card'
import { readJson } from './files.ts'

/** The operators' cards in a manifest's folder, not verified yet. */
export async function readCardsBeside(manifest: string | undefined): Promise<unknown[]> {
  const file = manifest && path.join(path.dirname(manifest), CARDS_FILE)
  return file && existsSync(file) ? [await readJson(file)].flat() : []
}
