import { z } from 'zod'

/** What a pool file was written from, so that it can be renewed. It is no term of the pool. */
export const originSchema = z.strictObject({
  /** Relative to the pool file. */
  designs: z.array(z.string().min(1)).min(1).max(100),
  /** If the programme has several pool files: all of them, relative to this one. They are renewed together. */
  pools: z.array(z.string().min(1)).exactOptional(),
  year: z.int(),
  waitingDays: z.int().exactOptional(),
  minEql: z.int().exactOptional(),
  edition: z.string().exactOptional(),
  withoutFallback: z.boolean().exactOptional(),
})
export type PoolOrigin = z.infer<typeof originSchema>
