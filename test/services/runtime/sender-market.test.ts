import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { GAS_PRICE_ORACLE } from '@nexus/runtime/chain/profiles'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { type Calls, callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createSender, type Sender } from '@nexus/runtime/sender/sender'
import { transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, keccak256, parseEther, parseGwei, toFunctionSelector, toHex } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { type FaultyEndpoint, faultyEndpoint, refusing } from './faulty-endpoint.ts'
import { ACCEPTING, manualClock, type SimulatedChain, simulatedChain } from './support.ts'

const TARGET: Hex = `0x${'c0'.repeat(20)}`
/** As on Base. */
const [BASE_FEE, TIP] = [parseGwei('0.005'), parseGwei('0.001')]

describe('transactions, endpoints and the market', () => {
  let network: SimulatedChain
  let first: FaultyEndpoint
  let second: FaultyEndpoint
  let third: FaultyEndpoint
  let store: Store
  let calls: Calls
  let time: ReturnType<typeof manualClock>
  let account: ReturnType<typeof privateKeyToAccount>

  before(async () => {
    network = await simulatedChain()
    first = await faultyEndpoint(network)
    second = await faultyEndpoint(network)
    third = await faultyEndpoint(network)
    await network.rpc('hardhat_setCode', TARGET, ACCEPTING)
  })
  after(() => Promise.all([first, second, third, network].map(one => one.close())))
  beforeEach(async () => {
    for (const { answers } of [first, second, third]) {
      answers.clear()
      answers.set('eth_maxPriorityFeePerGas', () => toHex(TIP))
    }
    account = privateKeyToAccount(generatePrivateKey())
    await network.rpc('hardhat_setBalance', account.address, toHex(parseEther('10')))
    store = openStore(':memory:', [callsMigration])
    calls = openCalls(store)
    time = manualClock()
    await mine()
  })
  afterEach(() => {
    store.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  async function mine(baseFee = BASE_FEE) {
    await network.rpc('hardhat_setNextBlockBaseFeePerGas', toHex(baseFee))
    await network.mine()
  }
  function sending(endpoints: FaultyEndpoint[], chainId = 31_337): Sender {
    for (const { answers } of endpoints)
      if (!answers.has('eth_chainId')) answers.set('eth_chainId', () => toHex(chainId))
    const chain = connectChain({ ...network.chain.config, chainId, rpcUrls: endpoints.map(({ url }) => url) })
    const config = transactionsSchema.parse({})
    const sender = createSender({ chain, account, calls, clock: time.clock, log: silentLog, config, errors: [] })
    sender.submit({ key: 'a', to: TARGET, data: '0x1234' })
    return sender
  }
  /** A pass and two blocks each minute. */
  async function run(sender: Sender, minutes: number, baseFee = BASE_FEE) {
    for (let minute = 0; minute < minutes; minute++) {
      await sender.step()
      await mine(baseFee)
      await mine(baseFee)
      time.pass(60_000)
    }
  }
  const swallow = ({ answers }: FaultyEndpoint) =>
    answers.set('eth_sendRawTransaction', ([raw]) => keccak256(raw as Hex))
  async function quote({ answers }: FaultyEndpoint, baseFee: bigint, tip: bigint) {
    const block = (await network.rpc('eth_getBlockByNumber', 'latest', false)) as object
    answers.set('eth_getBlockByNumber', () => ({ ...block, baseFeePerGas: toHex(baseFee) }))
    answers.set('eth_maxPriorityFeePerGas', () => toHex(tip))
  }
  async function pricePaid(key = 'a'): Promise<number> {
    expect(calls.get(key)?.state).to.equal('confirmed')
    const hash = calls.get(key)?.txHash as Hex
    return Number((await network.chain.client.getTransactionReceipt({ hash })).effectiveGasPrice)
  }
  const alarm = (code: string) => listAlarms().find(one => one.code === code)
  const MARKET = Number(BASE_FEE + TIP)

  it('is mined at once and at the market price, although the first endpoint drops it', async () => {
    swallow(first)
    await run(sending([first, second]), 2)
    expect(await pricePaid()).to.equal(MARKET)
  })

  it('is not set aside because one endpoint refuses it, and never goes to another chain', async () => {
    let leaked = 0
    first.answers.set('eth_sendRawTransaction', () => refusing('exceeds block gas limit'))
    third.answers.set('eth_chainId', () => '0x1')
    third.answers.set('eth_sendRawTransaction', () => leaked++)
    await run(sending([first, second, third]), 2)
    expect([await pricePaid(), leaked]).to.deep.equal([MARKET, 0])
  })

  it('stays within three times the market while its only endpoint drops it, and raises an alarm', async () => {
    swallow(first)
    const sender = sending([first])
    await run(sender, 4)
    expect(alarm('transaction-stuck')).to.equal(undefined)
    await run(sender, 16)
    expect(alarm('transaction-stuck')?.details).to.include({ call: 'a', nonce: 0 })
    first.answers.delete('eth_sendRawTransaction')
    await run(sender, 2)
    expect(await pricePaid()).to.be.within(MARKET + 1, 3 * MARKET)
    expect(alarm('transaction-stuck')).to.equal(undefined)
  })

  it('follows a real rise of the market after its bumps have reached the limit', async () => {
    swallow(first)
    const sender = sending([first])
    await run(sender, 8)
    first.answers.delete('eth_sendRawTransaction')
    await mine(BASE_FEE * 1_000n)
    await run(sender, 2, BASE_FEE * 1_000n)
    expect(await pricePaid()).to.be.within(Number(BASE_FEE) * 1_000, MARKET * 1_000)
  })

  it('gives the nonce of a dropped call to the next, although its bumps have reached the limit', async () => {
    swallow(first)
    const sender = sending([first])
    await run(sender, 8)
    calls.drop('a', 'no longer needed')
    first.answers.delete('eth_sendRawTransaction')
    sender.submit({ key: 'b', to: TARGET, data: '0x1234' })
    await run(sender, 2)
    expect(await pricePaid('b')).to.be.closeTo(MARKET, 100)
    expect(calls.get('b')?.nonce).to.equal(0)
  })

  it('takes no price from one of two endpoints that quotes too much', async () => {
    first.answers.set('eth_maxPriorityFeePerGas', () => toHex(parseGwei('400')))
    await run(sending([first, second]), 2)
    expect(await pricePaid()).to.equal(MARKET)
  })

  it('neither waits nor overpays because of a false base fee', async () => {
    await quote(second, parseGwei('9000'), parseGwei('400'))
    await run(sending([first, second]), 2)
    expect(await pricePaid()).to.equal(MARKET)
  })

  it('takes no price from one of three endpoints that quotes too little', async () => {
    await quote(second, 0n, 0n)
    await run(sending([first, second, third]), 2)
    expect(await pricePaid()).to.equal(MARKET)
  })

  it('follows a rise that the second of two endpoints has not seen', async () => {
    await quote(second, BASE_FEE, TIP)
    await mine(BASE_FEE * 20n)
    await run(sending([first, second]), 5, BASE_FEE * 20n)
    expect(await pricePaid()).to.be.below(MARKET * 20)
  })

  it('is not set aside while a delegated account has its one transaction pending', async () => {
    first.answers.set('eth_sendRawTransaction', () =>
      refusing('in-flight transaction limit reached for delegated accounts'),
    )
    const sender = sending([first])
    await run(sender, 2)
    first.answers.delete('eth_sendRawTransaction')
    await run(sender, 2)
    expect(calls.get('a')?.state).to.equal('confirmed')
  })

  it("offers Polygon's lowest tip whatever the node suggests, and asks for POL", async () => {
    swallow(first)
    await network.rpc('hardhat_setBalance', account.address, '0x0')
    const sender = sending([first], 137)
    await sender.step()
    expect(alarm('no-ether')?.message).to.contain('has 0 POL and needs').and.not.contain('ether')
    await network.rpc('hardhat_setBalance', account.address, toHex(parseEther('1')))
    await sender.step()
    expect(calls.openAttempts()[0]?.tipPerGas).to.equal(parseGwei('30'))
  })

  it("counts Base's L1 fee in the balance, for transactions under way too, and waits while it is unknown", async () => {
    swallow(first)
    first.answers.set('eth_call', () => refusing('missing trie node'))
    const sender = sending([first], 8_453)
    expect(await sender.step().catch(error => error.code)).to.equal('chain-refused')
    first.answers.set('eth_call', ([call]) => {
      const { to, data } = call as { to: Hex; data: Hex }
      const isAsked = to === GAS_PRICE_ORACLE && data.startsWith(toFunctionSelector('getL1Fee(bytes)'))
      return toHex(isAsked ? parseEther('6') : 0n, { size: 32 })
    })
    sender.submit({ key: 'b', to: TARGET, data: '0x1234' })
    await sender.step()
    expect([calls.get('a')?.state, calls.get('b')?.state]).to.deep.equal(['sent', 'queued'])
    expect(Number(alarm('no-ether')?.details?.['neededWei'])).to.be.closeTo(12e18, 1e15)
  })
})
