import { existsSync } from 'node:fs'
import path from 'node:path'
import { type Release, releases } from '../releases.ts'

export const ARCHIVE = 'programme.zip.zst'
export const FACTS = 'programme.json'

/** The releases that have a kept programme. */
export const withProgramme: readonly Release[] = releases.filter(({ folder }) => existsSync(path.join(folder, ARCHIVE)))
