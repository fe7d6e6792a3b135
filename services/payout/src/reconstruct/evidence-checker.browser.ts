/**
 * Checks evidence in a browser. A page may not run a pack's code, so the bundled model and parser run if they have the hashes that the feed
 * names on chain. What cannot be checked here is `not-checked`. The pack's schemas and receipts are left to Node: no amount depends on them.
 */
import { loadMethod } from '@nexus/evidence/aep/bundled-method'
import { type FetchedPack, fetchPack, openPack, readBody } from '@nexus/evidence/aep/open-pack'
import { listSignedDatasets } from '@nexus/evidence/packs/feed-sources'
import { inputError, verificationError } from '@nexus/kit/errors'
import { feedIdOf } from '@nexus/kit/feed'
import { MAX_PUBLISHED_PROOF_BYTES, proofName } from '@nexus/kit/proof-file'
import type { Hex } from 'viem'
import { once } from './book.ts'
import { callSignatures } from './call-signatures.ts'
import type { ChainFacts } from './chain-facts.ts'
import { committee, feed } from './chain-steps.ts'
import type { EvidenceFacts } from './facts.ts'
import { createPackSteps } from './pack-steps.ts'
import type { EvidenceStep } from './step.ts'
import type { PackSource } from './store.ts'
import type { EvidenceChecker } from './types.ts'

type Store = string | PackSource

const PROOF_TIMEOUT_MS = 10_000

const notChecked = (why: string) => verificationError('not-checked', `${why}: check this payout in Node`)

const { root, inputs, index } = createPackSteps({
  readDocument(files, name) {
    try {
      return JSON.parse(new TextDecoder().decode(files.get(name)))
    } catch {
      throw verificationError('bad-pack', `${name} is missing, or is not JSON`)
    }
  },
  async compareStations(facts) {
    if (listSignedDatasets((await facts.feed()).spec).length === 0) return { expected: {}, actual: {} }
    throw notChecked("a browser does not verify the signatures of the stations' devices")
  },
})

const signatures: EvidenceStep = async facts => {
  const comparison = await callSignatures(facts)
  const { operators } = comparison.actual
  if (Array.isArray(operators) && operators.length > 0) return comparison
  throw notChecked("the anchor's transaction shows no signatures, and a browser does not verify receipts")
}

export function openEvidence(stores: readonly Store[]): EvidenceChecker {
  const folder = stores.find(store => typeof store === 'string' && !/^https?:\/\//.test(store))
  if (folder !== undefined)
    throw inputError('no-such-store', `invalid store "${folder}": a browser needs an http(s) URL`, { store: folder })
  return {
    addPack(facts) {
      const found = once(() => findPack(stores, facts.aepId))
      return {
        ...facts,
        pack: async () => ({
          files: (await found()).files,
          verification: { aepId: facts.aepId, ok: true, checks: [], receipts: [] },
        }),
        recomputed: once(async () => recompute(facts, await found())),
      }
    },
    steps: [
      ['feed', feed],
      ['root', root],
      ['inputs', inputs],
      ['index', index],
      ['signatures', signatures],
      ['committee', committee],
    ],
    proofs: tx => publishedProofs(stores, tx),
  }
}

/** Opening a pack computes its root, and refuses any other than `aepId`. A store that fails is skipped. */
async function findPack(stores: readonly Store[], aepId: Hex): Promise<FetchedPack> {
  let why = `no store has the pack ${aepId}`
  for (const store of stores) {
    try {
      const zip = typeof store === 'string' ? null : await store.zip(aepId)
      const pack = typeof store === 'string' ? await fetchPack([store], aepId) : zip && openPack('a store', zip, aepId)
      if (pack) return pack
    } catch (error) {
      why = (error as Error).message
    }
  }
  throw verificationError('no-pack', why, { aepId })
}

async function recompute(facts: ChainFacts, pack: FetchedPack): ReturnType<EvidenceFacts['recomputed']> {
  const [{ spec }, { feedId, from, to }] = [await facts.feed(), await facts.anchor()]
  const refuse = (error: unknown): never => {
    throw verificationError('recompute-refused', `the feed's code stopped: ${(error as Error).message}`)
  }
  const method = await loadMethod(pack, spec).catch(error => {
    if (error?.code === 'code-not-loaded') throw verificationError('not-checked', error.message)
    return refuse(error)
  })
  if (!method) throw notChecked('this version of Nexus does not bundle the model or parser that the feed names')
  const { dataset, model, window } = method
  if (feedIdOf(pack.claims.feed) !== feedId || window.from !== from || window.to !== to)
    throw verificationError('not-run', 'its code was not run: the pack is of another feed or window than the anchor')
  try {
    const result = model.run(dataset, spec.params, window)
    const byId = new Map(dataset.observations.map(observation => [observation.id, observation]))
    return { ...result, usedObservations: result.used.map(id => byId.get(id) ?? null) }
  } catch (error) {
    return refuse(error)
  }
}

async function* publishedProofs(stores: readonly Store[], tx: Hex): AsyncIterable<Uint8Array> {
  for (const store of stores) {
    if (typeof store !== 'string') {
      yield* store.proofs?.(tx) ?? []
      continue
    }
    const url = `${store.replace(/\/+$/, '')}/${proofName(tx)}`
    const bytes = await fetch(url, { signal: AbortSignal.timeout(PROOF_TIMEOUT_MS) })
      .then(response => (response.ok ? readBody(response, MAX_PUBLISHED_PROOF_BYTES) : null))
      .catch(() => null) // the next store may have it
    if (bytes) yield bytes
  }
}
