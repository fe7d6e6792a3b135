import { createServer, type Server } from 'node:http'
import { json } from 'node:stream/consumers'
import { expect } from 'chai'
import { endpoints } from '../../dapp/src/chain/endpoints.ts'

interface Asked {
  id: number
  method: string
}
/** The result of a request; undefined: no answer ever. */
type Answers = (method: string) => unknown

describe('the endpoints of a page', () => {
  const servers: Server[] = []
  afterEach(() => {
    for (const server of servers.splice(0)) {
      server.closeAllConnections()
      server.close()
    }
  })

  /** @param takesMany whether it reads several requests at once */
  async function serve(answers: Answers, takesMany = true) {
    const bodies: (Asked | Asked[])[] = []
    const server = createServer(async (request, response) => {
      const body = (await json(request)) as Asked | Asked[]
      bodies.push(body)
      const all = [body].flat().map(({ id, method }) => ({ jsonrpc: '2.0', id, result: answers(method) }))
      if (all.some(({ result }) => result === undefined)) return
      const error = { code: -32600, message: 'batches are not supported' }
      const many = takesMany ? all : { jsonrpc: '2.0', id: null, error }
      response.end(JSON.stringify(Array.isArray(body) ? many : all[0]))
    })
    servers.push(server)
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    return { url: `http://127.0.0.1:${(server.address() as { port: number }).port}`, bodies }
  }
  const open = (...all: { url: string }[]) => {
    const { request } = endpoints(all.map(({ url }) => url))({})
    return (method: string) => request({ method } as never) as Promise<unknown>
  }

  it('are asked for everything of one moment in one request', async () => {
    const one = await serve(method => `of ${method}`)
    const ask = open(one)
    const wanted = ['eth_chainId', 'eth_blockNumber', 'eth_call']
    expect(await Promise.all(wanted.map(ask))).to.deep.equal(wanted.map(method => `of ${method}`))
    expect(one.bodies).to.have.length(1)
  })

  it('get one request at a time if they cannot read several', async () => {
    const one = await serve(method => `of ${method}`, false)
    const ask = open(one)
    expect(await Promise.all([ask('eth_chainId'), ask('eth_call')])).to.deep.equal(['of eth_chainId', 'of eth_call'])
    one.bodies.length = 0
    await ask('eth_call')
    expect(one.bodies.map(body => Array.isArray(body))).to.deep.equal([false])
  })

  it('take over from one that hangs, and are asked first from then on', async () => {
    const [hangs, works] = await Promise.all([serve(() => undefined), serve(() => '0x1')])
    const ask = open(hangs, works)
    expect(await ask('eth_chainId')).to.equal('0x1')
    expect(await ask('eth_chainId')).to.equal('0x1')
    expect(hangs.bodies).to.have.length(1)
  })

  describe('that time out', () => {
    const realFetch = globalThis.fetch
    afterEach(() => {
      globalThis.fetch = realFetch
    })
    /** The line loses the first requests. It answers the others without a socket, so a busy machine cannot lose them too. */
    async function askAfterLosses(lost: number, method: string) {
      let sent = 0
      globalThis.fetch = async (_, init) => {
        if (++sent <= lost)
          await new Promise((_, reject) => init?.signal?.addEventListener('abort', () => reject(init.signal?.reason)))
        return Response.json([{ jsonrpc: '2.0', id: JSON.parse(`${init?.body}`)[0].id, result: '0x1' }])
      }
      const { request } = endpoints(['http://127.0.0.1:1'], undefined, 20)({})
      return { answer: await request({ method }).catch(error => error.name), sent }
    }

    it('are asked again', async () => {
      expect(await askAfterLosses(2, 'eth_call')).to.deep.equal({ answer: '0x1', sent: 3 })
    })
    it('fail after four attempts', async () => {
      expect(await askAfterLosses(9, 'eth_call')).to.deep.equal({ answer: 'TimeoutError', sent: 4 })
    })
    it('get a transaction only once', async () => {
      expect(await askAfterLosses(1, 'eth_sendRawTransaction')).to.deep.equal({ answer: 'TimeoutError', sent: 1 })
    })
  })

  describe('whose connection breaks', () => {
    const reset = () => void servers[0]?.closeAllConnections()

    it('are asked again', async () => {
      let resets = 3
      const ask = open(await serve(() => (resets-- > 0 ? reset() : '0x1')))
      expect(await ask('eth_call')).to.equal('0x1')
    })

    it('still get the requests of one moment together', async () => {
      let asked = 0
      const one = await serve(() => (++asked === 2 ? reset() : '0x1'))
      const ask = open(one)
      for (const method of ['eth_chainId', 'eth_call']) await ask(method)
      one.bodies.length = 0
      await Promise.all(['eth_chainId', 'eth_call'].map(ask))
      expect(one.bodies).to.have.length(1)
    })

    it('fail if it stays broken', async () => {
      const ask = open(await serve(reset))
      expect(await ask('eth_call').catch(error => error.name)).to.equal('HttpRequestError')
    })
  })

  it('are asked first if they have newer blocks', async () => {
    const [old, current] = await Promise.all([serve(() => '0x10'), serve(() => '0x100')])
    const ask = open(old, current)
    expect(await ask('eth_call')).to.equal('0x100')
    expect(old.bodies.flat().map(({ method }) => method)).to.deep.equal(['eth_blockNumber'])
  })

  it('do not wait for a spare one that hangs', async () => {
    const [works, hangs] = await Promise.all([serve(() => '0x1'), serve(() => undefined)])
    const { request } = endpoints([works.url, hangs.url], undefined, 2 ** 30)({})
    expect(await request({ method: 'eth_call' })).to.equal('0x1')
  })

  it('are asked for what another one does not have yet', async () => {
    const [behind, current] = await Promise.all([serve(() => null), serve(() => ({ status: '0x1' }))])
    expect(await open(behind, current)('eth_getTransactionReceipt')).to.deep.equal({ status: '0x1' })
    expect(await open(behind, behind)('eth_getTransactionReceipt')).to.equal(null)
  })
})
