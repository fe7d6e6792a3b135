import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { receiptName, receiptsRoot } from '@nexus/evidence/aep/receipt'
import { readStoredPack } from '@nexus/evidence/aep/stored-pack'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Hex } from '@nexus/kit/canonical'
import { ExitCode, inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { MAX_PUBLISHED_PROOF_BYTES, proofName } from '@nexus/kit/proof-file'

const MAX_BYTES = 256 * 2 ** 20
const PROOF_TIMEOUT_MS = 10_000

/** Where packs come from: a folder of `<aepId>.zip`, a service's own folder, or a web host that serves `/packs/<aepId>.zip`. */
export interface PackSource {
  /**
   * Null when it answers that it has no such pack.
   * @param anchoredReceipts the root of the receipts that the caller hopes to find in it
   */
  zip(aepId: string, anchoredReceipts?: Hex): Promise<Uint8Array | null>
  /** The proof files that the stores have for a payout. It skips those that cannot be read. */
  proofs?(payoutTx: string): AsyncIterable<Uint8Array>
}

export const packSource = (store: string): PackSource =>
  /^https?:\/\//.test(store) ? operatorStore(store.replace(/\/+$/, '')) : folderStore(store)

/** For a store that somebody else has named: a redirect could lead to a private address. */
export const directStore = (url: string): PackSource => ({
  zip: aepId => fetchFile(`${url}/packs/${aepId}.zip`, { followsRedirects: false }),
})

const tooLarge = (where: string, bytes: number, maxBytes = MAX_BYTES) =>
  verificationError('pack-too-large', `${where} has ${bytes} bytes, and may have ${maxBytes}`, { where, bytes })

function folderStore(folder: string): PackSource {
  const sizeOf = async (file: string) => (await stat(file).catch(() => null))?.size ?? null
  return {
    async zip(aepId) {
      const known = await stat(folder).catch(() => null)
      if (!known?.isDirectory()) throw inputError('no-such-store', `${folder} is no folder of packs`, { store: folder })
      for (const file of [path.join(folder, `${aepId}.zip`), path.join(folder, 'packs', `${aepId}.zip`)]) {
        const size = await sizeOf(file)
        if (size === null) continue
        if (size > MAX_BYTES) throw tooLarge(file, size)
        return readFile(file)
      }
      return readStoredPack(folder, aepId) ?? null
    },
    async *proofs(payoutTx) {
      const file = path.join(folder, proofName(payoutTx))
      const size = await sizeOf(file)
      const bytes = size !== null && size <= MAX_PUBLISHED_PROOF_BYTES && (await readFile(file).catch(() => null))
      if (bytes) yield bytes
    },
  }
}

const operatorStore = (url: string): PackSource => ({
  zip: aepId => fetchFile(`${url}/packs/${aepId}.zip`),
  async *proofs(payoutTx) {
    const limits = { maxBytes: MAX_PUBLISHED_PROOF_BYTES, timeoutMs: PROOF_TIMEOUT_MS }
    const bytes = await fetchFile(`${url}/${proofName(payoutTx)}`, limits).catch(() => null)
    if (bytes) yield bytes
  },
})

/** A file that a server publishes; null if it has none of this name. @throws NexusError `store-unreachable` (75), `pack-too-large` */
export async function fetchFile(
  file: string,
  { maxBytes = MAX_BYTES, timeoutMs = 60_000, followsRedirects = true } = {},
): Promise<Uint8Array | null> {
  try {
    const response = await fetch(file, {
      redirect: followsRedirects ? 'follow' : 'error',
      signal: AbortSignal.timeout(timeoutMs),
    })
    if (response.status === 404) return null
    if (!response.ok || !response.body) throw new Error(`HTTP ${response.status}`)
    const parts: Uint8Array[] = []
    let length = 0
    for await (const part of response.body) {
      length += part.length
      if (length > maxBytes) throw tooLarge(file, length, maxBytes)
      parts.push(part)
    }
    return new Uint8Array(Buffer.concat(parts))
  } catch (cause) {
    if (cause instanceof Error && cause.name === 'NexusError') throw cause
    throw tryAgainError('store-unreachable', `${file}: ${whyUnreachable(cause as Error)}`, { file }, cause)
  }
}

/** A relayer with HTTPS has a certificate of its own making, and asks for an operator's. */
function whyUnreachable({ message, cause }: Error): string {
  const code = (cause as { code?: string } | undefined)?.code ?? ''
  if (!/SELF_SIGNED|CERTIFICATE_REQUIRED/.test(code)) return message
  return `${message} (${code}). A relayer with HTTPS answers only operators: use its public store, which the manifest lists under "publicStores"`
}

const Quality = { wrong: 0, damaged: 1, withoutReceipts: 2, complete: 3 } as const

/** Receipts are not under a pack's root, so a store can drop or damage them and still serve the right pack. */
function qualityOf(zip: Uint8Array, aepId: string, anchoredReceipts: Hex | undefined): number {
  const { ok, aepId: root, receipts } = verifyPack(zip)
  if (root !== aepId.toLowerCase()) return Quality.wrong
  if (!ok) return Quality.damaged
  if (anchoredReceipts === undefined) return Quality.complete
  const files = unzipPack(zip)
  const held = receipts.map(({ operator }) => ({
    operator,
    bytes: files.get(receiptName(operator)) ?? new Uint8Array(),
  }))
  return held.length > 0 && receiptsRoot(held) === anchoredReceipts ? Quality.complete : Quality.withoutReceipts
}

/**
 * Asks the stores in turn until one has the complete pack, and otherwise returns the best copy. A store that is down, lacks the pack
 * or serves wrong bytes is skipped. Its failure is thrown only if no other has the pack.
 */
export function firstOf(sources: readonly PackSource[]): PackSource {
  let order = sources
  return {
    async zip(aepId, anchoredReceipts) {
      let failure: unknown
      let best: { zip: Uint8Array; quality: number } | undefined
      for (const source of order) {
        try {
          const zip = await source.zip(aepId, anchoredReceipts)
          if (!zip) continue
          const quality = qualityOf(zip, aepId, anchoredReceipts)
          if (quality === Quality.complete) return zip
          if (!best || quality > best.quality) best = { zip, quality }
        } catch (error) {
          if (!(error instanceof NexusError) || error.exitCode === ExitCode.input) throw error
          if (failure === undefined || error.exitCode === ExitCode.tryAgain) failure = error
          order = [...order.filter(other => other !== source), source] // the next pack does not wait for it first
        }
      }
      if (failure !== undefined && (best?.quality ?? Quality.wrong) === Quality.wrong) throw failure
      return best?.zip ?? null
    },
    async *proofs(payoutTx) {
      for (const source of order) yield* source.proofs?.(payoutTx) ?? []
    },
  }
}
