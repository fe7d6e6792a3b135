import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import * as sdk from '@nexus/lib/index'
import { anchorReading, deployNexus, mintTokens, skipTo } from '@nexus/lib/testing'
import { expect } from 'chai'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import type { NetworkConnection } from 'hardhat/types/network'
import { type Address, encodeFunctionData, type Hex, toHex } from 'viem'
import railTerms from '../../../examples/rails/rail.json' with { type: 'json' }
import roundTerms from '../../../examples/rounds/round.json' with { type: 'json' }
import { joinLists } from '../../../services/lib/src/directory/generations.ts'
import { readPage } from '../../../services/lib/src/directory/page.ts'
import type { DirectoryQuery } from '../../../services/lib/src/directory/types.ts'
import { watchDirectory } from '../../directory/watched.ts'
import { failure } from './pool-fixtures.ts'

const FIELDS = ['rows', 'unreadable', 'total', 'nextOffset', 'source', 'subgraphProblem']
const TEXTS = ['River \u202egauges\nThey warn of\u0000 floods: 100 % of them.', '# Café <b>&</b>', 'A well']

describe('a page that only counts', () => {
  it('has no next page, also across generations', async () => {
    const list = async (query: DirectoryQuery<string>) => ({
      ...(await readPage([{ id: '0x01' as Hex }], query, async item => item)),
      source: 'chain' as const,
      subgraphProblem: null,
    })
    expect(await list({ limit: 0 })).to.include({ total: 1, nextOffset: null })
    expect(await joinLists(list, list, { limit: 0 })).to.include({ total: 2, nextOffset: null })
    expect(await joinLists(list, list, { limit: 1 })).to.include({ total: 2, nextOffset: 1 })
  })
})

