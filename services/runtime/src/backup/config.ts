import { z } from 'zod'
import { bucketSchema, resolveBucket } from './bucket.ts'

/** A node sends its own backups to one bucket, and its trustee's exports to another. Each has a section with this name. */
export const backupKinds = ['backup', 'trustee'] as const
export type BackupKind = (typeof backupKinds)[number]

/** The section `backup` or `trustee` of a node or a network file. */
export const backupSchema = z.strictObject({
  s3: bucketSchema,
  keyFile: z.string().min(1).describe('64 hex digits that encrypt the backups. Keep a copy on another machine'),
  everyHours: z.int().min(1).max(168).default(1),
  keepDays: z.int().min(1).max(366).default(14),
})
export type BackupConfig = z.infer<typeof backupSchema>

export const resolveBackup = (config: BackupConfig, at: (file: string) => string): BackupConfig => ({
  ...config,
  s3: resolveBucket(config.s3, at),
  keyFile: at(config.keyFile),
})
