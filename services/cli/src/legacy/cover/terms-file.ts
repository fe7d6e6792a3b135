import path from 'node:path'
import { readTermsByHash } from '@nexus/cover/legacy/policy/read'
import { type CoverPart, type CoverTerms, isTermsHash, parseCover } from '@nexus/cover/terms/covers/terms'
import { bindableTerms, type TermsDocument, termsHash } from '@nexus/cover/terms/terms'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { readJson } from '../../shared/files.ts'
import type { Network } from '../../shared/network.ts'
import { readTermsFile } from '../../shared/terms-file.ts'

/** Cover terms from a file. A part that is named by its hash has no document. */
export interface CoverFile {
  terms: CoverTerms
  documents: readonly (TermsDocument | null)[]
}

export type Parts = readonly [CoverPart, ...CoverPart[]]

/** Reads cover terms and the terms files that they name, whose paths are relative to theirs. */
export async function readCoverTerms(file: string): Promise<CoverFile> {
  const json = await readJson(file)
  if (isPolicyTerms(json))
    throw inputError(
      'bad-cover',
      `${file} has the terms of one part, not of a cover: write {"version": 1, "parts": ["${path.basename(file)}"]} into another file and use that`,
      { file },
    )
  const cover = parseCover(json)
  const documents = await Promise.all(
    cover.parts.map((part, i) => (isTermsHash(part) ? null : readPart(path.resolve(path.dirname(file), part), i))),
  )
  const parts = documents.map(
    (document, i) => (document ? termsHash(bindableTerms(document)) : (cover.parts[i] as Hex)), // without a document it is a hash
  )
  return { terms: { ...cover, parts }, documents }
}

const isPolicyTerms = (json: unknown) =>
  typeof json === 'object' && json !== null && 'formula' in json && !('parts' in json)

/** Says in which part something is wrong. */
async function readPart(file: string, i: number): Promise<TermsDocument> {
  try {
    const document = await readTermsFile(file)
    bindableTerms(document)
    return document
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    const { exitCode, code, message, details } = error
    const text = message.includes(file) ? message : `${file}: ${message}`
    throw new NexusError(exitCode, code, `parts.${i}: ${text}`, { details: { ...details, part: i }, cause: error })
  }
}

const partOf = (document: TermsDocument): CoverPart => ({
  terms: bindableTerms(document),
  formula: document.formula,
})

/** All parts, if the files have them; null if one is named by its hash. */
export function partsInFiles({ documents }: CoverFile): Parts | null {
  const [first, ...others] = documents.flatMap(document => (document ? [partOf(document)] : []))
  return first && others.length === documents.length - 1 ? [first, ...others] : null
}

/** All parts; those that are named by their hashes are read from the chain. @throws NexusError `unknown-part` */
export async function loadParts(network: Network, { terms, documents }: CoverFile): Promise<Parts> {
  const load = async (hash: Hex, i: number): Promise<CoverPart> => {
    const part = await readTermsByHash(network, hash).catch(error => {
      if (!(error instanceof NexusError) || error.details['reason'] !== 'Terms_UnknownTerms') throw error
      throw inputError(
        'unknown-part',
        `parts.${i}: no terms with the hash ${hash} are published on this chain: check the hash, or name the terms file instead`,
        { part: i, termsHash: hash },
        error,
      )
    })
    return { terms: part.terms, formula: part.formula }
  }
  const parts = await Promise.all(
    terms.parts.map((hash, i) => {
      const document = documents[i]
      return document ? partOf(document) : load(hash, i)
    }),
  )
  return parts as [CoverPart, ...CoverPart[]] // terms have at least one part
}

/** The last moment in which a cover can be bought. */
export const bindBy = (parts: Parts): number =>
  Math.min(...parts.map(({ terms }) => Math.max(0, terms.from - terms.waitingSeconds)))
