import { once } from 'node:events'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { type RelayerConfig, readRelayerConfig } from '@nexus/evidence/relayer/config'
import { createOperator } from '@nexus/evidence/relayer/operator/create'
import { examine } from '@nexus/evidence/relayer/operator/doctor/doctor'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import type { Hex } from '@nexus/kit/canonical'
import { openStore } from '@nexus/runtime/database/sqlite'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { checkFreeSpace } from '@nexus/runtime/doctor/machine'
import { createSharedChecks } from '@nexus/runtime/doctor/shared'
import { expect } from 'chai'
import { AbiCoder, id } from 'ethers'
import { weaken } from './support/weaken.ts'

const REGISTRY: Hex = `0x${'11'.repeat(20)}`
const PEER: Hex = `0x${'22'.repeat(20)}`
const encode = (types: string[], values: unknown[]) => AbiCoder.defaultAbiCoder().encode(types, values)
const selector = (signature: string) => id(signature).slice(0, 10)

/** A node as a healthy operator has it; tests break one thing each. */
const healthy = () => ({
  chainId: 31337,
  code: '0x6001',
  committee: 1,
  operators: [] as string[],
  balance: 10n ** 18n,
  maxLogBlocks: 10_000,
  aheadMs: 0,
  /** Undefined: it has no `finalized` block. */
  finalLagSeconds: 1_200 as number | undefined,
  l1Fee: 0n,
  apiKey: undefined as string | undefined,
})

