import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { expect } from 'chai'
import { erc20Abi, parseEther, toHex } from 'viem'
import { type NetworkFolder, openNetworkFolder, person, seats, startBareChain } from '../support/growing-network.ts'
import { reserveNodePorts } from '../support/node-ports.ts'
import { connectPerson, createOwnedSafe } from '../support/owned-safe.ts'
import type { PlainNode } from '../support/plain-node.ts'
import { eventually } from '../support/process.ts'

const ALL = ['rounds', 'rails', 'nvm', 'oracle', 'covers']
const INIT = 'deploy init --organisation Club --site http://127.0.0.1:7410'
const refusalOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no refusal',
    (error: Error) => error.message,
  )

describe('a network that grows', () => {
  let chain: PlainNode
  let whole: string[]
  const folders: NetworkFolder[] = []

  async function start(systems: string, admin = person(0).address): Promise<NetworkFolder> {
    const folder = await openNetworkFolder(chain)
    folders.push(folder)
    await folder.run(`${INIT} --token test --admin ${admin} --systems ${systems}`)
    return folder
  }

  before(async () => {
    chain = await startBareChain()
    const { edit, apply, readGovernance } = await start('all')
    edit({ seats })
    await apply()
    whole = await readGovernance()
  })
  after(async () => {
    await chain?.stop()
    for (const folder of folders) folder.remove()
  })

  it('goes from the NVM alone to a whole network by one constitutional decision', async () => {
    const { at, read, write, edit, plan, apply, decide, passDays, addOracle, readGovernance } = await start('nvm')
    edit({ seats })
    expect((await apply()).left).to.deep.include({ changes: [], waits: [] })
    const [before, alone] = [read('manifest.json'), read('network.json')]
    expect(existsSync(at('node'))).to.equal(false)

    addOracle()
    edit({ systems: ALL })
    expect((await plan()).cost.assets).to.equal(40_000_000_000n)
    await apply()
    const grown = read('network.json')
    write('network.json', alone)
    expect((await plan()).waits.join()).to.match(/40000 nxUSD of bonds .* return with an apply after/)
    write('network.json', grown)
    // The seats want a higher bond, which is not fixed before they decide.
    const { rules } = read('network.json')
    const first = read('decisions/growth.json')
    const abandoned = read('decisions/growth.manifest.json').operatorBonds
    edit({ rules: { ...rules, operatorBond: '20000 nxUSD' } })
    await apply()
    expect(read('decisions/growth.json')).not.to.deep.equal(first)
    expect((await apply()).done).to.deep.equal([])
    expect(read('manifest.json')).to.deep.equal(before)
    expect(await decide('growth', '--manifest decisions/growth.manifest.json')).to.match(/constitutional/i)

    edit({ rules })
    expect(await refusalOf(plan())).to.include('has fixed rules.operatorBond')
    edit({ rules: { ...rules, operatorBond: '20000 nxUSD' } })
    const { left } = await apply()
    expect(left.changes).to.deep.equal([])
    expect(readdirSync(at('decisions'))).to.deep.equal([])
    const registry = { address: before.registry, abi: evidenceRegistryAbi }
    expect(await chain.client.readContract({ ...registry, functionName: 'currentConfigVersion' })).to.equal(1)
    const relayer = read('node/operator-1/relayer.json')
    expect(relayer.disputes.contract).to.equal(read('manifest.json').disputeBond)
    expect(relayer.chain).to.have.all.keys(folders[0]?.read('node/operator-1/relayer.json').chain)
    expect(await readGovernance()).to.deep.equal(whole)
    const { systems: _, contracts, publicStores: __, ...kept } = before
    expect(read('manifest.json')).to.deep.include(kept).and.not.have.any.keys('systems', 'earlier')
    expect(read('manifest.json').contracts).to.include(contracts)

    const readAbandoned = () =>
      chain.client.readContract({
        address: before.assets.nxUSD,
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [abandoned],
      })
    expect(await readAbandoned()).to.equal(40_000_000_000n)
    await passDays(23)
    expect((await apply()).left).to.deep.include({ changes: [], waits: [] })
    expect(await readAbandoned()).to.equal(0n)
  })

  it('gives a network with operators to a Safe that the seats own already', async () => {
    const safe = await createOwnedSafe(connectPerson(chain.url, 8), [1, 2, 3, 4, 5, 6])
    const { read, edit, apply, plan, readGovernance } = await start('all')
    edit({ rules: { ...read('network.json').rules, name: 'second' } })
    await apply()
    edit({ seats, nvm: { safe: safe.address } })
    for (const signer of [0, 1, 2, 0, 1, 2, 0]) if (!read('manifest.json').governance) await apply(signer)
    expect(await plan()).to.deep.include({ changes: [], waits: [] })
    expect(read('manifest.json').governance.safe).to.equal(safe.address)
    expect(await readGovernance()).to.deep.equal(whole)
  })

  it('grows in steps before the hand-over, although it is interrupted', async () => {
    const { at, read, edit, plan, apply, addOracle, readGovernance } = await start('rails')
    edit({ keeper: {}, funding: { gas: '0.5' } })
    await apply()
    expect(read('node/node.json').roles).to.have.all.keys('keeper')

    addOracle()
    edit({ systems: ['rails', 'oracle'] })
    expect((await plan()).cost.assets).to.equal(42_000_000_000n)
    for (const step of ['CoverPools:', 'give the roles:']) {
      const stop = (line: string) => (line.startsWith(step) ? expect.fail('interrupted') : undefined)
      expect(await refusalOf(apply(0, stop))).to.include('interrupted')
    }
    expect((await apply()).left.changes).to.deep.equal([])
    expect(read('manifest.json')).not.to.have.property('funding')
    expect(read('node/keeper/keeper.json').chain.feedFees).to.equal(read('manifest.json').feedFees)

    edit({ systems: ALL, seats })
    await apply()
    expect((await apply()).done).to.deep.equal([])
    expect(await readGovernance()).to.deep.equal(whole)

    rmSync(at('network.lock.json'))
    expect((await plan()).changes).to.include('write network.lock.json')
    edit({ rules: { ...read('network.json').rules, operatorBond: '9000 nxUSD' } })
    expect(await refusalOf(plan())).to.include('on chain, rules.operatorBond is 10000 nxUSD')
  })

  it('upgrades an oracle alone, which then gains rounds', async () => {
    const { read, edit, plan, apply } = await start('oracle')
    await apply()
    expect((await plan()).warnings.join()).not.to.include("not today's")
    edit({ generations: { 2: {} } })
    await apply()
    expect(read('manifest.json'))
      .to.deep.include({ systems: ['oracle'] })
      .and.not.have.property('funding')
    edit({ systems: ['oracle', 'rounds'] })
    expect((await apply()).left.changes).to.deep.equal([])
    expect(read('manifest.json').funding).to.have.all.keys('factory', 'attestations')
    expect(read('manifest.json').earlier).to.have.length(1)
  })

  /** The admin is a Safe of six owners, which the NVM then takes over. */
  async function startAsSafe(systems: string, owners: number[], prepare = (_: NetworkFolder) => {}) {
    const { address } = await createOwnedSafe(connectPerson(chain.url, 8), owners)
    await chain.request('anvil_setBalance', address, toHex(parseEther('9')))
    const folder = await start(systems, address)
    const { read, edit, apply } = folder
    edit({ rules: { ...read('network.json').rules, name: address }, seats, nvm: { safe: address } })
    prepare(folder)
    await apply()
    for (let turn = 0; turn < 10 && !read('manifest.json').governance; turn++) await apply(1 + (turn % 2))
    expect(read('manifest.json').governance.safe).to.equal(address)
    await folder.run(`deploy mint ${person(0).address} --amount "50000 nxUSD" --yes`)
    return { ...folder, safe: address }
  }

  it('grows by three decisions on a Safe that was its admin, with another account that pays', async () => {
    const { edit, apply, decide, addOracle, readGovernance } = await startAsSafe('nvm', [2, 1, 3, 4, 5, 6])
    async function grow(systems: string[]) {
      edit({ systems })
      await apply()
      await decide('growth', '--manifest decisions/growth.manifest.json')
      expect((await apply()).left.changes).to.deep.equal([])
    }
    await grow(['rounds'])
    await grow(['rounds', 'rails'])
    addOracle()
    edit({ systems: ALL })
    expect((await apply()).left.waits.join()).to.include('name another account as "admin"')
    edit({ admin: person(0).address })
    await grow(ALL)
    expect(await readGovernance()).to.deep.equal(whole)
  })

  it('counts what an admin has paid before the NVM took it over, and returns its bonds', async () => {
    const port = await reserveNodePorts()
    function addBridge({ at, write, edit }: NetworkFolder) {
      writeFileSync(at('pawapay.token'), 'secret', { mode: 0o600 })
      write('pawapay.json', {
        url: `http://127.0.0.1:${port}`,
        tokenFile: 'pawapay.token',
        pawapay: { companyName: 'Demo' },
      })
      edit({
        payments: { connection: 'pawapay.json', purpose: 'Cover', rate: '129', funding: { premiums: '50 nxUSD' } },
      })
    }
    const { read, edit, plan, apply, decide, passDays, safe } = await startAsSafe('all', [3, 1, 2, 4, 5, 6], addBridge)
    const readBalance = () =>
      chain.client.readContract({
        address: read('manifest.json').assets.nxUSD,
        abi: erc20Abi,
        functionName: 'balanceOf',
        args: [safe],
      })
    const before = await readBalance()
    edit({ admin: person(0).address })
    expect((await plan()).cost.assets).to.equal(0n)

    const [, ...others] = read('network.json').operators
    edit({ operators: [...others, { name: 'operator-5', url: 'https://127.0.0.1:7425' }] })
    await apply()
    await decide('committee')
    await passDays(200)
    await apply()
    expect((await readBalance()) - before).to.equal(40_000_000_000n)
  })
})

describe('a node without operators', () => {
  let chain: PlainNode
  let folder: NetworkFolder
  let node: ChildProcess | undefined
  after(async () => {
    if (node?.kill()) await once(node, 'exit')
    await chain?.stop()
    folder?.remove()
  })

  it('runs the optional keeper', async () => {
    chain = await startBareChain()
    folder = await openNetworkFolder(chain)
    const port = await reserveNodePorts()
    await folder.run(`${INIT} --token test --admin ${person(0).address} --systems rounds`)
    folder.edit({ keeper: {}, funding: { gas: '0.5' }, port })
    await folder.apply()
    await chain.request('anvil_mine', 70)
    const env = { ...process.env, ...folder.env }
    node = spawn(path.resolve('nexus'), ['node', 'run'], { cwd: folder.at('.'), env, stdio: 'ignore' })
    const status = await eventually('the keeper', async () => {
      const response = await fetch(`http://127.0.0.1:${port + portOffsets.keeper}/ready`).catch(() => undefined)
      return response?.ok ? response.json() : undefined
    })
    expect(status).to.deep.include({ ready: true, missing: [] })
  })
})
