import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { createPeers } from '@nexus/evidence/relayer/peers'
import type { Hex } from '@nexus/kit/canonical'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { startChecks } from '@nexus/runtime/doctor/check'
import { freePorts } from '@nexus/runtime/http/ports'
import { httpTransport, jsonOf, type Outgoing } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { preferLocalPeers, watchLocalStart } from '../../../../services/evidence/src/relayer/local-peers.ts'
import { checkPeers } from '../../../../services/evidence/src/relayer/operator/doctor/peers.ts'
import { quorumCheck } from '../../../../services/evidence/src/relayer/quorum-check.ts'
import { mergeAlarms } from '../../../../services/runtime/src/node/merge-alarms.ts'
import { manualClock } from '../../runtime/support.ts'

const account = (n: number): Hex => `0x${`${n}`.repeat(40)}`
const REGISTRY = account(9)

describe('the operators of one node', () => {
  let folder: string
  let ports: Record<'local' | 'published' | 'partner' | 'successor', number>
  let servers: Server[]
  const http = httpTransport()
  const at = (place: keyof typeof ports) => `http://127.0.0.1:${ports[place]}`
  const readOwn = () => readRelayerConfig(path.join(folder, 'own/relayer.json'))
  function write(name: string, json: object): void {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), JSON.stringify(json))
  }
  async function serve(place: keyof typeof ports, operator = account(2)): Promise<void> {
    const server = createServer((_, response) => response.end(JSON.stringify({ operator, place })))
    servers.push(server)
    await once(server.listen(ports[place], '127.0.0.1'), 'listening')
  }
  function addRelayer(name: string, address: Hex, port: number, registry = REGISTRY): string[] {
    write(`${name}/key.json`, { address })
    write(`${name}/relayer.json`, {
      operator: { keystoreFile: 'key.json', passphraseFile: 'unused', pqKeyFile: 'unused' },
      chain: { chainId: 31_337, rpcUrls: [at('partner')], registry },
      listen: { host: '0.0.0.0', port },
      peers: [{ operator: account(2), url: at('published') }],
      sources: {},
      storeDir: 'store',
      databaseFile: 'relayer.db',
    })
    return ['relayer', '--config', `${name}/relayer.json`]
  }

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-reach-'))
    const [local = 0, published = 0, partner = 0, successor = 0] = await freePorts(4)
    ports = { local, published, partner, successor }
    servers = []
    const roles = {
      broken: ['relayer', '--config', 'missing.json'],
      own: addRelayer('own', account(1), 0),
      other: addRelayer('other', account(2), local),
      successor: addRelayer('successor', account(2), successor, account(8)),
    }
    write('node.json', { roles })
  })
  afterEach(() => {
    delete process.env['NEXUS_NODE_FOLDER']
    http.close()
    for (const server of servers) server.close()
    rmSync(folder, { recursive: true })
  })

  it('meet on their machine, within their generation, and otherwise at the published URL', async () => {
    const transport = preferLocalPeers(http, readOwn(), readOwn().peers)
    const ask = async () =>
      jsonOf(
        await transport.request({ method: 'GET', url: `${at('published')}/packs`, timeoutMs: 60_000, mostBytes: 999 }),
      )
    await Promise.all([serve('published'), serve('successor')])
    expect(await ask()).to.include({ place: 'published' })
    await serve('local')
    expect(await ask()).to.include({ place: 'local' })
  })

  it('hear of a closed public port from the doctor only once they have a partner', async () => {
    const config = readOwn()
    const examine = async () => (await checkPeers(config, account(1), [])).map(({ state }) => state)
    expect(await examine()).to.deep.equal(['bad'])
    await Promise.all([serve('local'), serve('partner', account(3))])
    expect(await examine()).to.deep.equal(['good'])
    config.peers.push({ operator: account(3), url: at('partner') })
    expect(await examine()).to.deep.equal(['warning'])
  })

  it('are awaited by an observatory that starts with them, for a minute at most', async () => {
    process.env['NEXUS_NODE_FOLDER'] = folder
    const { clock, pass } = manualClock()
    async function countTries(afterTry: (tries: number) => unknown): Promise<number> {
      let tries = 0
      const request = (outgoing: Outgoing) => http.request(outgoing).finally(() => afterTry(++tries))
      await watchLocalStart({ request }, readOwn(), clock)()
      return tries
    }
    expect(await countTries(() => pass(30_000))).to.equal(2)
    expect(await countTries(tries => tries === 2 && serve('local'))).to.equal(3)
  })
})

describe('a quorum that cannot be reached', () => {
  it('is one alarm of the node after three minutes, which a restart does not raise, and which ends', async () => {
    const { clock, pass } = manualClock()
    let up: number[] = []
    // A proxy answers for those that are down. The fourth member has no URL, and the fifth operator is no member.
    const request = async ({ url }: Outgoing) => ({
      status: 200,
      bytes: Buffer.from(up.includes(Number.parseInt(url, 10)) ? '{"packs":[],"last":0}' : '<html>'),
    })
    const listed = [2, 3, 5].map(n => ({ operator: account(n), url: `${n}` }))
    const limits = { timeoutMs: 1, packTimeoutMs: 1, mostPackBytes: 1 }
    const peers = createPeers({ request, close() {} }, account(1), listed, limits)
    const configuration = () => ({ version: 1, quorum: 3, operators: [1, 2, 3, 4].map(account), pqKeyHashes: [] })
    const deps = { operator: account(1), registry: { configuration }, peers }
    const checks = startChecks([quorumCheck(deps, REGISTRY)], clock)
    async function alarmsAfter(seconds: number, answering: number[]) {
      up = answering
      await nextTurn()
      for (let passed = 0; passed < seconds; passed += 30) {
        pass(30_000)
        await nextTurn()
      }
      return listAlarms().filter(({ code, subject }) => code === 'quorum-unreachable' && subject === REGISTRY)
    }
    try {
      expect(await alarmsAfter(150, [])).to.deep.equal([])
      expect(await alarmsAfter(600, [2, 3])).to.deep.equal([])
      const alarms = await alarmsAfter(240, [2, 5])
      const merged = mergeAlarms(['a', 'b'].map(name => ({ name, alarms, isReady: true, restarts: 0 })))
      expect(merged.map(({ message }) => message)).to.deep.equal([
        `a, b: only 2 of 4 operators can be reached, and evidence needs 3: ${account(3)} does not answer at 3; the URL of ${account(4)} is unknown`,
      ])
      expect(await quorumCheck({ ...deps, operator: account(6) }, REGISTRY).run(), 'an outsider').to.deep.equal([])
      expect(await alarmsAfter(60, [2, 3])).to.deep.equal([])
    } finally {
      checks.close()
    }
  })
})
