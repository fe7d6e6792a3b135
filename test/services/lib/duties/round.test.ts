/** Each duty of a round appears with its contract's deadline, is done by its own action, and is gone. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { planDeclared } from '@nexus/actions/action'
import type { Duty } from '@nexus/actions/duty'
import { hashReason, readReasons } from '@nexus/actions/reasons'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { residentRegisterAbi } from '@nexus/chain/abi/ResidentRegister'
import { roundCreditsAbi } from '@nexus/chain/abi/RoundCredits'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { strikeDonor } from '@nexus/funding/actions/gifts'
import { releaseMilestone } from '@nexus/funding/actions/payouts'
import type { NexusError } from '@nexus/kit/errors'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds } from '@nexus/kit/time'
import { attestPerson, prepareWriteAction } from '@nexus/lib/index'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Abi, type Address, erc20Abi, getAddress, type Hex } from 'viem'
import { roundErrorsAbi } from '../../../../services/funding/src/actions/errors.ts'
import { listDuties } from '../../../../services/lib/src/duties/list.ts'
import { roundArea } from '../../../../services/lib/src/duties/round-area.ts'
import { closedPostedRound, type RoundsWorld, startRounds, UNIT } from '../../cli/rounds-world.ts'

const DAY = 86_400
const { governor: city, reviewer, attester, keeper: stranger } = accounts
const [wells, seed, roof] = accounts.projects as [Account, Account, Account]
const [ana, ben, cem, heir] = accounts.people as [Account, Account, Account, Account]

describe("the errors that a round's actions explain", () => {
  it('are those of the contracts', () => {
    const signatures = (abi: Abi) =>
      abi.flatMap(item => (item.type === 'error' ? `${item.name}(${item.inputs.map(({ type }) => type)})` : []))
    const all = [
      ...quadraticRoundAbi,
      ...roundFactoryAbi,
      ...residentRegisterAbi,
      ...roundCreditsAbi,
      ...tellerResultsAbi,
    ]
    expect(signatures(all)).to.include.members(signatures(roundErrorsAbi))
  })
})

describe('the duties of a funding round', () => {
  let world: RoundsWorld
  let gate: Address
  let round: Address
  let start: number
  const seen = new Set<string>()
  const day = (days: number) => start + days * DAY
  const chain = () => ({ client: world.rpc.client, manifest: world.manifest })

  before(async () => {
    world = await startRounds({ frozen: true })
    gate = (await world.act(city, 'round', 'gate', '--attester', attester.address, '--threshold', '20000')).json().gate
  })
  after(() => world?.stop())

  async function dutiesOf({ address }: Account): Promise<Duty[]> {
    const { duties, unread } = await listDuties(chain(), address)
    expect(unread).to.deep.equal([])
    const own = duties.filter(({ action }) => action.input['round'] === round)
    for (const { kind } of own) seen.add(kind)
    return own
  }
  /** Kinds with their deadlines. */
  const waits = async (account: Account) =>
    (await dutiesOf(account)).map(({ kind, deadline }) => [kind.replace('round.', ''), deadline])

  function plan({ address: account }: Account, name: string, texts: Record<string, string> = {}) {
    const action = roundArea.actions.find(one => one.name === `round.${name}`) ?? expect.fail(`no action ${name}`)
    return planDeclared({ chain: chain(), account }, action, { round, ...texts })
  }
  async function act(account: Account, name: string, texts: Record<string, string> = {}): Promise<void> {
    for (const call of (await plan(account, name, texts)).calls) await world.rpc.send(account, call)
  }
  const refusal = (...args: Parameters<typeof plan>) =>
    plan(...args).then(
      () => expect.fail('it was planned'),
      (error: NexusError) => error.message,
    )
  /** The function that the SDK would call, or the code of its refusal. */
  const bySdk = (account: Account, actionName: string, args: object) =>
    prepareWriteAction(world.rpc.walletOf(account), {
      manifest: world.manifest,
      actionName,
      args: { round, ...args },
    }).then(
      ({ calls }) => calls[0]?.functionName,
      (error: NexusError) => error.code,
    )
  async function byCommand(account: Account, verb: string, ...words: string[]): Promise<string> {
    const sending = [...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    return (await world.nexus(account, 'round', verb, round, ...words, ...sending)).error().code
  }
  /** Runs some work, and puts the chain back. */
  async function aside(work: () => Promise<void>): Promise<void> {
    const snapshot = await world.rpc.request('evm_snapshot')
    await work().finally(() => world.rpc.request('evm_revert', snapshot))
  }
  async function doDuty(account: Account, kind: string, more: Record<string, string> = {}): Promise<void> {
    const { id, action } = (await dutiesOf(account)).find(one => one.kind === `round.${kind}`) ?? expect.fail(kind)
    await act(account, action.name.replace('round.', ''), { ...action.input, ...more })
    expect((await dutiesOf(account)).map(one => one.id)).not.to.include(id)
  }
  async function gain({ address }: Account, step: () => Promise<void>): Promise<bigint> {
    const before = await world.balance(address)
    await step()
    return (await world.balance(address)) - before
  }
  async function open(ownGate = gate): Promise<void> {
    start = await world.clock.nowSeconds()
    const days = { applyUntil: 1, contributeFrom: 2, contributeUntil: 4, reviewUntil: 8, payoutUntil: 200 }
    const times = Object.fromEntries(Object.entries(days).map(([name, n]) => [name, formatUtcSeconds(day(n))]))
    const terms = { name: 'Valley', asset: world.asset, cap: '100', milestones: '3', reviewer: reviewer.address }
    await act(city, 'open', { ...terms, ...times, gate: ownGate })
    round = getAddress((await world.look('round', 'list')).json().rounds.at(-1).round)
  }

  it('ask the reviewer for each application, and tell a rejected applicant', async () => {
    await open()
    await act(city, 'fund', { amount: '900 nxUSD' })
    await act(roof, 'apply', { text: 'A roof' })
    expect([await waits(reviewer), await waits(roof), await waits(stranger)]).to.deep.equal([
      [['review', day(2)]],
      [],
      [],
    ])
    const [{ action, untrusted, page, task } = expect.fail()] = await dutiesOf(reviewer)
    expect(messageText(task)).to.include('Review the application of “A roof”')
    expect([untrusted, page]).to.deep.equal(['A roof · Valley', `#/round/${round}/${getAddress(roof.address)}`])
    expect(await refusal(stranger, 'accept', { ...action.input, reason: 'Fine' })).to.include('Only the reviewer')

    await world.act(reviewer, 'round', 'reject', round, roof.address, '--reason', 'Too vague')
    expect([await waits(reviewer), await waits(roof)]).to.deep.equal([[], [['rejected', day(1)]]])
    await doDuty(roof, 'rejected', { text: 'A roof for the school' })
    expect(await refusal(reviewer, 'accept', { ...action.input, reason: 'Fine' })).to.include('decided or replaced')
    await act(wells, 'apply', { text: 'Wells' })
    const pipe = world.file('reason')
    execFileSync('mkfifo', [pipe])
    await Promise.all([
      writeFile(pipe, 'Needed').then(() => rm(pipe)),
      world.act(reviewer, 'round', 'accept', round, wells.address, '--reason-file', pipe, '--publish-reason'),
    ])
    await doDuty(reviewer, 'review', { reason: 'Clear now' })
    await act(seed, 'apply', { text: 'Seed' })
    await doDuty(reviewer, 'review', { reason: 'Tried before' })
    const published = await readReasons(chain(), ['Too vague', 'Needed', 'Clear now'].map(hashReason))
    expect([...published.values()]).to.have.members(['Needed', 'Clear now'])
  })

  it('ask the reviewer to return a plain transfer', async () => {
    await world.rpc.send(ana, {
      address: world.asset,
      abi: erc20Abi,
      functionName: 'transfer',
      args: [round, 7n * UNIT],
    })
    expect(await waits(reviewer)).to.deep.equal([['return', day(200)]])
    expect(await gain(ana, () => doDuty(reviewer, 'return', { to: ana.address, amount: '7 nxUSD' }))).to.equal(
      7n * UNIT,
    )
  })

  it('let a revoked donor come back, have a removed one refunded, and refund a gift to an excluded project', async () => {
    await world.clock.moveTo(day(2))
    expect(await refusal(ana, 'give', { gifts: '0=1 nxUSD' })).to.include('This account is not confirmed')
    expect(await refusal(ana, 'give', { gifts: '0=1 nxUSD 1=16' })).to.include('"16 base units"')
    const uids: Hex[] = []
    for (const person of [ana, ben, cem]) {
      uids.push(await world.attest(person))
      await act(person, 'give', { gifts: `0=4 nxUSD 1=${UNIT} base units 2=9 nxUSD` })
    }
    await act(cem, 'withdraw', { project: '1' })
    await act(cem, 'withdraw', { project: '2' })
    await world.clock.moveTo(day(4))
    expect([await waits(reviewer), await waits(ana)]).to.deep.equal([[['check', day(8)]], []])
    for (const uid of uids.slice(1)) await world.revoke(uid)
    expect(await waits(ben)).to.deep.equal([['renew', day(8)]])
    await world.attest(ben)
    await doDuty(ben, 'renew')
    expect(await waits(reviewer)).to.have.deep.members([
      ['check', day(8)],
      ['strike', day(6)],
    ])
    expect((await plan(stranger, 'strike', { account: cem.address })).warnings).to.deep.equal([])
    await doDuty(reviewer, 'strike')
    const refundableFrom = Number((await world.rpc.client.getBlock()).timestamp) + 2 * DAY
    expect(await waits(cem)).to.deep.equal([['renew', refundableFrom]])
    await world.clock.moveTo(refundableFrom)
    expect(await waits(reviewer)).to.deep.include(['remove-gift', day(8)])
    expect(await gain(cem, () => doDuty(reviewer, 'remove-gift'))).to.equal(4n * UNIT)
    expect(await waits(cem)).to.deep.equal([])

    await act(reviewer, 'disqualify', { project: '1', reason: 'A private house' })
    expect(await waits(ana)).to.deep.equal([['refund', null]])
    const [refund = expect.fail()] = await dutiesOf(ana)
    expect(messageText(refund.task)).to.match(/^Get back your donation to project “.+” \(paid to 0x/)
    expect(messageText(refund.ifSilent)).to.equal('1 nxUSD waits for you. Nothing is lost.')
    expect(await gain(ana, () => doDuty(ana, 'refund'))).to.equal(UNIT)

    const late = await strikeDonor.prepare(
      { chain: chain(), account: stranger.address },
      { round, account: ana.address },
    )
    expect(late.warnings.map(messageText).join()).to.include('too late to refund')
  })

  it('ask the reviewer to add a plain transfer to the pool, as a keeper would', async () => {
    const args = [round, 26n * UNIT] as const
    await world.rpc.send(ana, { address: world.asset, abi: erc20Abi, functionName: 'transfer', args })
    expect(await waits(reviewer)).to.deep.include(['recover', day(8)])
    await doDuty(reviewer, 'recover')
    expect(await waits(reviewer)).to.deep.equal([['check', day(8)]])
  })

  it('ask for the tally, each milestone and each payout, and warn of a hold', async () => {
    await world.clock.moveTo(day(8))
    expect([await waits(reviewer), await waits(city)]).to.deep.equal([[['tally', null]], [['tally', null]]])
    await doDuty(city, 'tally')
    expect(await waits(reviewer)).to.deep.equal([
      ['milestone', day(200)],
      ['milestone', day(200)],
    ])

    await act(city, 'hold', { project: '0', until: formatUtcSeconds(day(20)), reason: 'A check' })
    expect([(await waits(reviewer))[0], await waits(wells)]).to.deep.equal([['hold', day(20)], [['held', null]]])
    await act(city, 'end-hold', { project: '0', reason: 'It passed' })
    expect([(await waits(reviewer)).length, await waits(wells)]).to.deep.equal([2, [['collect', null]]])
    // Two gifts of 4 and two of 9 weigh 8 and 18. The first milestone is 33.33 %.
    const match = (926n * UNIT * 8n) / 26n
    expect(await gain(wells, () => doDuty(wells, 'collect'))).to.equal(8n * UNIT + (match * 3_333n) / 10_000n)

    const second = { project: '0', milestone: '2', reason: 'The wells give water' }
    await act(reviewer, 'release', second)
    expect(await refusal(reviewer, 'release', second)).to.include('The next milestone of this project is number 3')
    const again = ['round', 'release', round, '0', '--reason', second.reason]
    const attempt = (...more: string[]) =>
      world.nexus(reviewer, ...again, ...more, ...world.on, '--key-env', 'THE_KEY', '--dry-run')
    expect((await attempt()).stderr).to.match(
      /already-released.*Milestone 2 of this project was released.*add --again/s,
    )
    expect((await attempt('--again')).status).to.equal(0)
    const unnamed = { project: 0, reason: 'The same, in other words' }
    expect(await bySdk(reviewer, 'round.release', unnamed)).to.equal('already-released')
    expect(await bySdk(reviewer, 'round.release', { ...unnamed, again: true })).to.equal('release')
    expect(await bySdk(reviewer, 'round.release', { ...unnamed, project: 9 })).to.equal('no-such-project')
    await aside(async () => {
      await world.clock.moveBy(21 * DAY - 3_600)
      expect(await bySdk(reviewer, 'round.release', unnamed)).to.equal('already-released')
      await world.clock.moveBy(3_600)
      expect(await bySdk(reviewer, 'round.release', unnamed)).to.equal('release')
    })
    // The endpoint shows a first release in a block only after the second has begun its checks.
    await aside(async () => {
      const { client, request, walletOf } = world.rpc
      await request('evm_setAutomine', false)
      const call = { address: round, abi: quadraticRoundAbi, functionName: 'release', args: [2, hashReason('Sown')] }
      await walletOf(reviewer).writeContract(call)
      const getTransactionCount = async asked => {
        const count = await client.getTransactionCount(asked)
        if (asked.blockNumber !== undefined) await request('evm_mine')
        return count
      }
      const context = { chain: { ...chain(), client: { ...client, getTransactionCount } }, account: reviewer.address }
      const second = await planDeclared(context, releaseMilestone, { round, project: '2', reason: 'Sown' }).catch(
        error => error,
      )
      await request('evm_setAutomine', true)
      expect(second.code).to.equal('already-released')
    })
    expect((await attempt('--milestone', '2')).stderr).to.include('not-next-milestone')
    expect((await attempt('--milestone', '3')).stderr).to.match(/milestone +3 of 3, 33.34 % of its match/)
    await doDuty(wells, 'collect')
    await act(reviewer, 'forfeit', { project: '2', reason: 'No seed was sown' })
    expect(await waits(reviewer)).to.deep.equal([
      ['milestone', day(200)],
      ['leftover', null],
    ])
    await doDuty(reviewer, 'leftover')
  })

  it('warn a project of another recipient, and tell that one when it can take over', async () => {
    const propose = () =>
      act(reviewer, 'propose-recipient', { project: '0', account: heir.address, reason: 'A lost key' })
    await propose()
    await doDuty(wells, 'object')
    await propose()
    const from = Number((await world.rpc.client.getBlock()).timestamp) + 30 * DAY
    expect([await waits(wells), await waits(heir)]).to.deep.equal([[['object', from]], []])
    await world.clock.moveTo(from)
    await doDuty(heir, 'take-over')
    await world.clock.moveTo(day(200))
    expect([await waits(reviewer), await waits(wells), await waits(heir)]).to.deep.equal([[], [], [['collect', null]]])
  })

  it('ask the new wallet of a donor to register, and keep her donation from the lost one', async () => {
    await open()
    await act(wells, 'apply', { text: 'Wells' })
    await doDuty(reviewer, 'review', { reason: 'Needed' })
    await world.clock.moveTo(day(2))
    const attest = (recipient: Address, named = round) =>
      attestPerson(world.rpc.walletOf(attester), {
        manifest: world.manifest,
        gate: named,
        recipient,
        person: '7',
        index: false,
      })
    expect((await attest(cem.address, world.asset).catch(error => error)).code).to.equal('no-such-gate')
    await attest(cem.address)
    await act(cem, 'give', { gifts: '0=100 nxUSD' })
    await world.clock.moveTo(day(4))
    await attest(heir.address) // before the revocation, as by a list
    expect(await waits(heir)).to.deep.equal([])
    await world.act(attester, 'round', 'revoke', round, cem.address)
    expect([await waits(heir), await waits(reviewer)]).to.deep.equal([[['renew', day(8)]], [['check', day(8)]]])
    expect(await byCommand(stranger, 'strike', cem.address)).to.equal('replaced-wallet')
    expect(await bySdk(stranger, 'round.strike', { account: cem.address })).to.equal('replaced-wallet')

    // Another program strikes the lost wallet.
    await world.rpc.send(stranger, {
      address: round,
      abi: quadraticRoundAbi,
      functionName: 'strike',
      args: [cem.address],
    })
    const refundableFrom = Number((await world.rpc.client.getBlock()).timestamp) + 2 * DAY
    expect(await waits(heir)).to.deep.equal([['renew', refundableFrom]])
    await world.clock.moveTo(refundableFrom)
    expect([await waits(heir), await waits(reviewer)]).to.deep.equal([[['renew', day(8)]], [['check', day(8)]]])
    expect(await byCommand(stranger, 'refund', '0', cem.address)).to.equal('replaced-wallet')
    expect(await bySdk(stranger, 'round.refund', { project: 0, contributor: cem.address })).to.equal('replaced-wallet')
    await doDuty(heir, 'renew')
    expect((await world.look('round', 'person', round, heir.address)).json().isRegistered).to.equal(true)
  })

  it('tell the payer of a gift that was taken back', async () => {
    await open()
    await act(wells, 'apply', { text: 'Wells' })
    await doDuty(reviewer, 'review', { reason: 'Needed' })
    await world.clock.moveTo(day(2))
    const ballot = [
      '0=5 nxUSD',
      '--payer',
      city.address,
      '--deadline',
      formatUtcSeconds(day(3)),
      '--out',
      world.file('ballot'),
    ]
    const signing = ['--attestation', await world.attest(ana), ...world.on, '--key-env', 'THE_KEY']
    await world.nexus(ana, 'round', 'sign-ballot', round, ...ballot, ...signing)
    await world.act(city, 'round', 'relay', world.file('ballot'))
    await act(ana, 'withdraw', { project: '0' })
    expect(await gain(city, () => doDuty(city, 'owed'))).to.equal(5n * UNIT)
  })

  it('ask a clerk for the credits, and give back all of a round that accepts no project', async () => {
    const secret = ['--secret', world.file('secret')]
    const opening = ['open', '--treasury', ben.address, '--council', reviewer.address, ...secret]
    const { register } = (await world.act(ben, 'residents', ...opening)).json()
    writeFileSync(world.file('list.csv'), 'person\n1\n2\n3')
    await world.act(ben, 'residents', 'load', register, world.file('list.csv'), ...secret)
    await open(register)
    await act(city, 'fund', { amount: '50 nxUSD' })
    await act(ben, 'credits', { each: '10', worth: '1 nxUSD' })
    expect([await waits(ben), await waits(city)]).to.deep.equal([[['credits', day(4)]], []])
    expect(await gain(ben, () => doDuty(ben, 'credits'))).to.equal(-30n * UNIT)
    await world.clock.moveTo(day(2))
    expect(await gain(city, () => doDuty(city, 'refund-pool'))).to.equal(50n * UNIT)
    expect(await gain(ben, () => doDuty(ben, 'return-credits'))).to.equal(30n * UNIT)
  })

  it('warn before a posted round lapses', async () => {
    const closed = await closedPostedRound(world, { variant: 'pairwise', parameter: '25' })
    round = getAddress(closed.round)
    const postBy = closed.known.round.terms.reviewUntil + 14 * DAY
    expect(await waits(city)).to.deep.equal([['post', postBy]])
    await world.clock.moveTo(postBy + 1)
    await doDuty(city, 'lapse')
    expect(await gain(city, () => doDuty(city, 'refund-pool'))).to.equal(1_000n * UNIT)
    const ofCocm = ['round.teller', 'round.guard'] // test/e2e/cocm-round.test.ts has these
    expect([...seen, ...ofCocm]).to.have.members(roundArea.kinds.map(({ name }) => name))
  })
})
