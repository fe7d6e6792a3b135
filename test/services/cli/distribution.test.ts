import { readFile, writeFile } from 'node:fs/promises'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { writeManifest } from '@nexus/chain/manifest'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { id } from 'ethers'
import { type Abi, erc20Abi } from 'viem'
import { deployEarlier } from '../../support/earlier-code.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { deployer, keeper: stranger } = accounts
const UNIT = 10n ** 6n
const DAY = 86_400
/** More than one batch. */
const HOUSEHOLDS = 120
const accountOf = (n: number): `0x${string}` => `0x${id(`household ${n}`).slice(2, 42)}`

describe('nexus distribution (long)', () => {
  let world: RecordsWorld
  let asset: `0x${string}`
  let holder: `0x${string}`
  let [table, list, proofs] = ['', '', '']
  const people = Array.from({ length: HOUSEHOLDS }, (_, n) => ({ account: accountOf(n), weight: BigInt(n % 4) + 1n }))
  const total = people.reduce((sum, { weight }) => sum + weight, 0n)

  before(async () => {
    world = await startRecords()
    ;[table, list, proofs] = [world.file('households.csv'), world.file('list.json'), world.file('proofs.jsonl')]
    asset = Object.values(world.manifest.assets)[0] ?? '0x'
    await writeFile(table, `Wallet;Members\r\n${people.map(p => `${p.account};${p.weight}`).join('\r\n')}\r\n`)
  })
  after(() => world?.stop())

  const pay = (assets: bigint) =>
    world.rpc.send(deployer, {
      ...{ address: asset, abi: testStablecoinAbi as Abi, functionName: 'mint', args: [holder, assets] },
    })
  const balances = () =>
    Promise.all(
      people.map(({ account }) =>
        world.rpc.client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
      ),
    )

  it('makes a list from a table, and says which holder a quote names', async () => {
    const end = new Date(((await world.clock.nowSeconds()) + 400 * DAY) * 1000).toISOString().slice(0, 10)
    const made = ['distribution', 'create', '--input', table, '--claims-end', end, '--out', list, '--proofs', proofs]
    const run = (await world.look(...made)).json()
    expect(run).to.include({ households: HOUSEHOLDS, weight: `${total}`, depth: 7, asset })
    holder = run.holder
    const again = await world.nexus(stranger, ...made, ...world.on)
    expect([again.status, again.error().code]).to.deep.equal([2, 'file-exists'])
    const past = await world.nexus(
      stranger,
      ...['distribution', 'create', '--input', table, '--claims-end', '2011-01-01', '--out', world.file('past.json')],
      ...world.on,
    )
    expect([past.status, past.error().code]).to.deep.equal([2, 'ended'])
    await writeFile(world.file('slip.csv'), `account,weight\n${accountOf(0)},1\n${asset},1\n`)
    const slip = ['--input', world.file('slip.csv'), '--claims-end', end, '--out', world.file('slip.json')]
    expect((await world.nexus(stranger, 'distribution', 'create', ...slip, ...world.on)).error().code).to.equal(
      'pays-token',
    )
    const early = await world.nexus(stranger, 'distribution', 'claim', '--list', list, ...world.on, '--dry-run')
    expect([early.status, early.error().code]).to.deep.equal([2, 'nothing-paid'])
  })

  it('pays one household by its own claim, then all others, and nobody twice', async () => {
    await pay(1_000n * UNIT)
    const mine = world.file('mine.json')
    await writeFile(mine, (await readFile(proofs, 'utf8')).split('\n')[7] ?? '')
    const first = (await world.act(stranger, 'distribution', 'claim', '--proof', mine)).json()
    expect(first.transactions.map((tx: { label: string }) => tx.label)).to.deep.equal([
      ...['open the distribution', 'collect what was paid', `pay ${accountOf(7)}`],
    ])
    const due = people.map(({ weight }) => (1_000n * UNIT * weight) / total)
    expect(await balances()).to.deep.equal(due.map((assets, n) => (n === 7 ? assets : 0n)))

    await world.act(stranger, 'distribution', 'claim', '--list', list, '--account', accountOf(9))
    const all = (await world.act(stranger, 'distribution', 'claim', '--list', list)).json()
    expect(all.effects).to.include({ households: HOUSEHOLDS, transactions: 3 })
    expect(await balances()).to.deep.equal(due)
    const none = await world.nexus(
      stranger,
      'distribution',
      'claim',
      '--list',
      list,
      ...world.on,
      '--yes',
      '--key-env',
      'THE_KEY',
    )
    expect(none.status).to.equal(0)
    expect(none.stdout).to.include('nothing is due: all was claimed')
  })

  it('shows what is left, and sends it to the commons when claims have ended', async () => {
    await pay(50n * UNIT)
    expect(await world.read('distribution', 'show', '--list', list)).to.match(
      /to collect +50 nxUSD\n +collected +1000 nxUSD/,
    )
    expect(await world.refused(stranger, 'distribution', 'rest', '--list', list)).to.equal('Distributions_NotEnded')
    await world.clock.moveBy(401 * DAY)
    const rest = async () => (await world.act(stranger, 'distribution', 'rest', '--list', list)).json().effects.assets
    const paid = async () => (await balances()).reduce((sum, assets) => sum + assets, 0n)
    const before = await paid()
    const left = await rest()
    expect(left).to.equal(`${1_000n * UNIT - before}`)
    expect((await world.look('commons', 'show')).json().assets[0].held).to.equal(left)

    // Nobody had collected the 50, so their time has not begun.
    expect(await world.read('distribution', 'show', '--list', list)).to.match(/late payments +can be claimed until 20/)
    await world.act(stranger, 'distribution', 'claim', '--list', list)
    const late = (await paid()) - before
    expect(Number(50n * UNIT - late)).to.be.within(0, (await balances()).length)
    await world.clock.moveBy(180 * DAY)
    expect(await rest()).to.equal(`${50n * UNIT - late}`)
    expect(await world.refused(stranger, 'distribution', 'claim', '--list', list)).to.equal('Distributions_Ended')
  })

  it('ends all claims at once with the factory of an earlier release', async () => {
    const distributions = await deployEarlier(world.rpc, 'DistributionFactory', world.manifest.commons ?? '0x')
    writeManifest(world.manifestFile, { ...world.manifest, distributions })
    const shown = async () => (await world.look('distribution', 'show', '--list', list)).json()
    holder = (await shown()).holder
    await pay(7n * UNIT)
    expect(await shown()).not.to.have.property('lateClaimsEndAt')
    const { effects } = (await world.act(stranger, 'distribution', 'rest', '--list', list)).json()
    expect(effects.assets).to.equal(`${7n * UNIT}`)
    expect(await shown()).to.include({ waiting: '0', unclaimed: '0' })
  })
})
