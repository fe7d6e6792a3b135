/** A network under the rules of each fork. Nobody gets more ether than the plan asks for. */
import { appendFileSync, writeFileSync } from 'node:fs'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { expect } from 'chai'
import { createPublicClient, erc20Abi, http, toHex } from 'viem'
import { startFaultyEndpoint } from '../../services/practice/src/sandbox/faulty-endpoint.ts'
import { ARBITRUM, asArbitrum } from '../support/arbitrum.ts'
import { openNetworkFolder, person, seats } from '../support/growing-network.ts'
import { type Hardfork, hardforks, openHardfork } from '../support/hardfork-chain.ts'
import { reserveNodePorts } from '../support/node-ports.ts'
import { eventually, serviceProcess } from '../support/process.ts'

const START = Date.parse('2027-02-01') / 1_000
const day = (n: number) => formatUtcSeconds(START + n * DAY)
const admin = person(0).address
const quick = { chain: { pollMs: 500, idleMs: 1_000 } }

describe('a network under the rules of a fork', () => {
  const stops: (() => unknown)[] = []
  afterEach(async () => {
    for (const stop of stops.splice(0).reverse()) await stop()
  })

  async function start(hardfork: Hardfork | 'arbitrum', systems: string) {
    const { request, close } = await (hardfork === 'arbitrum'
      ? openHardfork('osaka', new Date(day(0)), ARBITRUM)
      : openHardfork(hardfork, new Date(day(0))))
    const answer = (method: string, params: unknown[]) => request(method, ...params)
    const endpoint = await startFaultyEndpoint(hardfork === 'arbitrum' ? asArbitrum(answer) : answer)
    const client = createPublicClient({ transport: http(endpoint.url), cacheTime: 0 })
    const moveTo = async (seconds: number) => void (await request('evm_mine', seconds))
    const folder = await openNetworkFolder({ url: endpoint.url, client, moveTo })
    stops.push(close, () => endpoint.close(), folder.remove)
    const port = await reserveNodePorts()
    // With the tip as the whole price, a falling base fee cannot make up for too little gas in the plan.
    await request('hardhat_setNextBlockBaseFeePerGas', '0x7')
    await request('evm_mine')
    await folder.run(
      `deploy init --organisation Club --site http://127.0.0.1:${port + 10} --port ${port} --token test --admin ${admin} --systems ${systems}`,
    )

    folder.edit({ declines: ['alerts', 'backup'] })

    async function applyAsPlanned(): Promise<void> {
      await request('hardhat_setBalance', admin, '0x0')
      const { cost, shortfall } = await folder.plan()
      const sent = shortfall?.wei ?? 0n
      await request('hardhat_setBalance', admin, toHex(sent))
      await folder.apply()
      const fees = sent - cost.servicesWei - (await client.getBalance({ address: admin }))
      console.log(`      ${hardfork}, ${systems}: planned ${cost.feesWei} wei in fees, paid ${fees}`)
      expect(Number(cost.feesWei) / Number(fees)).to.be.within(0.9, 2)
    }
    return { ...folder, request, client, moveTo, port, applyAsPlanned }
  }

  for (const systems of ['rounds', 'rails', 'nvm'])
    it(`deploys ${systems} alone under amsterdam`, async () => {
      const { edit, applyAsPlanned } = await start('amsterdam', systems)
      if (systems === 'nvm') edit({ seats })
      await applyAsPlanned()
      if (systems !== 'rounds') return
      edit({ systems: ['rounds', 'rails'] })
      await applyAsPlanned()
    })

  it("draws no arbiters by blocks on Arbitrum, whose contracts count Ethereum's", async () => {
    const { read, edit, apply } = await start('arbitrum', 'all')
    edit({ rules: { ...read('network.json').rules, draws: 'blocks' } })
    const problem = await apply().then(String, String)
    expect(problem).to.contain('count the blocks of its parent chain')
  })

  for (const hardfork of [...hardforks, 'arbitrum'] as const)
    it(`pays a season under ${hardfork}`, async () => {
      const { at, read, write, edit, run, request, client, moveTo, port, applyAsPlanned } = await start(hardfork, 'all')
      writeFileSync(at('rain.csv'), 'date,rain\n2027-01-31,0.0\n')
      edit({
        sources: {
          rain: { kind: 'pinned', path: 'rain.csv', url: 'https://club.example/rain.csv', licence: 'CC0-1.0' },
        },
        settings: { relayer: quick, observatory: quick, keeper: quick },
        seats,
      })
      await applyAsPlanned()
      const { registry, assets } = read('manifest.json')
      const token = assets.nxUSD
      write('terms.json', {
        version: 1,
        feed: {
          model: 'rain-sum-extreme',
          modelVersion: '1.1.0',
          params: { days: 1 },
          datasetVersion: '2027',
          decimals: 1,
          source: { adapter: 'csv', dataset: 'rain', options: {} },
          uncertainty: null,
        },
        xDecimals: 1,
        formula: { rounding: 'down', knots: [{ x: '20 mm', below: '0 %', at: '100 %', above: '100 %' }] },
        asset: token,
        coverAssets: '1000000000',
        window: { from: day(3), to: day(4) },
        minEql: 1,
        waitingSeconds: 0,
        reportingDeadline: day(210),
      })
      write('pool.json', {
        version: 1,
        asset: 'nxUSD',
        manager: admin,
        startsAt: day(2),
        complaintBond: '500 nxUSD',
        sources: { rain: 'rain.csv' },
        offers: [{ terms: 'terms.json', premiumPercent: 5 }],
      })
      const pool = /^pool: (\w+)$/m.exec(await run('pool create --allow-unmeasured pool.json --yes'))?.[1]
      await run(`pool deposit ${pool} --amount "3000 nxUSD" --yes`)
      await moveTo(START + 2 * DAY)
      const farmers = [20, 21, 22].map(n => person(n).address)
      for (const farmer of farmers)
        await run(`pool buy --allow-unmeasured ${pool} --offer 0 --amount "300 nxUSD" --holder ${farmer} --yes`)

      appendFileSync(at('rain.csv'), `${day(3).slice(0, 10)},31.5\n`)
      await moveTo(START + 5 * DAY)
      const range = { address: registry, fromBlock: await client.getBlockNumber() }
      await request('evm_setIntervalMining', 300)
      const node = serviceProcess({
        name: 'the node',
        url: `http://127.0.0.1:${port}`,
        logFile: at('node.log'),
        args: ['node', 'run', '--dir', at('node')],
        crashing: [],
      })
      stops.push(node.stop)
      await node.start()
      const waitFor = (what: string, isDone: () => Promise<unknown>) =>
        eventually(what, async () => (await isDone()) || undefined).catch(error =>
          expect.fail(`${error.message}\n${node.log().slice(-4_000)}`),
        )
      await waitFor('the evidence', async () => (await client.getLogs(range)).length)
      await moveTo(START + 8 * DAY)
      for (const farmer of farmers) {
        const balance = () =>
          client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [farmer] })
        expect(await waitFor('the payout', balance)).to.equal(300_000_000n)
      }
      await run(`pool audit ${pool}`)
    })
})
