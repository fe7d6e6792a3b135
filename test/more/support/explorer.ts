/** A block explorer with Etherscan's API for source verification (https://docs.etherscan.io/api-reference/endpoint/verifysourcecode). */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type Address, createPublicClient, http } from 'viem'

const solc: { compile(input: string): string; version(): string } = createRequire(import.meta.url)('solc')

export interface Explorer {
  url: string
  /** The names of the contracts whose source compiled to the code on chain, by address in lower case. */
  verified: Map<string, string>
  stop(): void
}

/** It compiles what it is sent, as an explorer does. It does not mask immutables, so it verifies only contracts without them. */
export async function startExplorer(rpcUrl: string): Promise<Explorer> {
  const client = createPublicClient({ transport: http(rpcUrl) })
  const verified = new Map<string, string>()

  async function verify(form: URLSearchParams): Promise<string> {
    const address = `${form.get('contractaddress')}`.toLowerCase() as Address
    const [file = '', name = ''] = `${form.get('contractname')}`.split(':')
    const input = JSON.parse(`${form.get('sourceCode')}`)
    input.settings.outputSelection = { [file]: { [name]: ['evm.deployedBytecode.object'] } }
    const output = JSON.parse(solc.compile(JSON.stringify(input)))
    const compiled = `0x${output.contracts?.[file]?.[name]?.evm.deployedBytecode.object}`
    const isSameCompiler = `v${solc.version()}`.startsWith(`${form.get('compilerversion')}`)
    if (isSameCompiler && compiled === (await client.getCode({ address }))) verified.set(address, name)
    return address // serves as the ID of the request
  }

  async function answer(query: URLSearchParams, form: URLSearchParams) {
    const action = query.get('action') ?? form.get('action')
    if (action === 'getsourcecode') return { status: '1', message: 'OK', result: [{ SourceCode: '' }] }
    if (action === 'verifysourcecode') return { status: '1', message: 'OK', result: await verify(form) }
    return verified.has(`${query.get('guid')}`)
      ? { status: '1', message: 'OK', result: 'Pass - Verified' }
      : { status: '0', message: 'NOTOK', result: 'Fail - Unable to verify' }
  }

  const server = createServer(async (request, response) => {
    const query = new URL(`${request.url}`, 'http://localhost').searchParams
    const body = await answer(query, new URLSearchParams(await text(request)))
    response.setHeader('content-type', 'application/json').end(JSON.stringify(body))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo // a TCP server's address is never a path
  return { url: `http://127.0.0.1:${port}`, verified, stop: () => void server.close() }
}
