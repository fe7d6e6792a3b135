import { type Alarm, clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { withMargin } from '@nexus/runtime/gas/fees'
import { type Calls, callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createSender, type Sender } from '@nexus/runtime/sender/sender'
import { transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, parseGwei, parseTransaction } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { type FaultyEndpoint, faultyEndpoint, refusing } from './faulty-endpoint.ts'
import { ACCEPTING, manualClock, type SimulatedChain, simulatedChain } from './support.ts'

const TARGET: Hex = `0x${'c0'.repeat(20)}`
const OTHER: Hex = `0x${'c1'.repeat(20)}`
const toHex = (wei: bigint): Hex => `0x${wei.toString(16)}`

describe('transactions on nodes that differ', () => {
  let network: SimulatedChain
  let endpoint: FaultyEndpoint
  let store: Store
  let calls: Calls
  let time: ReturnType<typeof manualClock>
  let account: ReturnType<typeof privateKeyToAccount>

  before(async () => {
    network = await simulatedChain(1)
    endpoint = await faultyEndpoint(network)
    for (const address of [TARGET, OTHER]) await network.rpc('hardhat_setCode', address, ACCEPTING)
  })
  after(async () => {
    await endpoint.close()
    await network.close()
  })
  beforeEach(async () => {
    endpoint.answers.clear()
    account = privateKeyToAccount(generatePrivateKey())
    await network.rpc('hardhat_setBalance', account.address, toHex(10n ** 19n))
    store = openStore(':memory:', [callsMigration])
    calls = openCalls(store)
    time = manualClock()
  })
  afterEach(() => {
    store.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  const sender = (config: object = {}): Sender =>
    createSender({
      chain: connectChain({ ...network.chain.config, rpcUrls: [endpoint.url] }),
      account,
      calls,
      clock: time.clock,
      log: silentLog,
      config: transactionsSchema.parse(config),
      errors: [],
    })
  const call = (key: string, to = TARGET) => ({ key, to, data: '0x1234' as Hex })
  const alarmOf = (code: string, subject: string): Alarm | undefined =>
    listAlarms().find(alarm => alarm.code === code && alarm.subject === subject)
  const mined = async (one: Sender) => {
    await network.rpc('evm_mine')
    await one.step()
  }

  for (const [words, code] of [
    ['sequencer temporarily not available', -32_000],
    ['failed to publish transaction to any of the forwarding targets', -32_000],
    ['please retry transaction', -32_000],
    ['no backend is currently healthy to serve traffic', -32_011],
    ['Initial sync is still in progress', -32_008],
    ['delegation authority has pending transaction', -32_000],
  ] as const)
    it(`offers a transaction again, and names the endpoint in an alarm, after: ${words}`, async () => {
      const one = sender()
      endpoint.answers.set('eth_sendRawTransaction', () => refusing(words, code))
      one.submit(call('a'))
      for (let pass = 0; pass < 3; pass++) {
        await one.step()
        time.pass(61_000)
      }
      expect(one.get('a')?.state).to.equal('sent')
      expect(listAlarms().map(({ code }) => code)).to.deep.equal(['endpoint-fault'])
      expect(listAlarms()[0]?.message).to.contain(new URL(endpoint.url).host).and.contain(words)
      endpoint.answers.clear()
      await one.step()
      await mined(one)
      expect(one.get('a')).to.include({ success: true })
      expect(listAlarms()).to.deep.equal([])
    })

  it("raises the tip until it reaches reth's lowest", async () => {
    const one = sender()
    let lowest: bigint | undefined
    endpoint.answers.set('eth_sendRawTransaction', ([raw]) => {
      const { maxPriorityFeePerGas: tip = 0n } = parseTransaction(raw as Hex)
      lowest ??= (tip * 3n) / 2n + 1n
      const words = `transaction priority fee below minimum required priority fee ${lowest}`
      return tip < lowest ? refusing(words, -32_003) : undefined
    })
    one.submit(call('a'))
    for (let pass = 0; pass < 8; pass++) await one.step()
    await mined(one)
    expect(one.get('a')).to.include({ success: true })
  })

  it('signs again, with the same nonce, when the L1 fee of Arbitrum has outgrown the gas', async () => {
    const chainId = 42_161
    const arbitrum = await simulatedChain(1, chainId)
    const node = await faultyEndpoint(arbitrum)
    try {
      await arbitrum.rpc('hardhat_setBalance', account.address, toHex(10n ** 19n))
      const chain = connectChain({ ...arbitrum.chain.config, chainId, rpcUrls: [node.url] })
      const one = createSender({
        chain,
        account,
        calls,
        clock: time.clock,
        log: silentLog,
        config: transactionsSchema.parse({}),
        errors: [],
      })
      node.answers.set('eth_sendRawTransaction', () => refusing('intrinsic gas too low'))
      one.submit(call('a'))
      await one.step()
      node.answers.clear()
      node.answers.set('eth_estimateGas', () => toHex(400_000n))
      await one.step()
      await arbitrum.rpc('evm_mine')
      const { transactions } = await chain.client.getBlock({ includeTransactions: true })
      expect(transactions.map(({ nonce, gas }) => [nonce, gas])).to.deep.equal([[0, 500_000n]])
    } finally {
      await node.close()
      await arbitrum.close()
    }
  })

  for (const [chain, tip] of [
    ['Polygon', '30'],
    ['Base', '0.001'],
  ] as const)
    it(`pays the ${tip} gwei that a node of ${chain} asks for`, async () => {
      endpoint.answers.set('eth_maxPriorityFeePerGas', () => toHex(parseGwei(tip)))
      const one = sender()
      one.submit(call('a'))
      await one.step()
      expect(calls.openAttempts()[0]?.tipPerGas).to.equal(parseGwei(tip))
    })

  it('pays at least the configured tip, and never more than the configured price', async () => {
    endpoint.answers.set('eth_maxPriorityFeePerGas', () => toHex(1n))
    const one = sender({ tipGweiPerGas: 2 })
    one.submit(call('a'))
    await one.step()
    expect(calls.openAttempts()[0]?.tipPerGas).to.equal(parseGwei('2'))
    endpoint.answers.set('eth_maxPriorityFeePerGas', () => toHex(parseGwei('51')))
    const thrifty = sender({ mostGweiPerGas: 50 })
    thrifty.submit(call('b'))
    await thrifty.step()
    expect(thrifty.get('b')?.state).to.equal('queued')
  })

  it('sends transactions with one price on a chain without EIP-1559', async () => {
    endpoint.answers.set('eth_gasPrice', () => toHex(parseGwei('7')))
    const blocks = await network.rpc('eth_getBlockByNumber', 'latest', false)
    const { baseFeePerGas: _, ...block } = blocks as Record<string, unknown>
    endpoint.answers.set('eth_getBlockByNumber', () => block)
    const one = sender()
    one.submit(call('a'))
    await one.step()
    const [attempt] = calls.openAttempts()
    expect(parseTransaction(attempt?.raw ?? '0x')).to.include({ type: 'legacy', gasPrice: parseGwei('7') })
    endpoint.answers.clear()
    await mined(one)
    expect(one.get('a')).to.include({ state: 'confirmed', success: true })
  })

  it('sets a call aside that no block has room for, and goes on with the next', async () => {
    endpoint.answers.set('eth_estimateGas', ([request]) =>
      (request as { to: Hex }).to === OTHER ? refusing('gas required exceeds allowance (30000000)') : undefined,
    )
    const one = sender()
    one.submit(call('endless', OTHER))
    one.submit(call('good'))
    await one.step()
    expect(one.get('endless')).to.deep.include({
      state: 'dropped',
      reason: 'gas required exceeds allowance (30000000)',
    })
    expect(alarmOf('call-set-aside', 'endless')?.message).to.contain('can never succeed')
    await mined(one)
    expect(one.get('good')?.state).to.equal('confirmed')

    endpoint.answers.clear()
    one.submit(call('endless', OTHER))
    expect(alarmOf('call-set-aside', 'endless'), 'asked for again').to.equal(undefined)
    await one.step()
    await mined(one)
    expect(one.get('endless')?.state).to.equal('confirmed')
  })

  it('gives the nonce of a transaction that the node refuses for good to the next call', async () => {
    endpoint.answers.set('eth_sendRawTransaction', ([raw]) =>
      parseTransaction(raw as Hex).to === OTHER ? refusing('exceeds block gas limit') : undefined,
    )
    const one = sender()
    one.submit(call('too big', OTHER))
    one.submit(call('good'))
    await one.step()
    await mined(one)
    expect(one.get('too big')?.state).to.equal('dropped')
    expect(one.get('good')).to.include({ state: 'confirmed', nonce: 0 })
  })

  it('sets aside what a node refuses for reasons it does not know, once it is stuck', async () => {
    endpoint.answers.set('eth_sendRawTransaction', ([raw]) =>
      parseTransaction(raw as Hex).to === OTHER ? refusing('sanctioned destination') : undefined,
    )
    const one = sender()
    one.submit(call('refused', OTHER))
    one.submit(call('good'))
    await one.step()
    expect(one.get('refused')?.state).to.equal('sent')
    time.pass(60_000)
    await one.step()
    expect(one.get('refused')).to.include({ state: 'dropped', reason: 'sanctioned destination' })
    await one.step() // the gap below the good one is filled
    await mined(one)
    expect(one.get('good')?.state).to.equal('confirmed')
  })

  it('asks again for a call that a node does not run this time, and lets the others pass', async () => {
    endpoint.answers.set('eth_estimateGas', ([request]) =>
      (request as { to: Hex }).to === OTHER ? refusing('missing trie node') : undefined,
    )
    const one = sender()
    one.submit(call('later', OTHER))
    one.submit(call('good'))
    await one.step()
    expect([one.get('later')?.state, one.get('good')?.state]).to.deep.equal(['queued', 'sent'])
    endpoint.answers.clear()
    await one.step()
    expect(one.get('later')?.state).to.equal('sent')
  })

  it('offers more at once when the node wants a higher price', async () => {
    const wanted = parseGwei('25')
    endpoint.answers.set('eth_sendRawTransaction', ([raw]) =>
      (parseTransaction(raw as Hex).maxPriorityFeePerGas ?? 0n) < wanted
        ? refusing(`transaction underpriced: gas tip cap 1000000000, minimum needed ${wanted}`)
        : undefined,
    )
    const one = sender()
    one.submit(call('a'))
    await one.step()
    endpoint.answers.set('eth_maxPriorityFeePerGas', () => toHex(wanted))
    await one.step()
    await mined(one)
    expect(one.get('a')?.state).to.equal('confirmed')
  })

  it('waits for ether, says which account needs how much, and lets pass what it can pay', async () => {
    await network.rpc('hardhat_setBalance', account.address, '0x0')
    const one = sender()
    await one.step()
    expect(alarmOf('no-ether', account.address)?.message, 'told before there is anything to pay').to.contain('0 ether')

    endpoint.answers.set('eth_estimateGas', ([request]) =>
      (request as { to: Hex }).to === OTHER ? toHex(5_000_000n) : undefined,
    )
    await network.rpc('hardhat_setBalance', account.address, toHex(10n ** 15n))
    one.submit(call('dear', OTHER))
    one.submit(call('cheap'))
    await one.step()
    expect([one.get('dear')?.state, one.get('cheap')?.state]).to.deep.equal(['queued', 'sent'])
    const alarm = alarmOf('no-ether', account.address)
    expect(alarm?.message).to.contain(account.address).and.to.contain('0.001 ether')
    expect(Number(alarm?.details?.['neededWei'])).to.be.greaterThan(10 ** 15)

    await network.rpc('hardhat_setBalance', account.address, toHex(10n ** 19n))
    await mined(one)
    await mined(one)
    expect(one.get('dear')?.state).to.equal('confirmed')
    expect(alarmOf('no-ether', account.address)).to.equal(undefined)
  })

  it('gives a call a quarter more gas than estimated, as far as a block and a transaction may have it', () => {
    expect(withMargin(100_000n, 30_000_000n)).to.equal(125_000n)
    expect(withMargin(900_000n, 1_000_000n), 'a small block').to.equal(1_000_000n)
    expect(withMargin(16_000_000n, 30_000_000n), 'the cap of a transaction').to.equal(16_777_216n)
    expect(withMargin(20_000_000n, 30_000_000n), 'a chain without that cap').to.equal(25_000_000n)
  })
})
