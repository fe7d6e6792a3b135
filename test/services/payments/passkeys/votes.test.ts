import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { getRail, getRailProposal, openRail, proposeToRail } from '@nexus/lib/index'
import { chainOf, type Limits, readGasPayerConfig, settingsSchema } from '@nexus/payments/payouts/passkeys/config'
import { accountsAddress } from '@nexus/payments/payouts/passkeys/deploy'
import { type RunningGasPayer, startGasPayer } from '@nexus/payments/payouts/passkeys/gas-payer'
import { addressOf, digestOf, encodeOrder, type Order } from '@nexus/payments/payouts/passkeys/order'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openSimulated, type SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import {
  type Address,
  createPublicClient,
  createWalletClient,
  custom,
  encodeFunctionData,
  getAbiItem,
  maxUint64,
  toFunctionSelector,
  toHex,
} from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { type DeployNexusReturnType, deployNexus } from '../../../../services/lib/src/testing.ts'
import { newPasskey, type TestPasskey } from '../../../support/passkey.ts'
import { eventually } from '../../../support/process.ts'

const somebody = () => privateKeyToAccount(generatePrivateKey())
const example = JSON.parse(readFileSync(new URL('../../../../examples/rails/rail.json', import.meta.url), 'utf8'))
/** Enough for one first vote, which creates the account, and not for two. */
const ONE_VOTE = 900_000

