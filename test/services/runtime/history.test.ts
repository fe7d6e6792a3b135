import { accounts } from '@nexus/practice/local/accounts'
import { type Fault, type FaultyEndpoint, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { type RecordsWorld, startRecords } from '../cli/records.ts'

describe('history that commands read (long)', () => {
  let world: RecordsWorld
  let endpoint: FaultyEndpoint
  const { sponsor } = accounts

  before(async () => {
    world = await startRecords({ frozen: true })
    endpoint = await startFaultyEndpoint(passOnTo(world.chain.url))
    await world.act(
      sponsor,
      ...['nip', 'submit', '--spec', 'standards/report', '--spec-version', '1.0.0', '--file', world.manifestFile],
      ...['--uri', 'ipfs://spec', '--reason', 'it is needed'],
    )
  })
  after(async () => {
    await endpoint?.close()
    await world?.stop()
  })

  /** Lists of everything that was recorded, each by other events. */
  const lists = [
    ['nip', 'list'],
    ['nip', 'show', '1'],
    ['registry', 'list'],
    ['charter', 'list'],
    ['round', 'list'],
    ['commons', 'show'],
  ]
  const on = () => ['--rpc', endpoint.url, '--manifest', world.manifestFile, '--json']
  async function read(fault: Fault) {
    endpoint.fault = fault
    const all = []
    for (const list of lists) {
      const { status, stdout, stderr } = await nexus([...list, ...on()])
      expect(status, `${list.join(' ')}: ${stderr}`).to.equal(0)
      all.push(JSON.parse(stdout))
    }
    return all
  }

  it('is the same over an endpoint limited to 10 blocks a request, and over one whose events come late', async () => {
    const all = await read({ kind: 'none' })
    expect(all[0]).to.have.length(1)
    endpoint.mostBlocks = 0
    expect(await read({ kind: 'few-blocks', most: 10 })).to.deep.equal(all)
    expect(endpoint.mostBlocks).to.equal(10)
    expect(await read({ kind: 'events-late', blocks: 35 })).to.deep.equal(all)
  })

  it('is refused, not shortened, where an endpoint has lost old events', async () => {
    endpoint.fault = { kind: 'events-pruned', before: 1_000_000 }
    const { status, stdout, stderr } = await nexus(['nip', 'list', ...on()])
    expect([status, stdout]).to.deep.equal([75, ''])
    expect(JSON.parse(stderr)).to.include({ code: 'events-missing' })
  })

  it('is not said to be out of reach where the endpoint answered', async () => {
    endpoint.fault = { kind: 'few-blocks', most: 0 }
    const refused = JSON.parse((await nexus(['nip', 'list', ...on()])).stderr)
    expect(refused.code).to.equal('logs-refused')
    expect(refused.message).to.contain('up to a 0 block range')
    endpoint.fault = { kind: 'down' }
    expect(JSON.parse((await nexus(['nip', 'list', ...on()])).stderr).code).to.equal('chain-unavailable')
  })
})
