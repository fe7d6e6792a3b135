/** Stands in for fflate in write-excel-file. fflate's own `zip` starts workers from blobs, which a page's content policy can forbid. */
import { type Zippable, zipSync } from 'fflate/browser'

export { strToU8, zipSync } from 'fflate/browser'

export const zip = (files: Zippable, done: (error: null, bytes: Uint8Array) => void): void => done(null, zipSync(files))
