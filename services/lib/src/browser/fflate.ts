import { zipSync as zip } from 'fflate/browser'

export { inflateSync, unzipSync } from 'fflate/browser'

/** The zip form of evidence packs: stored, dated 1980-01-01. Only for earlier importers: the pages use `zipPack`. */
export const zipSync = (files: Readonly<Record<string, Uint8Array>>): Uint8Array =>
  zip(files, { level: 0, mtime: new Date(1980, 0, 1), os: 0, attrs: 0 })
