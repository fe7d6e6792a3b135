import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { inputError } from '@nexus/kit/errors'
import { MAX_PROOF_BYTES, type ProofFile, parseProof } from '@nexus/kit/proof-file'
import { fetchFile } from '../store.ts'

/** Reads a proof file from a path or a URL, and never more than it may have. @throws NexusError `bad-proof`, `store-unreachable` */
export async function readProofFile(place: string): Promise<ProofFile> {
  const bytes = /^https?:\/\//.test(place)
    ? await fetchFile(place, { maxBytes: MAX_PROOF_BYTES })
    : await buffer(createReadStream(place, { end: MAX_PROOF_BYTES })).catch(() => null)
  if (!bytes) throw inputError('bad-proof', `cannot read the proof file ${place}: check its name`, { where: place })
  return parseProof(bytes, place)
}
