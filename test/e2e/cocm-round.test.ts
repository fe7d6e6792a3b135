/** Four rounds on one network, run by commands and keepers. They have the gifts whose matches Gitcoin's own code has computed. */
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { DAY } from '@nexus/kit/time'
import { prepareWriteAction } from '@nexus/lib/index'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import type { Address } from 'viem'
import { GITCOIN, HONEST, PROJECTS, RADIO, RING, TOKEN } from '../services/funding/cocm/gitcoin.ts'
import { dutiesIn, planDuty } from '../support/duties.ts'
import { eventually } from '../support/process.ts'
import { type CocmWorld, donorAt, recipientOf, startCocmWorld } from './support/cocm-world.ts'

const { deployer: admin, keeper: teller, attester, reviewer } = accounts
const [guard, stranger, ownTeller] = accounts.holders
const POOL = BigInt(10_000 * TOKEN)
const BASKETS = [...HONEST, ...RING]
const ring = RING.map((_, n) => donorAt(HONEST.length + n))
/** Gifts end on day 10. The review of `checked` is longer than the others'. */
const [REVIEW_END, LONG_REVIEW_END] = [18, 40]

function expectGitcoin(amounts: readonly (string | bigint)[], expected: readonly number[]): void {
  expect(amounts).to.have.length(expected.length)
  for (const [n, amount] of expected.entries()) expect(Number(amounts[n]), PROJECTS[n]).to.be.closeTo(amount, 2)
}

