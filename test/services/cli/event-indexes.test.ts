import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { connect } from '@nexus/lib/connect'
import { checkPayout, exportParquet, getTrustedIndexes, withFullScan } from '@nexus/lib/index'
import { readEvents } from '@nexus/runtime/events/read'
import { expect } from 'chai'
import { type Abi, type Client, createClient, http, zeroHash } from 'viem'
import { chooseIndexes } from '../../../services/cli/src/shared/event-indexes.ts'
import { invocation } from '../../../services/cli/src/shared/invocation.ts'
import type { EventIndex } from '../../../services/runtime/src/event-index/format.ts'
import { createHints } from '../../../services/runtime/src/event-index/hints.ts'
import { type IndexedNetwork, startIndexedNetwork } from '../../support/indexed-network.ts'
import { type OldEndpoint, RANGE_BLOCKS, startCountingEndpoint } from '../../support/old-network.ts'

describe('readers of event indexes', () => {
  let network: IndexedNetwork
  let endpoint: OldEndpoint
  let honest: EventIndex
  before(async () => {
    network = await startIndexedNetwork(3)
    endpoint = await network.serve(12 * RANGE_BLOCKS)
    honest = await network.buildIndex(endpoint)
  })
  after(() => network?.stop())

  const without = (isOmitted: (event: EventIndex['events'][number]) => boolean): EventIndex => ({
    ...honest,
    events: honest.events.filter(event => !isOmitted(event)),
  })
  /** Leaves out the rest of the demo from a block on. A single block would be fetched with the listed ones around it. */
  const cutAt = (first: number, last = endpoint.gaps.after): EventIndex => ({
    ...honest,
    events: honest.events.map(event => ({
      ...event,
      blocks: (event.blocks ?? []).filter(block => block < first || block > last),
      subjects: null,
    })),
  })
  const newClient = () => createClient({ transport: http(endpoint.url, { retryCount: 0 }) })
  const runs = () => ({ address: network.manifest.payoutRuns, abi: payoutRunsAbi, fromBlock: 1n }) as const
  async function nameLine(): Promise<string> {
    const [opened] = await network.rpc.client.getContractEvents({ ...runs(), eventName: 'RunOpened' })
    return `${opened?.args.runId}:0`
  }

  it('pay for ranges with events, and not for 150 million empty blocks', () => network.compareCosts([150_000_000]))

  it("pay no more for a person's receipt if the empty blocks lie between the sale and the payout", async () => {
    const [costs, payouts]: [number[], unknown[]] = [[], []]
    for (const emptyBlocks of [0, 300 * RANGE_BLOCKS]) {
      const served = await network.serve(emptyBlocks, 'payout')
      network.publish(await network.buildIndex(served))
      const { status, stdout, stderr, calls } = await network.run(served, ['reconstruct', await nameLine(), '--json'])
      expect(status, stderr).to.equal(0)
      payouts.push(JSON.parse(stdout).line.payout?.tx)
      costs.push(calls.length)
    }
    const [young = 0, old] = costs
    expect(payouts[1]).to.equal(payouts[0]).and.match(/^0x/)
    expect(old).to.be.at.most(young + endpoint.gaps.count + 1 + 50)
  })

  it('find each event that the state of its contract counts, though the index leaves it out', async () => {
    const { manifest } = network
    const queries = [
      { address: manifest.registry, abi: evidenceRegistryAbi, eventName: 'AepDisputed' },
      { address: manifest.rails?.factory, abi: railFactoryAbi, eventName: 'RailOpened' },
      { address: manifest.funding?.factory, abi: roundFactoryAbi, eventName: 'RoundOpened' },
      { address: manifest.feedFees, abi: feedFeesAbi, eventName: 'BudgetOpened' },
      { ...coverPoolsOf(manifest), eventName: 'CoverBought', args: { coverId: BigInt(network.poolId) + 2n } },
      { ...runs(), eventName: 'RunChanged' },
    ]
    for (const one of queries) {
      const query = { ...one, abi: one.abi as Abi, fromBlock: 1n }
      const all = await network.rpc.client.getContractEvents(query)
      expect(all, one.eventName).to.have.length.above(0)
      for (const index of [honest, cutAt(Number(all.at(-1)?.blockNumber))]) {
        network.publish(index)
        const { client } = await connect(newClient(), manifest)
        expect(await readEvents(client, query), one.eventName).to.deep.equal(all)
        expect(client.transport['hints'].use().ignored, one.eventName).to.have.length(index === honest ? 0 : 1)
      }
    }
  })

  it("find an event that the index lists for its contract, and leaves out of its holder's list", async () => {
    const { manifest } = network
    const coverId = BigInt(network.poolId) + 2n
    const sales = { ...coverPoolsOf(manifest), eventName: 'CoverBought', fromBlock: 1n } as const
    const [sale] = await network.rpc.client.getContractEvents({ ...sales, args: { coverId } })
    const byCover = (subjects: object | null) => Object.entries(subjects ?? {}).filter(([key]) => key.startsWith('1:'))
    const events = honest.events.map(one => ({ ...one, subjects: Object.fromEntries(byCover(one.subjects)) }))
    network.publish({ ...honest, events })
    const { client } = await connect(newClient(), manifest)
    expect(await readEvents(client, { ...sales, args: { coverId, holder: sale?.args.holder } })).to.deep.include(sale)
  })

  it("find a pack's dispute, though the index lists only its ruling, or leaves out its anchor too", async () => {
    const { manifest } = network
    const query = {
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      eventName: 'AepDisputed',
      fromBlock: 1n,
    } as const
    const [dispute] = await network.rpc.client.getContractEvents(query)
    for (const index of [
      without(({ topic }) => topic === dispute?.topics[0]),
      without(({ address }) => address === manifest.registry.toLowerCase()),
    ]) {
      network.publish(index)
      const { client } = await connect(newClient(), manifest)
      expect(await readEvents(client, { ...query, args: { aepId: dispute?.args.aepId } })).to.deep.equal([dispute])
    }
  })

  it('audit a pool as a scan does, whatever the index says, and name the index that they trusted', async () => {
    const audit = async (index: EventIndex, ...more: string[]) => {
      network.publish(index)
      const { status, stdout, stderr, calls } = await network.run(endpoint, [
        ...network.jobs.audit.args,
        '--json',
        ...more,
      ])
      expect(status, stderr).to.equal(0)
      const { trustedIndexes = [], ...result } = JSON.parse(stdout)
      expect(stderr.includes(`trusts the event indexes of ${network.operator.url}`)).to.equal(trustedIndexes.length > 0)
      return { result, trustedIndexes, calls }
    }
    const scanned = await audit(honest, '--full-scan')
    expect(scanned.trustedIndexes).to.deep.equal([])
    const paidIn = await network.rpc.client.getTransactionReceipt({ hash: network.payouts[0]?.tx ?? '0x' })
    const cases: Record<string, [EventIndex, isTrusted: boolean]> = {
      'omits a payout': [cutAt(Number(paidIn.blockNumber)), true],
      'omits a transfer': [cutAt(honest.anchor.number, honest.anchor.number), true],
      'is stale': [await network.buildIndex(endpoint, 5 * RANGE_BLOCKS), true],
      'has another chain ID': [{ ...honest, chainId: 1 }, false],
      'has other blocks': [{ ...honest, anchor: { ...honest.anchor, hash: zeroHash } }, false],
    }
    for (const [name, [index, isTrusted]] of Object.entries(cases)) {
      const { result, trustedIndexes } = await audit(index)
      expect(result, name).to.deep.equal(scanned.result)
      expect(trustedIndexes, name).to.deep.equal(isTrusted ? [network.operator.url] : [])
    }
  })

  it('call no audit right or wrong whose endpoint has left out a payout', async () => {
    const tx = network.payouts[0]?.tx
    const lossy = await startCountingEndpoint(async (method, params) => {
      const answer = await endpoint.answer(method, params)
      const logs = answer as { transactionHash: string }[]
      return method === 'eth_getLogs' ? logs.filter(({ transactionHash }) => transactionHash !== tx) : answer
    })
    network.publish(honest)
    try {
      for (const more of [[], ['--full-scan']]) {
        const { status, stderr } = await network.run({ ...endpoint, ...lossy }, [...network.jobs.audit.args, ...more])
        expect([status, stderr.includes('delete the event cache')], stderr).to.deep.equal([75, true])
      }
    } finally {
      lossy.close()
    }
  })

  it("use the index for a seat's duties on a chain of a few days, and miss none at a site's URL", async () => {
    const young = await network.serve(3_000)
    network.publish(await network.buildIndex(young))
    const site = { ...network.manifest, publicStores: [network.operator.url] }
    const hints = createHints(site, { stores: [`${network.operator.url}/site`] })
    expect([(await hints.load()).length, hints.use().ignored]).to.deep.equal([1, []])
    const { calls } = await network.run(young, network.jobs.duties.args)
    const widest = calls.map(({ method, params }) =>
      method === 'eth_getLogs' ? [Object(params?.[0]).address].flat().length : 0,
    )
    const index = await network.buildIndex(young)
    expect(Math.max(...widest)).to.be.at.most(Object.keys(index.contracts).length)
  })

  it('check a payout as a scan does, though the index leaves out the registry or the payout', async () => {
    const { manifest } = network
    const hash = network.payouts[0]?.tx ?? '0x'
    const check = async (client: Client) => ({
      ...(await checkPayout(client, { manifest, hash })),
      trusted: getTrustedIndexes(client),
    })
    network.publish(honest)
    const scanned = await check(withFullScan(newClient()))
    expect(scanned).to.deep.include({ ok: true, trusted: [] })
    for (const index of [
      without(({ address }) => address === manifest.registry.toLowerCase()),
      cutAt(Number((await network.rpc.client.getTransactionReceipt({ hash })).blockNumber)),
    ]) {
      network.publish(index)
      expect(await check(newClient())).to.deep.equal({ ...scanned, trusted: [network.operator.url] })
    }
  })

  it("do not say that every step of a person's line holds, since nothing counts runs", async () => {
    network.publish(honest)
    const { status, stdout, stderr } = await network.run(endpoint, ['reconstruct', await nameLine()])
    expect(status, stderr).to.equal(0)
    expect(stdout).to.include(`trusts the event indexes of ${network.operator.url}`).and.not.include('every step holds')

    const receipt = ['fiat', 'receipt', `${/receipt (\w+)/.exec(stdout)?.[1]}`, '--json']
    const found = await network.run(endpoint, receipt)
    expect(found.stderr).to.include('trusts the event indexes')
    expect(JSON.parse(found.stdout).trustedIndexes).to.deep.equal([network.operator.url])
    network.publish(without(({ address }) => address === runs().address?.toLowerCase()))
    expect((await network.run(endpoint, receipt)).stdout)
      .to.equal(found.stdout)
      .and.not.equal('')
  })

  it('export the same tables whatever the index leaves out, since a file cannot say whom it trusts', async () => {
    const { manifest } = network
    network.publish(without(({ address }) => address === coverPoolsOf(manifest).address.toLowerCase()))
    const client = newClient()
    const { tables } = await exportParquet(client, { manifest })
    expect(tables.payouts.rowCount).to.be.above(0)
    expect(getTrustedIndexes(client)).to.deep.equal([])
  })

  it('do not include services, apply, the hand-over, payments and reports', () => {
    const uses = (command: string) =>
      invocation.run({ path: command.split(' '), input: {} }, () => chooseIndexes(undefined).useIndexes)
    const commands = [
      'deploy apply',
      'deploy hand-over',
      'rail apply',
      'node run',
      'nvm watch',
      'pay approve',
      'report supervisor',
      'report parquet',
      'report verify-notice',
      'payout',
      'nvm vote',
    ]
    expect(commands.filter(uses)).to.deep.equal(['report verify-notice', 'payout', 'nvm vote'])
    expect(chooseIndexes(undefined).useIndexes).to.equal(false)
  })
})