describe('the doctor of a relayer', () => {
  let folder: string
  let own: Hex
  let config: RelayerConfig
  let node = healthy()
  /** Who the peer says it is. */
  let peer: string = PEER
  const servers: Server[] = []

  const serve = (
    answer: (body: string, sent: IncomingHttpHeaders) => object,
    headers: () => Record<string, string> = () => ({}),
  ) =>
    new Promise<string>(resolve => {
      const server = createServer(async (request, response) => {
        const body = await text(request)
        response.writeHead(200, headers()).end(JSON.stringify(answer(body, request.headers)))
      })
      servers.push(
        server.listen(0, '127.0.0.1', () => resolve(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)),
      )
    })

  function answer(method: string, params: { data?: string; fromBlock?: string; toBlock?: string }[]): unknown {
    const [call = {}] = params
    switch (method) {
      case 'eth_chainId':
        return `0x${node.chainId.toString(16)}`
      case 'eth_blockNumber':
        return '0x9999'
      case 'eth_getBlockByNumber': {
        const lag = String(call) === 'finalized' ? node.finalLagSeconds : 0
        return lag === undefined ? null : { number: '0x9999', timestamp: `0x${(1_800_000_000 - lag).toString(16)}` }
      }
      case 'eth_getCode':
        return node.code
      case 'eth_gasPrice':
        return '0x3b9aca00'
      case 'eth_getBalance':
        return `0x${node.balance.toString(16)}`
      case 'eth_getLogs':
        if (Number(call.toBlock) - Number(call.fromBlock) + 1 <= node.maxLogBlocks) return []
        throw new Error('query returned more than the limit')
    }
    if (call.data?.startsWith(selector('getL1FeeUpperBound(uint256)'))) return encode(['uint256'], [node.l1Fee])
    if (call.data?.startsWith(selector('getOperatorFee(uint256)'))) return encode(['uint256'], [0])
    if (node.committee < 0) throw new Error('execution reverted')
    if (call.data?.startsWith(selector('currentConfigVersion()'))) return encode(['uint32'], [node.committee])
    if (call.data === selector('configuration(uint32)') + encode(['uint32'], [node.committee]).slice(2))
      return encode(['address[]', 'uint8', 'uint40', 'uint40'], [node.operators, 3, 0, 2 ** 40 - 1])
    throw new Error('execution reverted')
  }

  before(async () => {
    folder = path.join(mkdtempSync(path.join(tmpdir(), 'nexus-doctor-')), 'operator')
    const rpc = await serve(
      (body, sent) => {
        const { method, params } = JSON.parse(body)
        try {
          if (sent['x-api-key'] !== node.apiKey) throw new Error('unauthorized')
          return { jsonrpc: '2.0', id: 1, result: answer(method, params) }
        } catch (error) {
          return { jsonrpc: '2.0', id: 1, error: { code: -32000, message: (error as Error).message } }
        }
      },
      () => ({ date: new Date(Date.now() + node.aheadMs).toUTCString() }),
    )
    const manifest = { chainId: 31337, registry: REGISTRY, deployedAtBlock: 0 }
    const listen = { host: '127.0.0.1', port: 0 }
    own = (await createOperator({ folder, url: 'http://127.0.0.1:1', listen, rpcUrls: [rpc], manifest })).operator
    config = readRelayerConfig(path.join(folder, 'relayer.json'))
    await weaken(config.operator)
    config.peers = [{ operator: PEER, url: await serve(() => ({ ready: true, operator: peer })) }]
  })
  beforeEach(() => {
    node = { ...healthy(), operators: [own, PEER] }
    peer = PEER
  })
  after(() => {
    for (const server of servers) server.close()
    rmSync(path.dirname(folder), { recursive: true })
  })

  const problems = async (changed: Partial<RelayerConfig> = {}) =>
    (await examine({ ...config, ...changed })).filter(({ state }) => state === 'bad')

  /** This node runs no contracts, so it cannot say whether disputes work. watch.test.ts has a chain. */
  const notGood = (findings: Finding[]) =>
    findings.filter(({ state }) => state !== 'good').map(({ check, state }) => `${check} ${state}`)

  it('finds nothing where all is well', async () => {
    const findings = await examine(config)
    expect(notGood(findings)).to.deep.equal(['disputes unknown'])
    expect(new Set(findings.map(({ check }) => check)).size).to.equal(11)
  })

  for (const [mistake, check, found, breakIt] of [
    ['another chain', 'chain', /serves chain 5/, () => (node.chainId = 5)],
    ['no contract', 'registry', /no contract at/, () => (node.code = '0x')],
    ['another contract', 'registry', /is not an evidence registry/, () => (node.committee = -1)],
    ['no balance', 'balance', /has 0 ether/, () => (node.balance = 0n)],
    ['a slow clock', 'clock', /1(19|20|21) s behind/, () => (node.aheadMs = 120_500)],
    ['a fast clock', 'clock', /1(19|20|21) s ahead/, () => (node.aheadMs = -120_000)],
    ['a committee without the operator', 'committee', /committee 1 does not name/, () => (node.operators = [PEER])],
    ['a member that is no peer', 'peers', /not among your peers/, () => node.operators.push(`0x${'33'.repeat(20)}`)],
    [
      'somebody else at the address of a peer',
      'peers',
      /is the relayer of 0x4444/,
      () => (peer = `0x${'44'.repeat(20)}`),
    ],
    ['a range of events that the endpoint refuses', 'log range', /refuses to give/, () => (node.maxLogBlocks = 600)],
  ] as const)
    it(`finds ${mistake}, and says what to do`, async () => {
      breakIt()
      const [problem, ...others] = await problems()
      expect(others).to.deep.equal([])
      expect(problem).to.include({ check })
      expect(problem?.found).to.match(found)
      expect(problem?.remedy).to.match(/^[A-Z].*\.$/)
      if (check === 'log range') expect(problem?.remedy).to.contain('Set chain.logBlocks to 500,')
    })

  const findingOn = async (chainId: number, name: string, chain: Partial<RelayerConfig['chain']> = {}) => {
    node.chainId = chainId
    const findings = await examine({ ...config, chain: { ...config.chain, ...chain, chainId } })
    return findings.find(({ check }) => check === name)
  }

  it("counts the L1 fee, and names the chain's currency", async () => {
    node.l1Fee = 10n ** 16n - 110_000n * 10n ** 9n // with its gas at 1 gwei, an anchor costs 0.01
    expect((await findingOn(8_453, 'balance'))?.found).to.contain('has 1 ether, enough for about 100 anchors')
    node.balance = 0n
    expect((await findingOn(137, 'balance'))?.remedy)
      .to.include(`Send some POL to ${own}.`)
      .and.include('replace its key')
  })

  it('finds an endpoint whose final block is late or missing', async () => {
    expect((await findingOn(8_453, 'finality'))?.found).to.contain('is 20 minutes behind')
    node.finalLagSeconds = 3 * 3_600
    expect(await findingOn(8_453, 'finality')).to.include({ state: 'warning' })
    node.finalLagSeconds = undefined
    expect(await findingOn(8_453, 'finality', { finalityDepth: 9 })).to.include({ state: 'bad' })
    expect((await findingOn(4_242, 'finality'))?.remedy).to.contain('chain.finalityDepth')
    expect(await findingOn(4_242, 'finality', { finalityDepth: 9 })).to.include({ state: 'good' })
  })

  it("sends an endpoint's API key", async () => {
    node.apiKey = 'a-key-of-some-length'
    const rpcHeadersFile = path.join(folder, 'headers')
    writeFileSync(rpcHeadersFile, `${new URL(config.chain.rpcUrls[0] ?? '').host} x-api-key: ${node.apiKey}\n`, {
      mode: 0o600,
    })
    expect((await findingOn(31_337, 'chain'))?.found).to.contain('unauthorized')
    expect(await findingOn(31_337, 'chain', { rpcHeadersFile })).to.include({ state: 'good' })
  })

  it('asks once for what two services share', async () => {
    const shared = createSharedChecks()
    await examine(config, shared)
    node.chainId = 5
    expect(notGood(await examine(config, shared))).to.deep.equal(['disputes unknown'])
  })

  it('finds a bucket that refuses its key', async () => {
    const credentialsFile = path.join(folder, 's3.json')
    writeFileSync(credentialsFile, JSON.stringify({ AccessKeyId: 'id', SecretAccessKey: 'secret' }), { mode: 0o600 })
    const refusing = createServer((_, response) => response.writeHead(403).end()).listen(0, '127.0.0.1')
    servers.push(refusing)
    await once(refusing, 'listening')
    const url = `http://127.0.0.1:${(refusing.address() as AddressInfo).port}/packs/ours`
    const found = await problems({ packs: { ...config.packs, s3: { url, region: 'us-east-1', credentialsFile } } })
    expect(found.map(({ check }) => check)).to.deep.equal(['bucket'])
  })

  it('finds a peer that does not answer', async () => {
    const [problem] = await problems({ peers: [{ operator: PEER, url: 'http://127.0.0.1:1' }] })
    expect(problem?.found).to.contain(`${PEER} does not answer`)
  })

  it('finds a secret that others can read, and a passphrase that is missing', async () => {
    chmodSync(config.operator.pqKeyFile, 0o644)
    const [readable] = await problems()
    chmodSync(config.operator.pqKeyFile, 0o600)
    expect(readable?.found).to.contain('chmod 600')
    const operator = { ...config.operator, passphraseFile: path.join(folder, 'none') }
    expect((await problems({ operator })).map(({ check }) => check)).to.deep.equal(['files'])
  })

  it('finds a full disk', () => {
    expect(checkFreeSpace([path.dirname(config.databaseFile), config.storeDir], 2 ** 60).state).to.equal('bad')
  })

  it('finds a source that does not answer while packs wait, and a copy that is gone', async () => {
    const store = openStore(config.databaseFile, migrations)
    const state = openState(store)
    const aepRoot: Hex = `0x${'77'.repeat(32)}`
    state.addReceived({ feedId: aepRoot, aepRoot, value: 1n, from: 1, to: 2, sequence: 1, eql: 3, flags: 0 }, 0)
    state.postpone(aepRoot, 0, [{ check: 'source-unavailable', mine: 'status 503', theirs: '' }])
    store.close()
    const gone = {
      kind: 'pinned',
      path: '/none.csv',
      url: 'u',
      licence: 'l',
      retrievedAt: '2026-01-01T00:00:00Z',
    } as const
    const found = (await problems({ sources: { rain: gone } })).map(problem => problem.found)
    expect(found).to.deep.equal([
      '/none.csv, your copy of rain, does not exist',
      '1 packs wait for a source: status 503',
    ])
  })
})
