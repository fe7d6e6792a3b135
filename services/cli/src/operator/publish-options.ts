import path from 'node:path'
import { type BucketConfig, type PublishConfig, publishSchema } from '@nexus/evidence/relayer/publish/config'
import { readCredentials } from '@nexus/evidence/relayer/s3/client'
import { inputError } from '@nexus/kit/errors'
import { bucketSchema, publicUrlSchema } from '@nexus/runtime/backup/bucket'
import { parseConfig } from '@nexus/runtime/service/parse-config'
import { type Input, optional } from '../shared/fields.ts'

const DEFAULT_REGION = 'us-east-1'

export const publishOptions = {
  packs: optional('s3-url', 'Keep evidence packs in s3://BUCKET/PREFIX (default: in the folder of the relayer)'),
  publish: optional(
    'folder|s3-url',
    'Where the relayer copies evidence packs for strangers: a folder that a web server serves, or s3://BUCKET/PREFIX. Needs --public-url',
  ),
  publicUrl: optional('url', 'Where strangers read your evidence packs, such as https://packs.example.org'),
  s3Credentials: optional('file', 'JSON file with AccessKeyId and SecretAccessKey; only you may have read access'),
  s3Region: optional('name', `Region of the bucket (default: ${DEFAULT_REGION})`),
  s3Endpoint: optional('url', 'URL of the S3 service (default: Amazon S3 in that region)'),
}

type PublishOptions = Input<typeof publishOptions>

/** @throws NexusError `bad-url` */
export function parsePublicUrl(option: string, text: string): string {
  const parsed = publicUrlSchema.safeParse(text)
  if (parsed.success) return parsed.data
  throw inputError('bad-url', `invalid ${option}: expected an http:// or https:// URL without a query or a password`)
}

/** @param operatorFolder holds the keys, which must not end up on the web */
export function parsePublishing(
  options: PublishOptions,
  operatorFolder: string,
): { publicUrl?: string; publish?: PublishConfig; packsS3?: BucketConfig } {
  const { packs, publish: target, s3Endpoint, s3Region, s3Credentials } = options
  const publicUrl = options.publicUrl === undefined ? undefined : parsePublicUrl('--public-url', options.publicUrl)
  const isBucket = target?.startsWith('s3://') ?? false
  if (!isBucket && packs === undefined && (s3Endpoint ?? s3Region ?? s3Credentials) !== undefined)
    throw inputError('usage', 'the --s3 options need --publish s3://BUCKET/PREFIX or --packs s3://BUCKET/PREFIX')
  const own = packs === undefined ? {} : { packsS3: parseBucket('--packs', packs, options) }
  if (target === undefined) return publicUrl === undefined ? own : { ...own, publicUrl }
  if (publicUrl === undefined) throw inputError('usage', '--publish needs --public-url: where strangers read it')
  const place = isBucket
    ? { s3: parseBucket('--publish', target, options) }
    : { folder: parseFolder(target, operatorFolder) }
  return { ...own, publicUrl, publish: parseConfig({ publicUrl, ...place }, publishSchema, '--publish') }
}

function parseFolder(target: string, operatorFolder: string): string {
  if (target === '' || /^\w+:\/\//.test(target))
    throw inputError('usage', `invalid --publish "${target}": expected a folder or s3://BUCKET/PREFIX`)
  const folder = path.resolve(target)
  const [first = ''] = path.relative(folder, operatorFolder).split(path.sep)
  if (first !== '..' && !path.isAbsolute(path.relative(folder, operatorFolder)))
    throw inputError('publishes-keys', `${folder} would be public, and your keys would be in it: choose another folder`)
  return folder
}

function parseBucket(option: string, target: string, options: PublishOptions): BucketConfig {
  const { s3Endpoint, s3Region = DEFAULT_REGION, s3Credentials } = options
  const place = target.slice('s3://'.length).replace(/\/+$/, '')
  if (!target.startsWith('s3://') || !/^[a-z0-9][a-z0-9.-]{2,62}(\/[\w-][\w.-]*)*$/.test(place))
    throw inputError('usage', `invalid ${option} "${target}": expected s3://BUCKET or s3://BUCKET/PREFIX`)
  if (s3Credentials === undefined) throw inputError('usage', `${option} s3://… needs --s3-credentials FILE`)
  const credentialsFile = path.resolve(s3Credentials)
  readCredentials(credentialsFile)
  const endpoint = parsePublicUrl('--s3-endpoint', s3Endpoint ?? `https://s3.${s3Region}.amazonaws.com`)
  return parseConfig({ url: `${endpoint}/${place}`, region: s3Region, credentialsFile }, bucketSchema, option)
}
