import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { attestPerson } from '@nexus/lib/index'
import { expect } from 'chai'
import { type Address, parseAbi } from 'viem'
import decoderArtifact from '../../generated/artifacts/TestPassportDecoder.json' with { type: 'json' }
import { type DonorsRound, PNG, startDonorsRound, testAccount } from '../../support/donors-round.ts'

const USD = 1_000_000n
const page = readFileSync(new URL('../../../docs/how-to/donors.md', import.meta.url), 'utf8')
const commands = [...page.matchAll(/^ *(nexus round .*)$/gm)].map(([, line = '']) => line)
const [ADMIN, ANA, BEN, CEM, STRANGER, WELLS, STORE, DIA] = [0, 1, 2, 3, 4, 5, 6, 7]
const addressOf = (n: number) => testAccount(n).address
const decoderAbi = parseAbi(['function attest(address user, uint32 score, uint64 expirationTime)'])

describe('the page for donors, and for those who set up gates and pictures (long)', () => {
  let world: DonorsRound
  let decoder: Address
  let passportRound: Address
  const ran = new Set<string>()
  /** Stands for the project's host, so that no request can leave this machine. */
  let connections = 0
  const host = createServer(socket => {
    connections++
    socket.destroy()
  })

  /** Runs the command of the page that has this text. */
  async function follow(signer: number, text: string, status = 0) {
    const line = commands.find(one => one.endsWith(text)) ?? expect.fail(`no command ends with ${text}`)
    ran.add(line)
    const values = { ROUND: world.round, GATE: world.gate, BEN: addressOf(BEN), CEM: addressOf(CEM), DECODER: decoder }
    const filled = line
      .replace(/\$([A-Z]+)/g, (_, name: keyof typeof values) => values[name])
      .replace('wells.example', `127.0.0.1:${(host.address() as AddressInfo).port}`) // it listens on a port
    const args = [...filled.matchAll(/(?:[^\s"]|"[^"]*")+/g)].map(([word]) => word.replaceAll('"', '')).slice(1)
    const done = await world.run(signer, ...args, ...(args[1] === 'pictures' ? [] : ['--yes']))
    expect(done.status, `${line}\n${done.stderr}`).to.equal(status)
    return done
  }
  async function refusal(signer: number, ...args: string[]): Promise<{ code: string; message: string }> {
    const { status, stdout, stderr } = await world.run(signer, 'round', ...args, '--yes', '--json')
    expect(status, stdout).not.to.equal(0)
    return JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
  }
  /** Counts the requests of a piece of work. */
  async function count(work: () => Promise<unknown>) {
    const from = world.endpoint.calls.length
    await work()
    const calls = world.endpoint.calls.slice(from)
    return { all: calls.length, logs: calls.filter(({ method }) => method === 'eth_getLogs').length }
  }
  async function gasOf(work: () => Promise<unknown>): Promise<bigint[]> {
    const first = await world.wallet.getBlockNumber()
    await work()
    const length = Number((await world.wallet.getBlockNumber()) - first)
    const blocks = Array.from({ length }, (_, n) => world.wallet.getBlock({ blockNumber: first + BigInt(n + 1) }))
    return (await Promise.all(blocks)).map(({ gasUsed }) => gasUsed)
  }
  const donatedBy = async (donor: number, address = world.round) => {
    const args = [0, addressOf(donor), 0] as const
    return (await world.wallet.readContract({ address, abi: quadraticRoundAbi, functionName: 'giftOf', args }))[0]
  }
  const accept = (round: Address, project: number) =>
    world.act(ADMIN, 'accept', round, addressOf(project), '--reason', 'It fits')

  before(async () => {
    world = await startDonorsRound()
    await new Promise<void>(listening => host.listen(0, '127.0.0.1', listening))
    const hash = await world.wallet.deployContract({ abi: [], bytecode: decoderArtifact.bytecode as '0x' })
    decoder = (await world.wallet.waitForTransactionReceipt({ hash })).contractAddress ?? expect.fail()
    for (const donor of [ANA, BEN, CEM, STRANGER, DIA]) await world.mint(addressOf(donor))
  })
  after(async () => {
    host.close()
    await world?.stop()
  })
  afterEach(() => {
    world.endpoint.hooks.intercept = async () => {}
  })

  it('deploys a Passport gate, and refuses a wrong decoder or a score with four decimals', async () => {
    expect((await refusal(ADMIN, 'gate', '--passport', world.round)).code).to.equal('bad-decoder')
    expect((await refusal(ADMIN, 'gate', '--passport', addressOf(ANA))).code).to.equal('bad-decoder')
    expect((await refusal(ADMIN, 'gate', '--passport', decoder, '--threshold', '200000')).code).to.equal(
      'bad-threshold',
    )
    const { stdout } = await follow(STRANGER, '--threshold 20')
    passportRound = await world.open(/0x\w{40}/.exec(stdout)?.[0] as Address)
    await world.act(WELLS, 'apply', passportRound, '--name', 'Three wells')
    await accept(passportRound, WELLS)
  })

  it('warns that a contract cannot attest with the command', async () => {
    const planFor = async (attester: Address) =>
      (await world.run(ADMIN, 'round', 'gate', '--attester', attester, '--threshold', '1', '--dry-run')).stderr
    expect(await planFor(decoder)).to.include('needs an ordinary key')
    expect(await planFor(addressOf(ANA))).not.to.include('WARNING')
  })

  it('puts a picture into the site, but does not fetch one from a private address', async () => {
    writeFileSync(world.file('well.png'), PNG)
    mkdirSync(world.file('site'))
    writeFileSync(world.file('site/nexus.json'), '{}')
    await follow(WELLS, '--picture-file well.png')
    await world.act(STORE, 'apply', world.round, '--name', 'A seed store')
    for (const project of [WELLS, STORE]) await accept(world.round, project)
    expect((await follow(STRANGER, '--site site', 2)).stdout).to.match(/project 0 +failed: .* it is a private address/)
    expect((await follow(STRANGER, '--file well.png')).stdout).to.include('1 in the site, 0 failed, 1 not named')
    writeFileSync(world.file('other.png'), Buffer.concat([PNG, PNG]))
    const files = ['--file', 'well.png', '--file', 'other.png']
    const { stdout } = await world.run(STRANGER, 'round', 'pictures', world.round, '--site', 'site', ...files, '--json')
    expect(JSON.parse(stdout).unused).to.deep.equal(['other.png'])
    const name = `${world.round.toLowerCase()}/${createHash('sha256').update(PNG).digest('hex')}.png`
    expect(readFileSync(world.file(`site/pictures/${name}`))).to.deep.equal(PNG)
    expect(connections).to.equal(0)
  })

  it('states the cost of indexing first, and keeps to it', async () => {
    let said = ''
    const [, deployment = 0n, indexing = 0n] = await gasOf(async () => {
      said = (await follow(ADMIN, '--person 1043')).stderr
    })
    const stated = BigInt(/up to ([\d,]+) gas/.exec(said)?.[1]?.replaceAll(',', '') ?? expect.fail(said))
    console.log(`      the Indexer: ${deployment} gas; the first attestation: ${indexing}; stated: ${stated}`)
    expect(Number(deployment)).to.be.within(500_000, 1_000_000)
    expect(Number(deployment + indexing)).to.be.within(0.8 * Number(stated), Number(stated))

    const rows = Array.from({ length: 41 }, (_, n) => `0x${`${1_000 + n}`.repeat(10)},${n + 1}`)
    writeFileSync(world.file('people.csv'), ['account,person', ...rows].join('\n'))
    const [, , full = 0n, ...rest] = await gasOf(() => world.act(ADMIN, 'attest', world.gate, '--list', 'people.csv'))
    expect(Number(full) / 40).to.be.within(150_000, 190_000)
    expect(rest).to.have.length(1)
    expect(await gasOf(() => follow(ADMIN, '--no-index'))).to.have.length(1)
  })

  it('finds an indexed attestation on an old chain without logs, also one that the SDK has made', async () => {
    const { wallet, manifest, gate } = world
    const account = addressOf(ADMIN).toLowerCase() // as `eth_accounts` returns it
    const sent = await attestPerson(wallet, { manifest, gate, account, recipient: addressOf(DIA), person: '1045' })
    expect(sent.isIndexed).to.equal(true)
    await world.act(ADMIN, 'attest', gate, addressOf(ANA), '--person', '1042', '--no-index')
    await world.beginDonations()
    await world.age(12_000)
    for (const donor of [BEN, DIA]) {
      const { all, logs } = await count(() => follow(donor, '0="16 nxUSD"'))
      expect([all < 50, logs, await donatedBy(donor)]).to.deep.equal([true, 0, 16n * USD])
    }
  })

  it('never takes an unindexed attestation, or a failed scan, for none', async () => {
    const direct = ['give', world.round, '0=1 nxUSD', '--direct']
    expect((await refusal(ANA, ...direct)).code).to.equal('attested')
    world.endpoint.hooks.intercept = async ({ method }) => {
      if (method === 'eth_getLogs') throw new Error('the method eth_getLogs is not available')
    }
    for (const args of [direct, direct.slice(0, -1)]) {
      const { code, message } = await refusal(STRANGER, ...args)
      expect([code === 'no-attestation', message.includes('--direct')], message).to.deep.equal([false, false])
    }
    expect(await world.balanceOf(addressOf(WELLS))).to.equal(0n)
  })

  it('scans for an older attestation until anyone has indexed it', async () => {
    expect((await count(() => follow(ANA, '0="16 nxUSD"'))).logs).to.be.above(2)
    expect((await follow(STRANGER, 'index $GATE')).stdout).to.include('attestations indexed: 2')
    expect((await world.act(STRANGER, 'index', world.gate)).sent).to.equal(false)
    expect((await count(() => follow(CEM, '0="16 nxUSD"'))).logs).to.equal(0)
    expect([await donatedBy(ANA), await donatedBy(CEM)]).to.deep.equal([16n * USD, 16n * USD])
  })

  it('finishes interrupted direct donations, but not those that another command has made since', async () => {
    const snapshot = await world.ask('evm_snapshot', [])
    const giving = (...donations: string[]) => ['give', world.round, ...donations, '--direct']
    async function interrupt(words: string[]) {
      let sentCount = 0
      world.endpoint.hooks.intercept = async ({ method }) => {
        if (method === 'eth_sendRawTransaction') sentCount++
        if (method === 'eth_estimateGas' && sentCount > 0) throw new Error('the method is not available')
      }
      await refusal(STRANGER, ...words)
      world.endpoint.hooks.intercept = async () => {}
    }
    const received = () => Promise.all([WELLS, STORE].map(project => world.balanceOf(addressOf(project))))
    try {
      const first = giving('0=1 nxUSD', '1=2 nxUSD')
      await interrupt(first)
      expect(await received()).to.deep.equal([USD, 0n])
      await world.act(STRANGER, ...giving('1=2 nxUSD'))
      expect((await refusal(STRANGER, ...first)).code).to.equal('already-donated')
      expect(await received()).to.deep.equal([USD, 2n * USD])

      const allTheRest = giving('0=90 nxUSD', '1=7 nxUSD')
      await interrupt(allTheRest)
      expect((await world.act(STRANGER, ...allTheRest)).transactions).to.have.length(2)
      expect(await received()).to.deep.equal([91n * USD, 9n * USD])
    } finally {
      await world.ask('evm_revert', [snapshot])
    }
  })

  it('lets a donor without an attestation pay a project directly, unless its account is in doubt', async () => {
    const { code, message } = await refusal(STRANGER, 'give', world.round, '0=5 nxUSD')
    expect(code).to.equal('no-attestation')
    expect(message).to.match(/--direct.*not matched, and cannot be refunded/)
    expect((await follow(STRANGER, '--direct')).stderr).to.match(/"Three wells"\n.*not matched.*cannot be refunded/)
    const repeated = await refusal(STRANGER, 'give', world.round, '1=2 nxUSD', `0=${5n * USD} base units`, '--direct')
    expect(repeated.code).to.equal('already-donated')
    expect(repeated.message).to.match(/5 nxUSD to project 0 before.*add --again/)
    expect([await world.balanceOf(addressOf(WELLS)), await world.balanceOf(addressOf(STORE))]).to.deep.equal([
      5n * USD,
      0n,
    ])
    await world.act(STRANGER, 'give', world.round, '1=5 nxUSD', '--direct')
    await world.act(STRANGER, 'give', world.round, '1=5 nxUSD', '--direct', '--again')
    expect(await world.balanceOf(addressOf(STORE))).to.equal(10n * USD)
    await world.act(ADMIN, 'propose-recipient', world.round, '1', addressOf(9), '--reason', 'Its key is lost')
    const refused = async (...donations: string[]) =>
      (await refusal(STRANGER, 'give', world.round, ...donations, '--direct')).code
    expect(await refused('0=1 nxUSD', '1=1 nxUSD')).to.equal('recipient-in-doubt')
    expect(await refused('0=96 nxUSD')).to.equal('not-enough')
    expect([await world.balanceOf(addressOf(WELLS)), await donatedBy(STRANGER)]).to.deep.equal([5n * USD, 0n])
  })

  it('asks Passport without a scan, and takes its outage for no answer', async () => {
    const score = (donor: number, value: number) =>
      world.wallet.writeContract({
        address: decoder,
        abi: decoderAbi,
        functionName: 'attest',
        args: [addressOf(donor), value, 0n],
      })
    await score(ANA, 200_000)
    await score(BEN, 199_999)
    const give = ['give', passportRound, '0=3 nxUSD']
    const { logs } = await count(async () => {
      await world.act(ANA, ...give)
      expect((await refusal(BEN, ...give)).message).to.match(/Human Passport.*--direct/)
    })
    expect([logs, await donatedBy(ANA, passportRound)]).to.deep.equal([0, 3n * USD])
    await world.ask('hardhat_setCode', [decoder, '0x5f5ffd']) // it reverts without a reason
    expect((await refusal(BEN, ...give, '--direct')).code).to.equal('lookup-failed')
  })

  it('refunds nothing to a lost wallet unasked: the new one takes over, and is told who gets money back', async () => {
    const [lost, NEW] = [addressOf(ANA), 8]
    const { stdout } = await world.run(ADMIN, 'round', 'revoke', world.gate, lost, '--yes')
    expect(stdout).to.include('Do not remove the old one')
    await world.act(ADMIN, 'attest', world.gate, addressOf(NEW), '--person', '1042')
    expect((await refusal(ADMIN, 'remove', world.round, lost)).message).to.include(`now attested as ${addressOf(NEW)}`)
    expect((await refusal(STRANGER, 'strike', world.round, lost)).message).to.include(
      `now attested as ${addressOf(NEW)}`,
    )
    await world.act(NEW, 'register', world.round)
    expect([await donatedBy(ANA), await donatedBy(NEW)]).to.deep.equal([0n, 16n * USD])
    const { message } = await refusal(NEW, 'give', world.round, '0=1 nxUSD')
    expect(message).to.include(`15 nxUSD goes back to ${lost}`).and.include('--to-old-wallet')
  })

  it('says that a removed donor must register again, which anyone can do for her', async () => {
    const removing = ['remove', world.round, addressOf(BEN)]
    await world.act(ADMIN, ...removing)
    const { stderr } = await world.run(
      ADMIN,
      'round',
      'attest',
      world.gate,
      addressOf(BEN),
      '--person',
      '1043',
      '--yes',
    )
    expect(stderr).to.include(`nexus round register ROUND --account ${addressOf(BEN).toLowerCase()}`)
    expect((await refusal(ADMIN, ...removing)).message).to.include('must also register again')
    await world.act(STRANGER, 'register', world.round, '--account', addressOf(BEN))
    expect((await refusal(ADMIN, ...removing)).message).to.include('so it stays')
  })

  it('writes no two tables into one file', async () => {
    const { status, stderr } = await world.run(
      ADMIN,
      'round',
      'report',
      world.round,
      '--csv',
      'x.csv',
      '--donations',
      './x.csv',
    )
    expect([status, stderr.includes('give each its own file')]).to.deep.equal([2, true])
  })

  it('has no command that was not run', () => expect([...ran]).to.have.members(commands))
})
