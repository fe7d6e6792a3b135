import { address } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { authorBps, hash, name, version } from './fields.ts'
import { packSourceSchema, packTableSchema } from './source.ts'

/** A pack in an operator's configuration. It has all that measuring needs, so the author's server may go away. */
export const addedPackSchema = z.strictObject({
  name,
  version,
  /** The component registry. */
  registry: address,
  componentId: hash,
  contentHash: hash,
  authorBps,
  datasets: z.array(packSourceSchema),
  tables: z.array(packTableSchema).default([]),
})
export type AddedPack = z.infer<typeof addedPackSchema>
