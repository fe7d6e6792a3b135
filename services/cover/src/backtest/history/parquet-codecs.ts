import { brotliDecompressSync, gunzipSync, zstdDecompressSync } from 'node:zlib'
import { MAX_INPUT_BYTES } from '@nexus/evidence/packs/limits'
import type { Compressors } from 'hyparquet'

const limit = { maxOutputLength: MAX_INPUT_BYTES }

/** The reader has Snappy built in. Each page is copied, because the reader takes views of its whole buffer. */
export const compressors: Compressors = {
  GZIP: page => new Uint8Array(gunzipSync(page, limit)),
  ZSTD: page => new Uint8Array(zstdDecompressSync(page, limit)),
  BROTLI: page => new Uint8Array(brotliDecompressSync(page, limit)),
}