describe("rounds that pay Gitcoin's cluster match", () => {
  let world: CocmWorld
  let rounds: Record<'main' | 'silent' | 'plain' | 'checked', Address>
  let gates: Record<'main' | 'strict', Address>
  const cocm = { variant: 'cocm', teller: teller.address, guard: guard.address }
  const dutiesOf = (account: Address, round: Address, kinds: RegExp) =>
    dutiesIn(world.network, account, kinds).then(all => all.filter(({ action }) => action.input['round'] === round))

  before(async () => {
    world = await startCocmWorld()
    gates = { main: await world.deployGate(attester), strict: await world.deployGate(reviewer) }
  })
  after(() => world?.stop())

  it('refuses terms that could not work, and recommends only what it opens', async () => {
    const refusal = async (terms: object, ...more: string[]) =>
      (await world.refused(admin, 'round', 'open', world.writeTerms(gates.main, terms), ...more)).message
    for (const variant of ['cluster', 'pairwise', 'COCM'])
      expect(await refusal({ variant })).to.match(/: use linear, capital-constrained, cocm$/)
    expect(await refusal({ ...cocm, guard: teller.address })).to.include('two different accounts')
    expect(await refusal({ ...cocm, guard: undefined })).to.include('guard is missing')
    expect(await refusal({ ...cocm, variant: 'linear' })).to.include('remove teller')
    expect(await refusal({ ...cocm, payoutUntil: world.day(REVIEW_END + 27) })).to.include(
      'can become final as late as',
    )
    expect(await refusal(cocm, '--as-calls')).to.include(`nexus round teller --teller ${teller.address}`)
  })

  it('opens them, and states the limit of projects', async () => {
    const terms = world.writeTerms(gates.main, { ...cocm, milestoneBps: [10_000] })
    const tried = await world.run(admin, 'round', 'open', terms, '--fund', '10000 nxUSD', '--dry-run')
    expect(tried.stderr)
      .to.match(/project limit +700/)
      .and.include('deploys first')
    await world.act(
      stranger,
      'round',
      'teller',
      '--teller',
      ownTeller.address,
      '--guard',
      guard.address,
      '--post-days',
      '2',
    )
    const byHand = { ...cocm, teller: ownTeller.address }
    rounds = {
      main: await world.open(gates.main, cocm),
      silent: await world.open(gates.main, { ...byHand, cocmBps: 5_000, postDays: 2 }),
      plain: await world.open(gates.strict, { variant: 'linear' }),
      checked: await world.open(gates.strict, { ...byHand, reviewUntil: world.day(LONG_REVIEW_END) }),
    }
    const listed = (await world.look('round', 'list')).rounds.map(({ variant }: { variant: string }) => variant)
    expect(listed).to.deep.equal(['cocm', 'cocm', 'linear', 'cocm'])
  })

  it('forecasts COCM and its mix, and reports COCM beside a plain match', async () => {
    await world.moveTo(3)
    await world.give(attester, gates.main, [rounds.main, rounds.silent], BASKETS)
    await world.give(reviewer, gates.strict, [rounds.plain, rounds.checked], BASKETS)
    const column = async (command: string, round: Address, field: string): Promise<string[]> =>
      (await world.look('round', command, round)).projects.map((one: Record<string, string>) => one[field])
    expectGitcoin(await column('show', rounds.main, 'matchedAssets'), GITCOIN.cocm)
    expectGitcoin(await column('report', rounds.plain, 'cocmAssets'), GITCOIN.cocm)
    const mixed = await column('show', rounds.silent, 'matchedAssets')
    expect(Number(mixed[RADIO])).to.be.closeTo(GITCOIN.half[RADIO] ?? 0, TOKEN)
    expect((await world.refused(ownTeller, 'round', 'post', rounds.silent)).code).to.equal('too-early')
  })

  it('names the revoked and struck donors that a plain match still counts', async () => {
    await world.moveTo(11)
    for (const account of ring) await world.revoke(reviewer, rounds.plain, account)
    const onPlain = { address: rounds.plain, abi: quadraticRoundAbi }
    for (const account of ring.slice(1))
      await world.send(account, { ...onPlain, functionName: 'strike', args: [account] })
    await world.moveTo(16)
    for (const account of ring.slice(2))
      await world.send(account, { ...onPlain, functionName: 'refund', args: [RADIO, account, 0] })
    await world.moveTo(REVIEW_END)
    const { stderr } = await world.run(stranger, 'round', 'push', rounds.plain, '--yes')
    expect(stderr).to.include('The match is final;').and.not.include('correct')
    expect(stderr)
      .to.include(`${ring[0]} is revoked`)
      .and.include(`${ring[1]} was struck`)
      .and.not.include(`${ring[2]}`)
    expect(stderr).to.match(/They draw 62[01]\.\d+ nxUSD for project 4, which would get 898\.\d+ nxUSD without them/)
    const { stillCounted, projects } = await world.look('round', 'report', rounds.plain)
    expect(stillCounted.donors).to.have.length(2)
    expectGitcoin(
      projects.map(({ cocmAssets }: { cocmAssets: string }) => cocmAssets),
      GITCOIN.cocmWithoutRing,
    )
  })

  it('lets the round of a silent teller lapse, and all money leaves it', async () => {
    const { silent } = rounds
    const [duty] = await dutiesOf(ownTeller.address, silent, /^round\.teller/)
    expect(duty?.deadline).to.equal(world.at(REVIEW_END + 2))
    expect((await world.refused(stranger, 'round', 'push', silent)).message).to.include('nothing is posted')
    await world.moveTo(REVIEW_END + 2)
    expect((await world.refused(ownTeller, 'round', 'post', silent)).details.reason).to.equal('Teller_PastDeadline')
    await world.act(stranger, 'round', 'push', silent)
    const before = await world.balance(admin.address)
    await world.act(stranger, 'round', 'refund-pool', silent, admin.address)
    for (const n of PROJECTS.keys()) await world.act(stranger, 'round', 'collect', silent, `${n}`)
    expect([await world.balance(silent), await world.balance(admin.address)]).to.deep.equal([0n, before + POOL])
  })

  it("raises an alarm for a false post, which the guard's duty voids", async () => {
    const { main } = rounds
    const { terms } = await world.look('round', 'show', main)
    const amounts = PROJECTS.map((_, n) => (n === RADIO ? POOL : 0n))
    await world.send(teller.address, {
      address: terms.results,
      abi: tellerResultsAbi,
      functionName: 'post',
      args: [main, amounts],
    })
    const keeper = await world.startKeeper(guard)
    const { message } = await keeper.alarm('post-differs')
    await keeper.stop()

    const checked = await world.run(stranger, 'round', 'check', main)
    expect(checked.status).to.equal(3)
    expect(checked.stdout).to.match(/4 radio +1248\.1311\d+ nxUSD +10000 nxUSD +DIFFERS/)
    expect((await world.run(stranger, 'round', 'show', main)).status).to.equal(3)

    // Had the guard missed it, nobody would make the false post final unknowingly.
    const snapshot = await world.rpc.request('evm_snapshot')
    await world.clock.moveBy(8 * DAY)
    const adopting = { manifest: world.manifest, actionName: 'round.adopt', args: { round: main } } as const
    const bySdk = await prepareWriteAction(world.rpc.walletOf(stranger), adopting).catch(error => error)
    const byCommand = await world.refused(stranger, 'round', 'adopt', main)
    expect([bySdk.code, byCommand.code]).to.deep.equal(['wrong-shares', 'wrong-shares'])
    await world.act(stranger, 'round', 'adopt', main, '--wrong-shares')
    await world.rpc.request('evm_revert', snapshot)

    const [duty = expect.fail('no duty')] = await dutiesOf(guard.address, main, /^round\.guard/)
    const command = ['round', 'void-post', main, `${duty.action.input['root']}`]
    for (const text of [message, checked.stderr]) expect(text.toLowerCase()).to.include(command.join(' ').toLowerCase())
    expect((await planDuty(world.network, guard.address, duty, { reason: 'False' })).calls[0]?.functionName).to.equal(
      'voidPost',
    )
    expect((await world.refused(stranger, ...command, '--reason', 'False')).details.reason).to.equal('Teller_NotGuard')
    await world.act(guard, ...command, '--reason', 'The radio gets all')
    expect(await dutiesOf(guard.address, main, /^round\.guard/)).to.deep.equal([])
  })

  it("has the teller's keeper post the right match, and pay the radio 1,248 of 10,000", async () => {
    const { main } = rounds
    const keeper = await world.startKeeper(teller)
    const post = await eventually(
      'the post',
      async () => (await world.look('round', 'check', main)).post.standing ?? undefined,
    )
    expectGitcoin(post.amounts, GITCOIN.cocm)
    expect((await world.refused(stranger, 'round', 'push', main)).message).to.include('becomes final at')

    // One donor of `checked` is revoked in time, and one just too late.
    await world.revoke(reviewer, rounds.checked, donorAt(1))
    await world.moveTo(25)
    await world.revoke(reviewer, rounds.checked, donorAt(2))

    await world.moveTo(REVIEW_END + 10)
    await eventually('the payouts', async () => (await world.balance(main)) === 0n || undefined)
    await keeper.stop()
    const { projects } = await world.look('round', 'report', main)
    const { paidAssets, donatedAssets } = projects[RADIO]
    expect(await world.balance(recipientOf(main, RADIO))).to.equal(BigInt(paidAssets))
    expect(Math.floor((paidAssets - donatedAssets) / TOKEN)).to.equal(1_248)
    expect((await world.look('round', 'show', main)).isPostRight).to.equal(true)
  })

  it('leaves out who was revoked before the middle of the review and did not register again, whatever happens later', async () => {
    const { checked } = rounds
    const strike = (account: Address) =>
      world.send(account, { address: checked, abi: quadraticRoundAbi, functionName: 'strike', args: [account] })
    await strike(donorAt(2))
    await strike(donorAt(HONEST.length))
    const attestAlone = async (one: Address) =>
      (await world.act(reviewer, 'round', 'attest', checked, one, '--person', `${BigInt(one) % 10n ** 12n}`))
        .attested[0]
    await attestAlone(donorAt(HONEST.length + 1))
    const args = [donorAt(1), (await attestAlone(donorAt(1))).attestation]
    await world.send(donorAt(1), { address: checked, abi: quadraticRoundAbi, functionName: 'renewAttestation', args })
    await world.moveTo(LONG_REVIEW_END)
    const { effects } = await world.act(ownTeller, 'round', 'post', checked)
    expect(effects.leftOut).to.have.members(ring)
    expectGitcoin(effects.amounts, GITCOIN.cocmWithoutRing)

    await world.revoke(reviewer, checked, donorAt(3))
    await strike(donorAt(3))
    await world.clock.moveBy(7 * DAY)
    expect((await world.run(stranger, 'round', 'push', checked, '--yes')).stdout).to.include('final and correct')
    const { pays } = (await world.act(stranger, 'round', 'collect', checked, `${RADIO}`)).effects
    expect(pays.at(-1).assets).to.equal(effects.amounts[RADIO])
  })
})
