import path from 'node:path'
import type { OfferDefinition, PartDefinition, PoolDefinition } from '@nexus/cover/onchain/pools/pool-file'
import { readJson } from '../shared/files.ts'

/** Reads a pool file, and the files that its offers and their parts name. The SDK checks the content. */
export async function readPoolFile(file: string): Promise<PoolDefinition> {
  const pool = (await readJson(file)) as PoolDefinition
  if (!Array.isArray(pool?.offers)) return pool

  async function inline<T>(entry: T, field: keyof T): Promise<T> {
    const name = entry?.[field]
    if (typeof name !== 'string' || name === '') return entry
    return { ...entry, [field]: await readJson(path.resolve(path.dirname(file), name)) }
  }

  const offers = pool.offers.map(async (written: OfferDefinition) => {
    const offer = await inline(await inline(written, 'terms'), 'document')
    if (!Array.isArray(offer?.parts)) return offer
    return { ...offer, parts: await Promise.all(offer.parts.map((part: PartDefinition) => inline(part, 'terms'))) }
  })
  return { ...pool, offers: await Promise.all(offers) }
}
