import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { expect } from 'chai'

describe('HTTPS_PROXY', () => {
  it('gets the requests to other hosts, and none to this machine', async () => {
    const tunnels: unknown[] = []
    const proxy = createServer().on('connect', ({ url }, socket) => {
      tunnels.push(url)
      socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
    })
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`
    const script = `
      import { applyProxy } from '${import.meta.resolve('@nexus/runtime/http/proxy')}'
      applyProxy(process.env)
      for (const host of ['${address}', 'rpc.invalid']) await fetch('https://' + host).catch(() => {})`
    try {
      await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
        env: { HTTPS_PROXY: address },
      })
    } finally {
      proxy.close()
    }
    expect(tunnels).to.deep.equal(['rpc.invalid:443'])
  })
})
