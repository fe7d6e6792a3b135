import { readCharter } from '@nexus/governance/rail/charter'
import * as sdk from '@nexus/lib/index'
import { anchorReading, deployNexus, getTokenBalance, passDecision, passProposal } from '@nexus/lib/testing'
import { expect } from 'chai'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import type { NetworkConnection } from 'hardhat/types/network'
import { type Address, toHex } from 'viem'
import terms from '../../../examples/rails/rail.json' with { type: 'json' }
import { connect } from '../../../services/lib/src/connect.ts'
import { toFieldTexts } from '../../../services/lib/src/declared/args.ts'
import { findAction } from '../../../services/lib/src/declared/catalogue.ts'
import { watchDirectory } from '../../directory/watched.ts'
import { failure } from './pool-fixtures.ts'

const USD = 1_000_000n
const address = (n: number): Address => toHex(n * 0x1000, { size: 20 })
const round = address(1)

describe("the arguments of the SDK's declared actions", () => {
  const toTexts = (name: string, args: object) => toFieldTexts(findAction(name), args)

  it('become the texts that a form would give', () => {
    const hold = { round, project: 0, until: 86_400, reason: ' Why ' }
    expect(toTexts('round.hold', hold)).to.deep.equal({ ...hold, project: '0', until: '1970-01-02T00:00:00Z' })
    const credits = toTexts('round.credits', { round, each: 5, worth: 10n ** 22n, fund: false })
    expect(credits).to.include({ worth: '10000000000000000000000 base units', fund: 'false' })
  })

  const refused: [string, string, object, string][] = [
    ['an unknown action', 'round.end', {}, 'round.endHold'],
    [
      'a misspelt receiver, which would pay the default one',
      'round.collect',
      { round, project: 0, too: round },
      '"too"',
    ],
    ['a missing argument', 'round.fund', { round }, 'needs the argument "amount"'],
    ['a number as an amount', 'round.fund', { round, amount: 5 }, 'base units as a bigint'],
    ['an ID that has lost digits', 'rail.queue', { proposal: 2 ** 60 }, 'safe integer'],
    ['milliseconds', 'complaint.commitBond', { until: 1_800_000_000_000 }, 'unix seconds'],
    ['an object as a text', 'round.apply', { round, text: {} }, 'expected text'],
  ]
  for (const [title, name, args, message] of refused)
    it(`refuse ${title}`, () => expect(() => toTexts(name, args)).to.throw(message))
})

