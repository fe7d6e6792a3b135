import { createHash, X509Certificate } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { createServer, listen } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'
import { readPqSeed, unlockKeystore } from '@nexus/runtime/keys/keystore'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { ml_dsa65 } from '@noble/post-quantum/ml-dsa.js'
import { expect } from 'chai'
import { Interface, Wallet } from 'ethers'
import { nexus } from '../../support/nexus.ts'
import { WITHIN_MS } from '../../support/process.ts'

const manifest = {
  chainId: 31337,
  genesis: `0x${'ab'.repeat(32)}`,
  deployedAtBlock: 7,
  accessManager: '0x5FbDB2315678afecb367f032d93F642f64180aa3',
  registry: '0xe7f1725E7734CE288F8367e1Bb143E90bb3F0512',
  termsStore: '0x9fE46736679d2D9a65F0992F2272dE9f3c7fa6e0',
  policyBook: '0xCf7Ed3AccA5a467e9e704C703E8D87F634fB0Fc9',
  pools: {},
  assets: {},
}

describe('nexus operator, before there is a chain', () => {
  let folder: string
  const at = (...parts: string[]) => path.join(folder, ...parts)
  const run = (...args: string[]) => nexus(['operator', ...args], { cwd: folder })
  const make = (name: string, url = 'https://127.0.0.1:7420', ...more: string[]) =>
    run('init', '--dir', name, '--url', url, '--rpc', 'http://127.0.0.1:8545', '--manifest', 'manifest.json', ...more)
  const json = (...parts: string[]) => JSON.parse(readFileSync(at(...parts), 'utf8'))

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-operator-'))
    writeFileSync(at('manifest.json'), JSON.stringify(manifest))
    for (const name of ['a', 'b', 'c', 'd']) expect((await make(name)).stderr).to.equal('')
  })
  after(() => rmSync(folder, { recursive: true }))

  it('makes keys that open, which only their owner can read, and prints what the committee registers', async () => {
    const registration = json('a', 'operator.json')
    const config = readRelayerConfig(at('a', 'relayer.json'))
    // The same keys, read by other libraries than those that wrote them.
    const passphrase = readFileSync(at('a', 'passphrase'), 'utf8').trim()
    const wallet = await Wallet.fromEncryptedJson(readFileSync(at('a', 'keystore.json'), 'utf8'), passphrase)
    expect(registration.operator).to.equal(wallet.address.toLowerCase())
    expect((await unlockKeystore(config.operator)).account.address).to.equal(wallet.address)
    const { publicKey } = ml_dsa65.keygen(readPqSeed(config.operator.pqKeyFile))
    expect(registration.pqPublicKey).to.equal(Buffer.from(publicKey).toString('base64'))
    expect(registration.pqPublicKeyHash).to.equal(`0x${createHash('sha256').update(publicKey).digest('hex')}`)
    expect(new X509Certificate(registration.certificate).checkIP('127.0.0.1')).to.equal('127.0.0.1')
    for (const secret of ['.', 'keystore.json', 'passphrase', 'ml-dsa-65.pem', 'own.key'])
      expect(statSync(at('a', secret)).mode & 0o077, secret).to.equal(0)
    expect(config.chain).to.include({ chainId: 31337, registry: manifest.registry.toLowerCase(), fromBlock: 7 })
    expect(config.listen).to.deep.equal({ host: '127.0.0.1', port: 7420 })
  })

  it('never overwrites a key, and leaves nothing behind when it refuses', async () => {
    const before = readFileSync(at('a', 'keystore.json'), 'utf8')
    const { status, stderr } = await make('a')
    expect([status, JSON.parse(stderr).code]).to.deep.equal([2, 'folder-not-empty'])
    expect(readFileSync(at('a', 'keystore.json'), 'utf8')).to.equal(before)
    for (const [option, value, code] of [
      ['--url', 'relayer.example', 'bad-url'],
      ['--feeds', '0x12', 'bad-feed'],
      ['--listen', '7420', 'bad-listen'],
    ] as const) {
      const refused = await make('e', undefined, option, value)
      expect([refused.status, JSON.parse(refused.stderr).code], option).to.deep.equal([2, code])
    }
    expect(() => statSync(at('e'))).to.throw()
  })

  it('asks for nothing without a terminal, and says which option is missing', async () => {
    const { status, stderr } = await run('init', '--dir', 'e', '--manifest', 'manifest.json')
    expect([status, JSON.parse(stderr).message]).to.deep.equal([
      2,
      '--url is missing: there is no terminal to ask for it',
    ])
  })

  it('writes the call that announces a committee, in the order that the registry wants', async () => {
    const files = ['d', 'b', 'a', 'c'].map(name => `${name}/operator.json`)
    const { stdout } = await run('committee', ...files, '--active-from', '2027-03-01T00:00:00Z')
    const members = files.map(file => json(file)).sort((x, y) => (BigInt(x.operator) < BigInt(y.operator) ? -1 : 1))
    expect(JSON.parse(stdout)).to.deep.equal([
      {
        contract: 'OperatorBonds',
        function: 'announce',
        args: [
          members.map(one => one.operator),
          members.map(one => one.pqPublicKeyHash),
          ...[3, '1803859200', 1_803_859_200],
        ],
      },
    ])
    const plain = await run('committee', ...files, '--active-from', '2027-03-01T00:00:00Z', '--without-bonds')
    expect(JSON.parse(plain.stdout)).to.deep.equal([
      {
        contract: 'EvidenceRegistry',
        function: 'announceConfiguration',
        args: [members.map(one => one.operator), members.map(one => one.pqPublicKeyHash), 3, 1_803_859_200],
      },
    ])
    const [call] = parseCalls(JSON.parse(plain.stdout), contractsOf(manifest as unknown as Manifest)) // as `nexus nvm open` reads it
    const registry = new Interface(['function announceConfiguration(address[],bytes32[],uint8,uint40)'])
    expect(call?.to).to.equal(manifest.registry)
    expect(registry.parseTransaction({ data: call?.data ?? '0x' })?.args[2]).to.equal(3n)
    const twice = await run('committee', ...files, 'a/operator.json', '--active-from', '2027-03-01T00:00:00Z')
    expect([twice.status, JSON.parse(twice.stderr).code]).to.deep.equal([2, 'operator-twice'])
    const few = await run('committee', 'a/operator.json', '--active-from', '2027-03-01T00:00:00Z')
    expect([few.status, JSON.parse(few.stderr).code]).to.deep.equal([2, 'committee-size'])
  })

  it('refuses a registration whose hash is not that of its key', async () => {
    mkdirSync(at('forged'))
    const forged = { ...json('a', 'operator.json'), pqPublicKeyHash: `0x${'00'.repeat(32)}` }
    writeFileSync(at('forged', 'operator.json'), JSON.stringify(forged))
    const { status, stderr } = await run('peers', 'forged/operator.json', '--config', 'b/relayer.json')
    expect(status).to.equal(2)
    expect(JSON.parse(stderr).message).to.contain('pqPublicKeyHash: must be the SHA-256 of pqPublicKey')
  })

  it('introduces operators to each other, who then talk over TLS, and to nobody else', async () => {
    for (const [name, ...others] of [
      ['a', 'a', 'b'],
      ['b', 'a', 'b'],
    ] as const) {
      const files = others.map(other => `${other}/operator.json`)
      const { stderr } = await run('peers', ...files, '--config', `${name}/relayer.json`)
      expect(stderr).to.equal('')
    }
    const { peers, tls } = readRelayerConfig(at('a', 'relayer.json'))
    const { operator, pqPublicKeyHash } = json('b', 'operator.json')
    expect(peers).to.deep.equal([{ operator, url: 'https://127.0.0.1:7420', pqPublicKeyHash }])

    const server = createServer(silentLog, createMetrics('test'), {
      tls,
      mostBodyBytes: 1_000,
      requestTimeoutMs: 60_000,
      mostConnections: 8,
      readiness: () => ({ ready: true }),
    })
    const url = await listen(server, { host: '127.0.0.1', port: 0 })
    const ask = async (name: string) => {
      const transport = httpTransport(readRelayerConfig(at(name, 'relayer.json')).tls)
      try {
        const request = { method: 'GET', url: `${url}/health`, timeoutMs: WITHIN_MS, mostBytes: 1_000 } as const
        return (await transport.request(request)).status
      } catch (error) {
        return (error as { code: string }).code
      } finally {
        transport.close()
      }
    }
    try {
      expect(await ask('b')).to.equal(200)
      expect(await ask('c'), 'a stranger').to.equal('peer-unreachable')
    } finally {
      await server.close()
    }
  })
})
