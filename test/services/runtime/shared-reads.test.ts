import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { freePorts } from '@nexus/runtime/http/ports'
import { launch } from '@nexus/runtime/process/keep-running'
import { expect } from 'chai'
import { createReadCache } from '../../../services/runtime/src/node/read-cache.ts'
import { eventually } from '../../support/process.ts'
import type { Order } from './support/reading-service.ts'

type Call = Order['calls'][number]
const HEAD: Call = ['eth_getBlockByNumber', ['latest', false]]
const LOGS: Call = ['eth_getLogs', [{ fromBlock: '0x1', toBlock: '0x2' }]]
const POLL: Call[] = [HEAD, LOGS, ['eth_call', [{}, '0x2']], ['eth_getBlockByNumber', ['finalized', false]]]

describe('the services of a node', () => {
  let [url, tickMs, asked, block] = ['', 0, 0, 0]
  let ports: number[]
  let children: ChildProcess[]
  let onNext: (() => void) | undefined
  const messages: unknown[] = []
  /** No two answers are equal, as if each request had made a block. */
  const endpoint = createServer(async (request, response) => {
    await text(request)
    asked++
    const fail = onNext
    onNext = undefined
    fail?.()
    response.end(fail ? '' : JSON.stringify({ number: `0x${(++block).toString(16)}`, hash: `0x${block}` }))
  })
  async function read(service: number, calls: Call[], more: Partial<Order> = {}) {
    const body = JSON.stringify({ url, calls, tickMs, ...more })
    return (await (await fetch(`http://127.0.0.1:${ports[service]}`, { method: 'POST', body })).json()) as unknown[]
  }
  const readInBoth = (calls: Call[], more?: Partial<Order>) => Promise.all([read(0, calls, more), read(1, calls, more)])

  before(async () => {
    ports = await freePorts(3)
    await once(endpoint.listen(ports[2], '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${ports[2]}/secret-key`
    const [readCache, entry] = [createReadCache(), path.join(import.meta.dirname, 'support/reading-service.ts')]
    const env = { ...process.env, NEXUS_NODE_FOLDER: '.' }
    children = [0, 1].map(n => launch({ args: [entry, `${ports[n]}`], env, readCache }))
    for (const child of children) child.on('message', message => messages.push(message))
    await eventually('both services', () => readInBoth([]).catch(() => undefined))
  })
  beforeEach(() => {
    tickMs += 60_000
    asked = 0
  })
  after(() => {
    for (const child of children) child.kill('SIGKILL')
    endpoint.close()
  })

  it('poll at the same tick, make each request once, and tell the node no key', async () => {
    const [first, second] = await readInBoth(POLL, { loop: 'rested' })
    expect([asked, first]).to.deep.equal([POLL.length, second])
    expect(JSON.stringify(messages)).to.include('"put"').and.not.include('secret-key')
  })

  it('read alone when woken or late, at another endpoint, and at the next tick', async () => {
    const changes = [{ loop: 'woken' }, { lateMs: 10_000 }, { url: `${url}-2` }, { tickMs: tickMs + 10_000 }] as const
    for (const [n, change] of changes.entries()) {
      const fresh = { url: `${url}/${n}` }
      await read(0, POLL, fresh)
      asked = 0
      await read(1, POLL, { ...fresh, ...change })
      expect(asked, JSON.stringify(change)).to.equal(POLL.length)
    }
  })

  it('share no nonce, receipt, balance or latest state, and no request that they repeat', async () => {
    const own: Call[] = [
      ['eth_getTransactionCount', ['0xa', '0x2']],
      ['eth_getTransactionReceipt', ['0xb']],
      ['eth_getBalance', ['0xa', '0x2']],
      ['eth_call', [{}, 'latest']],
      ['eth_getLogs', [{ fromBlock: '0x1', toBlock: 'latest' }]],
      LOGS,
    ]
    await readInBoth([HEAD, LOGS, ...own])
    expect(asked).to.equal(2 + 2 * own.length)
  })

  it('take no head below one that they have seen, and nothing that was read under another head', async () => {
    const first = await read(0, POLL)
    await read(1, [HEAD], { loop: 'woken' })
    for (const answer of await read(1, POLL)) expect(first).not.to.deep.include(answer)
  })

  it('pass no failure on', async () => {
    onNext = () => {}
    expect((await readInBoth([HEAD])).flat().filter(one => one === 'failed')).to.have.length(1)
  })

  it('go on when one dies in the middle of a request, and still end when they are told to', async () => {
    const [dying, other] = children as [ChildProcess, ChildProcess]
    onNext = () => dying.kill('SIGKILL')
    await read(0, POLL).catch(() => {})
    expect(await read(1, POLL))
      .to.have.length(POLL.length)
      .and.not.include('failed')
    expect(asked).to.equal(1 + POLL.length)
    other.kill('SIGTERM')
    expect(await once(other, 'exit')).to.deep.equal([0, null])
  })
})