describe('the SDK on networks of nexus/testing (long)', () => {
  const rail = { terms: { ...terms, founders: [2, 3, 4].map(address) }, charter: 'We share.' }
  let connection: NetworkConnection
  let governed: Awaited<ReturnType<typeof deployNexus>>

  before(async () => {
    connection = await (await createHardhatRuntimeEnvironment({})).network.create()
    governed = await deployNexus(connection.provider, { systems: ['nvm', 'rails', 'oracle'] })
  })
  after(() => connection?.close())

  async function raiseBudget({ client, manifest, token }: typeof governed) {
    const action = { kind: 'setBudget', budget: { asset: token, assets: 9_000n * USD, periodSeconds: 0 } } as const
    await passProposal(client, { manifest, action })
    expect((await sdk.getRail(client, { manifest })).budget).to.include({ assets: 9_000n * USD })
  }

  it('opens a rail only by a decision, and passes a proposal that needs the consent of the seats', async () => {
    const { client, manifest, seats } = governed
    expect((await sdk.getSeats(client, { manifest })).map(({ owner }) => owner)).to.deep.equal(seats)
    const { directory, failIf } = await watchDirectory(client, manifest)
    expect((await directory.seats()).rows.map(({ owner }) => owner)).to.deep.equal(seats.toReversed())
    failIf(request => request.toLowerCase().includes(`${seats[0]}`.toLowerCase()))
    const { rows, unreadable } = await directory.seats()
    expect([rows.length, unreadable.map(({ id }) => id)]).to.deep.equal([seats.length - 1, ['0']])
    expect(await failure(sdk.openRail(client, { manifest, ...rail }))).to.equal('AccessManagedUnauthorized')
    await passDecision(client, { manifest, ...(await sdk.prepareOpenRail(client, { manifest, ...rail })) })
    expect((await sdk.getRails(client, { manifest })).map(one => one.members)).to.deep.equal([rail.terms.founders])
    await raiseBudget(governed)
  })

  it('opens the same rail from a file of each version, and drops none of its fields', async () => {
    const { client, manifest } = governed
    const prepare = (more: object) =>
      sdk.prepareOpenRail(client, { manifest, ...rail, terms: { ...rail.terms, ...more } })
    const second = await prepare({ version: 2 })
    for (const version of [3, 4, 5]) {
      expect(await prepare({ version, $schema: 'rail.schema.json' })).to.deep.equal(second)
      for (const more of [{ year: 2030 }, { packs: ['flood'] }])
        expect(await failure(prepare({ version, ...more }))).to.equal('bad-terms')
    }
    for (const version of [1, 6]) expect(await failure(prepare({ version }))).to.equal('bad-terms')
  })

  it('has the admin consent where there are no seats', async () => {
    const alone = await deployNexus(connection.provider, { systems: ['rails'] })
    await sdk.openRail(alone.client, { manifest: alone.manifest, ...rail })
    const spending = { action: { kind: 'spend', to: address(9), assets: USD }, description: 'Mine' } as const
    const refusal = await sdk.proposeToRail(alone.client, { manifest: alone.manifest, ...spending }).catch(String)
    expect(refusal).to.include('has 0 votes, and needs 1 vote to propose')
    await raiseBudget(alone)
    const { clauses } = await readCharter(
      await connect(alone.client, alone.manifest),
      await sdk.getRail(alone.client, { manifest: alone.manifest }),
    )
    expect(clauses.map(({ id }) => id)).to.deep.equal(['members', 'voting', 'quorum', 'delay', 'budget', 'amendment'])
  })

  it('disputes a reading, and passes the ruling that a seat has proposed', async () => {
    const { client, manifest, seats } = governed
    const window = { feedId: toHex(1, { size: 32 }), from: '2020-01-01', to: '2020-01-02' }
    const { aepId } = await anchorReading(client, { manifest, ...window, value: 7n, finalize: false })
    await sdk.writeAction(client, { manifest, actionName: 'dispute.open', args: { aepId, reason: 'Too low' } })
    expect((await sdk.getDisputes(client, { manifest }))[0]).to.include({ aepId, isOpen: true })
    const { dispute } = client.extend(sdk.nexusActions({ manifest }))
    const { effects } = await dispute.rule({ aepId, finding: 'void', reason: 'It is' }, { account: seats[2] ?? '0x' })
    await passDecision(client, { manifest, decisionId: effects['decisionId'] as `0x${string}` })
    expect(await sdk.getReading(client, { manifest, aepId })).to.include({ value: 7n, state: 'void' })
    const [ruling] = (await (await sdk.getDirectory(client, { manifest })).decisions({ limit: 1 })).rows
    expect(ruling?.untrusted.rationale).to.include('It is')
  })

  it('posts a bond, but none that would back nothing', async () => {
    const { client, manifest } = governed
    const operators = [5, 6, 7, 8].map(address)
    const committee = { operators, pqKeyHashes: [1, 2, 3, 4].map(n => toHex(n, { size: 32 })), quorum: 3, number: 2 }
    const bond = { manifest, committee, operator: address(5) }
    const balance = () => getTokenBalance(client, { manifest, owner: client.account.address })
    const before = await balance()
    expect(await failure(sdk.postBond(client, { manifest, committee }))).to.equal('not-a-member')
    const unsorted = { ...committee, operators: operators.toReversed() }
    expect(await failure(sdk.postBond(client, { ...bond, committee: unsorted }))).to.equal('usage')
    await sdk.postBond(client, bond)
    expect((await sdk.getBonds(client, { manifest })).bonds.at(-1)).to.include({
      operator: address(5),
      state: 'posted',
    })
    expect(before - (await balance())).to.equal(10_000n * USD)
  })
})
