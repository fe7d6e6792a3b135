import { readFile, writeFile } from 'node:fs/promises'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { encodeCalls } from '@nexus/governance/calls-file'
import { railsOf } from '@nexus/governance/contracts'
import { declaration } from '@nexus/governance/rail/effects'
import { actionArgs, proposalIdOf } from '@nexus/governance/rail/proposal'
import { parseUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { getAddress } from 'viem'
import { DAY, UNIT } from '../cli/rail-world.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'
import { ana, ben, cleo, createClerk, townFile } from './rail-clerk.ts'

const round = {
  register: { council: ben.address },
  match: '300 nxUSD',
  credits: { each: 5, worth: '2 nxUSD' },
  applyUntil: '02-01',
  contributeFrom: '02-10',
  contributeUntil: '02-20',
  reviewUntil: '03-01',
  payoutUntil: '06-30',
  reviewer: ben.address,
  variant: 'cocm',
  cocmBps: 7_500,
}

describe("a rail's round that pays the cluster match (long)", () => {
  let world: RecordsWorld
  let clerk: ReturnType<typeof createClerk>
  let address: string
  const write = (changes: object = {}, voting: object = {}) =>
    writeFile(
      world.file('rail.json'),
      JSON.stringify({
        ...townFile,
        voting: { ...townFile.voting, ...voting },
        version: 3,
        year: 2018,
        round: { ...round, ...changes },
      }),
    )
  async function readProposal(number: number): Promise<string> {
    const { proposalId } = JSON.parse(await readFile(world.file(`proposals/${number}.json`), 'utf8'))
    return world.read('rail', 'show', '1', '--proposal', proposalId)
  }

  before(async () => {
    world = await startRecords({ start: '2018-01-01T00:00:00Z' })
    clerk = createClerk(world)
    await writeFile(world.file('charter.md'), 'Each ward has one vote.')
    await write()
    const { done, left } = await clerk.apply(accounts.governor)
    expect(done).to.include("deploy the contract of the round's teller and guard")
    const token = { address: getAddress(`${world.manifest.assets['nxUSD']}`), abi: testStablecoinAbi }
    await world.rpc.send(ana, { ...token, functionName: 'mint', args: [left.treasury, 1_000n * UNIT] })
  })
  after(() => world?.stop())

  it('is refused if the members could not void a post in time', async () => {
    const refusal = async (changes: object) => (await write(changes).then(() => clerk.tryApply())).error().message
    // The vote takes two days and an hour, and a member needs a day to notice the post.
    expect(await refusal({ windowDays: 3 })).to.include('The days of its window must be at least 4')
    const { timelock: teller } = await clerk.show()
    expect(await refusal({ teller, guard: ben.address, postDays: 3 })).to.include('days to post must be at least 4')
    expect(await refusal({ guard: (await clerk.show()).treasury })).to.include('could never post or void')
  })

  it('proposes neither the round nor the guardian while the file makes the teller the guardian', async () => {
    await write({}, { guardian: ana.address })
    const { changes, votes, warnings } = await clerk.plan()
    expect(JSON.stringify([changes, votes])).not.to.match(/open the round|change the guardian/)
    expect(warnings.filter(text => text.includes('is the guardian of the guarding rail'))).to.have.length(2)
    await write({}, { guardian: cleo.address })
    expect(JSON.stringify(await clerk.plan()))
      .to.include('open the round')
      .and.include('change the guardian')
  })

  it('opens by a vote that names the teller and the guard', async () => {
    await write()
    await clerk.apply()
    expect(await readProposal(1)).to.include(`75 % of the pool, ${ana.address} posts the shares, and the rail can void`)
    await clerk.pass(1)
    address = `${(await clerk.plan()).round}`
    const { terms } = (await world.look('round', 'show', address)).json()
    expect(terms).to.deep.include({ variant: 'cocm', postedParameter: '7500' })

    await write({}, { guardian: ana.address })
    expect((await clerk.plan()).warnings.join()).to.include('voting.guardian is not proposed')
    await write()
  })

  it("lets the members void the clerk's post, with the admin's consent", async () => {
    const dossier = ['--dossier-hash', `0x${'11'.repeat(32)}`]
    await world.act(cleo, 'round', 'apply', address, ...dossier, '--uri', 'data:,')
    await world.act(ben, 'round', 'accept', address, cleo.address, ...dossier, '--reason', 'It fits')
    await world.clock.moveTo(parseUtcSeconds('2018-03-01') + DAY)
    await world.act(ana, 'round', 'post', address)
    const readPost = async () => (await world.look('round', 'check', address)).json().post
    const { root } = (await readPost()).standing
    expect(await world.read('duties', ben.address)).to.include('void them if they are wrong')

    const calls = await world.read('round', 'void-post', address, root, '--reason', 'A trial', '--as-calls')
    await writeFile(world.file('void.json'), calls)
    const draft = ['--description', 'Void the post', '--out', world.file('proposals/9.json')]
    const proposing = ['rail', 'propose', '--calls', world.file('void.json'), ...draft]
    const cited = await world.nexus(ben, ...proposing, '--cite', root, ...world.on, '--key-env', 'THE_KEY', '--json')
    expect(cited.error().message).to.include('propose the void alone')

    // The teller needs no command to propose a void that it can stall.
    const { governor } = await clerk.show()
    const [{ to, data }] = encodeCalls(JSON.parse(calls), [])
    const declared = declaration(railsOf(world.manifest).effectsGuard, {
      balances: [{ token: getAddress(`${world.manifest.assets['nxUSD']}`), account: ana.address, change: 0n }],
      slots: [],
    })
    const stalling = { calls: [{ to, value: 0n, data }, declared], description: 'Void my post' }
    const args = [...actionArgs(stalling).slice(0, 3), stalling.description]
    await world.rpc.send(ana, { address: governor, abi: railGovernorAbi, functionName: 'propose', args })
    const warning = 'The teller can stall this void'
    expect(await world.read('rail', 'show', '1', '--proposal', `${proposalIdOf(stalling)}`)).to.include(warning)
    expect(await world.read('duties', ben.address)).to.include('void them if they are wrong')

    await world.act(ben, ...proposing)
    expect(await readProposal(9))
      .to.include(`void the shares that are posted for the round ${address}`)
      .and.not.include(warning)
    await clerk.vote(9, 'for')
    const proposal = world.file('proposals/9.json')
    await world.act(ben, 'rail', 'queue', proposal)
    await world.act(accounts.governor, 'rail', 'consent', proposal, '--reason', 'Checked')
    await world.clock.moveBy(DAY + 1)
    await world.act(ben, 'rail', 'execute', proposal)
    expect(await readPost()).to.deep.include({ status: 'awaited', voidedRoot: root })
  })
})
