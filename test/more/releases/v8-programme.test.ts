/** The tests marked (deep) run the programme's node, and finish its season. */

import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { checkPosting } from '@nexus/funding/cocm/terms'
import { railsOf } from '@nexus/governance/contracts'
import type { RailView } from '@nexus/governance/rail/read'
import { openRailCall } from '@nexus/governance/rail/terms'
import { DAY } from '@nexus/kit/time'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { getAddress, toHex, zeroAddress } from 'viem'
import { finishSeason } from '../../releases/programme/finish.ts'
import { applyNetwork, readGain, usePart } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'

describe('the programme that the eighth release left in mid-season', function () {
  this.bail(true)
  finishSeason('v8', [])
})

describe("the eighth release's rail without a guardian, with an open proposal", function () {
  this.bail(true)
  const town = usePart('v8', 'programme')
  const at = (name: string) => path.join(town().folder, name)
  const account = (name: string) => getAddress(town().expand(`$${name}`))
  const connect = () => ({
    client: localRpc(town().expand('$NEXUS_RPC')).client,
    manifest: readManifest(at('manifest.json')),
  })
  const show = (rail: number) => town().run<RailView>(`rail show ${rail}`)

  /** The seats pass the calls of a file, and the clock moves past the delay of their class. */
  async function decide(file: string, seats: number, days: number): Promise<void> {
    const { run } = town()
    const opening = `nvm open --seat 0 --calls ${file} --reason Needed --yes`
    const { decisionId } = (await run<{ effects: { decisionId: string } }>(opening, 'SEAT0')).effects
    for (let n = 0; n < seats; n++)
      await run(`nvm vote --decision ${decisionId} --seat ${n} --choice yes --reason Checked --yes`, `SEAT${n}`)
    await run(`clock +${days * 24 + 1}h`)
    await run(`nvm execute --decision ${decisionId} --yes`, 'SEAT0')
  }

  /** Opens a rail of Ana and Ben with the manifest's factory. */
  async function openRail(name: string, voting: object): Promise<void> {
    const { to, data } = openRailCall(railsOf(connect().manifest).factory, {
      version: 1,
      name,
      metadataURI: 'https://rail.example/dao.json',
      timelockDelaySeconds: DAY,
      reason: 'Neighbours',
      founders: [account('ANA'), account('BEN')],
      voting: {
        delaySeconds: 3_600,
        periodSeconds: DAY,
        lateQuorumSeconds: 0,
        quorumPercent: 50,
        superQuorumPercent: 100,
        ...voting,
      },
      page: { charterHash: toHex(1, { size: 32 }), leastLevel: 1, voteUnit: '10000' },
    })
    writeFileSync(at('open.json'), JSON.stringify([{ to, data }]))
    await decide('open.json', 4, 3)
  }

  async function listRemedies(who: string): Promise<string[]> {
    const { duties } = await town().run<{ duties: { id: string }[] }>(`duties $${who}`)
    return duties.map(({ id }) => id).filter(id => /nameGuardian|lowerThreshold/.test(id))
  }

  const checkGuard = async (rail: number, teller: string) =>
    checkPosting(connect(), {
      teller: account(teller),
      guard: (await show(rail)).timelock,
      postSeconds: 14 * DAY,
      windowSeconds: 30 * DAY,
    }).then(
      () => 'accepted',
      error => error.message,
    )

  async function readDocument(rail: number): Promise<string> {
    await town().run(`rail documents ${rail} --base https://rail.example --out documents-${rail}`)
    return town().read(`documents-${rail}/governance.md`)
  }

  it('passes the proposal, and pays the engineer', async () => {
    const { run } = town()
    expect(await run('rail show')).to.nested.include({ 'settings.guardian': zeroAddress })
    await run('rail vote $PROPOSAL for --yes', 'MAYOR')
    await run('rail queue $PROPOSAL --yes', 'MAYOR')
    await run('clock +25h')
    expect(await readGain(town(), '$ENGINEER')).to.equal(0n)
    await run('rail execute $PROPOSAL --yes', 'MAYOR')
    expect(await readGain(town(), '$ENGINEER')).to.equal(usd(100))
  })

  it('tells that a proposer can cancel late, and guards no new COCM round', async () => {
    expect(await readDocument(1)).to.include('may cancel its own proposal until it is executed')
    expect(await checkGuard(1, 'CLERK')).to.include('a proposer can cancel a void that has passed')
    expect(await listRemedies('MAYOR')).to.deep.equal(['rail.nameGuardian:1'])
  })

  it('gets a second factory by `deploy apply`, and keeps its generation', async () => {
    const apply = () => applyNetwork(town())
    const before = connect().manifest
    expect((await apply()).left.waits.join()).to.include('decisions/rails.json')
    expect(connect().manifest.rails).to.deep.equal(before.rails)
    // The first factory opens rails until the seats close it.
    await openRail('Earlier', { proposalThreshold: '20000' })
    await decide('decisions/rails.json', 5, 7)

    const { left } = await apply()
    expect(left.changes).to.deep.equal([])
    expect(left.waits.join()).not.to.include('rail factory')
    const { rails, ...others } = connect().manifest
    expect(others)
      .to.deep.include({ registry: before.registry, funding: before.funding })
      .and.not.have.property('earlier')
    expect(rails).to.deep.equal({ ...before.rails, factory: rails?.factory, earlierFactories: [before.rails?.factory] })
  })
})
