/** The duties of a rail's members, delegates and guardian, and the actions that end them. The tests build on each other. */

import { type DeclaredAction, planDeclared } from '@nexus/actions/action'
import type { Duty } from '@nexus/actions/duty'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { railsOf } from '@nexus/governance/contracts'
import { railArea } from '@nexus/governance/rail/duties/area'
import { operationIdOf } from '@nexus/governance/rail/proposal'
import { findProposal, findRail, type Rail } from '@nexus/governance/rail/read'
import { messageText } from '@nexus/kit/message'
import { Refusal } from '@nexus/kit/refusal'
import { listDuties } from '@nexus/lib/duties/list'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, createPublicClient, custom, type Hex, keccak256, zeroHash } from 'viem'
import { requestCall } from '../../../../services/governance/src/rail/requests.ts'
import { parseRailTerms } from '../../../../services/governance/src/rail/terms.ts'
import { DAY, HOUR, railFile } from '../../cli/rail-world.ts'
import { startRecords } from '../../cli/records.ts'

const [ana, ben, cleo, dan] = accounts.holders
const { governor: admin, underwriter: guardian, keeper: stranger } = accounts

describe('the duties of a rail', () => {
  let world: Awaited<ReturnType<typeof startRecords>>
  let rail: Rail
  let drafts = 0
  const chain = () => ({ client: world.rpc.client, manifest: world.manifest })

  /** Before the hand-over, the deployer has the powers of the NVM. */
  async function openRail(founders: readonly Address[]): Promise<void> {
    const page = { charterHash: keccak256('0x01'), leastLevel: 1, voteUnit: '10000' }
    const voting = { ...railFile.voting, superQuorumPercent: 100, guardian: guardian.address }
    const terms = parseRailTerms({ ...railFile, version: 1, founders, voting, page })
    const factory = { address: railsOf(world.manifest).factory, abi: railFactoryAbi }
    await world.rpc.send(admin, { ...factory, functionName: 'openRail', args: [terms] })
    await world.clock.moveBy(1)
  }
  before(async () => {
    world = await startRecords({ start: '2024-01-01T00:00:00Z' })
    await openRail([ana.address, ben.address, cleo.address])
    rail = await findRail(chain(), '1')
  })
  after(() => world?.stop())

  function plan({ address: account }: Account, name: string, texts: Record<string, string> = {}) {
    const action = railArea.actions.find(one => one.name === name) as DeclaredAction
    return planDeclared({ chain: chain(), account }, action, { rail: '1', ...texts })
  }
  async function act(who: Account, name: string, texts: Record<string, string> = {}) {
    const { calls, effects } = await plan(who, name, texts)
    for (const { address, abi, functionName, args } of calls)
      await world.rpc.send(who, { address, abi, functionName, args })
    return `${effects?.['proposalId']}`
  }
  const refusal = (who: Account, name: string, texts: Record<string, string> = {}) =>
    plan(who, name, texts).then(
      () => 'accepted',
      error => (error instanceof Refusal ? messageText(error.reason) : Promise.reject(error)),
    )
  async function duties({ address }: Account): Promise<Duty[]> {
    const list = await listDuties(chain(), address)
    expect(list.unread).to.deep.equal([])
    return list.duties.filter(({ kind }) => kind.startsWith('rail.'))
  }
  const waiting = async (who: Account) => (await duties(who)).map(({ kind, deadline }) => `${kind} ${deadline}`).sort()
  /** Does a duty by the action and the fields that it names. */
  async function fulfil(who: Account, kind: string, texts: Record<string, string> = {}) {
    const { action } = (await duties(who)).find(duty => duty.kind === kind) ?? expect.fail(`no duty ${kind}`)
    return act(who, action.name, { ...action.input, ...texts })
  }
  const silence = async (who: Account) => (await duties(who)).map(({ ifSilent }) => messageText(ifSilent))
  const timeOf = async (functionName: 'proposalSnapshot' | 'proposalDeadline' | 'proposalEta', proposal: string) =>
    Number(
      await world.rpc.client.readContract({
        address: rail.governor,
        abi: railGovernorAbi,
        functionName,
        args: [BigInt(proposal)],
      }),
    )
  const proposeCall = (contract: string, name: string, ...args: unknown[]) =>
    act(ana, 'rail.propose', {
      calls: JSON.stringify([{ contract, function: name, args }]),
      description: `Draft ${++drafts}`,
    })
  async function pass(proposal: string): Promise<void> {
    await world.clock.moveBy(HOUR + 1)
    for (const member of [ana, ben]) await act(member, 'rail.vote', { proposal, support: 'for' })
    await world.clock.moveBy(DAY)
    await act(stranger, 'rail.queue', { proposal })
  }

  it('tell members of a request to join, until it is withdrawn or lapses', async () => {
    expect(await refusal(ana, 'rail.ask')).to.include('is a member of rail 1 already')
    expect(await refusal(dan, 'rail.withdrawRequest')).to.include('has no open request')
    const askedAt = Number((await world.rpc.client.getBlock()).timestamp)
    await world.act(dan, 'rail', 'ask')
    expect(await refusal(dan, 'rail.ask')).to.include('has asked already')
    expect([await waiting(ana), await waiting(stranger)]).to.deep.equal([[`rail.admit ${askedAt + 30 * DAY}`], []])
    await act(dan, 'rail.withdrawRequest')
    expect(await waiting(ana)).to.deep.equal([])

    await act(dan, 'rail.ask')
    await act(stranger, 'rail.ask')
    expect((await duties(ana)).map(({ task }) => messageText(task))).to.deep.equal([
      'Several accounts ask to join rail “River Town”: 2. You can propose to admit them.',
    ])
    await world.clock.moveBy(30 * DAY)
    await world.rpc.send(stranger, requestCall(rail, 'ask', askedAt + 3_650 * DAY))
    expect(await waiting(ana)).to.deep.equal([])
  })

  it('lead through a vote, the queue and the execution, with the deadlines of the governor', async () => {
    await act(dan, 'rail.ask')
    const proposal = await fulfil(ana, 'rail.admit', { description: 'The fourth ward' })
    const [startsAt, endsAt] = [await timeOf('proposalSnapshot', proposal), await timeOf('proposalDeadline', proposal)]
    expect(await waiting(ben)).to.deep.equal([`rail.read ${startsAt}`])
    expect(await waiting(guardian)).to.deep.equal([`rail.guard ${endsAt}`])
    expect(await refusal(ben, 'rail.vote', { proposal, support: 'for' })).to.include('takes no votes now')
    await fulfil(cleo, 'rail.read', { to: stranger.address })

    await world.clock.moveTo(startsAt + 1)
    expect([await waiting(stranger), await waiting(cleo)]).to.deep.equal([[`rail.vote ${endsAt}`], []])
    expect(await refusal(cleo, 'rail.vote', { proposal, support: 'for' })).to.include('could not vote')
    await fulfil(ana, 'rail.vote', { support: 'for' })
    expect(await refusal(ana, 'rail.vote', { proposal, support: 'for' })).to.include('has voted already')
    expect(await waiting(ana)).to.deep.equal([])
    expect(await silence(ben)).to.deep.equal(['As the votes stand, it misses its quorum and fails.'])
    await fulfil(stranger, 'rail.vote', { support: 'abstain' })
    expect(await silence(ben)).to.deep.equal(['As the votes stand, it passes without you.'])
    await act(cleo, 'rail.undelegate')

    await world.clock.moveTo(endsAt + 1)
    expect([await waiting(ben), await waiting(stranger)]).to.deep.equal([[`rail.queue ${endsAt + 60 * DAY}`], []])
    await fulfil(ben, 'rail.queue')
    const readyAt = await timeOf('proposalEta', proposal)
    expect(await waiting(ben)).to.deep.equal([`rail.wait ${readyAt + 60 * DAY}`])
    expect(await waiting(guardian)).to.deep.equal([`rail.guard ${readyAt}`])
    expect(await refusal(ben, 'rail.execute', { proposal })).to.include('Its delay lasts until')
    await world.clock.moveTo(readyAt)
    expect(await waiting(ben)).to.deep.equal([`rail.execute ${readyAt + 60 * DAY}`])
    await fulfil(ben, 'rail.execute')
    for (const who of [ben, dan, guardian]) expect(await waiting(who)).to.deep.equal([])
  })

  it('stay readable after a plain call to the treasury', async () => {
    const calls = JSON.stringify([{ to: rail.treasury, data: '0x' }])
    const proposal = await act(ana, 'rail.propose', { calls, description: 'Nothing but a call' })
    await pass(proposal)
    const id = operationIdOf(await findProposal(chain(), rail, BigInt(proposal)), rail.governor)
    const book = { address: railsOf(world.manifest).book, abi: railBookAbi } as const
    await world.rpc.send(admin, { ...book, functionName: 'consent', args: [rail.timelock, id, zeroHash] })
    await world.clock.moveTo(await timeOf('proposalEta', proposal))
    await fulfil(ben, 'rail.execute')
    expect(await waiting(ben)).to.deep.equal([])
  })

  it('warn a member of her removal, and then those who had delegated to her', async () => {
    await world.act(cleo, 'rail', 'delegate', dan.address, '--percent', '60')
    expect(await refusal(cleo, 'rail.delegate', { to: ana.address, percent: '41' })).to.include('more than your whole')
    await act(cleo, 'rail.delegate', { to: ana.address, percent: '40' })
    const votesOf = ({ address }: Account) =>
      world.rpc.client.readContract({
        address: rail.membership,
        abi: railMembershipAbi,
        functionName: 'getVotes',
        args: [address],
      })
    expect(await Promise.all([ana, cleo, dan].map(votesOf))).to.deep.equal([14_000n, 0n, 16_000n])
    const all = [ana, ben, cleo, dan].map(({ address }) => address).join()
    expect(await refusal(ana, 'rail.remove', { accounts: all, description: 'All' })).to.include('must keep one member')

    const proposal = await act(ana, 'rail.remove', { accounts: dan.address, description: 'The ward has left' })
    expect(await waiting(dan)).to.include(`rail.removal ${await timeOf('proposalDeadline', proposal)}`)
    expect(await refusal(dan, 'rail.cancel', { proposal })).to.include('The guardian can')
    await fulfil(guardian, 'rail.guard')
    expect([await waiting(dan), await waiting(cleo)]).to.deep.equal([[], []])

    await act(dan, 'rail.leave')
    expect(await refusal(dan, 'rail.leave')).to.include('is no member of rail 1')
    expect(await waiting(cleo)).to.deep.equal(['rail.reclaim null'])
    await fulfil(cleo, 'rail.reclaim')
    expect([await waiting(cleo), await votesOf(dan)]).to.deep.equal([[], 0n])
  })

  it('give the guardian 14 days to object, and end when the proposal expires', async () => {
    const proposal = await proposeCall('RailGovernor', 'setProposalGuardian', stranger.address)
    expect(await waiting(guardian)).to.deep.equal([])
    await pass(proposal)
    const readyAt = await timeOf('proposalEta', proposal)
    expect(await waiting(guardian)).to.deep.equal([`rail.object ${readyAt + 14 * DAY}`])
    expect(await refusal(ana, 'rail.object', { proposal })).to.equal('Only the guardian can do this.')
    await world.clock.moveTo(readyAt + 14 * DAY)
    expect(await waiting(ana)).to.deep.equal([`rail.execute ${readyAt + 60 * DAY}`])
    await fulfil(guardian, 'rail.object')
    expect(await waiting(guardian)).to.deep.equal([])
    expect((await duties(ana)).map(({ task }) => messageText(task)).join()).to.include('needs the consent of the admin')
    expect(await refusal(ana, 'rail.execute', { proposal })).to.include('needs the consent of the admin')
    await world.clock.moveTo(readyAt + 60 * DAY)
    expect(await waiting(ana)).to.deep.equal([])
  })

  it('call the roll of a recovery, before and after it is completed', async () => {
    const book = { address: railsOf(world.manifest).book, abi: railBookAbi } as const
    await act(ana, 'rail.requestRecovery', { reason: 'Nobody votes' })
    const [id] = await world.rpc.client.readContract({ ...book, functionName: 'recoveriesOf', args: [rail.governor] })
    const readDeadline = async (recoveryId: Hex) =>
      (await world.rpc.client.readContract({ ...book, functionName: 'recoveryOf', args: [recoveryId] })).deadline
    expect([await waiting(ana), await waiting(ben)]).to.deep.equal([[], [`rail.present ${await readDeadline(id)}`]])
    expect(await refusal(ana, 'rail.consentToRecovery', { reason: 'I may' })).to.include('Only the admin')
    await fulfil(admin, 'rail.consentToRecovery', { reason: 'We wrote to all members' })
    const deadline = await readDeadline(id)
    expect(await waiting(ben)).to.deep.equal([`rail.present ${deadline}`])
    await fulfil(ben, 'rail.present')
    expect(await waiting(ben)).to.deep.equal([])
    expect(await refusal(ben, 'rail.completeRecovery')).to.include('90 days are not over')
    await world.clock.moveTo(deadline)
    await fulfil(ben, 'rail.complete')
    expect([await waiting(ben), await waiting(cleo)]).to.deep.equal([[], ['rail.present null']])
    await fulfil(cleo, 'rail.present')
    expect(await waiting(cleo)).to.deep.equal([])
  })

  it('tell a clerk that a proposal of her file has failed, until another takes its place', async () => {
    const ask = () =>
      act(ana, 'rail.propose', {
        calls: JSON.stringify([{ contract: 'RailTimelock', function: 'setDaoURI', args: ['https://rail.example'] }]),
        description: `Draft ${++drafts}\n\n- cede a layer [cede:flood:2027]\n\nRail file: ${zeroHash}`,
      })
    const failures = async (who: Account) =>
      (await duties(who)).flatMap(({ kind, task }) => (kind === 'rail.failed' ? messageText(task) : [])).join()
    await act(guardian, 'rail.cancel', { proposal: await ask() })
    expect(await failures(ana)).to.include('was cancelled')
    expect(await failures(ben)).to.equal('')
    await ask()
    expect(await failures(ana)).to.equal('')
    await world.clock.moveBy(2 * DAY)
    expect(await failures(ana)).to.include('did not pass')
    await ask()
    await act(ana, 'rail.cancel', { proposal: await ask() })
    expect(await failures(ana), 'a second clerk withdraws her copy').to.equal('')
    await world.clock.moveBy(62 * DAY)
    expect(await failures(ana)).to.equal('')
  })

  it('name all the money of a proposal, so that a small allowance hides no payment', async () => {
    const token = world.manifest.assets['nxUSD']
    const proposal = await proposeCall('RailTreasury', 'setBudget', {
      asset: token,
      assets: '9000000000',
      periodSeconds: 0,
    })
    await pass(proposal)
    const id = operationIdOf(await findProposal(chain(), rail, BigInt(proposal)), rail.governor)
    const book = { address: railsOf(world.manifest).book, abi: railBookAbi } as const
    await world.rpc.send(admin, { ...book, functionName: 'consent', args: [rail.timelock, id, zeroHash] })
    await world.clock.moveTo(await timeOf('proposalEta', proposal))
    await fulfil(ben, 'rail.execute')
    const calls = JSON.stringify([
      { contract: 'RailTreasury', function: 'spend', args: [ana.address, '900000000', zeroHash] },
      { contract: 'Asset:nxUSD', function: 'approve', args: [stranger.address, '1000000'] },
    ])
    const hiding = await act(ana, 'rail.propose', { calls, description: 'A small fee' })
    expect((await duties(ben)).map(({ task }) => messageText(task)).join()).to.include('901 nxUSD in all')
    await act(ana, 'rail.cancel', { proposal: hiding })
  })

  it('take as many requests for a member of 50 rails as of 2', async () => {
    async function countRequests(): Promise<number> {
      let count = 0
      function request(call: Parameters<typeof world.rpc.client.request>[0]) {
        count++
        return world.rpc.client.request(call)
      }
      const client = createPublicClient({ transport: custom({ request }) })
      const context = { chain: { ...chain(), client }, account: ben.address, now: await world.clock.nowSeconds() }
      await railArea.findDuties({ ...context, readItem: (_, read) => read() })
      return count
    }
    await openRail([ben.address])
    const before = await countRequests()
    for (let count = 2; count < 50; count++) await openRail([ben.address])
    expect(await countRequests()).to.equal(before)
  })
})
