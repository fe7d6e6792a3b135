/** Reads the two files that a network publishes. Nothing in them is trusted yet. */
import path from 'node:path'
import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { readLimited } from '@nexus/kit/read-file'
import { CARDS_FILE, MAX_CARDS, MAX_CARDS_BYTES } from '@nexus/runtime/network/card'
import { z } from 'zod'
import { isUrl } from './settings.ts'

const TIMEOUT_MS = 10_000
/** A later release may add fields. */
const publishedManifest = z.object(manifestSchema.shape)
const publishedCards = z.array(z.unknown()).max(MAX_CARDS)

export interface Published {
  manifest?: Manifest | undefined
  cards?: unknown[] | undefined
  /** Why a file is missing here. */
  failures: string[]
}

async function download(url: string): Promise<Uint8Array> {
  // A redirect would let the host send this service to a private address.
  const response = await fetch(url, { redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT_MS) })
  if (!response.ok || !response.body) {
    await response.body?.cancel()
    throw new Error(`HTTP ${response.status}${response.headers.has('location') ? '; redirects are not followed' : ''}`)
  }
  const parts: Uint8Array[] = []
  let length = 0
  for await (const part of response.body) {
    length += part.length
    if (length > MAX_CARDS_BYTES) throw new Error(`it has more than ${MAX_CARDS_BYTES} bytes`)
    parts.push(part)
  }
  return Buffer.concat(parts)
}

export async function readPublished(source: string): Promise<Published> {
  const failures: string[] = []
  async function read<T>(name: string, schema: z.ZodType<T>): Promise<T | undefined> {
    const place = isUrl(source) ? `${source.replace(/\/+$/, '')}/${name}` : path.join(source, name)
    try {
      const bytes = isUrl(source) ? await download(place) : readLimited(place, MAX_CARDS_BYTES)
      return schema.parse(JSON.parse(new TextDecoder().decode(bytes)))
    } catch (error) {
      // These errors quote the file, and the host must not write our alarms.
      const isMalformed = error instanceof SyntaxError || error instanceof z.ZodError
      failures.push(`${place} cannot be read (${isMalformed ? 'it has the wrong format' : (error as Error).message})`)
      return undefined
    }
  }
  const [manifest, cards] = await Promise.all([
    read('manifest.json', publishedManifest),
    read(CARDS_FILE, publishedCards),
  ])
  return { manifest, cards, failures: failures.sort() }
}