describe('a gas payer and the votes on rails', () => {
  const contract = accountsAddress()
  const [payer, admin, stranger] = [somebody(), somebody(), somebody()]
  let chain: SimulatedChain
  let network: DeployNexusReturnType
  let folder: string
  let running: RunningGasPayer | undefined
  let nowMs: number

  const request = ({ method, params = [] }: { method: string; params?: unknown[] }) => chain.request(method, ...params)
  const transport = custom({ request }, { retryCount: 0 })
  const client = createPublicClient({ transport, cacheTime: 0 })
  const walletOf = (account: typeof admin) => createWalletClient({ transport, account, pollingInterval: 10 })
  const accountOf = ({ key }: TestPasskey) => addressOf(contract, key)

  before(async () => {
    chain = await openSimulated({ chainId: 31_337 })
    for (const { address } of [payer, admin, stranger])
      await chain.request('hardhat_setBalance', address, toHex(10n ** 21n))
    network = await deployNexus(walletOf(admin), { systems: ['rails', 'rounds'] })
  })
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-votes-'))
    nowMs = Date.UTC(2027, 0, 1, 12)
  })
  afterEach(async () => {
    await running?.stop()
    rmSync(folder, { recursive: true })
  })
  after(() => chain.close())

  async function run(settings: Parameters<typeof startGasPayer>[0]): Promise<void> {
    await running?.stop()
    const clock = { ...systemClock, nowMs: () => nowMs }
    running = await startGasPayer(settings, { account: payer, clock, chain: connectChain(settings.chain, transport) })
  }
  const start = (limits: Partial<Limits>, more: object = {}) =>
    run(
      settingsSchema.parse({
        chain: {
          ...chainOf(network.manifest, ['http://127.0.0.1:1'], contract),
          confirmations: 1,
          pollMs: 20,
          ...more,
        },
        limits,
        databaseFile: path.join(folder, 'gas-payer.db'),
        listen: { port: 0 },
        logLevel: 'silent',
      }),
    )

  async function skip(seconds: number): Promise<void> {
    await chain.request('evm_increaseTime', seconds)
    await chain.request('evm_mine')
  }

  /** A rail of its opener and these passkeys, with proposals that are open for votes. */
  async function open(
    members: readonly TestPasskey[],
    { opener = admin, proposals = 1, prepare = noStep, on = network } = {},
  ) {
    const [{ manifest }, wallet] = [on, walletOf(opener)]
    const terms = {
      ...example,
      name: somebody().address.slice(0, 20),
      founders: [opener.address, ...members.map(accountOf)],
    }
    const { rail } = await openRail(wallet, { manifest, terms, charter: 'We bake.' })
    const { governor } = await getRail(client, { manifest, rail })
    await skip(60) // a proposer needs her votes before the newest block
    const ids: bigint[] = []
    for (let bps = 1; bps <= proposals; bps++) {
      const proposal = { manifest, rail, action: { kind: 'setFee', bps }, description: 'Another fee' } as const
      ids.push((await proposeToRail(wallet, proposal)).proposalId)
    }
    await prepare(governor)
    await skip(example.voting.delaySeconds + 60)
    const [first = 0n] = ids
    const call = (functionName: string, ...args: unknown[]) => ({
      to: governor,
      value: 0n,
      data: encodeFunctionData({ abi: railGovernorAbi, functionName, args } as never),
    })
    const tally = async () => (await getRailProposal(client, { manifest, rail, proposalId: first })).votes
    return { governor, ids, first, call, tally, yes: (id = first) => call('castVote', id, 1) }
  }
  async function noStep(_governor: Address): Promise<void> {}

  /** @returns 'paid' once the order is executed, or the code of the refusal */
  async function offer(who: TestPasskey, ...calls: Order['calls']): Promise<string> {
    const account = accountOf(who)
    const state = { address: contract, abi: passkeyAccountsAbi, functionName: 'accountOf', args: [account] } as const
    const { nonce } = await client.readContract(state)
    const order = { account, calls, nonce, deadline: (await client.getBlock()).timestamp + 3_600n }
    const body = encodeOrder({ order, key: who.key, signature: who.sign(digestOf(31_337, contract, order)) })
    const response = await fetch(`${running?.url}/orders`, { method: 'POST', body })
    if (response.status !== 202) return ((await response.json()) as { code: string }).code
    await eventually('the order is executed', async () => (await client.readContract(state)).nonce > nonce || undefined)
    return 'paid'
  }
  const status = async () =>
    (await (await fetch(`${running?.url}/ready`)).json()) as { gasLeft: Record<string, number>; alarms?: object[] }

  // It comes first, because the parts depend on the number of rails on the chain.
  it("INV-KEY-6: keeps gas for a rail's vote after four other rails have used all that they can get", async () => {
    const ana = newPasskey()
    const honest = await open([ana])
    const colluding = []
    for (let n = 0; n < 4; n++) {
      const members = [newPasskey(), newPasskey(), newPasskey()]
      colluding.push({ members, rail: await open(members) })
    }
    // As in the defaults, four shares are the whole reserve. A share is three first votes.
    await start({ railPerDay: 1_800_000, votesPerDay: 7_200_000, strangersPerDay: 0 })
    const answers = []
    for (const { members, rail } of colluding) for (const one of members) answers.push(await offer(one, rail.yes()))
    expect(await offer(ana, honest.yes())).to.equal('paid')
    expect((await honest.tally()).for > 0n).to.equal(true)
    expect([answers[2], answers.at(-1)]).to.deep.equal(['paid', 'budget-used'])
    expect(JSON.stringify((await status()).alarms)).to.contain('limits.votesPerDay')
  })

  it("INV-KEY-6: pays for a member's vote after strangers have used up their gas, and for nothing else with it", async () => {
    const [ana, ben] = [newPasskey(), newPasskey()]
    const rail = await open([ana, ben], { proposals: 2 })
    await start({ strangersPerDay: 600_000 })
    expect([await offer(newPasskey()), await offer(newPasskey())]).to.deep.equal(['paid', 'budget-used'])
    expect(await offer(newPasskey(), rail.yes())).to.equal('would-revert')
    const trust = encodeFunctionData({ abi: passkeyAccountsAbi, functionName: 'trust', args: [[], 0, 172_800] })
    expect(await offer(ana, rail.yes(), { to: contract, value: 0n, data: trust })).to.equal('budget-used')
    expect((await status()).gasLeft['votes']).to.equal(100_000_000)

    expect(await offer(ana, rail.yes())).to.equal('paid')
    expect(await offer(ben, rail.call('castVoteWithReason', rail.first, 0, 'Too much'))).to.equal('paid')
    const tally = await rail.tally()
    expect([tally.for > 0n, tally.against]).to.deep.equal([true, tally.for])
    expect((await status()).gasLeft).to.include({ members: 100_000_000 })
  })

  it('pays for no other call of a governor, and for no vote on a contract that the factory did not open', async () => {
    const ana = newPasskey()
    const rail = await open([ana])
    const copy = somebody().address
    await chain.request('hardhat_setCode', copy, await client.getCode({ address: rail.governor }))
    await start({})
    for (const call of [
      { ...rail.yes(), to: copy },
      rail.call('castVoteWithReasonAndParams', rail.first, 255, '', toHex(0, { size: 48 })), // casts nothing, any number of times
      rail.call('propose', [rail.governor], [0n], ['0x'], 'Spam'),
      rail.call('withdrawBallot', 0n),
    ])
      expect(await offer(ana, call)).to.equal('not-paid-for')
  })

  it('INV-KEY-6: lets a member who votes again and again use up only her own gas', async () => {
    const [eager, ben, puppet] = [newPasskey(), newPasskey(), newPasskey()]
    async function delegate(governor: Address): Promise<void> {
      const address = await client.readContract({ address: governor, abi: railGovernorAbi, functionName: 'membership' })
      const membership = { address, abi: railMembershipAbi, chain: null } as const
      await walletOf(admin).writeContract({ ...membership, functionName: 'delegate', args: [accountOf(puppet)] })
    }
    const rail = await open([eager, ben], { proposals: 5, prepare: delegate })
    await start({ accountPerDay: 1_100_000, railPerDay: 1_100_000 + ONE_VOTE, strangersPerDay: 0 })
    expect([await offer(eager, rail.yes()), await offer(eager, rail.yes())]).to.deep.equal(['paid', 'would-revert'])
    const answers = []
    for (const id of rail.ids.slice(1)) answers.push(await offer(eager, rail.yes(id)))
    expect([answers[0], answers.at(-1)]).to.deep.equal(['paid', 'account-limit'])
    // A new account to which a member has delegated can vote, but only with the strangers' gas.
    expect(await offer(puppet, rail.yes())).to.equal('budget-used')
    expect(await offer(ben, rail.yes())).to.equal('paid')
  })

  it('INV-KEY-6: lets one rail use up only its own share of a day, also across a restart', async () => {
    const [first, second, ana, ben] = [newPasskey(), newPasskey(), newPasskey(), newPasskey()]
    const [greedy, honest] = [await open([first, second]), await open([ana])]
    const last = await open([ben])
    const limits = { railPerDay: 620_000, votesPerDay: 1_700_000, strangersPerDay: 0 }
    const governors = [greedy.governor, honest.governor, last.governor]
    await start(limits, { governors })
    expect(await offer(first, greedy.yes())).to.equal('paid')
    await start(limits, { governors })
    expect(await offer(second, greedy.yes())).to.equal('budget-used')
    expect(JSON.stringify((await status()).alarms)).to.contain(`votes on ${greedy.governor}`)
    expect([await offer(ana, honest.yes()), await offer(ben, last.yes())]).to.deep.equal(['paid', 'budget-used'])
    nowMs += 86_400_000
    expect(await offer(second, greedy.yes())).to.equal('paid')
  })

  it('runs on a gas-payer.json from before it paid for votes, and spends no more than that file allowed', async () => {
    const ana = newPasskey()
    const rail = await open([ana])
    const stored = {
      account: { keystoreFile: 'keystore.json', passphraseFile: 'passphrase' },
      chain: { chainId: 31_337, rpcUrls: ['http://127.0.0.1:1'], accounts: contract, contracts: [], confirmations: 1 },
      limits: { order: 3e6, accountPerDay: 5e6, membersPerDay: 1e8, strangersPerDay: 5e7, stopsPerDay: 1e7 },
      transactions: { mostGweiPerGas: 50 },
      listen: { port: 0 },
      databaseFile: 'gas-payer.db',
      logLevel: 'silent',
    }
    writeFileSync(path.join(folder, 'gas-payer.json'), JSON.stringify(stored))
    await run(readGasPayerConfig(path.join(folder, 'gas-payer.json')))
    expect((await status()).gasLeft).to.deep.equal({ members: 1e8, strangers: 5e7, stops: 1e7 })
    expect([await offer(ana), await offer(ana, rail.yes())]).to.deep.equal(['paid', 'not-paid-for'])
  })

  it("pays for votes from the budgets of such a file, if its factory of rounds accepts the rail's factory", async () => {
    const ana = newPasskey()
    const rail = await open([ana])
    const otherNetwork = await deployNexus(walletOf(stranger), { systems: ['rails'] })
    const foreign = await open([ana], { opener: stranger, on: otherNetwork })
    const copy = somebody().address
    await chain.request('hardhat_setCode', copy, await client.getCode({ address: rail.governor }))
    await start({}, { railFactories: [] })
    expect(await offer(ana, rail.yes())).to.equal('not-paid-for')

    await start({}, { railFactories: undefined })
    expect(await offer(ana, foreign.yes())).to.equal('not-paid-for')
    for (const to of [copy, stranger.address, network.manifest.accessManager])
      expect(await offer(ana, { ...rail.yes(), to })).to.equal('not-paid-for')
    expect(await offer(ana, rail.yes())).to.equal('paid')
    const { gasLeft } = await status()
    expect(gasLeft).to.have.keys('members', 'strangers', 'stops')
    expect(gasLeft['strangers']).to.be.below(50_000_000)
  })

  it('INV-KEY-6: gives a stranger who opens his own rail none of the gas for votes', async () => {
    const [ana, puppet] = [newPasskey(), newPasskey()]
    const refused = await open([puppet], { opener: stranger }).catch((error: unknown) => error)
    expect(refused).to.have.nested.property('details.reason', 'AccessManagedUnauthorized')

    const { accessManager, rails } = network.manifest
    const selector = toFunctionSelector(getAbiItem({ abi: railFactoryAbi, name: 'openRailWithBudget' }))
    await walletOf(admin).writeContract({
      address: accessManager,
      abi: accessManagerAbi,
      functionName: 'setTargetFunctionRole',
      args: [rails?.factory ?? '0x', [selector], maxUint64],
      chain: null,
    })
    const [own, honest] = [await open([puppet], { opener: stranger }), await open([ana])]
    await start({ strangersPerDay: 0 })
    expect(await offer(puppet, own.yes())).to.equal('budget-used')
    await start({ strangersPerDay: 0 }, { governors: [honest.governor] })
    expect([await offer(puppet, own.yes()), await offer(ana, honest.yes())]).to.deep.equal(['budget-used', 'paid'])
  })
})
