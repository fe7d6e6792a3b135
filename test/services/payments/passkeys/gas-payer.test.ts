import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { type Limits, settingsSchema } from '@nexus/payments/payouts/passkeys/config'
import { accountsAddress } from '@nexus/payments/payouts/passkeys/deploy'
import { type RunningGasPayer, startGasPayer } from '@nexus/payments/payouts/passkeys/gas-payer'
import { addressOf, digestOf, encodeOrder, type Order } from '@nexus/payments/payouts/passkeys/order'
import { connectChain } from '@nexus/runtime/chain/chain'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { openSimulated, type SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { createPublicClient, createWalletClient, custom, encodeFunctionData, type Hex, toHex } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { findRecovery } from '../../../../services/payments/src/payouts/duties/passkeys.ts'
import { openHardfork } from '../../../support/hardfork-chain.ts'
import { newPasskey, type TestPasskey } from '../../../support/passkey.ts'
import { eventually } from '../../../support/process.ts'

const DAY = 86_400
const somebody = () => privateKeyToAccount(generatePrivateKey())

describe('a gas payer', () => {
  const contract = accountsAddress()
  const accounts = { address: contract, abi: passkeyAccountsAbi } as const
  const [payer, friend] = [somebody(), somebody()]
  /** A contract that is paid for, and whose code a test can change. */
  const changing = somebody().address
  let chain: SimulatedChain
  let token: Hex
  let folder: string
  let running: RunningGasPayer | undefined
  let nowMs: number
  /** Runs after the chain has answered a request of the gas payer. */
  let afterRequest: (method: string) => Promise<unknown>

  const request = ({ method, params = [] }: { method: string; params?: unknown[] }) => chain.request(method, ...params)
  const transport = custom({ request }, { retryCount: 0 })
  const client = createPublicClient({ transport, cacheTime: 0 })
  const wallet = createWalletClient({ transport, account: friend })

  before(async () => {
    chain = await openSimulated({ chainId: 31_337 })
    for (const { address } of [payer, friend]) await chain.request('hardhat_setBalance', address, toHex(10n ** 20n))
    const hash = await wallet.deployContract({ ...ownArtifact('TestStablecoin'), args: ['D', 'USD', 6], chain: null })
    token = (await client.getTransactionReceipt({ hash })).contractAddress ?? '0x'
  })
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-gas-payer-'))
    writeFileSync(path.join(folder, 'members.txt'), '')
    nowMs = Date.UTC(2027, 0, 1, 12)
    afterRequest = async () => {}
  })
  afterEach(async () => {
    await running?.stop()
    rmSync(folder, { recursive: true })
  })
  after(() => chain.close())

  async function start(limits: Partial<Limits> = {}, more: object = {}): Promise<void> {
    await running?.stop()
    const settings = settingsSchema.parse({
      chain: {
        ...{ chainId: 31_337, rpcUrls: ['http://127.0.0.1:1'], confirmations: 1, pollMs: 20 },
        ...{ accounts: contract, contracts: [token, changing], distributionFactory: somebody().address },
      },
      limits,
      membersFile: path.join(folder, 'members.txt'),
      databaseFile: path.join(folder, 'gas-payer.db'),
      listen: { port: 0 },
      logLevel: 'silent',
      ...more,
    })
    const watched = (asked: { method: string }) => request(asked).finally(() => afterRequest(asked.method))
    running = await startGasPayer(settings, {
      account: payer,
      clock: { ...systemClock, nowMs: () => nowMs },
      chain: connectChain(settings.chain, custom({ request: watched }, { retryCount: 0 })),
    })
  }

  const accountOf = ({ key }: TestPasskey) => addressOf(contract, key)
  const stateOf = (who: TestPasskey) =>
    client.readContract({ ...accounts, functionName: 'accountOf', args: [accountOf(who)] })
  const own = (functionName: string, ...args: unknown[]) => ({
    to: contract,
    value: 0n,
    data: encodeFunctionData({ abi: passkeyAccountsAbi, functionName, args } as never),
  })
  const mint = (to: Hex) => ({
    to: token,
    value: 0n,
    data: encodeFunctionData({ abi: testStablecoinAbi, functionName: 'mint', args: [to, 1n] }),
  })
  async function signed(who: TestPasskey, calls: Order['calls'] = [], change: Partial<Order> = {}): Promise<Hex> {
    const [{ nonce }, { timestamp }] = await Promise.all([stateOf(who), client.getBlock()])
    const order = { account: accountOf(who), calls, nonce, deadline: timestamp + 3_600n, ...change }
    return encodeOrder({ order, key: who.key, signature: who.sign(digestOf(31_337, contract, order)) })
  }
  /** @returns 'taken', or the code of the refusal */
  async function offer(body: string): Promise<string> {
    const response = await fetch(`${running?.url}/orders`, { method: 'POST', body })
    expect(response.headers.get('access-control-allow-origin')).to.equal('*')
    return response.status === 202 ? 'taken' : ((await response.json()) as { code: string }).code
  }
  const reaches = (who: TestPasskey, nonce: bigint) =>
    eventually('the order is executed', async () => (await stateOf(who)).nonce === nonce || undefined)
  async function pays(who: TestPasskey, calls: Order['calls'] = []): Promise<void> {
    const { nonce } = await stateOf(who)
    expect(await offer(await signed(who, calls))).to.equal('taken')
    await reaches(who, nonce + 1n)
  }
  const status = async () =>
    (await (await fetch(`${running?.url}/ready`)).json()) as { gasLeft: Record<string, number>; alarms?: object[] }
  const sentByPayer = () => client.getTransactionCount(payer)

  it('deploys the contracts, and sends an order once, however often it is offered', async () => {
    await start()
    const [ana, before] = [newPasskey(), await sentByPayer()]
    const order = await signed(ana, [mint(accountOf(ana))])
    expect(await Promise.all([order, order, `${order}00`].map(offer))).to.deep.equal(['taken', 'taken', 'taken'])
    await reaches(ana, 1n)
    expect(await offer(order)).to.equal('taken')
    expect(await sentByPayer()).to.equal(before + 1)
    const [{ gas } = { gas: 0n }] = (await client.getBlock({ includeTransactions: true })).transactions
    expect(50_000_000 - ((await status()).gasLeft['strangers'] ?? 0)).to.be.closeTo(Number(gas), 2)
  })

  it('keeps an order through a restart, and takes no second one with its nonce', async () => {
    await start({}, { transactions: { mostGweiPerGas: 0.000_001 } })
    const ana = newPasskey()
    expect(await offer(await signed(ana))).to.equal('taken')
    expect(await offer(await signed(ana, [mint(friend.address)]))).to.equal('other-order')
    expect((await stateOf(ana)).nonce).to.equal(0n)
    await start()
    await reaches(ana, 1n)
  })

  it('pays nothing for what is no order, would fail, is not of Nexus, or could wait for days', async () => {
    await start({ order: 600_000 })
    const [ana, before] = [newPasskey(), await sentByPayer()]
    const foreign = { to: friend.address, value: 0n, data: '0x' } as const
    const inner = { to: contract, value: 0n, data: await signed(newPasskey(), [foreign]) }
    const { timestamp } = await client.getBlock()
    const many = (length: number) => Array.from({ length }, () => mint(somebody().address))
    for (const [body, code] of [
      ['hello', 'bad-order'],
      [own('stopRecovery').data, 'bad-order'],
      [await signed(ana, [], { account: accountOf(newPasskey()) }), 'would-revert'],
      [await signed(ana, [], { nonce: 1n }), 'would-revert'],
      [await signed(ana, [mint(friend.address), foreign]), 'not-paid-for'],
      [await signed(ana, [{ ...foreign, to: accountOf(ana) }]), 'not-paid-for'],
      [await signed(ana, [{ ...foreign, to: '0x914d7Fec6aaC8cd542e72Bca78B30650d45643d7' }]), 'not-paid-for'],
      [await signed(ana, [inner]), 'not-paid-for'],
      [await signed(ana, many(9)), 'not-paid-for'],
      [await signed(ana, many(8)), 'order-too-large'],
      [await signed(ana, [], { deadline: timestamp + BigInt(2 * DAY) }), 'late-deadline'],
    ] as const)
      expect(await offer(body), code).to.equal(code)
    expect([await sentByPayer(), (await status()).gasLeft['strangers']]).to.deep.equal([before, 50_000_000])
  })

  describe('in a flood', () => {
    let estimates: number
    beforeEach(async () => {
      await start()
      estimates = 0
      afterRequest = async method => (estimates += Number(method === 'eth_estimateGas'))
    })
    const post = (body: string, from: string) =>
      fetch(`${running?.url}/orders`, { method: 'POST', body, headers: { 'x-forwarded-for': from } })
    /** @returns how often each status came */
    async function flood(times: number, next: (n: number) => Promise<Response>) {
      const statuses: Record<number, number> = {}
      for (let n = 0; n < times; n++) {
        const { status } = await next(n)
        statuses[status] = (statuses[status] ?? 0) + 1
      }
      return statuses
    }
    const failing = (who = newPasskey()) => signed(who, [], { nonce: 7n })

    it('asks the chain nothing for an unsigned order, and little for a repeated one', async () => {
      const ana = newPasskey()
      const unsigned = await signed({ ...ana, sign: newPasskey().sign })
      expect(await flood(60, () => post(unsigned, '192.0.2.1'))).to.deep.equal({ 422: 5, 429: 55 })
      expect(estimates).to.equal(0)
      const replayed = await failing(ana)
      expect(await flood(60, () => post(replayed, '192.0.2.1'))).to.deep.equal({ 422: 12, 429: 48 })
      expect(estimates).to.equal(12)
      const { headers } = await post(replayed, '192.0.2.1')
      expect([headers.get('retry-after'), headers.get('access-control-allow-origin')]).to.deep.equal(['10', '*'])
      await pays(ana)
    })

    it('serves other addresses while one floods with new passkeys, and members while many do', async () => {
      const [ana, ben, member] = [newPasskey(), newPasskey(), newPasskey()]
      writeFileSync(path.join(folder, 'members.txt'), accountOf(member))
      const fromOne = async (n: number) => post(await failing(), `198.51.100.${n}, 2001:db8::${n + 1}`)
      expect(await flood(30, fromOne)).to.deep.equal({ 422: 23, 429: 7 })
      expect(estimates).to.equal(23)
      expect((await post(await signed(ana), '192.0.2.1')).status).to.equal(202)
      expect(await flood(20, async n => post(await failing(), `203.0.113.${n}`))).to.deep.equal({ 422: 17, 429: 3 })
      const posing = await signed(newPasskey(), [], { account: accountOf(member) })
      expect([await offer(posing), await offer(await signed(ben))]).to.deep.equal(Array(2).fill('too-many-requests'))
      await pays(member)
      nowMs += 2_000
      await pays(ben)
    })
  })

  it("INV-KEY-5: lets new accounts use up only the strangers' gas of a day, also across a restart", async () => {
    const limits = { strangersPerDay: 1_000_000 }
    await start(limits)
    const orders = await Promise.all([1, 2, 3, 4].map(() => signed(newPasskey())))
    expect((await Promise.all(orders.map(offer))).sort()).to.deep.equal([
      'budget-used',
      'budget-used',
      'taken',
      'taken',
    ])
    await start(limits)
    const [stranger, member] = [newPasskey(), newPasskey()]
    expect(await offer(await signed(stranger))).to.equal('budget-used')
    writeFileSync(path.join(folder, 'members.txt'), `${accountOf(member)}\n`)
    await pays(member, [own('trust', [accountOf(stranger)], 1, 2 * DAY)])
    await pays(stranger, [own('support', accountOf(member), newPasskey().keyHash)]) // for a member
    nowMs += DAY * 1_000
    await pays(stranger)
  })

  it('INV-KEY-5: limits each account, but always has gas to stop a recovery', async () => {
    const ana = newPasskey()
    await start()
    await pays(ana, [own('trust', [friend.address], 1, 2 * DAY)])
    await start({ accountPerDay: 500_000 })
    expect(await offer(await signed(ana))).to.equal('account-limit')
    await start({ strangersPerDay: 1 })
    expect(await offer(await signed(ana, [own('stopRecovery')]))).to.equal('budget-used')
    expect(JSON.stringify((await status()).alarms)).to.contain('raise limits.strangersPerDay')
    const args = [accountOf(ana), newPasskey().keyHash] as const
    await wallet.writeContract({ ...accounts, functionName: 'support', args, chain: null })
    const reader = { client, manifest: {} as Manifest } // a recovery is found without one
    expect((await findRecovery(reader, accountOf(ana)))?.readyAt).to.equal((await stateOf(ana)).readyAt)
    for (const other of [friend.address, token]) expect(await findRecovery(reader, other)).to.equal(null)
    await start({ strangersPerDay: 1, accountPerDay: 1 })
    expect(await offer(await signed(ana, [own('stopRecovery'), mint(friend.address)]))).to.equal('account-limit')
    await pays(ana, [own('stopRecovery')])
    expect((await stateOf(ana)).readyAt).to.equal(0)
    expect(await findRecovery(reader, accountOf(ana))).to.equal(null)
  })

  it("takes an order under Amsterdam's rules that its limits allowed under Osaka's", async () => {
    const limits = { order: 1_000_000, accountPerDay: 1_000_000, strangersPerDay: 1_000_000 }
    await start(limits)
    await pays(newPasskey())
    await running?.stop()
    const osaka = chain
    chain = await openHardfork('amsterdam')
    try {
      await chain.request('hardhat_setBalance', payer.address, toHex(10n ** 20n))
      await start(limits, { databaseFile: path.join(folder, 'amsterdam.db') })
      await pays(newPasskey())
      expect(Number((await client.getBlock()).gasUsed)).to.be.above(limits.order)
    } finally {
      await running?.stop()
      await chain.close()
      chain = osaka
    }
  })

  it('INV-KEY-5: gives an order that became dearer no more gas than it booked', async () => {
    await start()
    const before = await sentByPayer()
    const readsFarMemory = '0x621000005100' // two million gas
    afterRequest = async method =>
      method === 'eth_estimateGas' && chain.request('hardhat_setCode', changing, readsFarMemory)
    expect(await offer(await signed(newPasskey(), [{ to: changing, value: 0n, data: '0x' }]))).to.equal('taken')
    await eventually('the order is sent', async () => (await sentByPayer()) > before || undefined)
    const [{ gas } = { gas: 0n }] = (await client.getBlock({ includeTransactions: true })).transactions
    expect(Number(gas)).to.be.within(1, 50_000_000 - ((await status()).gasLeft['strangers'] ?? 0))
  })
})
