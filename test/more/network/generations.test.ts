/** A network before its hand-over gets a second generation, and retires the first. The tests continue each other. */

import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { openChain, openNetwork } from '@nexus/cli/shared/network'
import { type ApplyDeps, applyNetwork, planNetwork } from '@nexus/deploy/apply/apply'
import { joinNetwork } from '@nexus/deploy/apply/join'
import { serveSite } from '@nexus/deploy/site/serve'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { type Address, erc20Abi, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const accountAt = (n: number) => privateKeyToAccount(toHex(n + 1_000, { size: 32 }))
const admin = accountAt(0)
const BONDS = 40_000_000_000n

describe('two generations before the hand-over', function () {
  this.bail(true)
  let chain: PlainNode
  let root: string
  let deps: ApplyDeps
  let site: Awaited<ReturnType<typeof serveSite>>

  const at = (name: string) => path.join(root, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const edit = (changes: object) =>
    writeFileSync(at('network.json'), JSON.stringify({ ...read('network.json'), ...changes }))
  const apply = (say = (_: string) => {}) =>
    applyNetwork(deps, { fileName: at('network.json'), account: admin, say, confirm: async () => true })
  const passDays = async (days: number) => chain.moveTo(Number((await chain.client.getBlock()).timestamp) + days * DAY)
  const readBonds = (generation: number) => readTokens(read(`generation-${generation}/manifest.json`).operatorBonds)
  function readTokens(account: Address) {
    const { assets } = read('manifest.json')
    return chain.client.readContract({
      address: assets.nxUSD,
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [account],
    })
  }

  const join = (port: number) =>
    joinNetwork(deps.client, {
      siteUrl: site.url,
      organisation: 'Bank',
      url: `https://127.0.0.1:${port}`,
      publicUrl: `http://127.0.0.1:${port + 1}`,
      rpcUrls: [chain.url],
      dir: at('partner'),
      port: 7_700,
      consent: [],
    })

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-generations-'))
    chain = await startPlainNode({
      rich: [admin.address],
      blockTime: 3_600,
      hardfork: 'prague',
      startsAt: Date.parse('2027-02-01') / 1_000,
    })
    await chain.request('evm_setAutomine', true)
    deps = {
      client: await openChain({ rpc: chain.url }),
      rpcUrls: [chain.url],
      vault: { folder: at('.nexus/payees'), keyFile: at('.nexus/payees.key') },
      openNetwork: manifest => openNetwork({ rpc: chain.url, manifest }),
      async buildPages(scratch) {
        mkdirSync(scratch)
        writeFileSync(path.join(scratch, 'index.html'), '<!doctype html>')
        return scratch
      },
      createHelmValues: () => ({}),
    }
    const init = `deploy init --organisation Mutual --token test --site http://127.0.0.1:7410 --admin ${admin.address}`
    await nexus(init.split(' '), { cwd: root, env: { HOME: root, NEXUS_RPC: chain.url } })
    writeFileSync(at('pawapay.token'), 'secret', { mode: 0o600 })
    writeFileSync(
      at('pawapay.json'),
      JSON.stringify({ url: chain.url, tokenFile: 'pawapay.token', pawapay: { companyName: 'Demo' } }),
    )
    const funding = { premiums: '100 nxUSD', bonds: '20 nxUSD', orderBonds: '3 nxUSD' }
    edit({ payments: { connection: 'pawapay.json', purpose: 'Cover', rate: '129', funding } })
    expect((await apply()).left.warnings.join()).not.to.include("not today's")
    site = await serveSite(at('site'), { host: '127.0.0.1', port: 0 })
    await join(7_721)
  })
  after(async () => {
    await Promise.all([chain?.stop(), site?.stop()])
    rmSync(root, { recursive: true, force: true })
  })

  it('goes on after an interruption, and waits for a partner’s card', async () => {
    const own = [1, 2, 3, 4].map(n => ({ name: `operator-${n}-g2`, url: `https://127.0.0.1:752${n}` }))
    edit({ generations: { 2: { operators: [...own, { card: 'partner-g2.json' }] } } })
    expect(await apply(() => expect.fail('stopped')).catch(String)).to.include('stopped')
    expect((await apply()).left.waits.join()).to.include('waits for partner-g2.json')
    expect(await join(7_721).catch(String)).to.include('another --url')
    copyFileSync((await join(7_821)).cardFile, at('partner-g2.json'))
    expect(read('partner/node.json').roles).to.deep.include({
      relayer: ['relayer', '--config', 'relayer/relayer.json'],
      'relayer-g2': ['relayer', '--config', 'generation-2/relayer/relayer.json'],
    })
    expect((await apply()).left.waits.join()).to.include('"Bank" gets generation-2/committee.json')
    expect(await readBonds(2)).to.equal(0n)
    edit({ generations: { 2: {} } })
    const { left } = await apply()
    expect(left.changes).to.deep.equal([])
    expect(left.waits.join()).to.include('add "retired": true to generations.1')
    expect([await readBonds(1), await readBonds(2)]).to.deep.equal([BONDS, BONDS])
  })

  it('refuses to undo, skip or retire the newest', async () => {
    for (const [generations, message] of [
      [{}, 'cannot be undone'],
      [{ 4: {} }, 'the next is 3'],
      [{ 2: { retired: true } }, 'cannot be retired'],
    ] as const) {
      edit({ generations })
      expect(await planNetwork(deps, at('network.json')).catch(String)).to.include(message)
    }
  })

  it('hands both over, and frees the first bonds after a notice and a liability', async () => {
    const seats = [1, 2, 3, 4, 5, 6].map(n => ({
      name: `Seat ${n}`,
      owner: accountAt(n).address,
      until: `2029-0${n}-01`,
    }))
    edit({ seats, generations: { 1: { retired: true, otherPoolsUntil: '2027-12-31' }, 2: {} } })
    const { disputeBond } = readManifest(at('manifest.json'))
    await apply()
    expect(readManifest(at('manifest.json')))
      .to.include({ disputeBond })
      .and.to.have.property('governance')
    expect(read('node/node.json').roles).to.include.keys('operator-1', 'operator-1-g2')
    await passDays(181)
    const before = await readTokens(admin.address)
    expect((await apply()).done.join()).to.match(/take back about [^,]* from payments/)
    // The bridge's tokens and both deposits, and each operator's money for a dispute.
    expect((await readTokens(admin.address)) - before).to.equal((123n + 4n * 500n) * 1_000_000n)
    expect(Object.keys(read('node/node.json').roles).filter(name => !name.includes('-g2'))).to.have.members([
      'site',
      'keeper',
    ])
    expect(await readBonds(1)).to.equal(BONDS)
    await passDays(61)
    expect((await apply()).left.changes).to.deep.equal([])
    expect([await readBonds(1), await readBonds(2)]).to.deep.equal([0n, BONDS])
  })
})
