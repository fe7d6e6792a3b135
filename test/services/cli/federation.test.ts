import { GRANT } from '@nexus/governance/powers/signatures'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { toFunctionSelector } from 'viem'
import { firstNotices } from '../../support/watcher.ts'
import { DAY, type RailCommands, type RailsWorld, railFile, startRails, terms, UNIT } from './rail-world.ts'

const { underwriter: insurer, sponsor: envoy, keeper: outsider, holders, seats } = accounts
const [ana] = holders
const call = (contract: string, name: string, ...args: unknown[]) => ({ contract, function: name, args })

describe('two cities and their region (long)', () => {
  let world: RailsWorld
  let north: RailCommands
  let south: RailCommands
  let region: RailCommands

  async function open(name: string, more: object = {}) {
    const file = { ...railFile, version: 2, name, charter: 'charter.md', budget: { amount: '1000 nxUSD' }, ...more }
    return world.decide('rail', 'open', '--terms', await world.save('rail.json', file))
  }
  /** @returns what the seats read */
  async function consent(rail: RailCommands, proposalId: string): Promise<string> {
    const text = await world.decide('rail', 'consent', proposalId, ...rail.of, '--reason', 'Asked for')
    await rail.execute(proposalId)
    return text
  }
  async function queued(rail: RailCommands, ...args: string[]): Promise<string> {
    const proposalId = await rail.propose(...args)
    await rail.queue(proposalId)
    return proposalId
  }

  before(async () => {
    world = await startRails('2018-01-01T00:00:00Z')
    await world.save('charter.md', 'We share the river.')
    await open('North')
    await open('South')
    ;[north, south, region] = [world.railNumber(1), world.railNumber(2), world.railNumber(3)]
  })
  after(() => world?.stop())

  it('form a rail by their numbers, and get the consent of the NVM once', async () => {
    expect((await north.refused('represent', '2', '--envoy', 'none')).code).to.equal('not-a-member')
    const voting = { ...railFile.voting, periodSeconds: 7 * DAY, quorumPercent: 100, superQuorumPercent: 100 }
    expect(await open('Region', { founders: [1, 'rail 2'], voting })).to.include('its founders are rail 1, rail 2')
    expect((await region.show()).members.map(({ railId }: { railId: string }) => railId)).to.deep.equal(['1', '2'])
    expect(await consent(north, await queued(north, 'represent', '3', '--envoy', envoy.address)))
      .to.include(`let ${envoy.address} propose and vote as our envoy in rail 3`)
      .and.include('let the rail vote in rail 3 without the consent of the seats')
      .and.not.match(/warning|unknown|cannot read/)
    await consent(south, await queued(south, 'represent', '3', '--envoy', 'none'))
  })

  it('fund one pool by their own votes: one by its envoy, one by a proposal', async () => {
    const { treasury } = await region.show()
    for (const [city, amount] of [
      [north, '600 nxUSD'],
      [south, '300 nxUSD'],
    ] as const) {
      await world.mint((await city.show()).treasury, 1_000n)
      await city.pass('spend', '--to', treasury, '--amount', amount)
    }
    await world.save('terms.json', terms)
    const offers = [{ terms: 'terms.json', premiumPercent: 10 }]
    const pool = {
      version: 1,
      asset: 'nxUSD',
      manager: insurer.address,
      startsAt: '2018-02-20T00:00:00Z',
      complaintBond: '0',
      offers,
    }
    const { poolId } = (
      await world.act(
        insurer,
        'pool',
        'create',
        '--skip-rehearsal',
        '--allow-unmeasured',
        await world.save('pool.json', pool),
      )
    ).json().effects
    const draft = ['--amount', '900 nxUSD', '--description', 'Drought', '--out', world.file('fund.json'), ...region.of]
    const { proposalId } = (await world.act(envoy, 'rail', 'fund-plan', poolId, ...draft)).json().effects

    const vote = ['represent', '3', '--proposal', proposalId, '--vote', 'for']
    expect((await north.refused(...vote)).code).to.equal('no-votes')
    const southVote = await queued(south, ...vote)
    const { track, calls, effects } = await south.proposal(southVote)
    expect([track, effects.warnings, calls[0].words]).to.deep.equal([
      'rail alone',
      [],
      `vote for proposal ${proposalId} of rail 3`,
    ])
    expect(calls[0].consentsTo[0].words).to.include(`deposit 900 nxUSD from the budget in the pool ${poolId}`)
    await world.act(envoy, 'rail', 'vote', proposalId, 'for', ...region.of)
    expect((await region.proposal(proposalId)).state).to.equal('active')
    await south.execute(southVote)
    await world.act(outsider, 'rail', 'queue', proposalId, ...region.of)
    await world.clock.moveBy(DAY + 1)
    await region.execute(proposalId)
    const pools = world.manifest.contracts?.['CoverPools'] ?? expect.fail()
    expect([await world.balance(treasury), await world.balance(pools)]).to.deep.equal([0n, 900n * UNIT])
  })

  it('recall an envoy without the NVM', async () => {
    expect((await north.pass('represent', '3', '--envoy', 'none')).join()).to.match(/^have no envoy in rail 3/)
    expect((await region.show()).members[0]).to.deep.include({ votes: '10000', delegated: [] })
  })

  it('warn the seats of a consent that ends a budget, and then show it as not enforced', async () => {
    await world.act(ana, 'rail', 'charter', 'publish', '--terms', world.file('rail.json'))
    expect(await world.read('rail', 'charter', 'show', '1')).to.match(/enforced by +RailTreasury\.spend/)
    const pay = toFunctionSelector('pay(address,address,uint256,bytes32)')
    const calls = await world.save('track.json', [
      call('RailBook', 'setTrack', (await north.show()).treasury, pay, true),
    ])
    const proposalId = await queued(north, 'propose', '--calls', calls)
    const warning = 'Call 1 changes a safeguard: let the rail pay any amount to anyone by its own votes'
    const notices = await firstNotices({ client: world.rpc.client, manifest: world.manifest })
    const mail = notices.find(({ duty }) => duty?.kind === 'nvm.consent')
    expect(mail?.message.split('In detail')[1]?.split('\n')[1]).to.include(warning)
    expect((await consent(north, proposalId)).split('\n')[2]).to.include(warning)
    expect(await world.read('rail', 'charter', 'show', '1'))
      .to.include('NOT ENFORCED')
      .and.not.match(/enforced by +RailTreasury/)
    expect((await north.show()).budgetBypasses).to.deep.equal(['pay'])
  })

  it('show the seats first what else would weaken the NVM', async () => {
    const [first = ana, , third = ana] = seats
    const until = (await world.clock.nowSeconds()) + 900 * DAY
    const cases = {
      [`let the key ${outsider.address} vote for seat 2`]: call(
        'NexusValidationModule',
        'replaceSeat',
        2,
        outsider.address,
        third.address,
        until,
      ),
      'let 3 seats call CommonsFund.grant at once': call(
        'ActionClasses',
        'setClasses',
        world.manifest.commons,
        [toFunctionSelector(GRANT)],
        2,
      ),
      'the number of signatures that the Safe needs': call('Constitution', 'remove', [0, 1, 2, 3]),
      'cannot explain call 1, to Constitution': call('Constitution', 'remove', [63]),
    }
    for (const [warning, one] of Object.entries(cases)) {
      const args = ['--seat', '0', '--calls', await world.save('calls.json', [one]), '--reason', 'Routine', '--dry-run']
      const { stderr } = await world.nexus(first, 'nvm', 'open', ...args, ...world.on, '--key-env', 'THE_KEY')
      expect(stderr.split(/^ +decision /m)[0]).to.include(warning)
      expect(stderr).not.to.include('gives a seat')
    }
  })
})
