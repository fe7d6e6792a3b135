import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { isFrozen } from '@nexus/chain/contracts'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const KEY = `0x${'11'.repeat(32)}` as const
const { address } = privateKeyToAccount(KEY)

describe('nexus deploy', () => {
  let folder: string
  let node: PlainNode | undefined
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-deploy-'))
  })
  afterEach(async () => {
    await node?.stop()
    node = undefined
    await rm(folder, { recursive: true, force: true })
  })
  const run = (...args: string[]) =>
    nexus(['deploy', ...args, '--rpc', node?.url ?? '', '--key-env', 'KEY'], {
      cwd: folder,
      env: { ...process.env, KEY },
    })

  it('refuses a chain that lacks what the contracts need, and names it', async () => {
    node = await startPlainNode({ rich: [], blockTime: 1, hardfork: 'shanghai' })
    const { status, stderr } = await run('--preset', 'testnet', '--yes', '--json')
    expect(status).to.equal(2)
    const { code, message } = JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
    expect(code).to.equal('unfit-chain')
    expect(message).to.match(/lacks the instruction TSTORE, which [^:]*CoverPools[^:]* need:/)
    expect(message).to.match(/EIP-2537/)
    expect(message).to.contain(`ether to ${address}`)
    expect(await node.client.getTransactionCount({ address })).to.equal(0)
  })

  it('identifies the chain by a final block on a node without block 0', async () => {
    node = await startPlainNode({ rich: [address], blockTime: 1 })
    await node.request('evm_setIntervalMining', 0)
    await node.request('anvil_mine', 80, 2)
    const whole = passOnTo(node.url)
    const pruned = await startFaultyEndpoint(async (method, params) => {
      if (method !== 'eth_getBlockByNumber' || !(Number(params[0]) < 10)) return whole(method, params)
      throw Object.assign(new Error('pruned history unavailable'), { code: 4444 })
    })
    const args = ['deploy', '--preset', 'testnet', '--dry-run', '--json', '--rpc', pruned.url, '--key-env', 'KEY']
    const { status, stdout, stderr } = await nexus(args, { cwd: folder, env: { ...process.env, KEY } })
    await pruned.close()
    expect(status, stderr).to.equal(0)
    const { number, hash } = await node.client.getBlock({ blockTag: 'finalized' })
    expect(JSON.parse(stdout).effects.manifest).to.deep.include({
      genesis: hash,
      checkpoint: { number: Number(number), hash },
    })
  })

  it("goes on with today's contracts where a release stopped halfway, and adds none where it finished (long)", async () => {
    node = await startPlainNode({ rich: [address], blockTime: 1 })
    const plan = async () => {
      const { status, stdout, stderr } = await run('--preset', 'testnet', '--dry-run', '--json')
      expect(status, stderr).to.equal(0)
      return JSON.parse(stdout).effects
    }
    const { manifest, cost } = await plan()
    // Other code has other addresses.
    const contracts = { ...manifest.contracts, CoverPools: `0x${'11'.repeat(20)}` }
    const released = { ...manifest, deployedAtBlock: 0, operatorBonds: `0x${'22'.repeat(20)}`, contracts }
    const addressesIn = (one: typeof manifest) => [one.operatorBonds, one.contracts]

    await writeFile(path.join(folder, 'manifest.json.unfinished'), JSON.stringify(released))
    const resumed = await plan()
    expect(addressesIn(resumed.manifest)).to.deep.equal(addressesIn(manifest))
    expect([resumed.manifest.deployedAtBlock, resumed.cost.gas]).to.deep.equal([0, cost.gas])

    await writeFile(path.join(folder, 'manifest.json'), JSON.stringify(released))
    const finished = await plan()
    expect(finished.manifest).to.deep.equal(released)
    expect(Number(finished.cost.gas), 'only EAS is missing').to.be.below(Number(cost.gas) / 10)
  })

  /** Deploys on a new chain with Prague's rules. @returns the contracts that `nexus deploy verify` finds, and what the deployment said */
  async function deployAnew(manifest: string, ...args: string[]) {
    await node?.stop()
    node = await startPlainNode({ rich: [address], blockTime: 0.1, hardfork: 'prague' })
    const { status, stderr } = await run(...args, '--manifest', manifest, '--yes')
    expect(status, stderr).to.equal(0)
    expect(stderr)
      .to.match(/^EvidenceBonds: 0x/m)
      .and.not.to.include('OperatorBonds')
    const verify = ['deploy', 'verify', '--manifest', manifest, '--rpc', node.url, '--sources', 'sources', '--json']
    const verified = await nexus(verify, { cwd: folder })
    expect(verified.status, verified.stderr).to.equal(0)
    const artifacts: string[] = JSON.parse(verified.stdout).contracts.map((one: { artifact: string }) => one.artifact)
    return { artifacts, stderr }
  }

  it('deploys no frozen contract for a stored file of version 1, and says what it leaves out (long)', async () => {
    await copyFile(
      new URL('../deploy/stored/pool/parameters.json', import.meta.url),
      path.join(folder, 'parameters.json'),
    )
    const { artifacts, stderr: told } = await deployAnew('manifest.json', '--parameters', 'parameters.json')
    expect(artifacts.filter(isFrozen)).to.deep.equal([])
    expect(told).to.match(/left out +the pool "Kitui Pool"/)
    const input = JSON.parse(await readFile(path.join(folder, 'sources/CoverPools.json'), 'utf8'))
    expect(JSON.stringify(input.sources)).to.include('contract CoverPools')

    const env = { ...process.env, NEXUS_RPC: node?.url, NEXUS_MANIFEST: 'manifest.json' }
    for (const [code, ...args] of [
      ['no-policy-book', 'policy', 'show', '--policy', '1'],
      ['no-covers', 'cover', 'show', '--policy', '1'],
      ['no-posted-results', 'fund', 'posts', address],
    ]) {
      const { status, stderr } = await nexus([...args, '--json'], { cwd: folder, env })
      expect([status, JSON.parse(stderr).code], stderr).to.deep.equal([2, code])
    }

    const again = await run('--parameters', 'parameters.json', '--manifest', 'manifest.json', '--dry-run', '--json')
    expect(JSON.parse(again.stdout).effects.cost, again.stderr).to.include({ gas: '0', wei: '0' })
  })

  it('refuses parameters that a contract would refuse, before anything is sent', async () => {
    node = await startPlainNode({ rich: [address], blockTime: 1 })
    const file = path.join(folder, 'parameters.json')
    const refusal = async (parameters: object) => {
      await writeFile(file, JSON.stringify({ version: 1, preset: 'testnet', ...parameters }))
      const { status, stderr } = await run('--parameters', file, '--yes')
      expect(status).to.equal(2)
      return JSON.parse(stderr.trim().split('\n').at(-1) ?? '').message
    }
    expect(await refusal({ challengeWindow: '2 weeks' })).to.match(/challengeWindow must be a time with its unit/)
    expect(await refusal({ challengeWindow: '31 days' })).to.match(
      /EvidenceRegistry refuses these parameters: Evidence_ChallengeOutOfRange\(2678400, 3600, 2592000\)/,
    )
    expect(await refusal({ version: 2, postedResults: { clock: '3 days' } })).to.match(
      /postedResults is for a frozen contract/,
    )
    const pool = { name: 'Pool', symbol: 'POOL', reportingLag: '1 day' }
    expect(await refusal({ version: 2, pool })).to.match(/pool is for a frozen contract.*remove it/)
    expect(await refusal({ complaints: { bond: '5 EUR' } })).to.match(/expected nxUSD/)
    expect(await node.client.getTransactionCount({ address })).to.equal(0)
  })
})
