import assert from 'node:assert/strict'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { basketIdOf } from '@nexus/cover/onchain/pools/product'
import { coverIdOf, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { listRounds } from '@nexus/funding/chain/describe'
import { readDecisions } from '@nexus/governance/decisions'
import { textIn } from '@nexus/kit/published-text'
import { type Directory, getDirectory } from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { type Address, type Hex, stringToBytes, stringToHex, zeroHash } from 'viem'
import { directoryOf } from '../../dapp/src/chain/directory.ts'
import { openSuite } from '../../dapp/src/chain/open.ts'
import { readConfig } from '../../dapp/src/config.ts'
import { ALL, assertPartOf, assertSameMarket, describeMarket, sum } from '../directory/compare.ts'
import { post, serve, startLimitedEndpoint } from '../directory/limited-endpoint.ts'
import { type MarketNetwork, seller, startMarketNetwork, USD } from '../directory/network.ts'
import { nexus } from '../support/nexus.ts'

const FARMER: Address = `0x${'11'.repeat(20)}`
const NO_TOKEN: Address = `0x${'22'.repeat(20)}`
const [stranger] = accounts.holders

describe('the directory', () => {
  let world: MarketNetwork
  let subgraph: string | null
  let market: Awaited<ReturnType<typeof describeMarket>>
  let smallest: Hex
  let busy: Hex
  let broken: Hex
  const servers: { stop(): void }[] = []

  const network = () => ({ client: world.rpc.client, manifest: world.manifest })
  const open = (url?: string | null) =>
    getDirectory(world.rpc.client, { manifest: world.manifest, subgraph: url ?? undefined })
  const buy = (coverId: Hex, tokens: bigint, holder: Address) =>
    world.call(seller, 'buy', coverId, tokens * USD, holder)
  const places = ({ rows }: Awaited<ReturnType<Directory['offers']>>) =>
    rows.map(offer => offer.untrustedDocument?.place.name)

  before(async () => {
    world = await startMarketNetwork(2)
    const { call, offersAt, startsAt, manifest } = world
    smallest = await world.open({ offers: await offersAt(["Murang'a Kĩambu"]) }, 100n * USD)
    for (let n = 1; n <= 12; n++) await world.open({ offers: await offersAt([`Ward ${n}`]) }, BigInt(1_000 + n) * USD)

    const [plain, other] = await offersAt(['Lodwar', 'Garissa'])
    assert.ok(plain && other)
    const basket = { combine: 0, limit: 100n, parts: [plain, other].map(part => ({ ...part, limit: 60n })) }
    const products = { address: manifest.contracts?.['CoverProducts'] ?? '0x', abi: coverProductsAbi }
    await world.rpc.send(seller, { ...products, functionName: 'publishBasket', args: [basket] })
    const offers = [
      plain,
      { ...other, sponsor: seller.address, subsidyBps: 4_000 },
      { ...plain, productId: basketIdOf(basket), documentHash: null },
    ]
    const shares = [{ kind: 'commission', account: FARMER, bps: 250 } as const]
    busy = await world.open({ offers, shares, seniorPerJunior: 2 }, 5_000n * USD)
    await call(seller, 'deposit', BigInt(busy) + 1n, 7_300n * USD, FARMER)
    await call(seller, 'fundSubsidy', coverIdOf(busy, 1), seller.address, 500n * USD)
    await call(seller, 'end', await world.open({ offers: await offersAt(['Ended']) }, USD))
    await world.open({ offers: await offersAt(['Later', 'Later too']), startsAt: startsAt + 9_999_999 }, USD)

    // What strangers can do.
    await world.open({ offers: await offersAt(['Borrowed']) }, 9_000n * USD, stranger)
    broken = await world.open({ offers: await offersAt(['Broken']), asset: NO_TOKEN })
    for (const text of ['{"name":"a\\u0000b","place":7}', `${'{"a":'.repeat(100)}1${'}'.repeat(100)}`, '\0', '\0']) {
      const documentHash = await world.publish(stringToBytes(text))
      const earlier = startsAt - Number(await world.rpc.client.getBlockNumber({ cacheTime: 0 }))
      await world.open(
        { manager: stranger.address, startsAt: earlier, offers: [{ ...plain, documentHash }] },
        0n,
        stranger,
      )
    }
    await world.open({ offers: [] })
    await call(stranger, 'safeTransferFrom', stranger.address, FARMER, 77n, 0n, '0x')

    await world.mine(1_000_000)
    await world.clock.moveTo(startsAt)
    await buy(coverIdOf(busy, 0), 200n, FARMER)
    await buy(coverIdOf(busy, 1), 301n, seller.address)
    await call(seller, 'cancel', coverIdOf(busy, 1), 70n * USD + 1n, seller.address)
    await call(seller, 'safeBatchTransferFrom', seller.address, FARMER, [coverIdOf(busy, 1)], [31n * USD], '0x')
    subgraph = await world.index()
    market = await describeMarket(network())
  })

  after(async () => {
    for (const server of servers) server.stop()
    await world?.stop()
  })

  for (const source of ['chain', 'subgraph'] as const)
    describe(`from the ${source}`, () => {
      let directory: Directory
      before(async function () {
        if (source === 'subgraph' && !subgraph) this.skip()
        directory = await open(source === 'subgraph' ? subgraph : null)
      })
      /** A fallback would hide a broken query. */
      async function read<Page extends { source: string; subgraphProblem: string | null }>(list: Promise<Page>) {
        const page = await list
        assert.deepEqual([page.source, page.subgraphProblem], [source, null])
        return page
      }
      const search = async (words: string) => places(await read(directory.offers({ search: words, isOnSale: true })))

      it('has each pool and offer as the contracts have it', () => assertSameMarket(directory, market))

      it('finds the smallest pool by its place as people type it, or by its ID', async () => {
        for (const words of ['MURANGA, kiambu sorghum', smallest.slice(0, 12)])
          assert.deepEqual(await search(words), ["Murang'a Kĩambu"])
        assert.deepEqual(await search('muranga lodwar'), [])
        assert.deepEqual(await search('"}) { id } #'), [])
        assert.equal((await read(directory.pools({ search: 'garissa' }))).rows[0]?.poolId, busy)
      })

      it('sells nothing of an empty or ended pool, and names no seller without consent', async () => {
        const { rows } = await read(directory.offers({ ...ALL, isOnSale: true }))
        assert.ok(rows.every(({ pool }) => pool.capitalAssets > 0n || pool.state === 'funding'))
        assert.deepEqual([await search('sorghum ended'), await search('borrowed')], [[], []])
        assert.equal((await directory.offers({ search: 'borrowed' })).total, 1)
        assert.equal((await directory.offers({ search: `borrowed ${seller.address}` })).total, 0)
      })

      it('sorts, and gives each row on exactly one page', async () => {
        const wards = Array.from({ length: 12 }, (_, n) => `Ward ${n + 1}`)
        const query = { search: 'sorghum ward', limit: 5 }
        const found = []
        for (let offset: number | null = 0; offset !== null;) {
          const page: Awaited<ReturnType<Directory['offers']>> = await read(directory.offers({ ...query, offset }))
          assert.equal(page.total, 12)
          found.push(...places(page))
          offset = page.nextOffset
        }
        assert.deepEqual(found, wards.toReversed())
        assert.deepEqual(places(await directory.offers({ ...query, orderBy: 'name' })), wards.slice(0, 5))
        assert.deepEqual(places(await directory.offers({ search: 'sorghum', orderBy: 'price', limit: 1 })), ['Garissa'])
        for (const direction of ['asc', 'desc'] as const) {
          const { rows } = await read(directory.pools({ search: 'sorghum', orderBy: 'return', direction, limit: 1 }))
          assert.equal(rows[0]?.layers[0]?.years.length, 30)
        }
      })

      it('reports a pool in a broken token, and lists the others', async () => {
        const { rows, unreadable } = await read(directory.pools({ ...ALL, assets: 'any' }))
        assert.deepEqual([rows.length, unreadable.map(({ id }) => id)], [market.length, [broken]])
      })

      it('has all that an account holds, whether bought or given', async () => {
        const premium = market.find(({ pool }) => pool.poolId === busy)?.offers[0]?.premiumAssets
        const { rows } = await read(directory.holdings({ account: FARMER }))
        assert.deepEqual(
          rows.map(({ kind, units, paidInAssets }) => [kind, units, paidInAssets]),
          [
            ['senior', 7_300n * USD, 7_300n * USD],
            ['cover', 200n * USD, premium],
            ['cover', 31n * USD, 0n],
            ['shares', 250n, 0n],
          ],
        )
        const { rows: ended } = await read(directory.holdings({ account: seller.address, search: 'sorghum ended' }))
        assert.equal(ended[0]?.collectableAssets, USD)
      })

      it('has each payout, and what a holder collected', async () => {
        const { client, manifest } = network()
        const { rows, timeline = [] } = await read(directory.payouts({ ...ALL, withTimeline: true }))
        assert.notEqual(rows.length, 0)
        for (const { coverId, payoutAssets } of market.flatMap(({ offers }) => offers))
          assert.equal(sum(rows.map(row => (row.offer.coverId === coverId ? row.assets : 0n))), payoutAssets ?? 0n)
        for (const [n, { tx, at, assets }] of rows.toReversed().entries()) {
          const { blockNumber } = await client.getTransactionReceipt({ hash: tx })
          assert.equal(BigInt(at), (await client.getBlock({ blockNumber })).timestamp)
          assertPartOf({ at, assets }, timeline[n] ?? {})
        }
        const collected = { ...coverPoolsOf(manifest), eventName: 'Collected', fromBlock: 0n, strict: true } as const
        const [first] = await client.getContractEvents(collected)
        assert.ok(first)
        const held = await read(directory.holdings({ ...ALL, account: first.args.account }))
        const payment = held.rows.find(({ id }) => BigInt(id) === first.args.id)?.payments[0]
        assert.deepEqual(payment, { tx: first.transactionHash, assets: first.args.assets })
      })

      it('has each decision and round', async () => {
        const decisions = await readDecisions(network())
        const { rows } = await read(directory.decisions({ ...ALL, direction: 'asc' }))
        assert.notEqual(rows.length, 0)
        assert.deepEqual(
          rows,
          decisions.map(({ ballots: _, ...decision }) => ({
            ...decision,
            untrusted: { rationale: textIn(decision.proposal.rationaleURI, decision.proposal.rationaleHash) },
          })),
        )
        assert.deepEqual((await directory.decisions({ search: rows[0]?.id })).rows, rows.slice(0, 1))
        const open = decisions.filter(({ state }) => ['open', 'passed', 'ready'].includes(state))
        assert.equal((await directory.decisions({ isOpen: true })).total, open.length)

        const rounds = await read(directory.rounds({ ...ALL, direction: 'asc' }))
        const brief = ({ address, phase }: { address: Address; phase: string }) => [address, phase]
        assert.notEqual(rounds.total, 0)
        assert.deepEqual(rounds.rows.map(brief), (await listRounds(network())).map(brief))
        assert.equal((await directory.rounds({ search: 'no such round' })).total, 0)
      })

      it('is listed by the command', async () => {
        const on = ['--rpc', world.rpcUrl, '--manifest', world.manifestFile]
        const from = source === 'subgraph' ? ['--subgraph', `${subgraph}`] : []
        const { stdout, stderr } = await nexus([
          'list',
          'offers',
          '--search',
          'sorghum ward',
          '--limit',
          '1',
          ...on,
          ...from,
        ])
        assert.match(
          stdout,
          /on-sale .* 1012 nxUSD left .*"Sorghum, Ward 12"\n1 of 12. Next page: --offset 1\n$/,
          stdout + stderr,
        )
      })
    })

  it('refuses a wrong query', async () => {
    const directory = await open()
    await assert.rejects(directory.offers({ limit: -1 }), { code: 'usage' })
    await assert.rejects(directory.pools({ orderBy: 'size' as never }), /unknown order "size"; use one of: capital/)
    await assert.rejects(directory.holdings({ account: '0x12' }), { code: 'bad-address' })
    await assert.rejects(open('subgraph'), { code: 'usage' })
  })

  describe('with a subgraph that is', () => {
    before(function () {
      if (!subgraph) this.skip()
    })
    const hexOf = (text: string) => stringToHex(text).slice(2)
    const faults: [string, (answer: string) => string, RegExp][] = [
      ['behind', answer => answer.replace(/(?<="timestamp":)\d+/, at => `${Number(at) - 61}`), /61 seconds behind/],
      ['failed', answer => answer.replace('Errors":false', 'Errors":true'), /indexing errors/],
      ['of another chain', answer => answer.replace(/(?<="hash":")\w+/, zeroHash), /another chain/],
      ['of another deployment', answer => answer.replace(/(?<="registry":")\w+/, FARMER), /another deployment/],
      ['of an earlier release', () => '{"errors":[{"message":"no field `terms`"}]}', /of this release/],
      ['down', () => '<html>', /does not answer/],
      ['wrong about terms', answer => answer.replace('"terms":"0x00', '"terms":"0x01'), /do not match/],
      ['wrong about a document', answer => answer.replace(hexOf('Lodwar'), hexOf('London')), /does not match/],
    ]
    for (const [name, change, problem] of faults)
      it(`${name}, reads the chain`, async () => {
        const server = await serve(async body => change(await post(`${subgraph}`, body)))
        servers.push(server)
        const page = await (await open(server.url)).offers({ poolId: busy, limit: 1 })
        assert.match(`${page.subgraphProblem}`, problem)
        assert.deepEqual([page.source, places(page)], ['chain', ['Lodwar']])
      })

    it('right, knows the symbols and decimals of listed tokens only', async () => {
      const ask = async (id: string | undefined) => {
        const query = `{asset(id: "${id?.toLowerCase()}"){symbol decimals}}`
        return JSON.parse(await post(`${subgraph}`, JSON.stringify({ query }))).data.asset
      }
      assert.deepEqual(await ask(world.manifest.assets['nxUSD']), { symbol: 'nxUSD', decimals: 6 })
      assert.deepEqual(await ask(NO_TOKEN), { symbol: null, decimals: null })
    })

    it('one block behind, shows a person what she has just bought', async () => {
      const first = new Map<string, string>()
      const server = await serve(async body => {
        first.set(body, first.get(body) ?? (await post(`${subgraph}`, body)))
        return `${first.get(body)}`
      })
      servers.push(server)
      const holdings = async () => (await open(server.url)).holdings({ account: FARMER, poolId: smallest })
      assert.equal((await holdings()).total, 0)
      const { timestamp } = await world.rpc.client.getBlock()
      await world.rpc.request('evm_setNextBlockTimestamp', Number(timestamp) + 1)
      await buy(coverIdOf(smallest, 0), 9n, FARMER)
      const { rows, source } = await holdings()
      assert.deepEqual([source, rows[0]?.units], ['subgraph', 9n * USD])
    })
  })

  describe('in a page, on a million blocks behind an endpoint with limits', () => {
    let endpoint: Awaited<ReturnType<typeof startLimitedEndpoint>>
    before(async () => {
      endpoint = await startLimitedEndpoint(world.rpcUrl, () => `${subgraph}`)
      servers.push(endpoint)
      // Node has no Cache API. test/deep/directory.test.ts uses Chromium's.
      const stored = new Map<string, Response>()
      const cache = { match: async (url: string) => stored.get(url)?.clone(), put: stored.set.bind(stored) }
      Object.assign(globalThis, { caches: { open: async () => cache } })
    })
    after(() => void Reflect.deleteProperty(globalThis, 'caches'))

    const openPage = (url: string | null) =>
      openSuite({ ...readConfig({ rpcUrls: [endpoint.url], manifest: world.manifest }), subgraph: url })
    async function assertCalls(maxCalls: number, url: string | null = null) {
      const { calls } = await endpoint.measure(async () => {
        const { rows } = await directoryOf(await openPage(url)).offers({ isOnSale: true })
        assert.equal(rows.length, 12)
      })
      assert.ok(calls.length <= maxCalls, `${calls.length} calls: ${calls}`)
    }

    it('takes at most 10 calls with the subgraph', async function () {
      if (!subgraph) this.skip()
      await world.index()
      await assertCalls(10, `${endpoint.url}/subgraph`)
    })

    it('takes at most 200 calls without it, and 20 on the next visit', async () => {
      await assertCalls(200)
      for (let n = 0; n < 3; n++) await world.rpc.request('evm_mine')
      await assertCalls(20)
    })

    it('is only slowed by the rate limit', async () => {
      const { client } = await openPage(null)
      const numbers = Array.from({ length: 20 }, (_, n) => BigInt(n + 1))
      const { refused } = await endpoint.measure(async () => {
        endpoint.refuseNext(20)
        const blocks = await Promise.all(numbers.map(blockNumber => client.getBlock({ blockNumber })))
        assert.deepEqual(
          blocks.map(({ number }) => number),
          numbers,
        )
      })
      assert.ok(refused >= 20)
    })
  })

  describe('while it is open', () => {
    it('follows new blocks', async () => {
      const both = [await open(), await open(await world.index())]
      for (const directory of both) await directory.offers({ search: 'sorghum' })
      await buy(coverIdOf(busy, 2), 40n, FARMER)
      await world.open({ offers: await world.offersAt(['Moyale']) })
      await world.index()
      for (const directory of both) {
        const { rows, subgraphProblem } = await directory.offers({ poolId: busy })
        assert.deepEqual(
          [rows[0]?.sumInsuredAssets, rows[2]?.sumInsuredAssets, subgraphProblem],
          [200n * USD, 40n * USD, null],
        )
        assert.deepEqual(places(await directory.offers({ search: 'moyale' })), ['Moyale'])
      }
    })

    it('forgets what a reorganisation took back', async () => {
      const directory = await open()
      const snapshot = await world.rpc.request('evm_snapshot')
      await world.open({ offers: await world.offersAt(['Orphan']) })
      await world.mine(100)
      assert.equal((await directory.offers({ search: 'orphan' })).total, 1)
      await world.rpc.request('evm_revert', snapshot)
      await world.mine(200)
      assert.equal((await directory.offers({ search: 'orphan' })).total, 0)
    })
  })
})
