import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { BucketConfig } from '@nexus/evidence/relayer/publish/config'
import { freePorts } from '@nexus/runtime/http/ports'
import { AwsClient } from 'aws4fetch'
import { pathWithTools } from '../../scripts/tools.ts'
import { eventually } from './process.ts'

const KEY = { AccessKeyId: 'operator', SecretAccessKey: 'secret-of-this-test' }
const PORTS = ['master', 'volume', 'filer', 's3'].flatMap(part => [`${part}.port`, `${part}.port.grpc`])
const BUCKET = 'evidence'

export type Seaweed = Awaited<ReturnType<typeof startSeaweed>>

/**
 * SeaweedFS on the loopback address, with its data in `folder` and one bucket.
 * @param options.isPublic whether anybody may read
 */
export async function startSeaweed(folder: string, { isPublic = false } = {}) {
  const env = { ...process.env, PATH: pathWithTools }
  if (spawnSync('weed', ['version'], { env }).error)
    throw new Error('`weed` is not on the PATH: run scripts/install-tools.sh --deep')
  mkdirSync(folder, { recursive: true })
  const credentials = [{ accessKey: KEY.AccessKeyId, secretKey: KEY.SecretAccessKey }]
  const identities = [
    { name: 'operator', credentials, actions: ['Admin', 'Read', 'Write', 'List'] },
    ...(isPublic ? [{ name: 'anonymous', actions: ['Read'] }] : []),
  ]
  writeFileSync(path.join(folder, 'identities.json'), JSON.stringify({ identities }))
  const credentialsFile = path.join(folder, 's3.json')
  writeFileSync(credentialsFile, JSON.stringify(KEY), { mode: 0o600 })
  const ports = await freePorts(PORTS.length)
  const endpoint = `http://127.0.0.1:${ports[PORTS.indexOf('s3.port')]}`
  const options = [
    ...PORTS.map((name, n) => `-${name}=${ports[n]}`),
    '-ip=127.0.0.1',
    '-ip.bind=127.0.0.1',
    '-dir=.',
    '-master.telemetry=false',
    '-master.electionTimeout=1s',
    '-master.volumeSizeLimitMB=1000',
    '-volume.max=32',
    '-filer.localSocket=filer.sock',
    '-s3',
    '-s3.config=identities.json',
    '-s3.localSocket=s3.sock',
    '-s3.port.iceberg=0',
  ]
  const admin = new AwsClient({
    accessKeyId: KEY.AccessKeyId,
    secretAccessKey: KEY.SecretAccessKey,
    service: 's3',
    retries: 0,
  })
  /** A signed request for a key of the bucket, past the code under test. */
  const request = (key: string, init: RequestInit = {}) => admin.fetch(`${endpoint}/${BUCKET}${key && `/${key}`}`, init)
  const succeeds = (key: string, init: RequestInit) =>
    request(key, init).then(
      async response => (await response.arrayBuffer()) && response.ok,
      () => false,
    )
  let child: ChildProcess | undefined
  const isRunning = () => child?.exitCode === null && child.signalCode === null

  /** Kills it. The data stay. */
  async function stop(): Promise<void> {
    if (child && isRunning() && child.kill('SIGKILL')) await once(child, 'exit')
  }

  /** Starts it again, with the same ports and data. Resolves when it takes an upload. */
  async function start(): Promise<void> {
    if (isRunning()) return
    const logFile = path.join(folder, 'weed.log')
    const output = openSync(logFile, 'a')
    child = spawn('weed', ['server', ...options], { cwd: folder, env, stdio: ['ignore', output, output] })
    closeSync(output)
    const isUp = await eventually('SeaweedFS', async () => {
      if (!isRunning()) return false
      const hasBucket = (await succeeds('', { method: 'HEAD' })) || (await succeeds('', { method: 'PUT' }))
      return (hasBucket && (await succeeds('started', { method: 'PUT', body: 'x'.repeat(2_000) }))) || undefined
    })
    if (!isUp) throw new Error(`SeaweedFS has ended: see ${logFile}`)
  }

  await start()
  return {
    endpoint,
    pid: () => child?.pid,
    /** The settings for a prefix. @param through a proxy in front of the store */
    bucket: (prefix: string, through = endpoint): BucketConfig => ({
      url: `${through}/${BUCKET}/${prefix}`,
      region: 'us-east-1',
      credentialsFile,
    }),
    request,
    start,
    stop,
  }
}
