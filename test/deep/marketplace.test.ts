import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { expect } from 'chai'
import { type Address, createWalletClient, erc20Abi, type Hex, http } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { controlNode, deployNetwork, type Network, type Nodes, OPERATORS } from '../more/support/installed-network.ts'
import { asStranger, publishedPayout } from '../more/support/stranger.ts'
import { lakeFiles, lakeTable, toZip } from '../services/evidence/marketplace/fixture.ts'
import { readSection } from '../support/page-section.ts'
import { eventually, getJson } from '../support/process.ts'

const USD = 1_000_000n
const SENDS = /^(pack publish|nvm open|pool create)/

/** A regression on a table that the template names: 3.5 m predict 1.25 t. */
const COEFFICIENTS = {
  features: [{ variable: 'lake', operation: 'mean' }],
  trainedOn: [2015, 2016, 2017],
  arithmetic: 'float64',
  intercept: -0.5,
  weights: [0.5],
  checks: [{ features: [5], prediction: 2 }],
}

describe('docs/how-to/marketplace.md, with the installed package', function () {
  this.timeout(0) // each wait has its own limit
  this.bail(true)
  let network: Network
  let nodes: Nodes
  let author: Address
  let holder: Address
  let fisher: Address
  let premiumAssets: bigint
  const names: Record<string, string> = {}
  const pools = { late: '', learned: '' }

  /** Types the commands of a section. @returns what the last one printed */
  async function follow(heading: string, who: string, from = 0, to?: number): Promise<string> {
    const blocks =
      readSection('docs/how-to/marketplace.md', heading).match(/(?<=```sh\n)[^`]*/g) ?? expect.fail(heading)
    let printed = ''
    for (const line of blocks.slice(from, to).join('').trim().split('\n')) {
      const filled = line.replace(/\$(\w+)/g, (_, name) => names[name] ?? expect.fail(name))
      const [command = '', file] = filled.replace('nexus ', '').split(' > ')
      printed = await network.nexus(SENDS.test(command) ? `${command} --yes --json` : command, who)
      if (file) network.write(file, printed)
    }
    return printed
  }

  async function decide(opened: string, seats: number, delayHours: number): Promise<void> {
    const decision = `--decision ${JSON.parse(opened).effects.decisionId} --yes`
    for (let seat = 0; seat < seats; seat++)
      await network.nexus(`nvm vote ${decision} --seat ${seat} --choice yes --reason Agreed`, `seat-${seat}`)
    await network.passHours(delayHours)
    await network.nexus(`nvm execute ${decision}`, 'holder')
  }

  async function openPool(design: string): Promise<string> {
    const sale = `--year 2027 --asset nxUSD --manager ${names['INSURER']} --starts-at 2027-03-10T00:00:00Z`
    await network.nexus(`cover pool ${design}.json ${sale} --out ${design}-pool.json`)
    return (await network.json(`pool create ${design}-pool.json --yes`, 'admin')).effects.poolId
  }

  /** A second pack, which the deployer certifies before the hand-over. */
  async function publishLearnedPack(): Promise<void> {
    const { nexus, web } = network
    const settings = {
      coefficients: { file: 'catch.json' },
      unit: 't',
      variables: 'lake: value=level, unit=m',
      address: `${web.url}/north.csv`,
    }
    const templates = { 'low-catch': { title: 'a small catch', index: 'learned', side: 'less', settings } }
    const clauses = [
      { id: 'predicted', title: 'Predicted catch', text: 'Nobody weighs the catch.', enforcedBy: 'product.feedId' },
    ]
    const files = lakeFiles(manifest => Object.assign(manifest, { id: 'catch', datasets: [], templates, clauses }))
    writeFileSync(network.file('www/catch.zip'), toZip({ ...files, 'catch.json': JSON.stringify(COEFFICIENTS) }))
    await network.person('modeller')
    await nexus(`pack publish www/catch.zip --uri ${web.url}/catch.zip --yes`, 'modeller')
    await nexus('registry certify catch --cl 1 --eql 1 --expires 2028-01-01 --reason Reviewed --yes', 'admin')
  }

  before(async () => {
    network = await deployNetwork('2027-03-01T00:00:00Z')
    nodes = controlNode(network)
    author = await network.person('author')
    holder = await network.person('holder')
    fisher = await network.person('fisher')
    names['INSURER'] = network.addressIn('admin')
    names['URL'] = `${network.web.url}/lakes.zip`
    names['HOST'] = new URL(network.web.url).host
    network.write('www/north.csv', lakeTable(new Date().toISOString().slice(0, 10)))
    await publishLearnedPack()
    const seats = []
    for (let n = 0; n < 6; n++)
      seats.push({ name: `Institution ${n}`, owner: await network.person(`seat-${n}`), until: `2029-0${n + 1}-01` })
    network.write('seats.json', { version: 1, disputeBond: '500 nxUSD', seats })
    await network.nexus('deploy hand-over seats.json --yes', 'admin')
  })
  after(() => network?.stop())

  it('an author publishes a pack with a new source and template, and the institutions certify it', async () => {
    await follow('1. The author makes a pack', 'author', 0, 1)
    const manifest = readFileSync(network.file('lakes/pack.json'), 'utf8')
    network.write('lakes/pack.json', manifest.replaceAll('https://data.example.org', network.web.url))
    await follow('1. The author makes a pack', 'author', 1)
    copyFileSync(network.file('lakes-1.0.0.zip'), network.file('www/lakes.zip'))
    await follow('2. The author publishes it', 'author')
    await decide(await follow('3. The seats certify it', 'seat-0'), 4, 49)
    expect((await network.json('pack find lakes@1.0.0')).packs[0]).to.include({
      status: 'certified',
      publisher: author,
    })
  })

  it('operators add it, and an insurer sells it', async () => {
    const { nexus, json } = network
    for (const n of OPERATORS) {
      names['RELAYER_JSON'] = `node/operator-${n}/relayer.json`
      await follow('4. Operators add it', 'holder')
      await nexus(`pack add catch@1.0.0 --allow-host ${names['HOST']} --config ${names['RELAYER_JSON']}`)
    }
    await nodes.start()
    const poolId = JSON.parse(await follow('5. A seller sells it', 'admin')).effects.poolId
    names['POOL'] = poolId
    network.write('late.json', { ...network.read('lake.json'), season: '04-01..04-20' })
    pools.late = await openPool('late')
    await nexus(
      'cover new catch.json --pack catch@1.0.0 --station www/north.csv --season 04-01..04-30 --pays "2 t: 0 %, 1 t: 100 %" --limit "100 USD"',
    )
    pools.learned = await openPool('catch')
    expect(await nexus(`pool show ${pools.learned.slice(0, -1)}2`)).to.include('Nobody weighs the catch.')
    await eventually('a quorum to agree', async () => {
      const { effects } = await json('pool create lake-pool.json --dry-run', 'admin')
      return effects.measurements[0].verdict === 'yes' || undefined
    })
    for (const id of [poolId, pools.late, pools.learned])
      await nexus(`pool deposit ${id} --amount "5000 nxUSD" --yes`, 'admin')
    await network.moveTo('2027-03-10T00:00:00Z')
    await nexus(`deploy mint ${holder} --amount "500 nxUSD" --yes`, 'holder')
    await nexus(`pool buy ${poolId} --offer 0 --amount "1000 nxUSD" --yes`, 'holder')
    await nexus(`pool buy ${pools.learned} --offer 0 --amount "100 nxUSD" --holder ${fisher} --yes`, 'admin')
    premiumAssets = 500n * USD - (await network.balanceOf(holder))
    expect(Number(premiumAssets / USD)).to.be.within(50, 250)
  })

  it('it is suspended, and new sales stop', async () => {
    await decide(await follow('7. The seats suspend it', 'seat-0'), 3, 1)
    const { stderr } = await network.attempt(`pool buy ${names['POOL']} --offer 0 --amount "1 nxUSD" --yes`, 'holder')
    expect(stderr).to.include('pack-suspended')

    // A buyer calls the contract directly.
    const account = privateKeyToAccount(generatePrivateKey())
    await network.fund(account.address)
    await network.nexus(`deploy mint ${account.address} --amount "1 nxUSD" --yes`, 'holder')
    const { assets, contracts } = network.read('manifest.json')
    const { writeContract } = createWalletClient({ account, transport: http(network.chain.url) })
    const mined = (hash: Hex) => network.chain.client.waitForTransactionReceipt({ hash })
    await writeContract({
      address: assets.nxUSD,
      abi: erc20Abi,
      functionName: 'approve',
      args: [contracts.CoverPools, USD],
      chain: null,
    }).then(mined)
    await writeContract({
      address: contracts.CoverPools,
      abi: coverPoolsAbi,
      functionName: 'buy',
      args: [BigInt(pools.late) + 2n, USD, account.address],
      chain: null,
    }).then(mined)
  })

  it("the covers in force pay without the author's server, and the one that was sold meanwhile is not measured", async () => {
    rmSync(network.file('www/lakes.zip'))
    network.write('www/north.csv', lakeTable('2027-05-05'))
    await network.moveTo('2027-05-05T00:00:00Z')
    const jobs = await eventually('two anchors', async () => {
      const { jobs = [] } =
        (await getJson<{ jobs: { outcome: { kind: string } }[] }>(`${nodes.observatories[0]}/jobs`)) ?? {}
      return jobs.filter(({ outcome }) => outcome.kind === 'anchored').length === 2 ? jobs : undefined
    })
    expect(JSON.stringify(jobs)).to.include('sold only while its pack lakes@1.0.0 was suspended')
    network.write('late-terms.json', network.read('late-pool.json').offers[0].terms)
    const source = `--url ${network.web.url}/north.csv --licence CC-BY-4.0 --retrieved-at 2027-05-05T00:00:00Z`
    await network.nexus(
      `aep build --feed late-terms.json --input www/north.csv --from 2027-04-01 --to 2027-04-21 --sequence 9 ${source} --out late.zip`,
    )
    const { url } = network.read('node/operator-2/operator.json')
    expect((await network.attempt(`aep send late.zip --to ${url} --certificates node/operator-2`)).stderr).to.include(
      'was suspended',
    )

    await network.passHours(1)
    const paid = async () => [
      (await network.balanceOf(holder)) - (500n * USD - premiumAssets),
      await network.balanceOf(fisher),
    ]
    await eventually('the payouts', async () => (await paid()).every(assets => assets > 0n) || undefined)
    // 3.5 m is halfway from 4 m to 3 m, and 1.25 t three quarters of the way from 2 t to 1 t.
    expect(await paid()).to.deep.equal([500n * USD, 75n * USD])
    const checked = await asStranger(network, 'reconstruct', await publishedPayout(network, holder), '--json')
    expect(JSON.parse(checked.stdout), checked.stderr).to.include({ ok: true })
  })

  it('the author has 2 % of the premium, and the catalogue shows the payout', async () => {
    await eventually('the keeper to pay the author', async () => (await network.balanceOf(author)) > 0n || undefined)
    expect(await network.balanceOf(author)).to.equal(premiumAssets / 50n)
    expect(await network.nexus(`pack find ${author}`))
      .to.include('payout: 1')
      .and.include('500 nxUSD in payouts')
  })
})
