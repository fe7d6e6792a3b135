import { existsSync, writeFileSync } from 'node:fs'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railsOf } from '@nexus/governance/contracts'
import { openRailCall, parseRailTerms } from '@nexus/governance/rail/terms'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { zeroHash } from 'viem'
import { DAY, HOUR, type RailsWorld, railFile, startRails, UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, townFile } from './rail-clerk.ts'

const { seats, sponsor: guardian } = accounts

describe("a rail's settings, from a file of version 2 (long)", () => {
  let world: RailsWorld
  let clerk: ReturnType<typeof createClerk>
  let file: object = townFile
  function edit(changes: object) {
    file = { ...file, ...changes }
    return world.save('rail.json', file)
  }
  async function decide(name: string): Promise<void> {
    const calls = world.file(`decisions/${name}.json`)
    const opened = await world.act(seats[0] ?? ana, 'nvm', 'open', '--seat', '0', '--calls', calls, '--reason', name)
    const decision = ['--decision', opened.json().effects.decisionId]
    expect((await clerk.plan()).waits.join())
      .to.include(decision.join(' '))
      .and.not.include('nvm open')
    for (const [n, seat] of seats.slice(0, 4).entries())
      await world.act(seat, 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'Agreed')
    await world.clock.moveBy(3 * DAY)
    await world.act(ana, 'nvm', 'execute', ...decision)
    await world.clock.moveBy(60)
  }

  before(async () => {
    world = await startRails('2018-01-01T00:00:00Z')
    clerk = createClerk(world)
    await world.save('charter.md', 'Each ward has one vote.')
    await edit({})
  })
  after(() => world?.stop())

  it('opens by one decision of the seats, and then needs no vote', async () => {
    await world.save('rail.json', { ...townFile, voting: { ...townFile.voting, superQuorumPercent: 50 } })
    expect((await clerk.tryApply()).error().message).to.include('set it to at least 51')
    await edit({})
    await clerk.apply()
    await decide('opening')
    const { left } = await clerk.apply()
    expect(left).to.deep.include({ rail: 1, changes: [], votes: [], waits: [], warnings: [] })
    expect(existsSync(world.file('decisions/opening.json'))).to.equal(false)
  })

  it("changes every setting in one vote, with the NVM's consent", async () => {
    await world.save('charter.md', 'Each ward has one voice.')
    const voting = {
      delaySeconds: HOUR,
      periodSeconds: 3 * DAY,
      lateQuorumSeconds: 2 * DAY,
      quorumPercent: 90,
      superQuorumPercent: 100,
      proposalThreshold: '2',
    }
    await edit({
      voting,
      budget: { amount: '20000 nxUSD' },
      premiumFeePercent: 2.5,
      leastLevel: 2,
      weights: { hydrology: [0, 1, 2, 3, 4] },
      metadataURI: 'https://river.example/new.json',
    })
    await clerk.apply()
    await clerk.vote(1, 'for')
    await clerk.apply()
    await decide('consent-1')
    expect((await clerk.apply()).left).to.deep.include({ changes: [], votes: [], waits: [], warnings: [] })
    const { settings, page, budget, proposals } = await clerk.show()
    expect(settings).to.include({ quorumPercent: 90, lateQuorumSeconds: 2 * DAY, votingPeriodSeconds: 3 * DAY })
    expect(page).to.deep.include({ leastLevel: 2, fees: [{ kind: 'premium', bps: 250 }], alone: [] })
    expect([BigInt(budget.assets), proposals.length]).to.deep.equal([20_000n * UNIT, 1])

    await edit({
      voting: { ...voting, guardian: guardian.address },
      founders: [ana.address, cleo.address],
      premiumFeePercent: 3,
    })
    const { votes, fileHash } = await clerk.plan()
    expect(
      votes.map(({ motions }) => motions),
      'members and guardian go alone, and nobody is removed',
    ).to.deep.equal([
      [`adopt the file ${fileHash}`, 'change the fee on premiums from 2.5 % to 3 %'],
      [`change the guardian from nobody to ${guardian.address}`],
      [`admit ${cleo.address}`],
    ])
    await edit({ voting, founders: townFile.founders, premiumFeePercent: 2.5 })
  })

  it('leaves it to a member to ask again after a vote without a quorum', async () => {
    await edit({ premiumFeePercent: 4 })
    await clerk.apply()
    await world.clock.moveBy(4 * DAY)
    const [warning = ''] = (await clerk.apply()).left.warnings
    await world.act(ana, ...`${warning.split('nexus ')[1]}`.split(' '), '--out', world.file('proposals/3.json'))
    await clerk.pass(3)
    expect((await clerk.apply()).left).to.deep.include({ votes: [], warnings: [] })
    expect(existsSync(world.file('proposals/2-again.json'))).to.equal(false)
  })

  it('undoes nothing that the members decided without it', async () => {
    const rail = world.railNumber(1)
    await rail.pass('fee', '1')
    const removal = await world.act(
      ana,
      'rail',
      'remove',
      '--accounts',
      ben.address,
      '--description',
      'He lost his key',
    )
    await rail.queue(removal.json().effects.proposalId)
    await rail.execute(removal.json().effects.proposalId)
    const { done, left } = await clerk.apply()
    expect([done, left.votes]).to.deep.equal([[], []])
    expect(left.warnings.join()).to.include('to 1 % by proposal 4').and.include('is no longer a member')
  })

  it('takes a new name for a mistake, and not for a second rail', async () => {
    await edit({ name: 'River City' })
    expect((await clerk.tryApply()).error().message).to.include('"River Town" cannot change')
  })
})

describe('a rail that was opened with a super quorum of 40 % (long)', () => {
  let world: RecordsWorld
  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
  })
  after(() => world?.stop())

  it('would be refused today, but takes its file, which cannot lower that further', async () => {
    const votingAt = (percent: number) => ({ ...railFile.voting, quorumPercent: percent, superQuorumPercent: percent })
    const page = { charterHash: zeroHash.replace(/0$/, '1'), leastLevel: 1, voteUnit: '10000' }
    const terms = { ...railFile, version: 1, voting: votingAt(40), page }
    const factory = { address: railsOf(world.manifest).factory, abi: railFactoryAbi }
    expect(() => openRailCall(factory.address, terms)).to.throw('set it to at least 51')
    await world.rpc.send(accounts.governor, { ...factory, functionName: 'openRail', args: [parseRailTerms(terms)] })
    await world.clock.moveBy(1)

    const clerk = createClerk(world)
    const write = (percent: number) =>
      writeFileSync(world.file('rail.json'), JSON.stringify({ ...townFile, voting: votingAt(percent) }))
    writeFileSync(world.file('charter.md'), 'Each ward has one vote.')
    write(40)
    expect((await clerk.apply()).left).to.deep.include({ rail: 1, warnings: [] })
    write(30)
    expect((await clerk.plan()).warnings.join()).to.include('voting.superQuorumPercent is not proposed')
  })
})
