import { createHash, createHmac } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import { zipPack } from '@nexus/evidence/aep/zip'
import { openSite } from '@nexus/evidence/relayer/publish/site'
import { expect } from 'chai'
import { parsePublishing } from '../../../../services/cli/src/operator/publish-options.ts'
import { samplePack } from '../aep/fixtures.ts'

const KEY = { AccessKeyId: 'operator', SecretAccessKey: 'secret-of-this-test' }
const { signal } = new AbortController()
const sha256 = (data: string | Uint8Array) => createHash('sha256').update(data).digest('hex')

/** Signature Version 4 of a request without a query, as Amazon's documentation defines it. */
function signatureOf({ method, url, headers }: IncomingMessage, body: Uint8Array, region: string): string {
  const [, signed = ''] = /SignedHeaders=([^,]+)/.exec(`${headers.authorization}`) ?? []
  const lines = signed.split(';').map(name => `${name}:${headers[name]}\n`)
  const request = [method, url, '', lines.join(''), signed, sha256(body)].join('\n')
  const time = `${headers['x-amz-date']}`
  const scope = [time.slice(0, 8), region, 's3', 'aws4_request']
  const text = ['AWS4-HMAC-SHA256', time, scope.join('/'), sha256(request)].join('\n')
  let key = Buffer.from(`AWS4${KEY.SecretAccessKey}`)
  for (const part of [...scope, text]) key = createHmac('sha256', key).update(part).digest()
  return key.toString('hex')
}

describe('a public store in an S3 bucket', () => {
  const pack = samplePack()
  const file = { name: `packs/${pack.aepId}.zip`, contentType: 'application/zip', bytes: zipPack(pack.files) }
  let root: string
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-s3-'))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  /** As `nexus operator init` sets it up. */
  function siteAt(s3Endpoint: string, key = KEY) {
    const s3Credentials = path.join(root, `${key.SecretAccessKey}.json`)
    writeFileSync(s3Credentials, JSON.stringify(key), { mode: 0o600 })
    const publicUrl = `${s3Endpoint}/evidence/operator-1`
    const options = { publish: 's3://evidence/operator-1', publicUrl, s3Endpoint, s3Region: 'eu-west-1', s3Credentials }
    const { publish } = parsePublishing(options, path.join(root, 'operator'))
    if (!publish) throw new Error('it publishes nothing')
    return openSite(publish)
  }
  const refusal = (endpoint: string) =>
    siteAt(endpoint, { ...KEY, SecretAccessKey: 'another' })
      .write(file, signal)
      .catch(error => error.message)

  it('signs each upload with its content, and reports a refusal', async () => {
    const stored: string[] = []
    const server = createServer(async (request, response) => {
      const body = await buffer(request)
      const isSigned = request.headers.authorization?.endsWith(`Signature=${signatureOf(request, body, 'eu-west-1')}`)
      if (isSigned) stored.push(`${request.method} ${request.url} ${sha256(body)}`)
      response.writeHead(isSigned ? 200 : 403).end(isSigned ? '' : '<Error><Code>SignatureDoesNotMatch</Code></Error>')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it listens on a port
    try {
      await siteAt(endpoint).write(file, signal)
      expect(await refusal(endpoint)).to.contain('HTTP 403 SignatureDoesNotMatch')
      expect(stored).to.deep.equal([`PUT /evidence/operator-1/${file.name} ${sha256(file.bytes)}`])
    } finally {
      server.close().closeAllConnections()
    }
  })
})
