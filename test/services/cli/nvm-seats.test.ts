import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Hex, keccak256, toBytes } from 'viem'
import { DAY, type GovernanceWorld, HOUR, holders, P256_SEAT, startGovernance } from '../governance/fixture.ts'
import { nvmCommands } from './nvm-commands.ts'

const { keeper } = accounts
const holder = (seat: number): Account => {
  const account = holders[seat]
  if (!account) throw new Error(`no account holds seat ${seat}`)
  return account
}

describe('nexus nvm, for whoever holds a seat', () => {
  let world: GovernanceWorld
  let nvm: ReturnType<typeof nvmCommands>
  const file = (name: string) => path.join(world.folder, name)
  const json = async (name: string) => JSON.parse(await readFile(file(name), 'utf8'))
  const now = async () => Number((await world.rpc.client.getBlock()).timestamp)
  const at = (seconds: number) => new Date(seconds * 1000).toISOString().replace('.000Z', 'Z')
  const opened = async (contract: string, name: string, ...args: unknown[]): Promise<Hex> => {
    const call = ['--contract', contract, '--function', name, '--args', JSON.stringify(args)]
    return (await nvm.act(holder(0), 'open', '--seat', '0', ...call, '--reason', 'because')).effects.decisionId
  }
  const saying = (decision: Hex, seat: number, choice = 'yes') => [
    ...['vote', '--decision', decision, '--seat', `${seat}`, '--choice', choice, '--reason', 'r'],
  ]

  before(async () => {
    world = await startGovernance()
    nvm = nvmCommands(world)
    await writeFile(file('seat.pem'), world.p256.privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
  })
  after(() => world?.stop())

  describe('ballots that end', () => {
    let decision: Hex
    const signs = async (seat: number, name: string, ...more: string[]) => {
      const key = seat === P256_SEAT ? ['--pem', file('seat.pem')] : ['--key-env', 'THE_KEY']
      const chain = ['--rpc', world.url, '--manifest', world.manifestFile]
      const args = [...saying(decision, seat), '--export', file(name), ...key, ...chain, '--json', ...more]
      const { status, stdout, stderr } = await nvm.run(args, seat === P256_SEAT ? undefined : holder(seat))
      return status === 0 ? JSON.parse(stdout).ballot : JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
    }
    before(async () => {
      decision = await opened('PolicyBook', 'listPool', world.established.safe)
    })

    it('have the digest of the module, and are sent together with others', async () => {
      const until = (await now()) + 5 * DAY
      const ballot = await signs(1, 'dated-1.json', '--until', at(until))
      expect(ballot).to.include({ version: 2, until: at(until), withdrawals: 0 })
      const args = [decision, 1, 0, keccak256(toBytes('r')), until] as const
      const module = { address: world.established.nvm, abi: nexusValidationModuleAbi } as const
      expect(ballot.digest).to.equal(
        await world.rpc.client.readContract({ ...module, functionName: 'datedBallotDigest', args }),
      )
      expect(await signs(2, 'plain-2.json')).to.include({ version: 1 })
      const sent = await nvm.act(keeper, 'relay', file('dated-1.json'), file('plain-2.json'))
      expect(sent.events).to.deep.equal(['BallotCast', 'BallotCast'])
      expect((await nvm.look('show', '--decision', decision)).tally.yes).to.have.members([1, 2])
    })

    it('are refused when they were changed, are over or never begin', async () => {
      const soon = (await now()) + HOUR
      await signs(3, 'soon.json', '--until', at(soon))
      await writeFile(file('later.json'), JSON.stringify({ ...(await json('soon.json')), until: at(soon + DAY) }))
      expect(await nvm.refused(keeper, 'relay', file('later.json'))).to.include({ code: 'bad-ballot' })
      await world.clock.moveTo(soon)
      expect(await nvm.refused(keeper, 'relay', file('soon.json'))).to.include({ status: 2, code: 'ballot-over' })
      expect(await signs(3, 'past.json', '--until', at(soon - 1))).to.include({ code: 'until-past' })
      const direct = await nvm.refused(holder(3), ...saying(decision, 3), '--until', at(soon + DAY))
      expect(direct).to.include({ status: 2, code: 'usage' })
    })

    it('can be withdrawn by the owner or by a P-256 key, and signed again', async () => {
      const until = at((await now()) + 5 * DAY)
      for (const [seat, who, key] of [
        [3, holder(3), []],
        [P256_SEAT, keeper, ['--pem', file('seat.pem')]],
      ] as const) {
        await signs(seat, `first-${seat}.json`)
        const withdrawing = ['withdraw', '--decision', decision, '--seat', `${seat}`, ...key]
        expect((await nvm.act(who, ...withdrawing)).events).to.deep.equal(['BallotsWithdrawn'])
        expect(await nvm.refused(keeper, 'relay', file(`first-${seat}.json`))).to.include({ code: 'ballot-withdrawn' })
        expect(await signs(seat, `none-${seat}.json`)).to.include({ code: 'needs-until' })
        expect(await signs(seat, `second-${seat}.json`, '--until', until)).to.include({ withdrawals: 1 })
        expect((await nvm.act(keeper, 'relay', file(`second-${seat}.json`))).events).to.include('BallotCast')
      }
      const stranger = await nvm.refused(keeper, 'withdraw', '--decision', decision, '--seat', '4')
      expect(stranger).to.include({ status: 2, code: 'not-the-seats-key' })
    })
  })

  it('seats whose terms all end together are shown with a warning', async () => {
    expect((await nvm.look('seats')).termsEndTogether).to.equal(true)
    expect(await nvm.read('seats')).to.include('all terms end within 60 days of each other')
  })

  it('a ruling is shown as what no veto stops', async () => {
    const decision = await opened('EvidenceRegistry', 'voidDisputed', `0x${'11'.repeat(32)}`, `0x${'22'.repeat(32)}`)
    await nvm.act(holder(1), ...saying(decision, 1, 'veto'))
    const shown = await nvm.look('show', '--decision', decision)
    expect(shown).to.include({ class: 'ruling', state: 'open' })
    expect(shown.remains).to.match(/^4 more yes before .*; no veto stops it$/)
    expect(await nvm.read('show', '--decision', decision)).to.include('4 yes votes, no veto stops it, no delay')
  })

  it('a pause shows which seats rest, and until when', async () => {
    const decision = await opened('EvidenceRegistry', 'pause', 72 * HOUR)
    for (const seat of [1, 2]) await nvm.act(holder(seat), ...saying(decision, seat))
    await nvm.act(keeper, 'execute', '--decision', decision)
    const [{ pausedUntil, resting }] = (await nvm.look('show')).emergencies
    const week = at(Date.parse(pausedUntil) / 1000 + 7 * DAY)
    expect(resting).to.deep.equal([
      { seatId: 1, until: week },
      { seatId: 2, until: week },
    ])
    expect(await nvm.read('show')).to.include(`Resting: seat 1 until ${week}, seat 2 until ${week}`)

    const again = await opened('EvidenceRegistry', 'pause', HOUR)
    for (const seat of [1, 2]) await nvm.act(holder(seat), ...saying(again, seat))
    expect(await nvm.read('show', '--decision', again))
      .to.match(/still needs +2 more yes .* needs 2 seats that are not resting, or 4 in all \(resting: 1, 2\)/)
      .and.to.match(/state +open/)
      .and.not.to.include('the calls succeed')
    await nvm.act(holder(0), ...saying(again, 0))
    expect((await nvm.look('show', '--decision', again)).next).to.include({ step: 'vote', yesNeeded: 1 })
  })

  describe('a lost key', () => {
    const LOST = 4
    const successor = accounts.underwriter
    const signs = async (name: string, seat: number) => {
      const key = seat === P256_SEAT ? ['--pem', file('seat.pem')] : ['--key-env', 'THE_KEY']
      const args = ['replace-lost', file(name), '--sign', `${seat}`, ...key, '--json']
      return nvm.run(args, seat === P256_SEAT ? undefined : holder(seat))
    }
    /** Four seats sign, the P-256 key among them and not in order; anyone announces. */
    async function announced(name: string) {
      const termEnds = at((await now()) + 300 * DAY)
      const about = ['--seat', `${LOST}`, '--owner', successor.address, '--term-ends', termEnds]
      const made = await nvm.look('replace-lost', file(name), ...about)
      expect(made.replacement.signatures).to.deep.equal([])
      for (const seat of [P256_SEAT, 2, 0]) expect((await signs(name, seat)).status).to.equal(0)
      expect(await nvm.refused(keeper, 'replace-lost', file(name), '--announce')).to.include({
        code: 'too-few-signatures',
      })
      expect((await signs(name, LOST)).stderr).to.include('own-seat')
      expect((await signs(name, 0)).stderr).to.include('already-signed')
      expect((await signs(name, 1)).status).to.equal(0)
      expect((await nvm.act(keeper, 'replace-lost', file(name), '--announce')).events).to.deep.equal([
        'ReplacementAnnounced',
      ])
    }

    it('has a stand-in who stops a replacement', async () => {
      const naming = ['stand-in', '--seat', `${LOST}`, '--name', keeper.address]
      expect((await nvm.act(holder(LOST), ...naming)).events).to.deep.equal(['StandInNamed'])
      expect((await nvm.look('seats')).seats[LOST].standIn).to.equal(keeper.address)
      await announced('lost.json')
      const { replacement } = await nvm.look('show')
      expect(replacement).to.include({ state: 'waiting', standIn: keeper.address, owner: holder(LOST).address })
      expect(Date.parse(replacement.from) / 1000).to.equal((await now()) + 60 * DAY)
      expect(await nvm.read('show'))
        .to.include('Seat 4 is being replaced: waiting')
        .and.to.include(`the holder, ${holder(LOST).address}, and its stand-in, ${keeper.address}`)
      const still = ['still-here', '--seat', `${LOST}`]
      expect(await nvm.refused(holder(0), ...still)).to.include({ status: 2, code: 'not-the-seats-key' })
      expect((await nvm.act(keeper, ...still)).events).to.deep.equal(['ReplacementStopped'])
      expect((await nvm.look('show')).replacement).to.equal(null)
      expect(await nvm.refused(keeper, 'replace-lost', file('lost.json'), '--announce')).to.include({ code: 'stale' })
    })

    it('of a seat without an account stops a replacement by a signature, and names a stand-in', async () => {
      const termEnds = at((await now()) + 300 * DAY)
      const about = ['--seat', `${P256_SEAT}`, '--owner', successor.address, '--term-ends', termEnds]
      await nvm.look('replace-lost', file('p256.json'), ...about)
      for (const seat of [0, 1, 2, 3]) expect((await signs('p256.json', seat)).status).to.equal(0)
      await nvm.act(keeper, 'replace-lost', file('p256.json'), '--announce')
      const pem = ['--seat', `${P256_SEAT}`, '--pem', file('seat.pem')]
      expect((await nvm.act(keeper, 'still-here', ...pem)).events).to.deep.equal(['ReplacementStopped'])
      await nvm.act(keeper, 'stand-in', ...pem, '--name', keeper.address)
      expect((await nvm.look('seats')).seats[P256_SEAT].standIn).to.equal(keeper.address)
      await nvm.act(keeper, 'stand-in', ...pem, '--name', 'none')
      expect((await nvm.look('seats')).seats[P256_SEAT].standIn).to.equal(null)
    })

    it('is replaced after 60 days, and anyone completes that without the file', async () => {
      await announced('again.json')
      expect(await nvm.refused(keeper, 'replace-lost', '--complete')).to.include({ status: 75, reason: 'Lost_NotNow' })
      await world.clock.moveBy(60 * DAY)
      expect((await nvm.act(keeper, 'replace-lost', '--complete')).events).to.include.members([
        ...['ReplacementCompleted', 'SeatGranted'],
      ])
      const { seats, termsEndTogether } = await nvm.look('seats')
      expect(seats[LOST]).to.include({ owner: successor.address, standIn: null })
      expect(termsEndTogether).to.equal(false) // the new term is shorter than the others
      expect(await nvm.refused(keeper, 'replace-lost', '--complete')).to.include({ code: 'no-replacement' })
    })

    it('is not given to a successor that the chain would refuse, or by a file that was changed', async () => {
      const about = ['--seat', '3', '--owner', holder(1).address, '--term-ends', at((await now()) + 300 * DAY)]
      expect(await nvm.refused(keeper, 'replace-lost', file('taken.json'), ...about)).to.include({
        ...{ status: 3, reason: 'Nvm_SignerTaken' },
      })
      const document = await json('again.json')
      const forged = { ...document, successor: { ...document.successor, owner: keeper.address } }
      await writeFile(file('forged.json'), JSON.stringify(forged))
      expect(await nvm.refused(keeper, 'replace-lost', file('forged.json'), '--announce')).to.include({
        code: 'bad-replacement',
      })
    })
  })
})
