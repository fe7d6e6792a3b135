import type { Hex } from '@nexus/kit/canonical'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import type { RelayerConfig } from '../config.ts'
import { filesWithRoot, readKeptFiles } from '../store.ts'
import { nameOf } from './bucket-packs.ts'
import { isStoreFailure, openBucket } from './client.ts'
import { checkOwner, ownerOf, reasonOf } from './health.ts'

const REMEDY = 'Check the URL (https://ENDPOINT/BUCKET/PREFIX), the region, the credentials and the rights of the key.'

/** For the doctor: reads and lists the configured buckets. It writes nothing, so only the running relayer shows that uploads work. */
export async function checkBuckets(
  { packs, chain }: Pick<RelayerConfig, 'packs' | 'chain'>,
  operator: Hex,
): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const config of [packs.s3, packs.previousS3]) {
    if (!config) continue
    const bucket = openBucket(config, { timeoutMs: packs.s3TimeoutMs })
    try {
      if (config === packs.s3) await checkOwner(bucket, ownerOf(operator, chain))
      await bucket.list('0x')
      findings.push(good('bucket', `${config.url} can be read and listed`))
    } catch (error) {
      if (!isStoreFailure(error)) throw error
      findings.push(bad('bucket', `${config.url}: ${reasonOf(error)}`, REMEDY))
    }
  }
  return findings
}

/**
 * The files of a kept pack, from the folder or a bucket, beside a running relayer. Undefined if it is missing or damaged.
 * @throws NexusError `pack-store-unavailable`, retryable
 */
export async function readKeptPack(
  { storeDir, packs }: Pick<RelayerConfig, 'storeDir'> & Partial<Pick<RelayerConfig, 'packs'>>,
  aepId: Hex,
): Promise<Map<string, Uint8Array> | undefined> {
  let files = readKeptFiles(storeDir, aepId)
  for (const config of [packs?.s3, packs?.previousS3]) {
    if (files || !config) continue
    const found = await openBucket(config, { timeoutMs: packs?.s3TimeoutMs }).get(nameOf(aepId))
    files = found && filesWithRoot(found.bytes, aepId)
  }
  return files
}
