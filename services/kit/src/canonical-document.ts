import type { ZodType } from 'zod'
import { canonicalBytes } from './canonical.ts'
import { NexusError } from './errors.ts'

/** Null unless the bytes are canonical JSON of the schema. Others could mean different things to two parsers, as with a repeated key. */
export function decodeCanonical<T>(schema: ZodType<T>, bytes: Uint8Array): T | null {
  try {
    const parsed = schema.safeParse(JSON.parse(new TextDecoder().decode(bytes)))
    if (!parsed.success) return null
    const canonical = canonicalBytes(parsed.data)
    return canonical.length === bytes.length && canonical.every((byte, n) => byte === bytes[n]) ? parsed.data : null
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof NexusError) return null
    throw error
  }
}
