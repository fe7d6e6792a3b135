import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { dutyCommands } from '@nexus/cli/duties/command-line'
import { openNetwork } from '@nexus/cli/shared/network'
import { readWatchConfig } from '@nexus/governance/watch/config'
import { openDutyWatch } from '@nexus/lib/duties/watch/watch'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { zeroHash } from 'viem'
import { post, serve } from '../../directory/limited-endpoint.ts'
import { type Inbox, startInbox } from '../../support/inbox.ts'
import { type GovernanceWorld, holders, startGovernance } from '../governance/fixture.ts'
import { nvmCommands } from './nvm-commands.ts'

describe('notices to a seat (long)', () => {
  let world: GovernanceWorld
  let nvm: ReturnType<typeof nvmCommands>
  let inbox: Inbox
  const thief = accounts.keeper.address
  const file = (name: string) => path.join(world.folder, name)
  const holder = (seat: number) => holders[seat] ?? expect.fail()
  const grant = (asset: string) => ({
    contract: 'CommonsFund',
    function: 'grant',
    args: [{ asset, to: thief, assets: '50000000000', decision: zeroHash, part: 0 }],
  })

  before(async () => {
    world = await startGovernance()
    nvm = nvmCommands(world)
    inbox = await startInbox()
    writeFileSync(file('watch.json'), JSON.stringify({ seat: 1, alerts: inbox.alerts }))
  })
  after(async () => {
    inbox?.stop()
    await world?.stop()
  })

  async function open(call: object): Promise<string> {
    writeFileSync(file('calls.json'), JSON.stringify([call]))
    const args = ['open', '--seat', '0', '--calls', file('calls.json'), '--reason', 'Routine']
    return (await nvm.act(holder(0), ...args)).effects.decisionId
  }
  async function look() {
    const chain = ['--rpc', world.url, '--manifest', world.manifestFile]
    await nvm.run(['watch', '--config', file('watch.json'), '--once', ...chain])
    return inbox.take()
  }
  async function toldOf(id: string): Promise<string | undefined> {
    return (await look()).find(({ subject }) => subject.endsWith(id))?.message
  }

  it('begin with a heartbeat, though nothing has happened', async () => {
    expect((await look()).find(({ kind }) => kind === 'heartbeat')?.message).to.include('has read everything')
  })

  it('say what its yes did, also if the decision was executed between two looks', async () => {
    const id = await open({ contract: 'EvidenceRegistry', function: 'pause', args: [72 * 3600] })
    for (const seat of [0, 1])
      await nvm.act(holder(seat), 'vote', '--decision', id, '--seat', `${seat}`, '--choice', 'yes', '--reason', 'Yes')
    await nvm.act(holder(0), 'execute', '--decision', id)
    expect(await toldOf(id))
      .to.include('was carried out. Seat 1 had answered "yes"')
      .and.to.include('EvidenceRegistry.pause')
  })

  it('say that a new committee has no human-rights assessment, and ask no other decision for one', async () => {
    const operators = holders
      .slice(0, 4)
      .map(({ address }) => address)
      .sort((a, b) => (BigInt(a) < BigInt(b) ? -1 : 1))
    const keys = operators.map(one => `0x${one.slice(2).padStart(64, '1')}`)
    const committee = await open({ contract: 'OperatorBonds', function: 'announce', args: [operators, keys, 3, 1, 0] })
    expect(await toldOf(committee)).to.include('assessment is missing')
    const allowance = await open({ contract: 'Asset:nxUSD', function: 'approve', args: [thief, '250000000000'] })
    expect(await toldOf(allowance))
      .to.include(`It lets ${thief} take 250000 nxUSD`)
      .and.not.to.include('assessment')
  })

  it('go on while another open decision names a token that does not exist', async () => {
    await open(grant(thief))
    expect(await toldOf(await open(grant(`${world.manifest.assets['nxUSD']}`)))).to.include('It pays 50000 nxUSD')
  })

  it('warn of a decision that cannot be read, and report the others', async () => {
    const [broken, other] = [await open(grant(thief)), await open(grant(thief))]
    const endpoint = await serve(async body => {
      const { id, method } = JSON.parse(body)
      if (method !== 'eth_call' || !body.includes(broken.slice(2))) return post(world.url, body)
      const error = { code: -32601, message: 'https://rpc.example/secret-key failed' }
      return JSON.stringify({ jsonrpc: '2.0', id, error })
    })
    const network = await openNetwork({ rpc: endpoint.url, manifest: world.manifestFile })
    const watch = openDutyWatch(network, readWatchConfig(file('watch.json')), dutyCommands)
    const failure = await watch.look().catch(error => error)
    watch.close()
    endpoint.stop()
    expect(failure).to.be.an('error')
    const notices = inbox.take().filter(({ kind }) => kind !== 'heartbeat')
    expect(notices.map(({ kind, subject }) => [kind, subject])).to.deep.equal([
      ['duty', `nvm.vote:${other}`],
      ['unreadable', `decision ${broken}`],
    ])
    expect(JSON.stringify(notices)).not.to.include('secret-key')
    expect(await toldOf(broken)).to.include(`nexus duty nvm.vote:${broken}`)
  })
})