describe("the SDK's lists and names (long)", () => {
  let connection: NetworkConnection
  let world: Awaited<ReturnType<typeof deployNexus>>
  let directory: sdk.NetworkDirectory
  let round: Address
  let unnamed: Address
  const disputed: Hex[] = []

  async function openDispute(feed: number) {
    const { client, manifest } = world
    const window = { feedId: toHex(feed, { size: 32 }), from: '2020-01-01', to: '2020-01-02' }
    const { aepId } = await anchorReading(client, { manifest, ...window, value: 7n, finalize: false })
    await sdk.writeAction(client, { manifest, actionName: 'dispute.open', args: { aepId, reason: 'Too low' } })
    disputed.push(aepId)
  }

  before(async () => {
    const hardhat = await createHardhatRuntimeEnvironment({})
    connection = await hardhat.network.create({ override: { initialDate: '2030-01-01' } })
    world = await deployNexus(connection.provider, { systems: ['rails', 'rounds', 'oracle'] })
    const { client, manifest, accounts } = world
    const nexus = client.extend(sdk.nexusActions({ manifest }))
    const { gate } = await sdk.deployGate(client, { manifest })
    const open = async (metadataURI: string) =>
      (await sdk.openRound(client, { manifest, terms: { ...roundTerms, gate, metadataURI } })).round
    round = await open('data:,%E2%80%AEWhat%20a%20valley%20needs%0AAnd%20why%1B')
    unnamed = await open('data:,100%')
    for (const [n, text] of TEXTS.entries())
      await nexus.round.apply({ round, text }, { account: accounts[n + 1] ?? '0x' })
    for (const { applicant, dossier } of (await sdk.getApplications(client, { manifest, round })).slice(0, 2))
      await nexus.round.accept({ round, applicant, dossier, reason: 'It is open to all' })
    for (const name of ['Bakers', 'Fish\u202eers']) {
      const terms = { ...railTerms, name, metadataURI: 'data:,We%20share%00' }
      await sdk.openRail(client, { manifest, terms, charter: 'We share.' })
    }
    for (const [n, description] of ['An oven', 'A roof', 'A van'].entries()) {
      const action = { kind: 'spend', to: client.account.address, assets: BigInt(n + 1) } as const
      await nexus.rail.fund({ rail: 1, amount: '1 nxUSD', again: n > 0 })
      await sdk.proposeToRail(client, { manifest, rail: 1, action, description })
    }
    for (const n of [1, 2]) await openDispute(n)
    await skipTo(client, { time: '2030-01-01T12:00:00Z' })
    directory = await sdk.getDirectory(client, { manifest })
  })
  after(() => connection?.close())

  it('decodes the names of rounds, and gives null for a malformed URI', async () => {
    const { client, manifest } = world
    const named = { name: 'What a valley needs', description: 'And why' }
    const empty = { name: null, description: null }
    const [first, second] = (await sdk.getRounds(client, { manifest })).rounds
    expect(first?.untrusted).to.include(named)
    expect(second).to.deep.include({ address: unnamed, untrusted: { metadataURI: 'data:,100%', ...empty } })
    expect((await sdk.getRound(client, { manifest, round })).untrusted).to.include(named)
    expect((await directory.rounds()).rows.map(row => row.untrusted)).to.deep.equal([empty, named])
    const { rows } = await directory.rounds({ direction: 'asc' })
    expect(rows.map(row => row.address)).to.deep.equal([first?.address, second?.address])
  })

  it('decodes those of projects, applications and rails, whose released lists stay arrays, oldest first', async () => {
    const { client, manifest } = world
    const texts = (rows: readonly { untrusted: { name: string | null; description: string | null } }[]) =>
      rows.map(({ untrusted }) => [untrusted.name, untrusted.description])
    const expected = [
      ['River gauges', 'They warn of floods: 100 % of them.'],
      ['Café <b>&</b>', null],
      ['A well', null],
    ]
    expect(texts(await sdk.getApplications(client, { manifest, round }))).to.deep.equal(expected)
    expect(texts((await sdk.getRound(client, { manifest, round })).projects)).to.deep.equal(expected.slice(0, 2))
    expect(texts([await sdk.getRail(client, { manifest, rail: 2 })])).to.deep.equal([['Fishers', 'We share']])
    expect((await sdk.getRails(client, { manifest })).map(one => one.untrusted.name)).to.deep.equal([
      'Bakers',
      'Fishers',
    ])
  })

  it('gives every list one shape, and the same rows in pages as at once', async () => {
    const subject = { round, rail: 1, account: world.client.account.address }
    const totals: Record<string, number> = {}
    for (const [name, list] of Object.entries(directory)) {
      const whole = await list({ ...subject, limit: Number.POSITIVE_INFINITY })
      expect(whole, name).to.have.keys(FIELDS).and.deep.include({ unreadable: [], nextOffset: null })
      const rows: unknown[] = []
      for (let offset: number | null = 0; offset !== null;) {
        const page: sdk.DirectoryPage<unknown> = await list({ ...subject, limit: 2, offset })
        expect(page.total, name).to.equal(whole.rows.length)
        rows.push(...page.rows)
        offset = page.nextOffset
      }
      expect(rows, name).to.deep.equal(whole.rows)
      const counted = { rows: [], total: whole.total, nextOffset: null }
      expect(await list({ ...subject, limit: 0 }), name).to.deep.include(counted)
      expect(await failure(list({ ...subject, limit: -1 })), name).to.equal('usage')
      if (whole.total > 0 && name !== 'duties') totals[name] = whole.total
    }
    const expected = { rounds: 2, rails: 2, proposals: 3, applications: 3, projects: 2, disputes: 2 }
    expect(totals).to.deep.equal({ ...expected, committees: 1, bonds: 4 })
  })

  it('begins with the newest, turns round, and searches', async () => {
    const names = async (page: Promise<{ rows: { untrusted: { name: string | null } }[] }>) =>
      (await page).rows.map(row => row.untrusted.name)
    expect(await names(directory.rails())).to.deep.equal(['Fishers', 'Bakers'])
    expect(await names(directory.rails({ direction: 'asc', limit: 1 }))).to.deep.equal(['Bakers'])
    expect(await names(directory.applications({ round, limit: 2 }))).to.deep.equal(['A well', 'Café <b>&</b>'])
    expect(await names(directory.applications({ round, search: 'CAFE' }))).to.deep.equal(['Café <b>&</b>'])
    expect(await names(directory.projects({ round, search: 'floods' }))).to.deep.equal(['River gauges'])
    const { rows } = await directory.proposals({ rail: 1, offset: 1 })
    expect(rows.map(row => row.untrusted.rationale)).to.deep.equal(['A roof', 'An oven'])
    expect((await directory.disputes()).rows.map(row => row.aepId)).to.deep.equal(disputed.toReversed())
  })

  it('finds no short word inside an ID, and refuses a search that is no text', async () => {
    const count = async (search: string) => (await directory.proposals({ rail: 1, search })).total
    const proposalId = `${(await directory.proposals({ rail: 1 })).rows[0]?.proposalId}`
    const searches = [proposalId.slice(9, 10), proposalId.slice(0, 8), proposalId]
    expect(await Promise.all(searches.map(count))).to.deep.equal([0, 1, 1])
    // @ts-expect-error: a caller in JavaScript
    expect(await failure(directory.rails({ search: 2 }))).to.equal('usage')
  })

  it("finds open disputes, and a duty by its proposal's title", async () => {
    expect((await directory.disputes({ search: 'open' })).total).to.equal(2)
    const { rows } = await directory.duties({ account: world.client.account.address, search: 'oven' })
    expect(rows.map(duty => duty.untrusted)).to.deep.equal(['An oven'])
  })

  it('lists duties as getDuties does, and names what a list lacks', async () => {
    const { client, manifest } = world
    const { duties } = await sdk.getDuties(client, { manifest })
    expect(duties.length).to.be.above(1)
    expect((await directory.duties({ account: client.account.address, limit: 99 })).rows).to.deep.equal(duties)
    expect(await failure(directory.proposals())).to.equal('no-rail')
    expect(await failure(directory.projects({ round: client.account.address }))).to.equal('no-such-round')
    // @ts-expect-error: a caller in JavaScript
    expect(await failure(directory.applications())).to.equal('bad-address')
  })

  it('sends no more requests for a page when its list has grown', async () => {
    const { client, manifest, accounts } = world
    const nexus = client.extend(sdk.nexusActions({ manifest }))
    const { directory, record } = await watchDirectory(client, manifest)
    const { duties: _, ...lists } = directory
    async function countRequests(limit: number) {
      const counts: Record<string, number> = {}
      for (const [name, list] of Object.entries(lists)) {
        const read = () => list({ round, rail: 1, account: client.account.address, limit, direction: 'asc' })
        await read() // the lists of the market scan new blocks once
        counts[name] = (await record(read)).length
      }
      return counts
    }
    const before = [await countRequests(0), await countRequests(1)]
    for (const n of [4, 5, 6, 7, 8, 9]) {
      const applicant = accounts[n] ?? '0x'
      await nexus.round.apply({ round, text: `Project ${n}` }, { account: applicant })
      const { dossier } = (await directory.applications({ round, limit: 1 })).rows[0] ?? expect.fail()
      await nexus.round.accept({ round, applicant, dossier, reason: 'It is open to all' })
      const action = { kind: 'spend', to: applicant, assets: 1n } as const
      await sdk.proposeToRail(client, { manifest, rail: 1, action, description: `Grant ${n}` })
      await openDispute(n)
    }
    const after = [await countRequests(0), await countRequests(1)]
    if (process.env['NEXUS_DEEP'] === '1') console.log('      requests for one row:', JSON.stringify(after[1]))
    expect(after).to.deep.equal(before)
  })

  it('reads only the rails and disputes of the page', async () => {
    const { client, manifest } = world
    const nexus = client.extend(sdk.nexusActions({ manifest }))
    const [aepId = '0x', other = '0x'] = disputed
    const { directory, record } = await watchDirectory(client, manifest)
    const count = async (read: () => Promise<unknown>) => (await record(read)).length
    await nexus.dispute.rule({ aepId, finding: 'void', reason: 'The gauge was broken' })

    const rails = await sdk.getRails(client, { manifest })
    const sent = `${await record(() => directory.rails({ limit: 1 }))}`.toLowerCase()
    expect(rails.map(({ governor }) => sent.includes(governor.toLowerCase()))).to.deep.equal([false, true])
    expect((await directory.rails({ direction: 'asc' })).rows).to.deep.equal(rails)

    const disputes = await sdk.getDisputes(client, { manifest })
    expect((await directory.disputes({ direction: 'asc' })).rows).to.deep.equal(disputes)
    expect((await directory.disputes({ search: 'void' })).rows).to.deep.equal([disputes[0]])
    expect(await count(() => directory.disputes({ search: other }))).to.equal(
      await count(() => directory.disputes({ limit: 1 })),
    )
  })

  it('names a dispute that it cannot read, also in a search, and lists the others', async () => {
    const { directory, failIf } = await watchDirectory(world.client, world.manifest)
    const [, broken = '0x'] = disputed
    failIf(request => request.includes(broken.slice(2)))
    for (const [search, count] of Object.entries({ '': disputed.length - 1, void: 1 })) {
      const { rows, unreadable } = await directory.disputes({ search })
      expect([rows.length, unreadable.map(({ id }) => id)], search).to.deep.equal([count, [broken]])
    }
  })

  it('names a proposal that it cannot read as its row would', async () => {
    const { directory, failIf } = await watchDirectory(world.client, world.manifest)
    const { proposalId } = (await directory.proposals({ rail: 1 })).rows[0] ?? expect.fail()
    failIf(request => request.includes(toHex(proposalId).slice(2)))
    const { unreadable } = await directory.proposals({ rail: 1, limit: 1 })
    expect(unreadable.map(({ id }) => id)).to.deep.equal([`${proposalId}`])
  })

  it('counts slashings without reading them', async () => {
    const { client, manifest } = world
    const nexus = client.extend(sdk.nexusActions({ manifest }))
    const { directory, record } = await watchDirectory(client, manifest)
    const [, aepId = '0x'] = disputed
    const withoutSlashing = await record(() => directory.slashings())
    await nexus.dispute.rule({ aepId, finding: 'voidAndSlash', reason: 'The gauge shows 12 mm' })
    await nexus.staking.accuse({ reading: aepId })
    expect(await record(() => directory.slashings({ limit: 0 }))).to.have.length(withoutSlashing.length)
    const { slashings } = await sdk.getBonds(client, { manifest })
    expect((await directory.slashings()).rows)
      .to.deep.equal(slashings)
      .and.have.length(1)
  })

  it('never takes a failed request for a shorter list', async () => {
    const { client, manifest } = world
    const { directory, record, failIf } = await watchDirectory(client, manifest)
    const query = { round, rail: 1, account: client.account.address, limit: 2 }
    for (const [name, list] of Object.entries(directory)) {
      failIf(() => false)
      const whole = await list(query)
      const sent = [...new Set(await record(() => list(query)))]
      // One request at a time, and then all of a kind: a multicall that fails is repeated as single calls.
      for (const part of [...(name === 'duties' ? [] : sent), 'eth_call', 'eth_getLogs']) {
        failIf(request => request.includes(part))
        const page = await list(query).catch((error: unknown) => {
          expect(sdk.isNexusError(error), `${name}: ${error}`).to.equal(true)
        })
        if (!page || (name === 'duties' && page.unreadable.length > 0)) continue
        const shown = page.rows.length + page.unreadable.length
        expect([shown, page.total], `${name}: ${part}`).to.deep.equal([whole.rows.length, whole.total])
      }
    }
  })

  it('names a project that it cannot read, and gives the others their exact matches', async () => {
    const { client, manifest, accounts } = world
    const nexus = client.extend(sdk.nexusActions({ manifest }))
    const { gate } = (await sdk.getRound(client, { manifest, round })).state.terms
    await nexus.round.fund({ round, amount: '30 nxUSD' })
    await skipTo(client, { time: roundTerms.contributeFrom })
    const donations = [0, 1, 2].map(projectId => ({ projectId, assets: 25_000_000n }))
    for (const account of accounts.slice(10, 12)) {
      await sdk.attestPerson(client, { manifest, gate, recipient: account, person: account })
      await mintTokens(client, { manifest, to: account, assets: 75_000_000n })
      await sdk.contribute(client, { manifest, round, account, donations })
    }
    await nexus.round.disqualify({ round, project: 2, reason: 'It does not exist' })
    const { projects } = await sdk.getRound(client, { manifest, round })
    expect(projects.slice(0, 3).map(one => one.matchedAssets)).to.deep.equal([15_000_000n, 15_000_000n, 0n])

    const { directory, failIf } = await watchDirectory(client, manifest)
    for (const broken of [1, 2]) {
      const call = encodeFunctionData({ abi: quadraticRoundAbi, functionName: 'projectOf', args: [broken] })
      failIf(request => request.includes(call.slice(2)))
      const { rows, unreadable, total } = await directory.projects({ round, direction: 'asc' })
      expect(rows).to.deep.equal(projects.toSpliced(broken, 1))
      expect([unreadable.map(({ id }) => id), total]).to.deep.equal([[`${broken}`], projects.length])
      expect((await directory.projects({ round, search: 'floods' })).unreadable).to.deep.equal(unreadable)
    }
  })

  it('has empty lists of the systems that a network lacks', async () => {
    const { client, manifest } = await deployNexus(connection.provider, { systems: ['rounds'] })
    const { applications: _, projects: __, ...lists } = await sdk.getDirectory(client, { manifest })
    for (const [name, list] of Object.entries(lists))
      expect(await list({ account: client.account.address }), name).to.deep.include({ rows: [], unreadable: [] })
  })
})
