import * as Base64 from 'ox/Base64'
import type { Hex } from './canonical.ts'
import { inputError } from './errors.ts'

/** The hints for checking one payout: standards/proof.md. Nothing in it is trusted. */
export interface ProofFile {
  chainId: number
  payoutTx: Hex
  /** The blocks with the events that the payout rests on. */
  blocks: readonly number[]
  /** The writer knew the chain up to this block. */
  toBlock: number
  /** Zip files with their receipts, by the pack's ID. */
  packs: ReadonlyMap<string, Uint8Array>
}

/** Each block costs the reader one request. */
export const MAX_PROOF_BLOCKS = 1_000
export const MAX_PROOF_BYTES = 128 * 2 ** 20
/** For a file that a reader fetches from a public store by itself. The packs lie beside it there. */
export const MAX_PUBLISHED_PROOF_BYTES = 64 * 2 ** 10
const MAX_PACKS = 1_000

/** The path of a payout's proof file below a public store. */
export const proofName = (payoutTx: string): string => `proofs/${payoutTx.toLowerCase()}.json`

const isHash = (value: unknown): value is Hex => typeof value === 'string' && /^0x[0-9a-f]{64}$/.test(value)
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * @param where names the file in errors
 * @throws NexusError `bad-proof`
 */
export function parseProof(bytes: Uint8Array, where: string): ProofFile {
  const invalid = (problem: string) => inputError('bad-proof', `${where} is not a proof file: ${problem}`, { where })
  if (bytes.length > MAX_PROOF_BYTES) throw invalid(`it has more than ${MAX_PROOF_BYTES} bytes`)
  let json: unknown
  try {
    json = JSON.parse(new TextDecoder().decode(bytes))
  } catch {
    throw invalid('it is not JSON')
  }
  if (!isObject(json) || json['version'] !== 1) throw invalid('"version" must be 1')
  const { chainId, payoutTx, blocks, toBlock, packs = {} } = json
  if (!isCount(chainId)) throw invalid('"chainId" must be a whole number')
  if (!isHash(payoutTx)) throw invalid('"payoutTx" must be 0x and 64 lower-case hex digits')
  if (!isCount(toBlock)) throw invalid('"toBlock" must be a block number')
  if (!Array.isArray(blocks) || blocks.length > MAX_PROOF_BLOCKS || !blocks.every(isCount))
    throw invalid(`"blocks" must be a list of at most ${MAX_PROOF_BLOCKS} block numbers`)
  if (!isObject(packs) || Object.keys(packs).length > MAX_PACKS)
    throw invalid(`"packs" must be an object with at most ${MAX_PACKS} packs`)
  const zips = Object.entries(packs).map(([aepId, text]) => {
    const zip = isHash(aepId) && typeof text === 'string' ? fromBase64(text) : undefined
    if (!zip) throw invalid('"packs" must have a zip file in base64 for each pack ID')
    return [aepId, zip] as const
  })
  return { chainId, payoutTx, blocks, toBlock, packs: new Map(zips) }
}

/** @throws NexusError `proof-too-large` if readers would refuse the file */
export function encodeProof({ chainId, payoutTx, blocks, toBlock, packs }: ProofFile): Uint8Array {
  const tooLarge = (what: string) =>
    inputError('proof-too-large', `a proof file cannot hold ${what}: check this payout by a scan`, { payoutTx })
  const sorted = [...new Set(blocks)].sort((a, b) => a - b)
  if (sorted.length > MAX_PROOF_BLOCKS) throw tooLarge(`${sorted.length} blocks`)
  const packBytes = [...packs.values()].reduce((sum, zip) => sum + zip.length, 0)
  if (packs.size > MAX_PACKS || (packBytes * 4) / 3 + 2 ** 20 > MAX_PROOF_BYTES)
    throw tooLarge(`${packs.size} packs with ${packBytes} bytes`)
  const json = {
    version: 1,
    chainId,
    payoutTx,
    toBlock,
    blocks: sorted,
    packs: Object.fromEntries([...packs].map(([aepId, zip]) => [aepId, Base64.fromBytes(zip)])),
  }
  return new TextEncoder().encode(`${JSON.stringify(json)}\n`)
}

/** ox reads any text as base 64, so the letters are checked first. */
const fromBase64 = (text: string): Uint8Array | undefined =>
  text.length % 4 === 0 && !/[^A-Za-z0-9+/]/.test(text.replace(/==?$/, '')) ? Base64.toBytes(text) : undefined
