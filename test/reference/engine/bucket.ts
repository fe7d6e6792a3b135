/** An S3 bucket, which outlives the node's disk. Everybody can read below `public/`. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { startS3Sandbox } from '../../services/evidence/relayer/support/s3.ts'

export async function openBucket(folder: string) {
  const s3 = await startS3Sandbox(folder)
  const web = createServer(({ url }, response) => {
    const bytes = s3.objects.get(`public${url}`)
    response.writeHead(bytes ? 200 : 404, { 'access-control-allow-origin': '*' }).end(bytes)
  })
  await once(web.listen(0, '127.0.0.1'), 'listening')
  const { port } = web.address() as AddressInfo // it listens on a port
  return {
    objects: s3.objects,
    at: s3.bucket,
    describeStore: (name: string) => ({
      publicUrl: `http://127.0.0.1:${port}/${name}`,
      s3: s3.bucket(`public/${name}`),
    }),
    close(): void {
      s3.close()
      web.close().closeAllConnections()
    },
  }
}
