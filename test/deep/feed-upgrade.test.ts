/** A feed that the seventh release deployed, in the hands of today's code and of a committee with both releases. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { commits, layRelease, skipWithout } from '../releases/checkout.ts'
import { type NetworkFolder, openNetworkFolder, person } from '../support/growing-network.ts'
import { type PlainNode, startPlainNode } from '../support/plain-node.ts'
import { type Service, serviceProcess } from '../support/process.ts'
import { startOwnApi, waitFor } from './support/own-api.ts'

describe('a feed of the seventh release', function () {
  this.bail(true)
  const startsAt = (Math.floor(Date.now() / 1_000 / DAY) - 10) * DAY + 3_600
  const services: Service[] = []
  let root: string
  let chain: PlainNode
  let api: Awaited<ReturnType<typeof startOwnApi>>
  let folder: NetworkFolder
  const readText = (name: string) => readFileSync(folder.at(name), 'utf8')
  const show = async () =>
    JSON.parse(await folder.run(`feed show --address ${folder.read('network.lock.json').feeds.diesel.contract} --json`))

  before(async function () {
    skipWithout(this, commits.v7)
    root = mkdtempSync(path.join(tmpdir(), 'nexus-seventh-'))
    layRelease(commits.v7, path.join(root, 'release'))
    execFileSync(process.execPath, ['scripts/compat.mjs'], { cwd: path.join(root, 'release') }) // as its installation does
    api = await startOwnApi()
    api.publish(startsAt, '1501.4')
    chain = await startPlainNode({ rich: [person(0).address], blockTime: 3_600, startsAt })
    await chain.request('evm_setAutomine', true)
    const release: typeof import('../support/growing-network.ts') = await import(
      path.join(root, 'release/test/support/growing-network.ts')
    )
    const old = await release.openNetworkFolder(chain)
    const example = JSON.parse(readFileSync('examples/oracle/network.json', 'utf8'))
    old.write('network.json', {
      ...example,
      ...api.network,
      admin: person(0).address,
      chain: { id: await chain.client.getChainId(), publicRpc: [chain.url] },
      feeds: { diesel: api.entry },
    })
    await old.apply()
    folder = await openNetworkFolder(chain)
    cpSync(old.at('.'), folder.at('.'), { recursive: true })
    old.remove()
  })
  after(async () => {
    await Promise.all(services.map(service => service.stop()))
    await chain?.stop()
    api?.stop()
    folder?.remove()
    if (root) rmSync(root, { recursive: true, force: true })
  })

  it('is applied again with no change', async () => {
    const files = ['site/network/feeds/diesel.json', 'node/operator-3/relayer.json', 'node/keeper/keeper.json']
    const before = [folder.read('network.lock.json').feeds, ...files.map(readText)]
    const { done, left } = await folder.apply()
    // Each release has its own pages, and its own schema for editors.
    expect(done.filter(text => !/pages|network\.schema\.json/.test(text))).to.deep.equal([])
    expect(left.warnings.filter(text => /feed/.test(text))).to.deep.equal([])
    expect([folder.read('network.lock.json').feeds, ...files.map(readText)]).to.deep.equal(before)
  })

  it('is signed by two old and two new operators, of which three must agree', async () => {
    const node = folder.read('node/node.json')
    const { 'operator-3': _, 'operator-4': __, ...roles } = node.roles
    folder.write('node/node.json', { ...node, roles })
    const start = (name: string, url: string, args: string[], cli?: string) => {
      const service = serviceProcess({ name, url, logFile: folder.at(`${name}.log`), args, crashing: [] })
      services.push(service)
      return service.start(cli ? { entry: [cli, ...args] } : undefined)
    }
    await chain.request('evm_setIntervalMining', 1)
    await start('node', api.nodeUrl, ['node', 'run', '--dir', folder.at('node')])
    // A relayer answers only its peers, so the node's address stands in for its own.
    for (const name of ['operator-3', 'operator-4'])
      await start(
        name,
        api.nodeUrl,
        ['relayer', '--config', folder.at(`node/${name}/relayer.json`)],
        path.join(root, 'release/services/cli/src/main.ts'),
      )

    await waitFor('the first anchor', async () => (await show()).waiting ?? undefined)
    api.publish(startsAt + DAY, '1507.9')
    await folder.passDays(1)
    await waitFor('the second anchor', async () => (await show()).waiting?.value === '1507.90000000' || undefined)
    await folder.passDays(1.1)
    await waitFor('the record', async () => (await show()).recordedRounds === 1 || undefined)
    const { latest, tolerance } = await show()
    expect([latest.value, latest.roundId, tolerance]).to.deep.equal(['1501.40000000', '1', '0.1 % of the value'])
    const registry = { address: folder.read('manifest.json').registry, abi: evidenceRegistryAbi } as const
    const [operators, quorum] = await chain.client.readContract({
      ...registry,
      functionName: 'configuration',
      args: [1],
    })
    expect([operators.length, Number(quorum)]).to.deep.equal([4, 3])
    for (const name of ['operator-3', 'operator-4'])
      expect(readText(`${name}.log`), name).to.not.include('pack refused')
    await Promise.all(services.map(service => service.stop()))
  })

  it('takes a tolerance and a secured value without a new ID, and gives them up again', async () => {
    const request = () => folder.read('site/network/feeds/diesel.json')
    const repeat = () => Object.values<object>(folder.read('node/operator-1/relayer.json').scope.repeats)[0]
    const before = request()
    expect(await folder.run('operator stakes'))
      .to.match(/diesel +unknown/)
      .and.include('an unknown amount on feeds')

    folder.edit({ feeds: { diesel: { ...api.entry, tolerance: 0.05, valueSecured: '250000 nxUSD' } } })
    expect((await folder.apply()).done).to.include(
      'change the tolerance of the feed diesel from 0.1 % of the value to 0.05',
    )
    expect(request()).to.deep.equal({ ...before, tolerance: '0.05' })
    expect(repeat()).to.include({ tolerance: '0.05', valueSecured: '250000 nxUSD' })
    expect(await show()).to.include({ tolerance: '0.05' })
    expect(await folder.run('operator stakes'))
      .to.match(/diesel +250,?000 nxUSD/)
      .and.match(/Warning: .* rest on/)

    folder.edit({ feeds: { diesel: api.entry, petrol: api.entry } })
    const { done } = await folder.apply()
    expect(request()).to.deep.equal(before)
    expect(repeat()).to.not.have.any.keys('tolerance', 'valueSecured')
    expect(done.filter(text => /^send operator-\d .*500 nxUSD for disputes/.test(text))).to.have.length(4)

    const { contract } = folder.read('network.lock.json').feeds.petrol
    folder.edit({ feeds: { diesel: api.entry } })
    await folder.apply()
    expect(folder.read('node/keeper/keeper.json').chain.endedRounds).to.deep.equal([contract])
  })
})
