import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { type GovernanceWorld, holders, startGovernance } from '../governance/fixture.ts'

const SEAT = 4

describe('a seat with a key that withstands quantum computers', () => {
  let folder: string
  let world: GovernanceWorld
  const file = (name: string) => path.join(folder, name)
  const run = (...args: string[]) =>
    nexus(args, { cwd: folder, env: { PATH: process.env['PATH'], KEY: accounts.keeper.privateKey } })
  async function done(...args: string[]) {
    const { status, stdout, stderr } = await run(...args, '--json')
    expect(status, stderr).to.equal(0)
    return JSON.parse(stdout)
  }
  const chain = () => ['--rpc', world.url, '--manifest', world.manifestFile]
  const paid = ['--key-env', 'KEY', '--yes']
  const key = ['--pem', 'seat/seat.pem', '--pem-passphrase', 'seat/passphrase']

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-seat-'))
    const { publicKey } = await done('nvm', 'key', 'seat')
    const accountsOf = holders.slice(0, SEAT).map(({ privateKey }) => ({ owner: privateKeyToAccount(privateKey) }))
    world = await startGovernance({ seatsOn: async () => [...accountsOf, { slhDsa: publicKey }] })
  })
  after(async () => {
    await world?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('opens a decision and votes, on chain and by a ballot that others send', async () => {
    const { seats } = await done('nvm', 'seats', ...chain())
    expect(seats[SEAT].key).to.include({ kind: 'verifier', algorithm: 'SLH-DSA-SHA2-128s' })

    const calls = [{ contract: 'PolicyBook', function: 'listPool', args: [world.established.safe] }]
    await writeFile(file('calls.json'), JSON.stringify(calls))
    const seat = ['--seat', `${SEAT}`, '--reason', 'a pool']
    const open = async () =>
      (await done('nvm', 'open', '--calls', 'calls.json', ...seat, ...key, ...chain(), ...paid)).effects.decisionId
    const tally = async (decision: string) =>
      (await done('nvm', 'show', '--decision', decision, ...chain())).tally.yes as number[]

    const first = await open()
    await done('nvm', 'vote', '--decision', first, '--choice', 'yes', ...seat, ...key, ...chain(), ...paid)
    expect(await tally(first)).to.deep.equal([SEAT])

    const second = await open()
    const at = ['--chain-id', '31337', '--module', world.established.nvm, '--epoch', `${seats[SEAT].epoch}`]
    const wanted = ['nvm', 'vote', '--decision', second, '--choice', 'yes', ...seat, ...at]
    await done(...wanted, ...key, '--export', 'ballot.json')
    const ballot = await readFile(file('ballot.json'), 'utf8')
    await writeFile(
      file('forged.json'),
      ballot.replace(/(?<="signature": "0x.{9})./, digit => (digit === '0' ? '1' : '0')),
    )
    const forged = await run('nvm', 'relay', 'forged.json', ...chain(), ...paid)
    expect(forged.stderr).to.include('the signature is not by the signer that the file names')
    await done('nvm', 'relay', 'ballot.json', ...chain(), ...paid)
    expect(await tally(second)).to.deep.equal([SEAT])
  })

  it('has a key that is of no use without its passphrase, and is never written over', async () => {
    const vote = ['nvm', 'vote', '--decision', `0x${'11'.repeat(32)}`, '--choice', 'yes', '--seat', `${SEAT}`]
    const at = ['--chain-id', '31337', '--module', world.established.nvm, '--epoch', '1', '--export', 'none.json']
    const locked = await run(...vote, '--reason', 'r', ...at, '--pem', 'seat/seat.pem')
    expect([locked.status, locked.stderr]).to.deep.include(2)
    expect(locked.stderr).to.include('--pem-passphrase')
    const again = await run('nvm', 'key', 'seat')
    expect(again.stderr).to.include('already exists')
  })
})
