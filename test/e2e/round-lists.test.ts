/** The reviewer's week by lists: the page on rounds as it is written, and then a ring of twelve with all that can go wrong. */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { planRemoval } from '@nexus/funding/review/removal'
import { accounts } from '@nexus/practice/local/accounts'
import { MULTICALL3 } from '@nexus/runtime/chain/profiles'
import { expect } from 'chai'
import { type Address, getAddress, HttpRequestError, keccak256, toHex } from 'viem'
import { wallets } from '../../services/practice/src/world/wallets.ts'
import { readSteps, shows } from '../more/guide/pages.ts'
import { GITCOIN, HONEST, PROJECTS, RADIO, RING, TOKEN } from '../services/funding/cocm/gitcoin.ts'
import { startEndpoint } from '../services/lib/sending/cases.ts'
import { keyAt, person } from '../support/growing-network.ts'
import { nexus } from '../support/nexus.ts'
import { connectPerson, createOwnedSafe } from '../support/owned-safe.ts'
import { type CocmWorld, donorAt, recipientOf, startCocmWorld } from './support/cocm-world.ts'

const { deployer: admin, reviewer, keeper: stranger } = accounts
const PAGE = 'docs/how-to/rounds.md'
/** A token whose `transfer` uses up all gas, as a failed `assert` of old Solidity does. All else reverts. */
const BURNS_GAS = '0x5f3560e01c63a9059cbb146011575f5ffd5bfe'
/** The page's round is over by then. */
const LATER = 40

