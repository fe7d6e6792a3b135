import path from 'node:path'
import { sha256Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readConfig } from '@nexus/runtime/config'
import { requirePrivate } from '@nexus/runtime/private-file'
import { AwsV4Signer } from 'aws4fetch'
import { z } from 'zod'
import type { BucketConfig, PublishConfig } from './config.ts'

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
const withTimeout = (signal: AbortSignal) => AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)])

export function openSite({ publicUrl, folder = '', s3 }: PublishConfig): Site {
  return {
    write: (file, signal) =>
      s3 ? upload(s3, file, signal) : writeFileDurably(path.join(folder, file.name), file.bytes),
    async serves({ name, bytes }, signal) {
      const response = await fetch(`${publicUrl}/${name}`, { signal: withTimeout(signal) })
      if (response.status !== 200 || !response.body) {
        await response.body?.cancel()
        return false
      }
      let length = 0
      for await (const part of response.body) {
        if (Buffer.compare(part, bytes.subarray(length, length + part.length)) !== 0) return false
        length += part.length
      }
      return length === bytes.length
    },
  }
}

const credentialsSchema = z.object({
  AccessKeyId: z.string().min(1),
  SecretAccessKey: z.string().min(1),
  SessionToken: z.string().optional(),
})

/** @throws NexusError `bad-config`, `secret-readable` */
export function readCredentials(file: string) {
  const parsed = credentialsSchema.safeParse(readSecretJson(file))
  if (!parsed.success)
    throw inputError('bad-config', `${file} must be readable JSON with "AccessKeyId" and "SecretAccessKey"`, { file })
  requirePrivate(file)
  return parsed.data
}

/** Drops the parser's error, which quotes the text. */
function readSecretJson(file: string): unknown {
  try {
    return readConfig(file, z.unknown())
  } catch {
    return undefined
  }
}

async function upload(bucket: BucketConfig, file: PublicFile, signal: AbortSignal): Promise<void> {
  const { AccessKeyId, SecretAccessKey, SessionToken } = readCredentials(bucket.credentialsFile)
  const { url, headers } = await new AwsV4Signer({
    method: 'PUT',
    url: `${bucket.url}/${file.name}`,
    headers: {
      'content-type': file.contentType,
      // A pack changes when its receipts arrive, so caches must revalidate.
      'cache-control': 'no-cache',
      'x-amz-content-sha256': sha256Hex(file.bytes).slice(2),
    },
    service: 's3',
    region: bucket.region,
    accessKeyId: AccessKeyId,
    secretAccessKey: SecretAccessKey,
    ...(SessionToken === undefined ? {} : { sessionToken: SessionToken }),
  }).sign()
  const response = await fetch(url, {
    method: 'PUT',
    headers,
    body: new Uint8Array(file.bytes),
    redirect: 'manual',
    signal: withTimeout(signal),
  })
  const reader = response.body?.getReader()
  const start = await reader?.read()
  await reader?.cancel()
  if (response.ok) return
  const [, code = ''] = /<Code>(\w+)<\/Code>/.exec(new TextDecoder().decode(start?.value)) ?? []
  throw tryAgainError('upload-refused', `the bucket refused the upload: HTTP ${response.status} ${code}`.trimEnd())
}
