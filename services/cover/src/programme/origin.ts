import { z } from 'zod'

/** What a pool file was written from, so that it can be renewed. It is no term of the pool. */
export const originSchema = z.strictObject({
  /** Relative to the pool file. */
  designs: z.array(z.string().min(1)).min(1).max(100),
  year: z.int(),
  waitingDays: z.int().exactOptional(),
  minEql: z.int().exactOptional(),
  edition: z.string().exactOptional(),
  withoutFallback: z.boolean().exactOptional(),
})
export type PoolOrigin = z.infer<typeof originSchema>
