import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import { feedIdOf } from '@nexus/kit/feed'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { nexus as runNexus } from '../../support/nexus.ts'
import { CHAIN_ID, startChain, type World } from '../payout/reconstruct/fixture.ts'

const { keeper, holders } = accounts
const [holder] = holders

describe('nexus policy (long)', () => {
  let world: World
  let folder: string
  let manifest: string
  let policyId: string
  const file = (name: string) => path.join(folder, name)

  /** Runs as `who`, whose key is in the environment; nothing it prints may show it. */
  async function nexus(who: Account, ...args: string[]) {
    const env = { PATH: process.env['PATH'] ?? '', THE_KEY: who.privateKey }
    const { status, stdout, stderr } = await runNexus(['policy', ...args], { env })
    expect(`${stdout}${stderr}`.toLowerCase()).not.to.include(who.privateKey.slice(2).toLowerCase())
    return { status, stdout, stderr, json: () => JSON.parse(stdout), error: () => JSON.parse(stderr) }
  }
  const act = (who: Account, ...args: string[]) =>
    nexus(who, ...args, '--rpc', world.url, '--manifest', manifest, '--key-env', 'THE_KEY', '--json')

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-policy-'))
    world = await startChain()
    await world.open()
    const { hash: genesis } = await world.rpc.client.getBlock({ blockNumber: 0n })
    manifest = file('manifest.json')
    writeManifest(manifest, {
      ...{ chainId: CHAIN_ID, genesis, deployedAtBlock: 0 },
      ...{
        accessManager: world.access,
        registry: world.registry,
        termsStore: world.termsStore,
        policyBook: world.book,
      },
      ...{ pools: { village: world.pool }, assets: { nxUSD: world.asset } },
    })
    policyId = `${(await world.bind(world.terms('0', '60'), holder)).policyId}`
  })
  after(async () => {
    await world?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('shows a policy that was sold', async () => {
    const shown = await act(keeper, 'show', '--policy', policyId).catch(error => error)
    expect(shown.status).to.equal(2) // `show` needs no key, and takes none
    const seen = await nexus(keeper, 'show', '--policy', policyId, '--rpc', world.url, '--manifest', manifest, '--json')
    expect(seen.json()).to.include({
      status: 'active',
      holder: holder?.address,
      paidAssets: '0',
      premiumAssets: '5000000',
    })
    const { stdout } = await nexus(
      ...([keeper, 'show', '--policy', policyId, '--rpc', world.url, '--manifest', manifest] as const),
    )
    // the ramp of the terms, from all at 0 to nothing at 6 mm
    expect(stdout)
      .to.match(/premium +5 nxUSD\n/)
      .and.to.match(/pays at +0\.0: 100 %\n/)
      .and.to.match(/pays at +6\.0: 0 %\n/)
  })

  it('lists the others where nobody can read the feed of one', async () => {
    const { feed, terms, formula } = world.terms('0', '60')
    if (!feed) throw new Error('the terms name a whole feed specification')
    const unreadable = { ...feed, model: '' }
    await world.bind({ terms: { ...terms, feedId: feedIdOf(unreadable) }, formula, feed: unreadable }, keeper)
    const listed = await nexus(keeper, 'list', '--rpc', world.url, '--manifest', manifest, '--json')
    expect(listed.status, listed.stderr).to.equal(0)
    const perils = listed.json().policies.map(({ peril }: { peril: string }) => peril)
    expect(perils).to.deep.equal(['drought', 'unknown'])
  })

  it('needs a chain where a manifest is named, and looks for a run where it is told to', async () => {
    const unreached = await nexus(keeper, 'show', '--policy', '1', '--manifest', manifest)
    expect([unreached.status, unreached.error().code]).to.deep.equal([2, 'no-rpc'])
    const nowhere = await nexus(keeper, 'show', '--policy', '1', '--dir', folder)
    expect([nowhere.status, nowhere.error().code]).to.deep.equal([2, 'no-last-run'])
    expect(nowhere.error().message).to.include(folder)
  })

  it('waits for evidence, holds the policy meanwhile, then settles and shows what was paid', async () => {
    const pack = await world.anchor({ untilFinal: false })
    const on = ['--policy', policyId, '--aep', pack.aepId]
    const early = await act(keeper, 'settle', ...on, '--yes')
    expect([early.status, early.error().details.reason]).to.deep.equal([75, 'Policies_EvidenceNotFinal'])

    const before = await world.rpc.client.getBlockNumber()
    expect((await act(keeper, 'hold', ...on)).stderr).to.include('not-confirmed')
    expect(await world.rpc.client.getBlockNumber()).to.equal(before)
    const held = await act(keeper, 'hold', ...on, '--yes')
    expect(held.json().transactions[0].events[0].event).to.equal('PolicyHeld')
    const lapse = await act(keeper, 'lapse', '--policy', policyId, '--yes')
    expect([lapse.status, lapse.error().details.reason]).to.deep.equal([75, 'Policies_Held'])

    await world.clock.moveBy(world.challengeSeconds)
    // anyone may settle, so anyone may look at what it would do: no key
    const looking = ['--rpc', world.url, '--manifest', manifest, '--json']
    const looked = await nexus(keeper, 'settle', ...on, ...looking, '--dry-run')
    expect(looked.status, looked.stderr).to.equal(0)
    expect(looked.json()).to.deep.include({ sent: false, transactions: [] })
    expect(looked.json().effects).to.include({ paidAssets: '750000000' })
    expect((await nexus(keeper, 'settle', ...on, ...looking, '--yes')).error().code).to.equal('no-key')
    const settled = await act(keeper, 'settle', ...on, '--yes')
    expect(settled.status, settled.stderr).to.equal(0)
    // 1.5 mm on a ramp from 0 to 6 mm: three quarters
    expect(settled.json().effects).to.include({ paidAssets: '750000000', paidTo: holder?.address, closes: false })
    const events = settled.json().transactions[0].events.map(({ event }: { event: string }) => event)
    expect(events).to.include.members(['Settled', 'PayoutSettled', 'Transfer'])
    const twice = await act(keeper, 'settle', ...on, '--yes')
    expect([twice.status, twice.error().details.reason]).to.deep.equal([3, 'Policies_NothingDue'])
  })

  it('refuses a manifest of another chain, a key that is none, and wrong input before a missing key', async () => {
    const other = file('other.json')
    writeManifest(other, {
      ...JSON.parse(await readFile(manifest, 'utf8')),
      chainId: 1,
    })
    const on = ['hold', '--policy', '99', '--aep', `0x${'00'.repeat(32)}`, '--rpc', world.url]
    const wrong = await nexus(keeper, ...on, '--manifest', other, '--key-env', 'THE_KEY')
    expect(wrong.error().code).to.equal('wrong-chain')
    const none = await nexus(keeper, ...on, '--manifest', manifest, '--key-env', 'PATH')
    expect(none.error().code).to.equal('bad-key')
    const missing = await nexus(keeper, ...on, '--manifest', manifest)
    expect(missing.error().code).to.equal('no-such-policy')
  })
})
