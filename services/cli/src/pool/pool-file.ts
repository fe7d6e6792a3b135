import path from 'node:path'
import type { PoolDefinition } from '@nexus/cover/onchain/pools/pool-file'
import { readJson } from '../shared/files.ts'

/** Reads a pool file, and the terms files that its offers name. The SDK checks the content. */
export async function readPoolFile(file: string): Promise<PoolDefinition> {
  const pool = (await readJson(file)) as PoolDefinition
  if (!Array.isArray(pool?.offers)) return pool
  const offers = pool.offers.map(async offer =>
    typeof offer?.terms === 'string' && offer.terms !== ''
      ? { ...offer, terms: await readJson(path.resolve(path.dirname(file), offer.terms)) }
      : offer,
  )
  return { ...pool, offers: await Promise.all(offers) }
}
