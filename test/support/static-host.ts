import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'

/** Browsers refuse these files without their type. */
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
}

/** A web server on loopback that serves the files of a folder, and nothing else. */
export async function staticHost(folder: string) {
  const requested: string[] = []
  const faults = { isDown: false }
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://127.0.0.1')
    requested.push(pathname)
    response.setHeader('access-control-allow-origin', '*')
    if (faults.isDown) return void response.writeHead(503).end()
    const file = path.join(folder, pathname.replace(/\/$/, '/index.html'))
    const type = TYPES[path.extname(file)]
    if (type) response.setHeader('content-type', type)
    readFile(file).then(
      bytes => response.end(bytes),
      () => response.writeHead(404).end(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    requested,
    faults,
    async close() {
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  }
}
export type StaticHost = Awaited<ReturnType<typeof staticHost>>
