import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { encodeOpening } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, coverPoolsOf, readOpening, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { createSuspensionCheck } from '@nexus/evidence/recall/suspension'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { getCover } from '@nexus/lib/actions/get-cover'
import { getPackTemplates } from '@nexus/lib/actions/get-pack-templates'
import { getPacks } from '@nexus/lib/actions/get-packs'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Abi, Address, Hex } from 'viem'
import { watchDirectory } from '../../directory/watched.ts'
import { nexus } from '../../support/nexus.ts'
import { type StaticHost, staticHost } from '../../support/static-host.ts'
import { type Edit, lakeFiles, lakeTable, toZip } from '../evidence/marketplace/fixture.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { governor, sponsor: author, underwriter: seller, keeper: stranger } = accounts
const USD = 1_000_000n
const DESIGN = 'gauge=north --season 06-01..06-30 --limit "1000 USD" --pays "4 m: 0 %, 3 m: 100 %"'
const SALE = `--year 2027 --asset nxUSD --manager ${seller.address} --starts-at 2027-01-02T00:00:00Z --complaint-bond 0`

describe('the marketplace (long)', function () {
  this.bail(true)
  let world: RecordsWorld
  let web: StaticHost
  let poolId: Hex
  let unpaidCover: Hex
  const cover = (offer: number) => coverIdOf(poolId, offer)
  const read = (name: string) => JSON.parse(readFileSync(world.file(name), 'utf8'))

  function attempt(line: string, who?: Account) {
    const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
    const env = {
      HOME: world.file(''),
      NEXUS_RPC: world.chain.url,
      NEXUS_MANIFEST: world.manifestFile,
      KEY: who?.privateKey,
    }
    return nexus([...words, ...(who ? ['--key-env', 'KEY', '--yes'] : [])], { cwd: world.file(''), env })
  }
  async function run(line: string, who?: Account) {
    const { status, stdout, stderr } = await attempt(`${line} --json`, who)
    expect(status, `${line}: ${stderr}${stdout}`).to.equal(0)
    return JSON.parse(stdout)
  }
  const refusal = async (line: string, who?: Account) =>
    JSON.parse((await attempt(`${line} --json`, who)).stderr || '{}').code
  /** Calls a contract without the SDK's checks. */
  const send = (contract: { address: Address; abi: Abi }, functionName: string, ...args: unknown[]) =>
    world.rpc.send(seller, { ...contract, functionName, args })
  const buyDirectly = (offer: number) =>
    send(coverPoolsOf(world.manifest), 'buy', BigInt(cover(offer)), USD, seller.address)
  const describeCover = (coverId: Hex) => getCover(world.rpc.client, { manifest: world.manifest, coverId })
  const certify = (name: string) =>
    run(`registry certify ${name} --cl 1 --eql 1 --expires 2027-12-31 --reason ok`, governor)
  function publish(name: string, edit: Edit, who: Account = author) {
    writeFileSync(world.file(`www/${name}`), toZip(lakeFiles(edit, web.url)))
    return run(`pack publish www/${name} --uri ${web.url}/${name}`, who)
  }
  /** Whether an operator who starts now measures each of these offers. */
  async function measured(...offers: number[]): Promise<boolean[]> {
    const { chain, scope } = readRelayerConfig(world.file('operator/relayer.json'))
    const check = createSuspensionCheck({ client: world.rpc.client, clock: { nowMs: () => 0 } }, chain, scope?.packs)
    const { feed } = read('pool.json').offers[0].terms
    return Promise.all(offers.map(async offer => !(await check(feed, { coverId: cover(offer), soldAssets: USD }))))
  }

  before(async () => {
    world = await startRecords({ start: '2027-01-01T00:00:00Z' })
    mkdirSync(world.file('www'))
    web = await staticHost(world.file('www'))
    writeFileSync(world.file('www/north.csv'), lakeTable('2027-01-01'))
    await run(`operator init --dir operator --url ${web.url}`)
    const token = { address: world.manifest.assets['nxUSD'] ?? expect.fail(), abi: testStablecoinAbi }
    await send(token, 'mint', seller.address, 100_000n * USD)
    await send(token, 'approve', coverPoolsOf(world.manifest).address, 100_000n * USD)
  })
  after(() => Promise.all([world?.stop(), web?.close()]))

  it('lets an author try a pack, and publish it once it is uploaded', async () => {
    await run('pack new lakes')
    const publishing = `pack publish lakes --uri ${web.url}/lakes.zip`
    expect(await refusal('pack new lakes')).to.equal('folder-not-empty')
    expect(await refusal(publishing, author)).to.equal('bad-pack')
    writeFileSync(world.file('lakes/pack.json'), `${lakeFiles(undefined, web.url)['pack.json']}`)
    await run(`cover new try.json --pack lakes ${DESIGN}`)
    expect(await refusal(`cover pool try.json ${SALE}`)).to.equal('pack-not-published')
    expect(await refusal(publishing, author)).to.equal('not-uploaded')
    await run('pack check lakes --out www/lakes.zip')
    await run('pack check www/lakes.zip')
    await run(publishing, author)
    expect((await run(publishing, author)).transactions).to.deep.equal([])
    const hash = createHash('sha256')
      .update(readFileSync(world.file('www/lakes.zip')))
      .digest('hex')
    expect(await run('registry show lakes')).to.include({ contentHash: `0x${hash}`, status: 'proposed' })
  })

  it('neither downloads nor uses a mere proposal', async () => {
    web.requested.length = 0
    expect((await run('pack find lak')).packs[0]).to.include({ status: 'proposed', untrustedContent: null })
    expect(await refusal('pack add lakes@1.0.0')).to.equal('pack-not-certified')
    expect(await refusal(`cover new a.json --pack lakes@1.0.0 ${DESIGN}`)).to.equal('pack-not-certified')
    expect(web.requested).to.deep.equal([])
  })

  it("adds each certified version with the operator's consent to its host, whoever else takes its name", async () => {
    await certify('lakes@1.0.0')
    await publish('false.zip', manifest => Object.assign(manifest, { authorPercent: 20 }), stranger)
    const warnings = (await attempt('pack find lakes')).stdout.match(/had this name first.*/g)
    expect(warnings).to.deep.equal([`had this name first, and gets no share: ${author.address}`])
    await publish('next.zip', manifest => Object.assign(manifest, { version: '2.0.0', authorPercent: 5 }))
    await certify('lakes@2.0.0')
    const allow = `--allow-host ${new URL(web.url).host}`
    const before = read('operator/relayer.json')
    expect(await refusal('pack add lakes@1.0.0 --allow-host other.test')).to.equal('host-not-allowed')
    expect(await refusal(`pack add lakes@1.0.0 ${allow} --from www/false.zip`)).to.equal('pack-differs')
    expect(read('operator/relayer.json')).to.deep.equal(before)
    for (const version of ['1.0.0', '2.0.0', '1.0.0']) await run(`pack add lakes@${version} ${allow}`)
    await run('operator allow --max-packs-per-day 5')
    const { scope, sources } = readRelayerConfig(world.file('operator/relayer.json'))
    expect(scope?.packs?.map(({ authorBps }) => authorBps)).to.deep.equal([200, 500])
    expect(Object.keys(sources)).to.have.length(2)
  })

  it('offers certified templates, and names a pack whose file was swapped', async () => {
    writeFileSync(world.file('www/next.zip'), readFileSync(world.file('www/false.zip')))
    const { templates, unreadable } = await getPackTemplates(world.rpc.client, { manifest: world.manifest })
    expect(templates.map(one => [one.name, one.authorPercent, one.publisher])).to.deep.equal([
      ['low-lake', 2, author.address],
    ])
    expect(unreadable.map(({ version }) => version)).to.deep.equal(['2.0.0'])
    const { directory } = await watchDirectory(world.rpc.client, world.manifest)
    const page = await directory.templates()
    expect([page.rows, page.unreadable.map(({ id }) => id)]).to.deep.equal([templates, ['lakes@2.0.0']])
    expect((await directory.packs()).rows.map(({ version }) => version)).to.deep.equal(['2.0.0', '1.0.0'])
  })

  it('reads and downloads only the packs of a page, and names one that it cannot read', async () => {
    const { directory, record, failIf } = await watchDirectory(world.rpc.client, world.manifest)
    const { packs } = await getPacks(world.rpc.client, { manifest: world.manifest })
    const [newest = expect.fail(), oldest, proposal] = packs
    expect((await directory.packs()).rows).to.deep.equal([newest, oldest])
    expect((await directory.packs({ wasCertified: false, search: 'lak' })).rows).to.deep.equal([proposal])
    expect((await directory.packs({ search: 'lakes@1.0.0' })).rows).to.deep.equal([oldest])
    // Nobody can tell that the pack whose file was swapped lacks the word.
    expect((await directory.packs({ search: 'volcano' })).rows).to.deep.equal([newest])
    const isOfNewest = (request: string) => request.includes(newest.componentId.slice(2))
    web.requested.length = 0
    expect((await record(() => directory.packs({ offset: 1 }))).filter(isOfNewest)).to.deep.equal([])
    expect(web.requested).to.have.length(1)

    failIf(isOfNewest)
    const page = await directory.packs()
    expect([page.rows, page.unreadable.map(({ id }) => id)]).to.deep.equal([[oldest], [newest.componentId]])
    const { rows, unreadable } = await directory.templates()
    expect([rows.length, unreadable.map(({ id }) => id)]).to.deep.equal([1, ['lakes@2.0.0']])
  })

  it("opens a pool with the author's share, and sells nothing of one without it", async () => {
    await run(`cover new lake.json --pack lakes@1.0.0 ${DESIGN}`)
    writeFileSync(world.file('lake.json'), JSON.stringify({ ...read('lake.json'), detrend: false }))
    await run(`cover pool lake.json ${SALE} --out pool.json`)
    const pool = read('pool.json')
    // Two of twelve years pay half. The author and the operators each get 2 % of the premium.
    const { from, to } = pool.offers[0].terms.window
    const capital = (10 * (90 + (Date.parse(to) - Date.parse(from)) / 86_400_000)) / 365
    const uncertainty = 25 * Math.sqrt((5 / 144 + (11 / 12) ** 2 / 13) / 13)
    expect(pool.offers[0].premiumPercent).to.be.closeTo((100 / 12 + uncertainty + capital + 0.1) / 0.96, 0.02)
    writeFileSync(world.file('pool.json'), JSON.stringify({ ...pool, offers: Array(4).fill(pool.offers[0]) }))
    const cheap = JSON.stringify({ ...pool, offers: [{ terms: pool.offers[0].terms, premiumPercent: 9 }] })
    writeFileSync(world.file('cheap.json'), cheap.replace('author=200', 'author=1'))
    expect(await refusal('pool create --allow-unmeasured cheap.json', seller)).to.equal('author-unpaid')
    poolId = (await run('pool create --allow-unmeasured pool.json', seller)).effects.poolId
    const { terms } = await readOpening({ client: world.rpc.client, manifest: world.manifest }, poolId)
    expect(terms.shares.filter(({ kind }) => kind === 'author')).to.deep.equal([
      { kind: 'author', account: author.address, bps: 200 },
    ])
    const unpaid = encodeOpening({ ...terms, shares: [{ kind: 'author', account: seller.address, bps: 200 }] })
    await send(coverPoolsOf(world.manifest), unpaid.functionName, ...unpaid.args)
    unpaidCover = coverIdOf(tokenIdText(unpaid.poolId), 0)
    await run(`pool deposit ${poolId} --amount "5000 nxUSD"`, seller)
    await world.clock.moveTo(Date.parse('2027-01-02') / 1000)
    expect(await describeCover(unpaidCover)).to.include({ sale: 'suspended', suspension: 'author-unpaid' })
    await run(`pool buy --allow-unmeasured ${poolId} --offer 0 --amount "1000 nxUSD"`, seller)
    expect((await attempt('pack find ferries')).stdout)
      .to.include('offers: 8; sold: 1')
      .and.match(/1,?000 nxUSD insured/)
  })

  it('stops new sales during a suspension, and measures only covers with a purchase outside it', async () => {
    const { componentId } = read('lake.json').pack
    await run('registry suspend-urgently lakes@1.0.0 --reason wrong', governor)
    expect(await describeCover(cover(0))).to.include({ sale: 'suspended', suspension: 'pack-suspended' })
    expect(await refusal(`pool buy --allow-unmeasured ${poolId} --offer 0 --amount "1 nxUSD"`, seller)).to.equal(
      'pack-suspended',
    )
    expect(await refusal('pool create --allow-unmeasured cheap.json', seller)).to.equal('pack-not-certified')
    expect(await refusal('pack add lakes@1.0.0')).to.equal('pack-not-certified')
    await run('pack add lakes@1.0.0 --for-sold-covers')
    for (const offer of [0, 1, 2]) await buyDirectly(offer)
    expect(await measured(0, 1, 2)).to.deep.equal([true, false, false])

    await world.clock.moveTo(Date.parse('2027-01-10') / 1000)
    await run(`pool buy --allow-unmeasured ${poolId} --offer 1 --amount "1 nxUSD"`, seller)
    await run(`registry answer ${componentId} --reason sorry`, author)
    for (const step of ['suspend', 'delist']) await run(`registry ${step} ${componentId} --reason wrong`, governor)
    await buyDirectly(3)
    expect(await measured(0, 1, 2, 3)).to.deep.equal([true, true, false, false])
    await certify(componentId)
    await buyDirectly(3)
    expect(await measured(2, 3)).to.deep.equal([false, true])
  })

  it('has the contract refuse an offer whose template is delisted', async () => {
    const [{ formulaId, feedId }] = (await run('pack find lakes@1.0.0')).packs[0].usage.templates
    const release = `--name low-lake --component-version 1.0.0 --sbom www/lakes.zip --uri ${web.url}/lakes.zip`
    await run(`registry propose --kind template --formula ${formulaId} --feed ${feedId} ${release}`, stranger)
    await certify('low-lake')
    for (const step of ['open-case', 'answer', 'suspend', 'delist'])
      await run(`registry ${step} low-lake --reason wrong`, step === 'answer' ? stranger : governor)
    expect(await describeCover(cover(0))).to.include({ suspension: 'delisted' })
    expect(await buyDirectly(0).catch(() => 'reverted')).to.equal('reverted')
  })
})
