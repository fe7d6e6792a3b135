import { codeHashOf } from '@nexus/evidence/aep/code'
import type { ModelDocument } from '@nexus/evidence/aep/documents'
import type { Pack } from '@nexus/evidence/aep/open-pack'
import { canonicalJson } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult } from '@nexus/kit/observation'
import type { Hex } from 'viem'
import { type LeftOut, leftOutIn } from './left-out.ts'
import { loadMethod } from './method.ts'

/** SHA-256 of each file that these modules are made of, by its place. */
const hashes = import.meta.glob<Hex>('../../../oracles/**/*.ts', {
  query: '?sha256',
  import: 'default',
  eager: true,
})
const placeOf = (path: string) => `../../../oracles/${path}`

export interface Computed {
  /** Whether the result is the one that was signed, to the last digit. */
  isSame: boolean
  /** In units of the feed's last decimal; null where the data give no result. */
  scaled: bigint | null
  /** Of the measurement that decided it, if one did. */
  time: string | null
  series: IndexResult['series']
  /** Notes of the method, such as the conditions of a plan. */
  notes: readonly string[]
  leftOut: readonly LeftOut[]
}

/**
 * Runs the method again on the data of a pack. The code comes with these pages, not with the pack, as a page may not run code from
 * elsewhere. It counts only if it is what the feed names on the chain, byte for byte.
 * @returns null when these pages have other code than the feed names
 */
export async function computeAgain(pack: Pack, feed: FeedSpec): Promise<Computed | null> {
  const { model, source } = pack.read<ModelDocument>('model.json')
  const hashOfOurs = (files: ModelDocument['model']['files']) =>
    codeHashOf(files.map(({ path }) => ({ path, sha256: hashes[placeOf(path)] ?? '0x' })))
  const isOurs = hashOfOurs(model.files) === feed.modelCodeHash && hashOfOurs(source.files) === feed.source.codeHash
  const method = isOurs ? await loadMethod(pack, feed) : null
  if (!method) return null
  const { dataset, window } = method
  const { index, series, quality } = method.model.run(dataset, feed.params, window)
  return {
    isSame: canonicalJson(index) === canonicalJson(pack.claims.index),
    scaled: index.scaled === null ? null : BigInt(index.scaled),
    ...{ time: index.time, series, notes: quality.flags, leftOut: leftOutIn(dataset) },
  }
}
