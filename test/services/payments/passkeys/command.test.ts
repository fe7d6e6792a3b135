import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import { addressOf, digestOf, encodeOrder } from '@nexus/payments/payouts/passkeys/order'
import { accounts } from '@nexus/practice/local/accounts'
import { localRpc } from '@nexus/practice/local/rpc'
import { freePorts } from '@nexus/runtime/http/ports'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { type Hex, parseEther } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { newPasskey } from '../../../support/passkey.ts'
import { eventually, getJson } from '../../../support/process.ts'
import { manifest } from '../../governance/manifest.ts'

describe('nexus gas-payer (long)', () => {
  let folder: string
  let chain: LocalChain
  let network: string[]
  const run = (...args: string[]) => nexus(args, { cwd: folder })

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-gas-payer-'))
    chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
    const { hash: genesis } = await localRpc(chain.url).client.getBlock({ blockNumber: 0n })
    writeManifest(path.join(folder, 'manifest.json'), { ...manifest, chainId: 31_337, genesis })
    network = ['--rpc', chain.url, '--manifest', 'manifest.json']
  })
  after(async () => {
    await chain.stop()
    rmSync(folder, { recursive: true })
  })

  it('says what is wrong with its options', async () => {
    for (const option of ['--listen', '--max-gwei', '--accounts']) {
      const { status, stderr } = await run('gas-payer', 'init', ...network, option, 'much')
      expect([status, JSON.parse(stderr).message.split(':')[0]]).to.deep.equal([2, `invalid ${option} "much"`])
    }
  })

  it('is a service of a node, asks for ether, and then opens an account', async () => {
    const [port] = await freePorts(1)
    const { stdout } = await run('node', 'add', 'gas-payer', ...network, '--listen', `${port}`, '--max-gwei', '5')
    expect(stdout).to.contain('Its limits allow 1.3 ether a day.') // 260 million gas, with the votes on rails
    const [payer, contract] = new Set(stdout.match(/0x\w{40}/g)) as Set<Hex>
    if (!payer || !contract) throw new Error(`no account and no contract in: ${stdout}`)
    const words: string[] = JSON.parse(readFileSync(path.join(folder, 'node/node.json'), 'utf8')).roles['gas-payer']
    const cwd = path.join(folder, 'node')
    expect(JSON.parse((await nexus(words, { cwd })).stderr).code).to.equal('no-ether')

    const { client, walletOf } = localRpc(chain.url)
    await walletOf(accounts.sponsor).sendTransaction({ to: payer, value: parseEther('1') })
    const service = spawn(process.execPath, [path.resolve('services/cli/src/main.ts'), ...words], {
      cwd,
      stdio: 'ignore',
    })
    const ended = once(service, 'exit')
    try {
      const url = `http://127.0.0.1:${port}`
      await eventually('the gas payer', () => getJson(`${url}/ready`).catch(() => undefined))
      const { key, sign } = newPasskey()
      const account = addressOf(contract, key)
      const order = { account, calls: [], nonce: 0n, deadline: (await client.getBlock()).timestamp + 3_600n }
      const body = encodeOrder({ order, key, signature: sign(digestOf(31_337, contract, order)) })
      expect((await fetch(`${url}/orders`, { method: 'POST', body })).status).to.equal(202)
      await eventually('the account', () => client.getCode({ address: account }))
    } finally {
      service.kill()
    }
    expect(await ended).to.deep.equal([0, null])
  })
})
