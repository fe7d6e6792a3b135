/** Collects the operators' signatures of an entry from their public stores, none of which is trusted. */
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { type Committee, MAX_WITNESS_BYTES, verifyWitness, witnessPath } from '@nexus/evidence/mirror/entry'
import { isUrl } from '@nexus/evidence/network/settings'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { errorFields } from '@nexus/runtime/service/log'
import { hostOf } from '@nexus/runtime/service/secrets'
import { fetchFile } from '../../reconstruct/store.ts'

const TIMEOUT_MS = 5_000

export interface WitnessStore {
  /** A URL or a folder. */
  at: string
  /** False for a store that somebody else has named: a redirect could lead to a private address. */
  followsRedirects: boolean
}

export interface Collected {
  /** The verified signatures, by operator. */
  signatures: Map<Hex, Hex>
  /** What was wrong with stores, one phrase each. A store that only lacks a signature is not among them. */
  faults: string[]
}

async function readWitness({ at, followsRedirects }: WitnessStore, name: string): Promise<Uint8Array | null> {
  const limits = { maxBytes: MAX_WITNESS_BYTES, timeoutMs: TIMEOUT_MS, followsRedirects }
  if (isUrl(at)) return fetchFile(`${at.replace(/\/+$/, '')}/${name}`, limits)
  return readFile(path.join(at, name)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null
    throw error
  })
}

/** Returns as soon as a quorum is known, and otherwise when every store has answered or failed. */
export async function collectSignatures(
  { store, stores }: { store: Store; stores: readonly WitnessStore[] },
  digest: Hex,
  { operators, quorum }: Committee,
): Promise<Collected> {
  const known = store.all<{ operator: Hex; signature: Hex }>('SELECT * FROM witnesses WHERE digest = ?', digest)
  const signatures = new Map(known.map(({ operator, signature }) => [operator, signature]))
  const faults = new Map<string, string>()
  if (signatures.size >= quorum) return { signatures, faults: [] }
  const enough = Promise.withResolvers<void>()

  async function ask(source: WitnessStore, operator: Hex): Promise<void> {
    const where = isUrl(source.at) ? hostOf(source.at) : source.at
    try {
      const file = await readWitness(source, witnessPath(operator, digest))
      const signature = file && (await verifyWitness(file, operator, digest))
      if (signature && signatures.size < quorum) signatures.set(operator, signature)
      else if (file && !signature) faults.set(source.at, `${where} serves a file that ${operator} has not signed`)
    } catch (error) {
      faults.set(source.at, `${where} fails: ${errorFields(error).error.split(': ').at(-1)}`)
    }
    if (signatures.size >= quorum) enough.resolve()
  }

  // Operators can share a store, or move, so each store is asked for each signature.
  const lacking = operators.filter(operator => !signatures.has(operator))
  await Promise.race([enough.promise, Promise.all(stores.flatMap(source => lacking.map(one => ask(source, one))))])
  if (signatures.size > known.length)
    store.atomically(() => {
      for (const [operator, signature] of signatures)
        store.run('INSERT INTO witnesses VALUES (?, ?, ?) ON CONFLICT DO NOTHING', digest, operator, signature)
    })
  return { signatures, faults: [...faults.values()] }
}
