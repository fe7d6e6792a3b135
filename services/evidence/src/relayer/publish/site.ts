import { createHash } from 'node:crypto'
import path from 'node:path'
import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { NexusError, tryAgainError } from '@nexus/kit/errors'
import pLimit from 'p-limit'
import { isStoreFailure, openBucket } from '../s3/client.ts'
import type { BucketConfig, PublishConfig } from './config.ts'
import { linkToTwin } from './link-twins.ts'

export interface PublicFile {
  /** The path below the public URL. */
  name: string
  contentType: string
  bytes: Uint8Array
}

/** A folder or a bucket, and the URL where strangers read it. */
export interface Site {
  /** Replaces the file atomically. */
  write(file: PublicFile, signal: AbortSignal): Promise<void>
  /** Whether a stranger gets exactly these bytes. @throws if the host cannot be reached */
  serves(file: PublicFile, signal: AbortSignal): Promise<boolean>
}

const TIMEOUT_MS = 120_000
const READ_TIMEOUT_MS = 30_000
const withTimeout = (signal: AbortSignal) => AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)])
/** If the stores of one node wrote a pack at once, the later ones could link to each other, and leave the first with its own copy. */
const inTurn = pLimit(1)

export function openSite({ publicUrl, folder = '', s3 }: PublishConfig): Site {
  return {
    async write(file, signal) {
      if (s3) return upload(s3, file, signal)
      const write = () => writeFileDurably(path.join(folder, file.name), file.bytes)
      if (!file.name.startsWith('packs/')) return write()
      await inTurn(async () => {
        await write()
        linkToTwin(folder, file.name, file.bytes)
      })
    },
    serves: ({ name, bytes }, signal) =>
      servesDigest(`${publicUrl}/${name}`, { bytes: bytes.length, sha256: sha256Hex(bytes) }, signal),
  }
}

/** Whether a stranger gets a file of this length and hash. @throws if the host cannot be reached */
export async function servesDigest(
  url: string,
  { bytes, sha256 }: { bytes: number; sha256: Hex },
  signal: AbortSignal,
): Promise<boolean> {
  const response = await fetch(url, { signal: withTimeout(signal) })
  if (response.status !== 200 || !response.body) {
    await response.body?.cancel()
    return false
  }
  const hash = createHash('sha256')
  let length = 0
  for await (const part of response.body) {
    length += part.length
    if (length > bytes) return false
    hash.update(part)
  }
  return `0x${hash.digest('hex')}` === sha256
}

async function upload(bucket: BucketConfig, file: PublicFile, signal: AbortSignal): Promise<void> {
  try {
    await openBucket(bucket, { timeoutMs: TIMEOUT_MS, signal }).put(file.name, file.bytes, file.contentType)
  } catch (error) {
    if (!isStoreFailure(error)) throw error
    throw error.cause instanceof NexusError ? error.cause : tryAgainError('upload-refused', error.message)
  }
}

/** A pack from the public store, or undefined if that has none within the limit. @throws if the host cannot be reached */
export async function readPublishedPack(
  { publicUrl }: PublishConfig,
  aepId: Hex,
  maxBytes: number,
): Promise<Uint8Array | undefined> {
  const response = await fetch(`${publicUrl}/packs/${aepId}.zip`, { signal: AbortSignal.timeout(READ_TIMEOUT_MS) })
  const parts: Uint8Array[] = []
  let length = 0
  for await (const part of response.body ?? []) {
    length += part.length
    if (response.status !== 200 || length > maxBytes) return undefined
    parts.push(part)
  }
  return length > 0 ? Buffer.concat(parts) : undefined
}
