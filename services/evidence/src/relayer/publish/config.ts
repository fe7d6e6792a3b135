import { bucketSchema, publicUrlSchema, resolveBucket } from '@nexus/runtime/backup/bucket'
import { z } from 'zod'

export type { BucketConfig } from '@nexus/runtime/backup/bucket'

export const publishSchema = z
  .strictObject({
    /** Where strangers read the folder or the bucket. */
    publicUrl: publicUrlSchema,
    folder: z.string().min(1).optional(),
    s3: bucketSchema.optional(),
  })
  .refine(({ folder, s3 }) => (folder === undefined) !== (s3 === undefined), { error: 'either "folder" or "s3"' })
export type PublishConfig = z.infer<typeof publishSchema>

/** @param at resolves a path of the configuration */
export function resolvePublish(
  { publish }: { publish?: PublishConfig | undefined },
  at: (file: string) => string,
): { publish?: PublishConfig } {
  if (publish?.s3) return { publish: { ...publish, s3: resolveBucket(publish.s3, at) } }
  return publish?.folder ? { publish: { ...publish, folder: at(publish.folder) } } : {}
}
