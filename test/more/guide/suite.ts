import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openInstalledReader, type Reader } from './reader.ts'

/** Gives a suite its reader. `NEXUS_GUIDE_DIR=FOLDER` keeps the run with its transcript, and goes on from the step that failed. */
export function useReader(): () => Reader {
  const kept = process.env['NEXUS_GUIDE_DIR']
  let folder: string
  let reader: Reader

  before(async () => {
    folder = kept ? path.resolve(kept) : mkdtempSync(path.join(tmpdir(), 'nexus-guide-'))
    mkdirSync(folder, { recursive: true })
    reader = await openInstalledReader(folder)
    await reader.resume()
  })
  after(async () => {
    await reader?.close()
    if (folder && !kept) rmSync(folder, { recursive: true, force: true })
  })

  return () => reader
}
