import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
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
    node = await startPlainNode({ rich: [], blockTime: 1, hardfork: 'cancun' })
    const { status, stderr } = await run('--preset', 'testnet', '--yes', '--json')
    expect(status).to.equal(2)
    const { code, message } = JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
    expect(code).to.equal('unfit-chain')
    expect(message).to.match(/lacks the instruction CLZ, which QuadraticRound needs/)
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
    expect(await refusal({ complaints: { bond: '5 EUR' } })).to.match(/expected nxUSD/)
    expect(await node.client.getTransactionCount({ address })).to.equal(0)
  })
})
