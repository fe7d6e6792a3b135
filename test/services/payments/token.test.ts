import type { Ask } from '@nexus/payments/formats/counterpart'
import { expect } from 'chai'
import { encodeAbiParameters, type Hex, numberToHex, toFunctionSelector } from 'viem'
import { tokenPayments, tokenSchema } from '../../../services/payments/providers/token/counterpart.ts'

const ADDRESS = `0x${'a5'.repeat(20)}`
const HEAD = 10_000
const FILE = new TextEncoder().encode(`PaymentID,Account,Amount\r\nN1,${ADDRESS},5.00\r\n`)
const text = (value: string) => encodeAbiParameters([{ type: 'string' }], [value])

/** A chain with a token and no events. It notes up to which block they were asked for. */
function openToken(chainId: number, settings: object = {}) {
  const node = { finalized: null as number | null, versionError: undefined as object | undefined, readTo: -1 }
  function call(data: Hex) {
    if (data === toFunctionSelector('decimals()')) return { result: numberToHex(6, { size: 32 }) }
    const isRefused = data === toFunctionSelector('version()') && node.versionError
    return isRefused ? { error: node.versionError } : { result: text('2') }
  }
  function reply(method: string, first: { data: Hex; toBlock: Hex }) {
    if (method === 'eth_chainId') return { result: numberToHex(chainId) }
    if (method === 'eth_blockNumber') return { result: numberToHex(HEAD) }
    if (method === 'eth_call') return call(first.data)
    if (method === 'eth_getLogs') {
      node.readTo = Math.max(node.readTo, Number(first.toBlock))
      return { result: [] }
    }
    if (node.finalized === null) return { error: { code: -39_001, message: 'unknown block' } }
    return { result: { number: numberToHex(node.finalized), transactions: [] } }
  }
  const ask: Ask = async (_method, _route, more) => {
    const { method, params = [] } = JSON.parse(new TextDecoder().decode(more?.body))
    return { status: 200, bytes: new TextEncoder().encode(JSON.stringify(reply(method, params[0]))) }
  }
  const provider = tokenPayments(ask, tokenSchema.parse({ chainId, asset: ADDRESS, payer: ADDRESS, ...settings }))
  /** @returns the error's message, if there is one */
  function look(): Promise<string | undefined> {
    const answers = provider.answers(new Set(), () => [FILE])[Symbol.asyncIterator]()
    return answers.next().then(
      () => undefined,
      (error: Error) => error.message,
    )
  }
  return { node, look }
}

describe('payments in tokens on another chain', () => {
  it('count only in blocks that the chain calls final', async () => {
    const { node, look } = openToken(8_453)
    expect(await look()).to.include('does not say which blocks are final')
    node.finalized = 4_000
    expect([await look(), node.readTo]).to.deep.equal([undefined, 4_000])
  })

  it('need a depth on a chain without that tag, unless its blocks are final at once', async () => {
    expect(await openToken(777_777).look()).to.include('set token.finalityDepth')
    const [deep, sonic] = [openToken(777_777, { finalityDepth: 500 }), openToken(146)]
    await Promise.all([deep.look(), sonic.look()])
    expect([deep.node.readTo, sonic.node.readTo]).to.deep.equal([9_501, 9_937])
  })

  it("guess the token's version only if the token has none", async () => {
    const { node, look } = openToken(146)
    node.versionError = { code: -32_005, message: 'over capacity' }
    expect(await look()).to.include('over capacity')
    node.versionError = { code: 3, message: 'execution reverted', data: '0x' }
    expect(await look()).to.equal(undefined)
  })
})
