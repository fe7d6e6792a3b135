/** The settings of an S3 bucket. */
import { z } from 'zod'
import { url } from '../service/config.ts'

/** Strangers append paths to it and read it from a public file, so it has no query, fragment or password. */
export const publicUrlSchema = url.refine(text => /^https?:\/\/[^\s?#@]+$/.test(text), {
  error: 'a URL without a query, a fragment or a password',
})

export const bucketSchema = z.strictObject({
  /** The bucket and the prefix of all keys, such as https://s3.eu-west-1.amazonaws.com/packs/operator-1 */
  url: publicUrlSchema,
  region: z.string().regex(/^[a-z0-9-]+$/, 'a region, such as eu-west-1'),
  /** JSON with AccessKeyId, SecretAccessKey and optionally SessionToken. Read for each request, so keys can rotate. */
  credentialsFile: z.string(),
})
export type BucketConfig = z.infer<typeof bucketSchema>

/** @param at resolves a path of the configuration */
export const resolveBucket = (bucket: BucketConfig, at: (file: string) => string): BucketConfig => ({
  ...bucket,
  credentialsFile: at(bucket.credentialsFile),
})
