import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { buyCover, deposit, type NexusError, openPool, sendPrepared } from '@nexus/lib/actions'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { createSender } from '@nexus/runtime/sender/sender'
import { systemClock } from '@nexus/runtime/service/clock'
import { chainSchema, transactionsSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import {
  type Address,
  createWalletClient,
  encodeFunctionData,
  erc20Abi,
  getAddress,
  type Hex,
  http,
  keccak256,
  parseEther,
  parseGwei,
  slice,
  toHex,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { sendAndWait } from '../../../support/anvil.ts'
import { type Assistant, openAssistant } from '../../../support/assistant.ts'
import { nexus } from '../../../support/nexus.ts'
import { eventually } from '../../../support/process.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { openSeller, poolsOn, seller } from '../../payments/premiums/seller.ts'
import { droughtTerms } from '../pool-fixtures.ts'
import { cases, type Endpoint, type Fault, startEndpoint } from './cases.ts'

const { sponsor: insurer, underwriter: buyer, reviewer: agent, manager: pauper, deployer, operators } = accounts
const SUM = 80n * USD
const DOWN: Fault = { answer: 'lost', goesDown: true }
const holderFor = (...names: string[]): Address => getAddress(slice(keccak256(toHex(names.join())), 0, 20))

/** Buys one cover. @param isImpatient gives up at once @returns the error, if it reports one */
type Face = (holder: Address, isImpatient: boolean) => Promise<{ code: string; message: string } | undefined>

describe('sending a payment (long)', () => {
  let world: RecordsWorld
  let endpoint: Endpoint
  let assistant: Assistant
  let impatientAssistant: Assistant
  let poolId: Hex
  let coverId: Hex
  let token: Address

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    const { manifest, rpc } = world
    token = manifest.assets['nxUSD'] ?? expect.fail()
    endpoint = await startEndpoint(world.chain.url)
    const pools = poolsOn(rpc, world)
    for (const { address } of [insurer, buyer, seller]) await pools.mint(address, 1_000_000n * USD)
    for (const { address: to } of [seller, agent, pauper])
      await sendAndWait(rpc, deployer, { to, value: parseEther('10') })
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    const offers = [{ terms: droughtTerms('2018-02-01', '2018-02-11'), premiumPercent: 5, reportDays: 30 }]
    const pool = {
      sources: { kisumu: null },
      asset: 'nxUSD',
      startsAt: seconds('2018-01-01'),
      complaintBond: 0n,
      offers,
    }
    const opened = await openPool(rpc.walletOf(insurer), { manifest, pool, allowUnmeasured: true })
    poolId = opened.poolId
    coverId = opened.coverIds[0] ?? expect.fail()
    await deposit(rpc.walletOf(insurer), { manifest, poolId, assets: 500_000n * USD })
    await pools.approve()
    await world.clock.moveTo(seconds('2018-01-02'))

    const holders = ['agent', 'MCP'].flatMap(face => Object.keys(cases).map(name => holderFor(face, name)))
    const mandate = {
      version: 1,
      agent: { name: 'Helper', account: agent.address },
      buy: holders.map(holder => ({ cover: coverId, holder, maxPremium: '4 nxUSD' })),
      total: '100 nxUSD',
      until: '2018-01-20T00:00:00Z',
    }
    writeFileSync(world.file('mandate.json'), JSON.stringify(mandate))
    // The owner's command is interrupted too: the agent can buy only if its repetition writes the signatures.
    const sign = ['agent', 'sign', world.file('mandate.json'), '--fund', '200 nxUSD']
    await world.act(insurer, ...sign)
    void endpoint.arm(DOWN)
    expect(await run(insurer, sign, true)).to.include({ code: 'unknown' })
    endpoint.heal()
    expect(await run(insurer, sign)).to.equal(undefined)
    const args = ['--mandate', world.file('mandate.json'), ...on()]
    assistant = await openAssistant(args, envFor(agent))
    impatientAssistant = await openAssistant(args, envFor(agent, true))
  })
  afterEach(() => endpoint.heal())
  after(async () => {
    await Promise.all([assistant?.client.close(), impatientAssistant?.client.close()])
    endpoint?.close()
    await world?.stop()
  })

  const on = () => ['--rpc', endpoint.url, '--manifest', world.manifestFile, '--key-env', 'KEY']
  const envFor = ({ privateKey }: Account, isImpatient = false) => ({
    KEY: privateKey,
    NEXUS_JOURNAL: world.file('journal'),
    NEXUS_RECEIPT_TIMEOUT: isImpatient ? '0.001' : '',
  })
  async function run(who: Account, args: string[], isImpatient = false): ReturnType<Face> {
    const { status, stderr } = await nexus([...args, ...on(), '--yes', '--json'], { env: envFor(who, isImpatient) })
    return status === 0 ? undefined : JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
  }
  const buying = (holder: Address) => [
    'pool',
    'buy',
    '--allow-unmeasured',
    poolId,
    '--offer',
    '0',
    '--amount',
    '80 nxUSD',
    '--holder',
    holder,
  ]
  const insured = (holder: Address) =>
    world.rpc.client.readContract({
      ...coverPoolsOf(world.manifest),
      functionName: 'balanceOf',
      args: [holder, BigInt(coverId)],
    })
  const clientFor = (account: Address | ReturnType<typeof privateKeyToAccount>) =>
    createWalletClient({ account, pollingInterval: 10, transport: http(endpoint.url, { retryCount: 0 }) })
  const local = privateKeyToAccount(buyer.privateKey)
  const failure = (action: Promise<unknown>) =>
    action.then(
      () => undefined,
      (error: NexusError) => error,
    )
  const sdk =
    (account: Parameters<typeof clientFor>[0]): Face =>
    (holder, isImpatient) =>
      failure(
        buyCover(clientFor(account), {
          manifest: world.manifest,
          coverId,
          holder,
          sumInsuredAssets: SUM,
          receiptTimeoutMs: isImpatient ? 1 : undefined,
        }),
      )
  let reasons = 0

  const faces = {
    SDK: sdk(local),
    'SDK with a wallet': sdk(buyer.address),
    command: (holder, isImpatient) => run(buyer, buying(holder), isImpatient),
    agent(holder, isImpatient) {
      const wish = ['--cover', coverId, '--amount', '80 nxUSD', '--holder', holder, '--reason', `Reason ${++reasons}`]
      return run(agent, ['agent', 'buy', world.file('mandate.json'), ...wish], isImpatient)
    },
    async MCP(holder, isImpatient) {
      const wish = { cover: coverId, amount: '80 nxUSD', holder, reason: `Reason ${++reasons}` }
      const { error, bought } = await (isImpatient ? impatientAssistant : assistant).ask('buy_cover', wish)
      expect(bought).not.to.equal(false)
      return error
    },
  } satisfies Record<string, Face>

  for (const [name, fault] of Object.entries(cases))
    describe(`through an endpoint that ${name}`, () => {
      for (const [face, buy] of Object.entries(faces))
        it(`${face}: pays once, and reports success`, async () => {
          const holder = holderFor(face, name)
          const paid = endpoint.arm(fault)
          if (fault.goesDown) {
            const error = await buy(holder, true)
            expect(error?.code, error?.message).to.equal('unknown')
            expect(error?.message).to.contain(face === 'SDK with a wallet' ? 'gave no hash' : await paid)
            endpoint.heal()
          }
          expect((await buy(holder, false))?.message).to.equal(undefined)
          expect(await insured(holder)).to.equal(SUM)
          if (face === 'agent' || face === 'MCP')
            expect(readFileSync(world.file('mandate-episodes.jsonl'), 'utf8')).to.contain(await paid)
          else {
            expect((await buy(holder, false))?.message).to.equal(undefined)
            expect(await insured(holder), 'a second purchase that is meant').to.equal(2n * SUM)
          }
          expect(readdirSync(world.file('journal'))).to.deep.equal([])
        })

      it('service: pays once, and reports success', async () => {
        const { chainId } = world.manifest
        const store = openStore(':memory:', [callsMigration])
        const sender = createSender({
          chain: connectChain(chainSchema.parse({ chainId, rpcUrls: [endpoint.url], confirmations: 1 })),
          account: privateKeyToAccount(insurer.privateKey),
          calls: openCalls(store),
          clock: systemClock,
          log: silentLog,
          config: transactionsSchema.parse({}),
          errors: [],
        })
        const holder = holderFor('service', name)
        const { address: to, abi } = coverPoolsOf(world.manifest)
        const paid = endpoint.arm(fault)
        sender.submit({
          key: 'buy',
          to,
          data: encodeFunctionData({ abi, functionName: 'buy', args: [BigInt(coverId), SUM, holder] }),
        })
        for (let pass = 0; pass < 6; pass++) await sender.step().catch(endpoint.heal)
        expect(sender.get('buy')).to.include({ state: 'confirmed', success: true, txHash: await paid })
        expect(await insured(holder)).to.equal(SUM)
        store.close()
      })
    })

  it('mobile money: buys once and refunds nothing, in each case', async () => {
    const offers = [{ cover: coverId, name: 'Maize', rate: '125' }]
    const shop = await openSeller(world, { name: 'shop', rpcUrl: endpoint.url, offers })
    try {
      await shop.start()
      for (const [n, [name, fault]] of Object.entries(cases).entries()) {
        const [person, phone] = [`F-${n}`, `25471200015${n}`]
        const paid = endpoint.arm(fault)
        const { status, stderr } = await shop.sell(
          '--id',
          person,
          '--phone',
          phone,
          '--amount',
          '10,000',
          '--cover',
          coverId,
        )
        expect(status, stderr).to.equal(0)
        await paid
        if (fault.goesDown) {
          await shop.kill9()
          endpoint.heal()
          await shop.start()
        }
        const { holder } = await eventually(name, async () =>
          (await shop.sales())?.find(sale => sale.person === person && sale.state === 'covered'),
        )
        expect([await insured(holder), shop.movesOn(phone)], name).to.deep.equal([SUM, [-50_000]])
      }
    } finally {
      await shop.close()
    }
  })

  for (const [signal, fault] of [
    ['SIGKILL', DOWN],
    ['SIGINT', { ...DOWN, swallows: true }],
  ] as const)
    it(`resumes a command after ${signal}, although the account could pay only once`, async () => {
      const holder = holderFor(signal)
      await poolsOn(world.rpc, world).mint(pauper.address, 4n * USD)
      const paid = endpoint.arm(fault)
      const args = ['services/cli/src/main.ts', ...buying(holder), ...on(), '--yes']
      const child = spawn(process.execPath, args, { env: { ...process.env, ...envFor(pauper) }, stdio: 'ignore' })
      const gone = once(child, 'exit')
      await Promise.race([paid, gone])
      const repeat = (...more: string[]) =>
        nexus([...buying(holder), ...world.on, '--key-env', 'KEY', '--json', ...more], { env: envFor(pauper) })
      const early = await repeat('--yes')
      child.kill(signal)
      await gone
      expect(early.stderr).to.contain('run-in-progress')
      expect((await repeat()).stderr).to.contain('not-confirmed')
      const { stdout, stderr, status } = await repeat('--yes')
      expect(status, stderr).to.equal(0)
      expect(JSON.parse(stdout)).to.include({ sent: true, resumed: true })
      expect(await insured(holder)).to.equal(SUM)
    })

  const transfers = (to: Address, amounts: bigint[], receiptTimeoutMs?: number) => {
    const calls = amounts.map(assets => ({
      label: 'pay',
      address: token,
      abi: erc20Abi,
      functionName: 'transfer',
      args: [to, assets],
    }))
    return sendPrepared(clientFor(local), { manifest: world.manifest, calls, receiptTimeoutMs })
  }
  const balance = (account: Address) =>
    world.rpc.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] })

  it('goes on in the middle of several payments, also equal ones', async () => {
    const to = holderFor('several')
    void endpoint.arm({ ...DOWN, skips: 1 })
    expect(await failure(transfers(to, [1n, 10n, 10n, 100n], 1))).to.include({ code: 'unknown' })
    endpoint.heal()
    expect(await transfers(to, [1n, 10n, 10n, 100n])).to.have.length(4)
    expect(await balance(to)).to.equal(121n)
  })

  it('does not take the first payment for the second, when the nonce is stale', async () => {
    const to = holderFor('stale')
    await transfers(to, [1n, 1n])
    void endpoint.arm({ staleNonces: 2 })
    await Promise.all([transfers(to, [1n]), transfers(to, [1n])])
    expect(await balance(to)).to.equal(4n)
  })

  async function losePayment(to: Address): Promise<void> {
    void endpoint.arm({ ...DOWN, swallows: true })
    expect(await failure(transfers(to, [5n], 1))).to.include({ code: 'unknown' })
    endpoint.heal()
  }

  it('makes a payment that never arrived, after its nonce went to another', async () => {
    const to = holderFor('overtaken')
    await losePayment(to)
    await transfers(to, [100n])
    await transfers(to, [5n])
    expect(await balance(to)).to.equal(105n)
  })

  it('offers more for a payment that it resumes, if fees have risen', async () => {
    const to = holderFor('repriced')
    await world.rpc.request('evm_mine') // Anvil suggests the last block's tip, and after an empty block 1 gwei
    await losePayment(to)
    void endpoint.arm({ tip: toHex(parseGwei('20')) })
    const [sent] = await transfers(to, [5n])
    const { maxPriorityFeePerGas } = await world.rpc.client.getTransaction({ hash: sent?.tx ?? '0x' })
    expect([await balance(to), maxPriorityFeePerGas]).to.deep.equal([5n, parseGwei('20')])
  })

  it('does not report an interrupted purchase as that of a changed list', async () => {
    const [first, second, file] = [holderFor('first'), holderFor('second'), world.file('members.csv')]
    const args = ['pool', 'buy', '--allow-unmeasured', poolId, '--offer', '0', '--members', file, '--again']
    writeFileSync(file, `account,sum insured\n${first},80\n`)
    const paid = endpoint.arm(DOWN)
    expect(await run(buyer, args, true)).to.include({ code: 'unknown' })
    endpoint.heal()
    writeFileSync(file, `account,sum insured\n${second},80\n`)
    expect((await run(buyer, args))?.message)
      .to.contain('has changed')
      .and.contain(await paid)
    expect(await run(buyer, args)).to.equal(undefined)
    expect([await insured(first), await insured(second)]).to.deep.equal([SUM, SUM])
  })

  it('pays once if the repetition is typed in another way', async () => {
    const [holder, file] = [holderFor('retyped'), world.file('retyped.csv')]
    const args = (amount: string, table = file) => [
      'pool',
      'buy',
      '--allow-unmeasured',
      poolId,
      '--offer',
      '0',
      '--amount',
      amount,
      '--members',
      table,
      '--again',
    ]
    writeFileSync(file, `name,account\nAchieng,${holder}\n`)
    const paid = endpoint.arm(DOWN)
    expect(await run(buyer, args('80 nxUSD'), true)).to.include({ code: 'unknown' })
    endpoint.heal()
    const dryRun = () => nexus([...args('80 nxUSD'), ...on(), '--dry-run'], { env: envFor(buyer) })
    expect((await dryRun()).stderr).to.contain(await paid)
    expect(await run(buyer, args('80000000 base units'))).to.include({ code: 'unfinished-run' })
    expect(await run(buyer, args('80.00nxUSD', file.replace('retyped', './retyped')))).to.equal(undefined)
    expect(await insured(holder)).to.equal(SUM)
    const { stdout, stderr } = await dryRun()
    expect(stdout + stderr)
      .to.contain('already hold this cover: 1 of 1')
      .and.not.contain('interrupted')
    expect(await run(buyer, args('80000000 base units'))).to.equal(undefined)
    expect(await insured(holder), 'a second purchase that is meant').to.equal(2n * SUM)
  })

  it('says that nothing can resume, if the journal cannot be written', async () => {
    const env = { ...envFor(buyer, true), NEXUS_JOURNAL: `${world.manifestFile}/journal` }
    void endpoint.arm(DOWN)
    const { stderr } = await nexus([...buying(holderFor('no record')), ...on(), '--yes'], { env })
    expect(stderr).to.contain('would send it a second time')
  })

  it('sends, and warns, if the journal cannot be written', async () => {
    const holder = holderFor('no journal')
    const env = { ...envFor(buyer), NEXUS_JOURNAL: `${world.manifestFile}/journal` }
    const { status, stderr } = await nexus([...buying(holder), ...on(), '--yes'], { env })
    expect([status, await insured(holder)], stderr).to.deep.equal([0, SUM])
    expect(stderr).to.contain('set NEXUS_JOURNAL')
  })
})
