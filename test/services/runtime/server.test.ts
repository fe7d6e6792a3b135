import { connect } from 'node:net'
import { pipeline } from 'node:stream/promises'
import { createServer, listen } from '@nexus/runtime/http/server'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'

describe('a server that is sent more than it takes', () => {
  let server: ReturnType<typeof createServer>
  let url: string
  before(async () => {
    server = createServer(silentLog, createMetrics('test'), {
      mostBodyBytes: 1_000,
      requestTimeoutMs: 20_000,
      mostConnections: 10,
      readiness: () => ({ ready: true }),
    })
    server.post('/', async () => 'taken')
    url = await listen(server, { host: '127.0.0.1', port: 0 })
  })
  after(() => server.close())

  const send = (body: NonNullable<RequestInit['body']>) =>
    fetch(url, { method: 'POST', headers: { 'content-type': 'text/plain' }, body, duplex: 'half' } as RequestInit)

  it('says so to a client that sends everything before it reads', async () => {
    for (let attempt = 0; attempt < 20; attempt++) {
      const answer = await send('a'.repeat(5_000_000))
      expect(answer.status).to.equal(413)
      expect(await answer.json()).to.include({ code: 'bad-request' })
    }
  })

  it('says so where the length is not told beforehand', async () => {
    const parts = Array.from({ length: 500 }, () => new Uint8Array(50_000))
    const answer = await send(ReadableStream.from(parts) as unknown as NonNullable<RequestInit['body']>)
    expect(answer.status).to.equal(413)
  })

  it('stops reading a body that does not end', async () => {
    const { hostname, port } = new URL(url)
    const socket = connect(Number(port), hostname)
    socket.write('POST / HTTP/1.1\r\nhost: here\r\ncontent-type: text/plain\r\ncontent-length: 9000000000\r\n\r\n')
    let sent = 0
    const endless = async function* () {
      for (const chunk = Buffer.alloc(1_000_000); ; sent += chunk.length) yield chunk
    }
    const failure = await pipeline(endless, socket).catch((error: Error) => error)
    expect(failure).to.be.instanceOf(Error)
    expect(sent).to.be.within(60_000_000, 100_000_000)
  })
})
