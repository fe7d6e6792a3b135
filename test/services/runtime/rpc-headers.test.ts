import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { inspect } from 'node:util'
import { connectChain, readChain } from '@nexus/runtime/chain/chain'
import { rpcHeaders } from '@nexus/runtime/rpc/headers'
import { chainSchema, readConfig, transactionsSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { z } from 'zod'

const KEY = 'k3y-0f-the-first-provider'
const schema = z.strictObject({ chain: chainSchema, transactions: transactionsSchema.prefault({}) })

describe('the chain in a configuration file', () => {
  let folder: string
  let servers: Server[]
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-headers-'))
    servers = []
  })
  afterEach(() => {
    delete process.env['NEXUS_RPC_HEADERS']
    delete process.env['NEXUS_RPC_HEADERS_FILE']
    for (const server of servers) server.close().closeAllConnections()
    rmSync(folder, { recursive: true })
  })

  function write(name: string, content: string | Buffer): string {
    writeFileSync(path.join(folder, name), content, { mode: 0o600 })
    return path.join(folder, name)
  }
  const configOf = (json: object) => readConfig(write('service.json', JSON.stringify(json)), schema)
  /** An endpoint of chain 1 that notes the `authorization` of each request. */
  async function provider(status = 200, location = '') {
    const seen = new Set<string | undefined>()
    const server = createServer(({ headers }, response) => {
      seen.add(headers.authorization)
      const body = status === 200 ? '{"id":1,"result":"0x1"}' : `bad key ${headers.authorization?.slice(7)}`
      response.writeHead(status, { location }).end(body)
    }).listen(0, '127.0.0.1')
    servers.push(server)
    await once(server, 'listening')
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`
    return { host, url: `http://${host}`, seen }
  }
  function ask(...providers: { host: string; url: string }[]) {
    write('keys', `${providers[0]?.host} Authorization: Bearer ${KEY}\n`)
    const { chain } = configOf({
      chain: { chainId: 1, rpcUrls: providers.map(({ url }) => url), rpcHeadersFile: 'keys' },
    })
    return readChain(() => connectChain(chain).client.getBlockNumber())
  }

  it('sends an API key to its own host only', async () => {
    const [first, second] = [await provider(503), await provider()]
    expect(await ask(first, second)).to.equal(1n)
    expect([[...first.seen], [...second.seen]]).to.deep.equal([[`Bearer ${KEY}`], [undefined]])
  })

  it('follows no redirect with a key', async () => {
    const other = await provider()
    expect(await ask(await provider(307, other.url)).catch(error => error.code)).to.equal('chain-unavailable')
    expect(other.seen.size).to.equal(0)
  })

  it('keeps a key out of errors, although the endpoint repeats it', async () => {
    const error = await ask(await provider(401)).catch(failure => failure)
    expect(error.message).to.contain('bad key')
    expect(inspect(error, { depth: 10 })).not.to.contain(KEY)
  })

  it('reads keys from variables, and from files of any editor', () => {
    const text = `\ufeff# ours\r\nRPC.example.org:443  X-Api-Key: ${KEY} \r\n\r\nother.example.org x-api-key: other`
    for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
      process.env['NEXUS_RPC_HEADERS_FILE'] = write('keys', bytes)
      expect(rpcHeaders('https://rpc.example.org/v1')).to.deep.equal({ 'x-api-key': KEY })
    }
    process.env['NEXUS_RPC_HEADERS'] = 'rpc.example.org x-api-key: newer'
    expect(rpcHeaders('https://rpc.example.org')).to.deep.equal({ 'x-api-key': 'newer' })
    expect(rpcHeaders('https://rpc.example.org.example.net')).to.deep.equal({})
  })

  it('names a bad line or a missing file without showing the key', () => {
    const withoutKey = (words: string) => new RegExp(`^(?!.*${KEY}).*${words}`)
    for (const line of [KEY, `x-api-key: ${KEY}`, `Authorization: Bearer ${KEY}`, `a.example x-key: “${KEY}”`])
      expect(() => rpcHeaders('https://a.example', write('keys', `\n${line}`))).to.throw(withoutKey('line 2'))
    expect(() => rpcHeaders('https://a.example', path.join(folder, KEY))).to.throw(withoutKey('ENOENT'))
  })

  it("has the highest gas price of the chain's profile, unless it names its own", () => {
    const capOf = (chainId: number, transactions?: object) =>
      configOf({ chain: { chainId, rpcUrls: ['https://a.example'] }, transactions }).transactions.mostGweiPerGas
    expect([capOf(137), capOf(8_453, {}), capOf(137, { mostGweiPerGas: 500 }), capOf(31_337)]).to.deep.equal([
      5_000, 50, 500, 500,
    ])
  })
})