describe('a round that is reviewed by lists', () => {
  let world: CocmWorld
  let gate: Address
  let round: Address
  const ring = RING.map((_, n) => donorAt(HONEST.length + n))
  const write = (name: string, ...lines: string[]) => writeFileSync(world.file(name), lines.join('\n'))
  const read = (name: string) => readFileSync(world.file(name), 'utf8')
  const countSent = () => world.rpc.client.getTransactionCount(reviewer)
  const apply = (address: Address, applicant: Address, text: string) =>
    world.send(applicant, {
      address,
      abi: quadraticRoundAbi,
      functionName: 'applyAsProject',
      args: [keccak256(toHex(text)), `data:,${text}`],
    })
  async function open(terms: object = {}): Promise<Address> {
    const days = { applyUntil: 2, contributeFrom: 3, contributeUntil: 10, reviewUntil: 18 }
    const times = Object.fromEntries(Object.entries(days).map(([name, day]) => [name, world.day(LATER + day)]))
    const file = world.writeTerms(gate, { variant: 'linear', ...times, ...terms })
    return (await world.act(admin, 'round', 'open', file, '--fund', '10000 nxUSD')).effects.round
  }
  /** Runs some work, and puts the chain back. */
  async function aside(work: () => Promise<void>): Promise<void> {
    const snapshot = await world.rpc.request('evm_snapshot')
    await work().finally(() => world.rpc.request('evm_revert', snapshot))
  }

  before(async () => {
    world = await startCocmWorld()
  })
  after(() => world?.stop())

  it('goes as its page says', async () => {
    const walletOf = (name: string) => wallets.find(one => one.name === name) ?? expect.fail(name)
    const fill = (text: string) => text.replace(/\$([A-Z]+)/g, (_, name) => walletOf(name).address)
    const coin = { address: world.token, abi: testStablecoinAbi, functionName: 'mint' }
    for (const name of ['ANA', 'BEN', 'CEM', 'DYKE', 'WEIR', 'HARBOUR'])
      await world.send(admin.address, { ...coin, args: [walletOf(name).address, 1_000 * TOKEN] })
    const steps = [
      ...readSteps(`${PAGE}#Open the round`, text => text.replace('```json', '```json terms.json')),
      ...readSteps(`${PAGE}#Review a large round`),
      ...readSteps(`${PAGE}#Pay out`),
    ]
    let signer = admin
    for (const step of steps) {
      if (step.kind === 'edit') write(step.file, step.text)
      if (step.kind !== 'type') continue
      const [, name, line = ''] = /^(?:as (\w+); )?(.*)/.exec(step.text) ?? []
      if (name) signer = name === 'ADMIN' ? admin : walletOf(name)
      const [program, ...words] = fill(line).match(/(?:[^\s"]|"[^"]*")+/g) ?? []
      const args = words.map(word => word.replaceAll('"', ''))
      if (program === 'fill') write(`${args[0]}`, fill(read(`${args[0]}`)))
      else if (program !== 'nexus') execFileSync('sh', ['-c', line], { cwd: world.file('.') })
      else {
        const { status, stdout, stderr } = await world.run(signer, ...args)
        expect([status, shows(stdout, step.expected)], `${line}\n${stderr}${stdout}`).to.deep.equal([0, true])
      }
    }
    const balances = await Promise.all(['WELLS', 'STORE', 'WEIR'].map(name => world.balance(walletOf(name).address)))
    expect(balances).to.deep.equal([4_048, 1_145, 1_000].map(tokens => BigInt(tokens * TOKEN)))
  })

  it('gives a Safe one batch for all its decisions', async () => {
    gate = await world.deployGate(reviewer)
    for (const n of [0, 1, 2]) await world.rpc.request('anvil_setBalance', person(n).address, toHex(10n ** 20n))
    const safe = await createOwnedSafe(connectPerson(world.rpcUrl, 0), [1, 2, 3])
    const own = await open({ reviewer: safe.address })
    const applicants = [0, 1, 2].map(n => recipientOf(own, n))
    for (const [n, applicant] of applicants.entries()) await apply(own, applicant, `project${n}`)
    write('safe.csv', 'applicant,decision', ...applicants.map((one, n) => `${one},${n === 1 ? 'reject' : 'accept'}`))
    const words = ['round', 'review', own, '--list', 'safe.csv', '--reason', 'See the minutes', '--publish-reason']
    expect((await world.refused(stranger, ...words)).code).to.equal('not-reviewer')
    const owner = (n: number) => ({ address: person(n).address, privateKey: keyAt(n) })
    const { hash } = (await world.act(owner(1), ...words, '--safe', safe.address)).safe
    await world.act(owner(2), ...words, '--safe', safe.address, '--safe-tx', hash)
    const { projects, applications } = await world.look('round', 'report', own)
    expect([await safe.read('nonce'), projects.length, applications[0].status]).to.deep.equal([1n, 2, 'rejected'])
  })

  it('finishes an interrupted list of decisions, and names the row that cannot be done', async () => {
    round = await open()
    const names = [...PROJECTS, 'roof']
    for (const [n, name] of names.entries()) await apply(round, recipientOf(round, n), name)
    await world.look('round', 'report', round, '--applications', 'list.csv')
    const filled = read('list.csv')
      .replace(',,,roof', ',reject,Private,roof')
      .replaceAll(/(0x\w{40}),,,/g, '$1,accept,Fits,')
    write('list.csv', `${filled}${donorAt(0)},accept,Fits`)
    const words = ['round', 'review', round, '--list', 'list.csv']
    await world.run(reviewer, ...words, '--dry-run')
    const before = await countSent()

    const endpoint = await startEndpoint(world.rpcUrl)
    void endpoint.arm({ answer: 'lost', goesDown: true, skips: 3 })
    const env = { NEXUS_RPC: endpoint.url, NEXUS_MANIFEST: 'manifest.json', NEXUS_RECEIPT_TIMEOUT: '0.2' }
    const key = { NEXUS_KEY_ENV: 'KEY', KEY: reviewer.privateKey, HOME: world.file('.'), NEXUS_EVENT_CACHE: 'off' }
    const cut = await nexus([...words, '--yes'], { cwd: world.file('.'), env: { ...env, ...key } }).finally(
      endpoint.close,
    )
    expect(cut.status, cut.stderr).to.equal(75)
    expect((await countSent()) - before).to.be.within(1, 4)

    const { status, stderr } = await world.run(reviewer, ...words, '--yes')
    expect([status, (await countSent()) - before]).to.deep.equal([2, names.length])
    expect(stderr).to.include(`line 11, ${donorAt(0)}: This account has not applied`)
    const { projects } = await world.look('round', 'report', round)
    expect(projects.map(({ name }: { name: string }) => name)).to.deep.equal(PROJECTS)
  })

  it('decides no new application by an old row', async () => {
    const roof = recipientOf(round, PROJECTS.length)
    await apply(round, roof, 'better')
    const words = ['round', 'review', round, '--list', 'roof.csv']
    write('roof.csv', 'applicant,decision,reason', `${roof},reject,Private`)
    expect((await world.act(reviewer, ...words)).effects).to.include({ doneCount: 1, undecidedCount: 1 })
    write('roof.csv', 'applicant,decision,reason', `${roof},accept,Fits`)
    expect((await world.refused(reviewer, ...words)).message).to.include('applied more than once')
    write('roof.csv', 'applicant,decision,reason,dossier', `${roof},accept,Fits,${keccak256(toHex('roof'))}`)
    expect((await world.refused(reviewer, ...words)).message).to.include('the row names another')
  })

  it('points to the ring and its match, and removes nobody who is not marked', async () => {
    await world.moveTo(LATER + 3)
    await world.give(reviewer, gate, [round], [...HONEST, ...RING])
    await world.moveTo(LATER + 10)
    const { groups } = await world.look('round', 'report', round, '--groups', 'alike.csv')
    expect(groups).to.have.length(1)
    expect(groups[0].donors.map(({ account }: { account: Address }) => account)).to.deep.equal(ring)
    const drawn = Number(GITCOIN.plain[RADIO]) - Number(GITCOIN.plainWithoutRing[RADIO])
    expect(Number(groups[0].drawnAssets)).to.be.closeTo(drawn, TOKEN)
    const { message } = await world.refused(reviewer, 'round', 'remove', round, '--list', 'alike.csv')
    expect(message).to.include('no row is marked')
    expect((await world.run(admin, 'round', 'report', round, '--groups', 'alike.csv')).stderr).to.include('exists')
    write('ring.csv', `${read('alike.csv').replaceAll(/(0x\w{40}),,/g, '$1,yes,')}${donorAt(0)},,2`)
  })

  const removing = () => ['round', 'remove', round, '--list', 'ring.csv']

  it('sends single calls where there is no Multicall3, and takes no failed request for that', () =>
    aside(async () => {
      const { client, manifest } = world.network
      const getCode: typeof client.getCode = asked =>
        asked.address === MULTICALL3 ? Promise.reject(new HttpRequestError({ url: '' })) : client.getCode(asked)
      const donors = ring.map(account => ({ line: 0, account }))
      const planning = planRemoval({ manifest, client: { ...client, getCode } }, { round, donors })
      expect(await planning.catch(error => error.code)).to.equal('chain-unavailable')

      await world.rpc.request('anvil_setCode', MULTICALL3, '0x')
      const { effects, transactions } = await world.act(reviewer, 'round', 'remove', round, ...ring.slice(0, 3))
      expect([transactions.length, effects.warnings[0]]).to.deep.equal([
        1 + 3,
        'This chain has no Multicall3, so each step is a transaction of its own.',
      ])
      write('three.csv', 'account,person', ...ring.slice(0, 3).map((one, n) => `${one},${n + 1}`))
      const again = await world.act(reviewer, 'round', 'attest', gate, '--list', 'three.csv')
      expect([again.sent, again.effects.removed.length]).to.deep.equal([false, 3])
    }))

  it('names the donors that a stranger cannot revoke, and those whose removal is too late', () =>
    aside(async () => {
      expect((await world.refused(stranger, ...removing())).details.problems).to.have.length(12)
      await world.moveTo(LATER + 15)
      expect((await world.refused(reviewer, ...removing())).message).to.include(`${ring[0]}: It is too late`)
    }))

  it('does not attest the ring again by the old list, nor any other revoked account', () =>
    aside(async () => {
      const [moved, lost, newcomer] = [donorAt(0), donorAt(1), person(0).address]
      await world.act(reviewer, 'round', 'remove', round, `${ring[0]}`) // struck alone
      await world.act(reviewer, ...removing())
      await world.act(reviewer, 'round', 'revoke', gate, lost)
      const { attestation } = await world.look('round', 'person', round, moved)
      await world.act(reviewer, 'round', 'revoke', gate, attestation)
      await world.act(stranger, 'round', 'strike', round, moved)
      write('old.csv', 'account,person', ...[moved, newcomer, lost, ...ring].map((one, n) => `${one},${n + 1}`))
      const words = ['round', 'attest', round, '--list', 'old.csv', '--no-index']
      expect((await world.run(reviewer, ...words, '--dry-run')).stderr).to.match(/left out.*(\n +0x\w{40}){14}/)
      const { attested } = await world.act(reviewer, ...words)
      const isAttested = attested.map((one: { attestation: string | null }) => one.attestation !== null)
      expect(isAttested).to.deep.equal([false, true, false, ...ring.map(() => false)])
      await world.moveTo(LATER + 15)
      await world.act(stranger, ...removing())
      for (const account of ring) expect(await world.balance(account)).to.equal(BigInt(1_000 * TOKEN))
    }))

  it('keeps a donor who has come back, and names a refund that the token refuses', () =>
    aside(async () => {
      const [back = '0x', other = '0x'] = ring
      await world.act(reviewer, ...removing())
      await world.act(reviewer, 'round', 'attest', gate, back, '--person', '7')
      write('back.csv', 'account,person', `${back},7`)
      const { effects } = await world.act(reviewer, 'round', 'attest', gate, '--list', 'back.csv')
      expect(effects.removed).to.deep.equal([])
      await world.moveTo(LATER + 15)
      await world.rpc.request('anvil_setCode', world.token, BURNS_GAS)
      const { status, stdout, stderr } = await world.run(reviewer, ...removing(), '--yes')
      expect([status, stdout.match(/the token refused/g)?.length], stderr).to.deep.equal([2, 11])
      expect(stdout).to.include(`nexus round owed ${getAddress(round)} ${other}`)
      expect(stderr).to.include(`${back}: It was attested again`).and.include('sent one by one')
      await world.act(reviewer, 'round', 'revoke', gate, back)
      expect((await world.act(stranger, ...removing())).effects.donors[0].refunds).to.have.length(1)
    }))

  it('names a refund that the round refuses, and plans the others', () =>
    aside(async () => {
      await world.act(reviewer, ...removing())
      await world.moveTo(LATER + 15)
      // The second donor registers again while the plan is made.
      const [first = '0x', back = '0x'] = ring
      const { client, manifest } = world.network
      const readContract = (async (asked: Parameters<typeof client.readContract>[0]) => {
        if (asked.functionName === 'refund' && asked.args?.[1] === back) {
          const person = `${BigInt(back) % 10n ** 12n}`
          const { attested } = await world.act(reviewer, 'round', 'attest', gate, back, '--person', person)
          const args = [attested[0].attestation]
          await world.send(back, { address: round, abi: quadraticRoundAbi, functionName: 'register', args })
        }
        return client.readContract(asked)
      }) as typeof client.readContract // with the same answers
      const donors = [first, back].map((account, n) => ({ line: n + 2, account }))
      const { calls, problems } = await planRemoval(
        { manifest, client: { ...client, readContract } },
        { round, donors },
      )
      expect(calls.map(({ args }) => args)).to.deep.equal([[RADIO, first, 0]])
      expect(problems.map(({ line, reason }) => [line, reason.values])).to.deep.equal([
        [3, { project: RADIO, error: 'Rounds_NotRefundable' }],
      ])
    }))

  it('removes the ring by one list, in three transactions', async () => {
    const before = await countSent()
    const { next } = (await world.act(reviewer, ...removing())).effects
    expect((await world.act(reviewer, ...removing())).sent).to.equal(false)
    await world.clock.moveTo(next.from + 60)
    await world.act(reviewer, ...removing())
    expect((await world.act(reviewer, ...removing())).sent).to.equal(false)
    expect((await countSent()) - before).to.equal(3)
    for (const account of ring) expect(await world.balance(account)).to.equal(BigInt(1_000 * TOKEN))
    const { projects, stillCounted } = await world.look('round', 'report', round, '--donations', 'votes.csv')
    expect(stillCounted.donors).to.deep.equal([])
    for (const [n, { matchedAssets }] of projects.entries())
      expect(Number(matchedAssets)).to.be.closeTo(Number(GITCOIN.plainWithoutRing[n]), TOKEN)

    // The export replaces an earlier one, but not the reviewer's decisions.
    await world.look('round', 'report', round, '--donations', 'votes.csv')
    expect((await world.run(admin, 'round', 'report', round, '--donations', 'list.csv')).stderr).to.include('exists')
    write('marked.csv', read('votes.csv').replace('amountRoundToken', 'amountRoundToken,remove'))
    expect((await world.run(admin, 'round', 'report', round, '--donations', 'marked.csv')).stderr).to.include('exists')
    expect(read('list.csv')).to.include('Private')

    // `--csv` has always replaced its file. It now keeps a copy of anything but a plain report.
    const saving = async () => (await world.run(admin, 'round', 'report', round, '--csv', 'list.csv')).stderr
    expect(await saving()).to.include('list.1.csv')
    expect([read('list.1.csv').includes('Private'), await saving()]).to.deep.equal([true, ''])
    write('list.csv', read('list.csv').replace('accepted', 'forfeit it'))
    expect(await saving()).to.include('list.2.csv')
    expect(read('list.2.csv')).to.include('forfeit it')

    // Gitcoin's columns give the same match to the last unit.
    const flags = '--variant linear --input votes.csv --budget 10000 --decimals 6 --json'.split(' ')
    const again = JSON.parse((await world.run(admin, 'round', 'match', ...flags)).stdout)
    expect(again.amountColumn).to.equal('amountRoundToken')
    expect(again.projects).to.have.length(PROJECTS.length)
    for (const { project, matched } of again.projects) expect(matched).to.equal(projects[project].matchedAssets)
    expect(read('votes.csv').split('\r\n')[1]).to.match(/^0x\w{64},0x\w{64},\d+,2,2,(0x\w{40},){4}5000000,,5000000$/)
  })
})
