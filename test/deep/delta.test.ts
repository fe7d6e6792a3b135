/**
 * Types the guide's page on the delta city, with the installed package, and compares every amount with support/delta.ts.
 * `NEXUS_DELTA_DIR=FOLDER` keeps the run with its transcript, and goes on from the step that failed.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openInstalledReader, type Reader } from '../more/guide/reader.ts'
import { checkDelta, PAGE } from './support/delta-checks.ts'

const kept = process.env['NEXUS_DELTA_DIR']

describe('the delta city, with the installed package (deep)', () => {
  let folder: string
  let reader: Reader

  before(async () => {
    folder = kept ? path.resolve(kept) : mkdtempSync(path.join(tmpdir(), 'nexus-delta-'))
    mkdirSync(folder, { recursive: true })
    reader = await openInstalledReader(folder)
    await reader.resume()
    await reader.follow(PAGE)
  })
  after(async () => {
    await reader?.close()
    if (folder && !kept) rmSync(folder, { recursive: true, force: true })
  })

  checkDelta(() => reader)
})
