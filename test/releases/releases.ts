import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/** A release: its folder here has all that was recorded of it. */
export interface Release {
  /** As in "the first release". */
  name: string
  folder: string
}

export const releases: readonly Release[] = readdirSync(import.meta.dirname, { withFileTypes: true })
  .filter(entry => entry.isDirectory() && existsSync(path.join(import.meta.dirname, entry.name, 'surface')))
  .map(({ name }) => ({ name, folder: path.join(import.meta.dirname, name) }))

/** A JSON file of a release. */
export const recorded = <T>(release: Release, file: string): T =>
  JSON.parse(readFileSync(path.join(release.folder, file), 'utf8'))

export function releaseNamed(name: string): Release {
  const found = releases.find(release => release.name === name)
  if (!found) throw new Error(`there is no release "${name}" in test/releases`)
  return found
}

/** `npm test` runs the slow tests of the first release, and leaves those of later ones to `test:more`. */
export const isLater = ({ name }: Release): boolean => name !== 'first'
