import { canonicalBytes } from '@nexus/kit/canonical'
import { z } from 'zod'

const hash = z.string().regex(/^0x[0-9a-f]{64}$/)
const whole = z.int().nonnegative()
const pack = { aepId: hash, feedId: hash, from: whole, to: whole, value: z.string().regex(/^-?\d+$/) }

/** An entry of the log. All fields are hashes, numbers and addresses: there is no place for words of people. */
const entry = z.discriminatedUnion('kind', [
  /** A block of a chain that not everybody can read. It stands for all blocks before it. */
  z.strictObject({ kind: z.literal('block'), chainId: whole, number: whole, hash }),
  /** Evidence that operators did not sign. */
  z.strictObject({ kind: z.literal('refused-pack'), ...pack }),
  /** The last episode of an AI agent's mandate. It stands for all episodes before it. */
  z.strictObject({ kind: z.literal('episode'), count: whole, hash }),
  /** A file that people install. */
  z.strictObject({ kind: z.literal('release'), sha256: hash }),
])
export type LogEntry = z.infer<typeof entry>

/** A pack as relayers list it, with more fields than the log takes. */
export const refusedPack = z.object(pack).transform((found): LogEntry => ({ kind: 'refused-pack', ...found }))

export const entryBytes = (one: LogEntry): Uint8Array => canonicalBytes(entry.parse(one))

/** Null if it is none of ours: others may use the same form for logs of their own. */
export function readEntry(bytes: Uint8Array): LogEntry | null {
  try {
    return entry.parse(JSON.parse(Buffer.from(bytes).toString('utf8')))
  } catch {
    return null
  }
}
