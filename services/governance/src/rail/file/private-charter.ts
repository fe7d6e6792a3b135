/** A charter is published as its rail's file is, so the same texts are refused, and the same list marks them. */
import { readDocument } from '@nexus/actions/documents'
import type { Readable } from '@nexus/actions/reading'
import type { EncodedWording } from '@nexus/evidence/wording/wording'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { z } from 'zod'
import { listUnmarked, publicSchema } from './private-texts.ts'

/** Returns a published document, or null. */
type ReadPublished = (hash: Hex) => Promise<Uint8Array | null>

/**
 * Returns a refusal for each contact or key that a charter would publish for the first time.
 * @param file the rail's file, with its list `public`
 * @param earlierHash of the charter that it amends
 */
export async function listUnmarkedInCharter(
  read: ReadPublished,
  { wording, hash }: EncodedWording,
  file: unknown,
  earlierHash?: Hex,
): Promise<string[]> {
  const marked = z.object({ public: publicSchema }).safeParse(file).data?.public
  const texts = { charter: wording.preamble, clauses: wording.clauses }
  if (listUnmarked(texts, marked).length === 0 || (await read(hash))) return []
  const earlier = earlierHash && (await read(earlierHash))
  return listUnmarked(texts, marked, earlier && parseDocument(earlier))
}

function parseDocument(bytes: Uint8Array): unknown {
  const text = new TextDecoder().decode(bytes)
  try {
    return JSON.parse(text)
  } catch {
    return text // a rail can name any document as its charter
  }
}

/** Takes the arguments of `listUnmarkedInCharter`. @throws NexusError `bad-terms` */
export async function refusePrivateCharter(
  network: Readable,
  charter: EncodedWording,
  file: unknown,
  earlierHash?: Hex,
): Promise<void> {
  const problems = await listUnmarkedInCharter(hash => readDocument(network, hash), charter, file, earlierHash)
  if (problems.length > 0) throw inputError('bad-terms', problems.map(problem => `terms: ${problem}`).join('\n'))
}
