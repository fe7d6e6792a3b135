import { readDocument } from '@nexus/evidence/aep/pack'
import { type Recomputation, recomputePack } from '@nexus/evidence/aep/recompute'
import { type Verification, verifyPack } from '@nexus/evidence/aep/verify'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { verificationError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import type { Address } from 'viem'
import { type AnchorFact, once } from './book.ts'
import type { ChainFacts } from './chain-facts.ts'
import type { ChainReader } from './reader.ts'
import type { PackSource } from './store.ts'

export type { AnchorFact }

export interface PackFact {
  /** Null when the zip is not even one. */
  files: ReadonlyMap<string, Uint8Array> | null
  verification: Verification
}

/** The facts that a payout on one pack needs, whichever book settled. */
export interface EvidenceFacts extends ChainFacts {
  pack(): Promise<PackFact>
  recomputed(): Promise<Recomputation>
}

export interface FactsDeps {
  chain: ChainReader
  packs: PackSource
  /** The books that the caller trusts; without them the one that settled is taken. */
  book?: Address | readonly Address[]
}

const MAX_KEPT = 256
const MAX_KEPT_CHARACTERS = 100_000
/** An auditor checks hundreds of payouts that rest on the same few packs. */
const recomputations = new Map<string, Recomputation>()

/** @param files verified against `aepId`, which so fixes the code and its inputs */
async function recomputeOnce(aepId: string, files: Parameters<typeof recomputePack>[0]): Promise<Recomputation> {
  const result = recomputations.get(aepId) ?? (await recomputePack(files))
  if (recomputations.size >= MAX_KEPT) recomputations.clear()
  if (JSON.stringify(result).length <= MAX_KEPT_CHARACTERS) recomputations.set(aepId, result)
  return result
}

/** Adds the pack, and what its code computes. */
export function withPack<F extends ChainFacts>(facts: F, packs: PackSource): F & EvidenceFacts {
  const { aepId, anchor } = facts
  const pack = once(async (): Promise<PackFact> => {
    const zip = await packs.zip(
      aepId,
      await anchor().then(
        ({ receiptsRoot }) => receiptsRoot,
        () => undefined,
      ),
    )
    if (!zip) throw verificationError('no-pack', `the store has no pack ${aepId}`, { aepId })
    const verification = verifyPack(zip, { aepId })
    const isZip = verification.checks.every(({ check, ok }) => check !== 'zip' || ok)
    return { files: isZip ? unzipPack(zip) : null, verification }
  })

  const recomputed = once(async () => {
    const [{ files, verification }, { feedId, from, to }] = [await pack(), await anchor()]
    // Code runs only if it is the code that the feed names, on the feed's parameters and the anchor's window.
    const blocking = verification.checks.find(({ check, ok }) => !ok && !HARMLESS.test(check))
    if (!files || blocking)
      throw verificationError('not-run', `its code was not run: ${blocking?.check} is ${blocking?.actual}`, {
        ...blocking,
      })
    const claims = readDocument(files, 'claims.json')
    const window = { from: Date.parse(claims.window.from) / 1000, to: Date.parse(claims.window.to) / 1000 }
    if (feedIdOf(claims.feed) !== feedId || window.from !== from || window.to !== to)
      throw verificationError('not-run', 'its code was not run: the pack is of another feed or window than the anchor')
    return verification.ok ? recomputeOnce(aepId, files) : recomputePack(files)
  })

  return { ...facts, pack, recomputed }
}

/** Checks of a pack that say nothing about its code, parameters and window. */
const HARMLESS = /^(root|aepId|packSecret|eql|uncertainty|quality|value|ro-crate|inputs\/|signatures\/)/
