import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fetchFromAll } from '@nexus/evidence/stations/records/obtain'
import type { RegisteredStation } from '@nexus/evidence/stations/records/register'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'

const DAY = 86_400
const window = { from: 100 * DAY, to: 130 * DAY }
const ID = `0x${'11'.repeat(32)}` as const

describe('a receiver that does not answer', () => {
  const transport = httpTransport()
  // Under /empty it has no readings, under /proxy a proxy answers for it, and under /cut the connection breaks.
  const server = createServer((request, response) => {
    if (request.url?.startsWith('/cut')) return void request.socket.destroy()
    response.writeHead(request.url?.startsWith('/empty') ? 204 : 502).end()
  })
  before(() => once(server.listen(0, '127.0.0.1'), 'listening'))
  after(() => {
    transport.close()
    server.close()
  })

  function outcome(isMeter: boolean, daysAfter: number, ...paths: string[]): Promise<string> {
    const receivers = paths.map(path => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${path}`)
    const deps = { transport, receivers, asOf: window.to + daysAfter * DAY, isMeter, warn: () => {} }
    return fetchFromAll(deps, { site: ID } as RegisteredStation, ID, window).then(
      () => 'silent',
      error => error.code,
    )
  }

  it('never counts as the silence of a meter', async () => {
    for (const path of ['cut', 'proxy']) expect(await outcome(true, 120, path), path).to.equal('receiver-unreachable')
    expect(await outcome(true, 15, 'empty')).to.equal('silent')
  })

  it('is awaited for 45 days if another answers without the readings', async () => {
    expect(await outcome(true, 44, 'empty', 'cut')).to.equal('receiver-unreachable')
    expect(await outcome(true, 45, 'empty', 'cut')).to.equal('silent')
  })

  it('holds up the index of a gauge for three days only', async () => {
    expect(await outcome(false, 2, 'cut')).to.equal('receiver-unreachable')
    expect(await outcome(false, 3, 'cut')).to.equal('silent')
  })
})
