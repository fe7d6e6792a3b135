import { MAX_BLOB_BYTES } from '@nexus/cover/runs/list'
import { DOWNLOAD_TIMEOUT_MS } from '@nexus/cover/runs/stores'
import type { Transport } from '@nexus/runtime/http/transport'

/** A service's way to fetch blobs. It can show a certificate, and follows no redirect into its own network. */
export const downloadWith =
  (transport: Transport) =>
  async (url: string): Promise<Uint8Array | undefined> => {
    const { status, bytes } = await transport.request({
      method: 'GET',
      url,
      timeoutMs: DOWNLOAD_TIMEOUT_MS,
      mostBytes: MAX_BLOB_BYTES,
    })
    if (status === 200) return bytes
    if (status === 404) return undefined
    throw new Error(`HTTP ${status}`)
  }
