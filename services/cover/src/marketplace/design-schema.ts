import { authorBps, hash, name, PACK_NAME, version } from '@nexus/evidence/marketplace/fields'
import { packSourceSchema } from '@nexus/evidence/marketplace/source'
import { packClausesSchema } from '@nexus/evidence/packs/clauses'
import { z } from 'zod'

/** The field `pack` of a design. */
export const designPackSchema = z.strictObject({
  name,
  version,
  componentId: hash,
  authorBps,
  source: packSourceSchema.optional(),
  /** The name under which operators read the template's `address`. */
  dataset: z.string().regex(PACK_NAME, 'the name of a dataset').optional(),
  clauses: packClausesSchema.optional(),
})
