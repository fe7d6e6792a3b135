import type { Compressors } from 'hyparquet'

/** Browsers read only Snappy, which the reader has built in, and uncompressed files. */
export const compressors: Compressors = {}
