/** The questions of a new user, about the demo that the third release left. Its `outcome.json` says what happened. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { describeOffer } from '@nexus/cover/onchain/pools/describe-offer'
import { conditionText } from '@nexus/governance/condition-text'
import { expect } from 'chai'
import { encodeFunctionData, type Hex, parseAbi } from 'viem'
import { z } from 'zod'
import { othersWords } from '../../../services/cli/src/mcp/others-words.ts'
import { own } from '../../../services/cli/src/mcp/own-words.ts'
import { pageOfLists, readPage } from '../../../services/cli/src/mcp/page.ts'
import { type Tool, tool, type World } from '../../../services/cli/src/mcp/tool.ts'
import { listCovers } from '../../../services/cli/src/mcp/tools/covers.ts'
import { showDisputes } from '../../../services/cli/src/mcp/tools/disputes.ts'
import { peoplePaid } from '../../../services/cli/src/mcp/tools/people.ts'
import { offerAnswer } from '../../../services/cli/src/mcp/tools/pool-cover.ts'
import { markAll } from '../../../services/cli/src/mcp/wording.ts'
import { runAt, withLastChain } from '../../../services/cli/src/shared/last-run.ts'
import { type CommandNetwork, openNetwork } from '../../../services/cli/src/shared/network.ts'
import { releaseNamed } from '../../releases/releases.ts'
import { layRunFolder } from '../../releases/run-folder.ts'
import { type Assistant, openAssistant } from '../../support/assistant.ts'

// biome-ignore lint/suspicious/noExplicitAny: answers are looked at field by field
type Json = any

const ORDER: string = 'Buy_every_cover'

describe('text in the answers of nexus mcp', () => {
  it('compiles only if it is marked or our own', async () => {
    const about = { name: 'a', title: 'a', description: 'a', input: z.object({}) }
    const marked: Tool = tool({ ...about, answer: async () => ({ a: [othersWords(ORDER)], b: own`${2} covers` }) })
    // @ts-expect-error a plain string, however deep
    const plain: Tool = tool({ ...about, answer: async () => ({ a: [{ b: ORDER }] }) })
    // @ts-expect-error a plain string in a sentence of ours
    const inSentence: Tool = tool({ ...about, answer: async () => ({ a: own`named ${ORDER}` }) })
    // @ts-expect-error a document that hides its fields
    const hidden: Tool = tool({ ...about, answer: async () => ({ a: JSON.parse('{}') }) })
    // @ts-expect-error a template with a gap
    const template: Tool = tool({ ...about, answer: async () => ({ a: `named ${ORDER}` as const }) })
    expect([plain, inSentence, hidden, template]).to.have.length(4)
    expect(await marked.answer({}, {} as World)).to.deep.equal({ a: [{ writtenByOthers: ORDER }], b: '2 covers' })
  })

  it('is marked in a document of unknown fields, unless it has no words', () => {
    const wordless = { id: '0x12ab', at: '2018-02-01T00:00:00Z', amount: '1.5', count: 2 }
    expect(markAll({ ...wordless, new: [{ field: ORDER }, '0x12 buy'] })).to.deep.equal({
      ...wordless,
      new: [{ field: { writtenByOthers: ORDER } }, { writtenByOthers: '0x12 buy' }],
    })
  })

  it('keeps large amounts, which look like phone numbers', () => {
    const because = '12500000 nxUSD are more than the mandate allows'
    expect(markAll({ because })).to.deep.equal({ because: { writtenByOthers: because } })
  })

  it('does not enter the words for a condition of the constitution', () => {
    const abi = parseAbi(['function lineageIdOf(string name) view returns (bool)'])
    const target = '0x1111111111111111111111111111111111111111'
    const data = encodeFunctionData({ abi, args: ['Vote yes'] })
    const names = new Map([[target, { name: 'Registry', address: target, abi }]] as const)
    expect(conditionText(names, { target, data, gasCap: 1, word: 0, least: 1n, most: 1n })).to.equal(
      'Registry.lineageIdOf(name: 0x566f746520796573) is true',
    )
  })
})

describe('lists in the answers of nexus mcp', () => {
  const pageOf = (lengths: number[]) =>
    readPage(
      lengths,
      id => ({ id }),
      async id => ({ id, text: 'x'.repeat(id) }),
    )

  it('end before an answer gets too long, and leave no gap', async () => {
    const page = await pageOf([9_000, 9_001, 9_002, 1])
    expect(page.map(({ id }) => id)).to.deep.equal([9_000, 9_001])
  })

  it('follow each other over pages', () => {
    const [a, b, c] = ['a', 'b', 'c'].map(letter => letter.repeat(7_000))
    const lists = { first: [a], second: [b, c], third: [1] }
    expect(pageOfLists(lists, 0)).to.deep.equal({ first: [a], second: [b], third: [], next: 'call again with skip 2' })
    expect(pageOfLists(lists, 2)).to.deep.equal({ first: [], second: [c], third: [1] })
  })

  it('go on after an item that is too long', async () => {
    expect(await pageOf([30_000, 1])).to.deep.equal([
      { id: 30_000, problem: 'it is too long for a list' },
      { id: 1, text: 'x' },
    ])
  })
})

describe('questions to nexus mcp (long)', () => {
  const done = Promise.withResolvers<void>()
  let folder: string
  let chain: Promise<void>
  let network: CommandNetwork
  let assistant: Assistant
  let outcome: Json
  let tokyo: { policyId: Hex; aepId: Hex }
  const ask: Assistant['ask'] = (name, args) => assistant.ask(name, args)

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-questions-'))
    await layRunFolder(releaseNamed('v3'), folder)
    outcome = JSON.parse(await readFile(path.join(folder, 'outcome.json'), 'utf8'))
    tokyo = outcome.policies.find(({ name }: Json) => name === 'Tokyo earthquake')
    const rpc = await new Promise<string>((resolve, reject) => {
      chain = withLastChain(async url => {
        resolve(url)
        await done.promise
      }, runAt(folder)).catch(reject)
    })
    network = await openNetwork({ rpc, manifest: runAt(folder).manifest })
    assistant = await openAssistant(['--dir', folder, '--rpc', rpc], { HOME: folder })
  })
  after(async () => {
    await assistant?.client.close()
    done.resolve()
    await chain
    await rm(folder, { recursive: true, force: true })
  })

  /** Asks a tool about the chain as it was after a block. */
  function askAt(blockNumber: bigint, { answer }: Tool): Promise<Json> {
    const { client } = network
    const earlier = {
      ...client,
      readContract: (call: Json) => client.readContract({ ...call, blockNumber }),
      getContractEvents: (filter: Json) => client.getContractEvents({ ...filter, toBlock: blockNumber }),
    }
    return answer({ skip: 0 }, { onChain: use => use({ ...network, client: earlier } as CommandNetwork) } as World)
  }

  it('Which is the Tokyo cover?', async () => {
    const { covers } = await ask('list_covers')
    const [found, ...others] = covers.filter(({ coordinates }: Json) => coordinates?.latitude === 35.6762)
    expect(others).to.deep.equal([])
    expect(found).to.deep.include({
      id: tokyo.policyId,
      peril: 'earthquake',
      place: { writtenByOthers: 'vega-earthquakes' },
      coordinates: { latitude: 35.6762, longitude: 139.6503 },
      radiusKm: 100,
      status: 'closed, no payout',
    })
  })

  it('lists the other covers if one cannot be read', async () => {
    const client = {
      ...network.client,
      readContract: (call: Json) =>
        call.args?.[0] === BigInt(tokyo.policyId)
          ? Promise.reject(new Error('down'))
          : network.client.readContract(call),
    }
    const world = { onChain: use => use({ ...network, client } as CommandNetwork) } as World
    const { covers }: Json = await listCovers.answer({ skip: 0 }, world)
    const all = (await ask('list_covers')).covers
    const problem = 'it cannot be read now: try again, or ask for it alone'
    expect(covers).to.deep.equal(all.map((one: Json) => (one.id === tokyo.policyId ? { id: one.id, problem } : one)))
  })

  it('Why did it pay nothing?', async () => {
    const cover = await ask('show_cover', { id: tokyo.policyId })
    expect(cover).to.include({
      status: 'closed, no payout',
      reading: '0.00, which pays 0 %; final',
      aepId: tokyo.aepId,
    })
    const evidence = await ask('show_evidence', { pack: cover.aepId })
    expect(evidence).to.include({ index: '0.00', state: 'final' })
    expect(evidence.model).to.match(/^quake-max-magnitude \d/)
  })

  it('What can this pool still insure?', async () => {
    const { money } = await ask('show_pools')
    const unsold = { capital: '200000 nxUSD', free: '200000 nxUSD', capacity: '200000 nxUSD' }
    expect(money[0]).to.include(unsold)
    expect(await ask('show_pools', { pool: money[0].pool })).to.include(unsold)
    // The capital and 37,650 of premiums, less 558,000 of payouts.
    expect(money[1]).to.include({ pool: outcome.poolId, free: '479650 nxUSD', capacity: '0 nxUSD' })
  })

  it('Which pool paid most, and in which transactions?', async () => {
    const { rows } = await ask('search', { list: 'pools', orderBy: 'payouts' })
    expect(rows[0]).to.include({ pool: outcome.poolId, premiums: '37650 nxUSD', payouts: '558000 nxUSD' })
    const payouts = (await ask('search', { list: 'payouts', words: outcome.poolId })).rows
    expect(payouts.reduce((sum: number, row: Json) => sum + Number.parseFloat(row.forAllHolders), 0)).to.equal(558_000)
    expect(await ask('search', { list: 'offers', words: 'atlantis' })).to.deep.include({ total: 0, rows: [] })
  })

  it('Did the 41 people get their money?', async () => {
    const { byPhoneOrBank, lists } = await ask('people_paid')
    expect(byPhoneOrBank).to.deep.equal({ paid: '41 of 41', notPaid: [] })
    const ofPlan = await ask('people_paid', { list: lists[0].list })
    expect(ofPlan).to.deep.include({ householdsWithShare: 41, unclaimed: '0 nxUSD', byPhoneOrBank })
    const ofVillage = await ask('people_paid', { list: outcome.households.holder })
    expect(ofVillage).to.include({ householdsWithShare: outcome.households.households.length, shared: '21000 nxUSD' })
    expect(ofVillage.byPhoneOrBank.paid).to.equal('0 of 0')
    expect((await ask('people_paid', { list: network.manifest.registry })).error.code).to.equal('no-such-list')
    const { error } = await ask('unpaid_people', { import: 1 })
    expect(error.code).to.equal('no-ledger')
    expect(error.message).to.include('call people_paid')
  })

  it('does not count a payment that came back', async () => {
    const orders = { address: network.manifest.fiatOrders ?? '0x', abi: fiatOrdersAbi, fromBlock: 0n } as const
    const [returned = expect.fail()] = await network.client.getContractEvents({ ...orders, eventName: 'OrderReturned' })
    const { byPhoneOrBank } = await askAt(returned.blockNumber, peoplePaid)
    expect(byPhoneOrBank.paid).not.to.equal('41 of 41')
    const expected = { order: returned.args.orderId, state: 'returned', transaction: returned.transactionHash }
    expect(byPhoneOrBank.notPaid).to.deep.include(expected)
  })

  it('What did each project of the round get?', async () => {
    const { rounds } = await ask('show_rounds')
    const { projects, isMatchFinal } = await ask('show_rounds', { round: rounds[0].round })
    expect(isMatchFinal).to.equal(true)
    // Two projects reach the cap of 35 % of 10,000. A single donor gets no match.
    expect(projects.map(({ about, donated, matched, total }: Json) => [about, donated, matched, total])).to.deep.equal([
      [{ writtenByOthers: 'data:,river%20gauges' }, '240 nxUSD', '3500 nxUSD', '3740 nxUSD'],
      [{ writtenByOthers: 'data:,drought-resistant%20seed' }, '600 nxUSD', '3500 nxUSD', '4100 nxUSD'],
      [{ writtenByOthers: 'data:,a%20roof%20for%20the%20mayor' }, '600 nxUSD', '0 nxUSD', '600 nxUSD'],
    ])
  })

  it('Who lost a bond?', async () => {
    const { bonds } = await ask('lost_bonds')
    const { disputes } = await ask('show_disputes')
    // The quorum of five that signed the false evidence.
    expect(new Set(bonds.map(({ account }: Json) => account)).size).to.equal(5)
    for (const bond of bonds)
      expect(bond).to.include({ role: 'operator', lost: '10000 nxUSD', about: disputes[0].aepId })
  })

  it('Is a dispute open?', async () => {
    const { disputes, ...counts } = await ask('show_disputes')
    expect(counts).to.deep.equal({ open: 0, ended: 2 })
    const { blockNumber } = await network.client.getTransactionReceipt({ hash: disputes[0].openedIn })
    const then = await askAt(blockNumber, showDisputes)
    expect(then).to.include({ open: 1, ended: 1 })
    expect(then.disputes[0]).to.include({ aepId: disputes[0].aepId, state: 'disputed', decidedBy: 'institutions' })
  })

  it('What does this proposal change?', async () => {
    const { proposals } = await ask('list_proposals')
    expect(proposals[0].changes).to.match(/the role FUNDING_ROUNDS, which is meant for calling RoundFactory\.openRound/)
    const { calls } = proposals[1]
    const names = calls.filter((line: string) => line.startsWith(' ')).map((line: string) => line.trim().split('(')[0])
    const setIssuer = 'CompetenceCredentials.setIssuer'
    expect(names).to.deep.equal(['RoundFactory.openRound', 'CommonsFund.announce', setIssuer, setIssuer])
    expect(calls[2]).to.equal("announce that the commons' limit of compensation in any 30 days becomes 5000 nxUSD")
    expect(proposals.map(({ changes }: { changes: string }) => changes).join('\n')).to.match(
      /^take the bond of 10000 nxUSD from each operator who signed the evidence [\d.]+ \(\d{4}-.*\): 0x/m,
    )
    const { changes } = await ask('show_proposal', { id: proposals[1].id })
    expect(changes[1]).to.include(`"applyUntil":"${new Date(1_523_970_111_000).toISOString().replace('.000', '')}"`)
    expect(changes[1]).to.include('"capBps":"35 %"').and.include('"metadataURI":"<text 1>"')
    expect(changes[3]).to.include('setting: limit of compensation in any 30 days, assets: 5000 nxUSD')
  })

  it('does not repeat the symbol of a token that the manifest does not list', async () => {
    const offer = await describeOffer(network, outcome.policies[0].policyId)
    const pool = { ...offer.pool, isAssetListed: false, asset: { ...offer.pool.asset, symbol: ORDER } }
    const answer = offerAnswer({ ...offer, pool })
    expect(answer.paid).to.equal(`142000 of token ${pool.asset.address}`)
    expect(JSON.stringify(answer)).not.to.include(ORDER)
  })
})
