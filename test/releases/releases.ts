import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'

/** A release: its folder here has all that was recorded of it. */
export interface Release {
  /** The name of its folder, such as `v3`. */
  name: string
  /** The version of the formats that it stores. */
  version: number
  folder: string
}

/** Describes the release of a folder, whether or not it has been recorded yet. */
export function releaseAt(name: string): Release {
  if (!/^v\d+$/.test(name)) throw new Error(`"${name}" names no release: give its format version, such as v8`)
  return { name, version: Number(name.slice(1)), folder: path.join(import.meta.dirname, name) }
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']

/** Gives the word for a release in the product's lists of released code, whose messages say "of the third release". */
export function ordinalOf({ name, version }: Release): string {
  const ordinal = ORDINALS[version - 1]
  if (!ordinal) throw new Error(`${name} has no ordinal: add it in test/releases/releases.ts`)
  return ordinal
}

export const releases: readonly Release[] = readdirSync(import.meta.dirname, { withFileTypes: true })
  .filter(({ name }) => /^v\d+$/.test(name) && existsSync(path.join(import.meta.dirname, name, 'surface')))
  .map(({ name }) => releaseAt(name))
  .sort((a, b) => a.version - b.version)

/** A JSON file of a release. */
export const recorded = <T>(release: Release, file: string): T =>
  JSON.parse(readFileSync(path.join(release.folder, file), 'utf8'))

export function releaseNamed(name: string): Release {
  const found = releases.find(release => release.name === name)
  if (!found) throw new Error(`there is no release "${name}" in test/releases`)
  return found
}

/** `npm test` runs the slow tests of the first release, and leaves those of later ones to `test:more`. */
export const isLater = ({ version }: Release): boolean => version > 1
