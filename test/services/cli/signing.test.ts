import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { createSafe } from '@nexus/governance/create-safe'
import { batchChecksum } from '@nexus/governance/safe-batch'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { ensureDeployed, ensureSingletonFactory, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import SafeImport from '@safe-global/protocol-kit'
import { expect } from 'chai'
import { N, Signature, toBeHex, Wallet } from 'ethers'
import { type Address, encodeFunctionData, type Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from '../../support/nexus.ts'
import { DAY, type GovernanceWorld, HOUR, holders, startGovernance } from '../governance/fixture.ts'
import { railFile } from './rail-world.ts'

// CommonJS under `nodenext`: its default export is inside the default import
const Safe = SafeImport as unknown as typeof SafeImport.default

const { keeper: payer, sponsor: deputy } = accounts
const [ana, ben, eva] = accounts.holders
const holder = (seat: number) => holders[seat] ?? expect.fail()
const device = holder(3)

/** Seat 3 is on a device, which only signs typed data. Seat 4 is a Safe that needs two of its three owners. */
describe('a Safe and a hardware wallet (long)', () => {
  let world: GovernanceWorld
  let safe: Address
  let contracts: Record<string, Address>
  let files = 0

  async function seatsOn(wiring: Wiring) {
    await ensureSingletonFactory(wiring)
    const deploy = (name: string) => ensureDeployed(wiring, name, safeArtifact(name))
    const safeSingleton = await deploy('SafeL2.sol/SafeL2')
    const safeProxyFactory = await deploy('proxies/SafeProxyFactory.sol/SafeProxyFactory')
    const fallbackHandler = await deploy('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler')
    const multiSend = await deploy('libraries/MultiSendCallOnly.sol/MultiSendCallOnly')
    const owners = [ana, ben, eva].map(({ address }) => address)
    safe = await createSafe(wiring, {
      owners,
      threshold: 2,
      saltNonce: 0n,
      safeSingleton,
      safeProxyFactory,
      fallbackHandler,
    })
    contracts = {
      safeSingletonAddress: safeSingleton,
      safeProxyFactoryAddress: safeProxyFactory,
      fallbackHandlerAddress: fallbackHandler,
      multiSendAddress: multiSend,
      multiSendCallOnlyAddress: multiSend,
    }
    return [...[0, 1, 2, 3].map(seat => ({ owner: privateKeyToAccount(holder(seat).privateKey) })), { owner: safe }]
  }
  before(async () => {
    world = await startGovernance({ seatsOn })
  })
  after(() => world?.stop())

  const newFile = () => path.join(world.folder, `${++files}.json`)
  const run = (who: Account | null, args: string[]) =>
    nexus(
      [
        ...args,
        '--rpc',
        world.url,
        '--manifest',
        world.manifestFile,
        '--json',
        ...(who ? ['--key-env', 'KEY', '--yes'] : []),
      ],
      { env: { KEY: who?.privateKey ?? '' } },
    )
  async function done(who: Account | null, ...args: string[]) {
    const { status, stdout, stderr } = await run(who, args)
    expect(status, `${args.join(' ')}: ${stderr}`).to.equal(0)
    return JSON.parse(stdout)
  }
  const refusal = async (who: Account | null, ...args: string[]) => JSON.parse((await run(who, args)).stderr)
  async function exported(...args: string[]) {
    const { file, effects } = await done(null, ...args, '--unsigned', newFile())
    return { effects, batch: JSON.parse(readFileSync(file, 'utf8')) }
  }
  const kitOf = ({ privateKey: signer }: Account) =>
    Safe.init({
      provider: world.url,
      signer,
      safeAddress: safe,
      contractNetworks: { [world.manifest.chainId]: contracts },
    })

  /** Reads the file as the Transaction Builder does, and sends it with Safe's kit. */
  async function sendBySafe(...args: string[]) {
    const { batch, effects } = await exported(...args)
    const { checksum, ...meta } = batch.meta
    expect(batchChecksum({ ...batch, meta })).to.equal(checksum)
    const [{ to, value, data, contractMethod, contractInputsValues }] = batch.transactions
    const encode = () =>
      encodeFunctionData({ abi: [{ ...contractMethod, type: 'function' }], args: Object.values(contractInputsValues) })
    const transactions = [{ to, value, data: data ?? encode() }]
    expect(batch.calls).to.deep.equal(transactions)
    const first = await kitOf(ana)
    const signed = await first.signTransaction(await first.createTransaction({ transactions }))
    const { hash } = await (await kitOf(ben)).executeTransaction(signed)
    expect((await world.rpc.client.waitForTransactionReceipt({ hash: hash as Hex })).status).to.equal('success')
    return effects
  }
  /** Two owners sign the typed data as a message of the Safe, with its kit. */
  async function signedBySafe(...args: string[]) {
    const first = await kitOf(ana)
    const message = await first.signMessage(first.createMessage((await exported(...args)).batch.typedData))
    return [...args, '--signature', (await (await kitOf(ben)).signMessage(message)).encodedSignatures()]
  }
  type Typed = { domain: object; types: Parameters<Wallet['signTypedData']>[1]; message: object }
  /** Ends with 00 or 01, as on some devices. */
  async function signOnDevice(
    { privateKey }: Account,
    { domain, types: { EIP712Domain: _, ...types }, message }: Typed,
  ) {
    const { r, s, yParity } = Signature.from(await new Wallet(privateKey).signTypedData(domain, types, message))
    return `${r}${s.slice(2)}0${yParity}`
  }
  const signedByDevice = async (...args: string[]) => [
    ...args,
    '--signature',
    await signOnDevice(device, (await exported(...args)).batch.typedData),
  ]
  const sendByDevice = async (...args: string[]) => (await done(payer, ...(await signedByDevice(...args)))).effects

  const pause = ['--contract', 'EvidenceRegistry', '--function', 'pause', '--args', '[3600]']
  const open = (seat: number) => ['nvm', 'open', '--seat', `${seat}`, ...pause, '--reason', `Reason ${++files}`]
  const vote = (id: string, seat: number) => [
    'nvm',
    'vote',
    '--decision',
    id,
    '--seat',
    `${seat}`,
    '--choice',
    'yes',
    '--reason',
    'Agreed',
  ]
  const yesOf = async (id: string) => (await done(null, 'nvm', 'show', '--decision', id)).tally.yes

  for (const [who, seat, send] of [
    ['a device', 3, sendByDevice],
    ['a Safe', 4, sendBySafe],
  ] as const)
    it(`let ${who} open, vote, withdraw, name a stand-in, and stop its replacement, which the other signs`, async () => {
      const { decisionId } = await send(...open(seat))
      await send(...vote(decisionId, seat))
      expect(await yesOf(decisionId)).to.deep.equal([seat])
      await send('nvm', 'withdraw', '--decision', decisionId, '--seat', `${seat}`)
      expect(await yesOf(decisionId)).to.deep.equal([])
      expect((await exported(...vote(decisionId, seat))).batch.calls).to.have.length(1)
      await send('nvm', 'stand-in', '--seat', `${seat}`, '--name', deputy.address)

      const lost = ['nvm', 'replace-lost', newFile()]
      const termEnds = formatUtcSeconds((await world.clock.nowSeconds()) + 400 * DAY)
      await done(null, ...lost, '--seat', `${seat}`, '--owner', payer.address, '--term-ends', termEnds)
      for (const n of [0, 1, 2]) await done(holder(n), ...lost, '--sign', `${n}`)
      await done(
        null,
        ...(await (seat === 3 ? signedBySafe(...lost, '--sign', '4') : signedByDevice(...lost, '--sign', '3'))),
      )
      await done(payer, ...lost, '--announce')
      const { replacement } = await send('nvm', 'still-here', '--seat', `${seat}`)
      expect(replacement.standIn).to.equal(deputy.address)
      expect((await done(null, 'nvm', 'show')).replacement).to.equal(null)
    })

  it('let the owners of a Safe sign in turn with their keys, or on their devices in any order', async () => {
    const opening = [...open(4), '--wallet', safe]
    expect((await refusal(payer, ...opening)).code).to.equal('not-the-seats-key')
    const again = [...opening, '--signature', (await refusal(ana, ...opening)).details.signature]
    expect((await refusal(ana, ...again)).code).to.equal('too-few-signatures')
    const { decisionId } = (await done(eva, ...again)).effects
    const { safeMessage } = (await exported(...vote(decisionId, 4))).batch
    const descending = [ana, ben].sort((a, b) => Number(BigInt(b.address) - BigInt(a.address)))
    const signatures = await Promise.all(descending.map(owner => signOnDevice(owner, safeMessage)))
    await done(payer, ...vote(decisionId, 4), '--signature', signatures.join())
    expect(await yesOf(decisionId)).to.deep.equal([4])
  })

  it('count a ballot file whose signature ends in 00 or 01, has a high s, or is compact', async () => {
    const { decisionId } = (await done(holder(0), ...open(0))).effects
    const forms: ((signature: Signature) => string)[] = [
      ({ r, s, yParity }) => `${r}${s.slice(2)}0${yParity}`,
      ({ r, s, yParity }) => `${r}${toBeHex(N - BigInt(s), 32).slice(2)}0${1 - yParity}`,
      ({ compactSerialized }) => compactSerialized,
    ]
    const ballots = []
    for (const [seat, form] of forms.entries()) {
      const file = newFile()
      const { ballot } = await done(null, ...vote(decisionId, seat), '--digest-only', '--export', file)
      await done(
        null,
        'nvm',
        'vote',
        '--ballot',
        file,
        '--signature',
        form(new Wallet(holder(seat).privateKey).signingKey.sign(ballot.digest)),
      )
      ballots.push(file)
    }
    await done(payer, 'nvm', 'relay', ...ballots)
    expect(await yesOf(decisionId)).to.deep.equal([0, 1, 2])
    const changed = (await signedByDevice(...vote(decisionId, 3))).map(word => (word === 'yes' ? 'no' : word))
    expect((await refusal(payer, ...changed)).code).to.equal('bad-signature')
  })

  it('sign a break-glass transaction that opens a rail, and propose and vote as its members', async () => {
    const [terms, calls] = [newFile(), newFile()]
    const page = { charterHash: toBeHex(1, 32), leastLevel: 1, voteUnit: '10000' }
    await writeFile(terms, JSON.stringify({ ...railFile, version: 1, founders: [safe, device.address], page }))
    await done(null, 'rail', 'open', '--terms', terms, '--out', calls)
    const glass = ['nvm', 'break-glass', newFile()]
    await done(null, ...glass, '--calls', calls)
    for (const n of [0, 1, 2]) await done(holder(n), ...glass, '--sign')
    await done(null, ...(await signedByDevice(...glass, '--sign', '--from', device.address)))
    for (const step of ['--sign', '--sign-announcement'])
      await done(null, ...(await signedBySafe(...glass, step, '--from', safe)))
    await done(payer, ...glass, '--announce')
    await world.clock.moveBy(7 * DAY + 1)
    await done(payer, ...glass, '--execute')
    await world.clock.moveBy(60)

    const { proposalId } = await sendBySafe(
      'rail',
      'fee',
      '2',
      '--description',
      'Costs',
      '--out',
      newFile(),
      '--from',
      safe,
    )
    await world.clock.moveBy(HOUR + 1)
    const yes = ['rail', 'vote', proposalId, 'for', '--from']
    expect((await refusal(payer, ...yes, safe)).code).to.equal('usage')
    await sendBySafe(...yes, safe)
    await sendByDevice(...yes, device.address)
    expect((await done(null, 'rail', 'show', '--proposal', proposalId)).votes.for).to.equal('20000')
  })
})
