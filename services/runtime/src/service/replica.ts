import { inputError } from '@nexus/kit/errors'
import { z } from 'zod'

const MAX_REPLICAS = 64

/** One of several keepers, or of several observatories, that divide the work. */
export const replicaSchema = z
  .strictObject({
    index: z.int().min(0).default(0),
    count: z.int().min(1).max(MAX_REPLICAS).default(1),
    /** How long work waits for each replica that is ahead of this one. */
    takeOverMs: z.int().min(1).default(600_000),
  })
  .refine(({ index, count }) => index < count, 'index counts from 0, and must be below count')
export type Replica = z.infer<typeof replicaSchema>

/**
 * Overrides a configuration's replica, so that all replicas can share one file.
 * @param text `INDEX/COUNT`; undefined changes nothing
 * @throws NexusError `bad-replica`
 */
export function withReplica<T extends { replica?: Replica | undefined }>(config: T, text: string | undefined): T {
  if (text === undefined) return config
  const [, index, count] = /^(\d+)\/(\d+)$/.exec(text.trim()) ?? []
  const parsed = replicaSchema.safeParse({ ...config.replica, index: Number(index), count: Number(count) })
  if (parsed.success) return { ...config, replica: parsed.data }
  throw inputError(
    'bad-replica',
    `--replica or NEXUS_REPLICA is "${text}": write INDEX/COUNT, such as 0/2 and 1/2. INDEX counts from 0, and COUNT is at most ${MAX_REPLICAS}`,
    { replica: text },
  )
}
