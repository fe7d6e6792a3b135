import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { serveForecasts } from '@nexus/practice/local/early-action/forecast-service'
import { expect } from 'chai'
import { eventually, getJson } from '../support/process.ts'
import { enrolHouseholds } from './support/households.ts'
import { controlNode, deployNetwork, type Network, setUpPayments } from './support/installed-network.ts'
import { asStranger, confirmedReceipt, publishedPayout } from './support/stranger.ts'

const forecastAt = (url: string) => ({
  kind: 'forecast',
  title: 'GEOGLOWS',
  service: 'geoglows',
  model: 'GEOGLOWS 2',
  thresholdsFrom: '2027-05-01',
  options: { address: `${url}{issue-compact}`, value: 'ensemble_{01..51}', unit: 'm3/s' },
})
const FLOOD_LIKELY = { source: 'geoglows', members: '> 2500', is: '>= 50', days: '1..5' }

interface Rule {
  sources: Record<string, object>
  conditions: Record<string, object>
  when: string
  /** What operators list, as `NAME=URL`. */
  allowed: readonly string[]
}

/** Sells a plan of 600 USD for 1 to 4 August 2027, to three households. */
async function fundPlan(network: Network, { sources, conditions, when, allowed }: Rule) {
  const { nexus, json, write } = network
  const nodes = controlNode(network)
  const households = await enrolHouseholds(network, await setUpPayments(network))
  write('karnali.json', {
    version: 1,
    name: 'Karnali floods',
    place: 'Bardiya, Nepal',
    season: '08-01..08-04',
    sources,
    conditions,
    phases: [{ name: 'activation', when, payees: 'households.csv', budget: '600 USD' }],
  })
  await nexus(`plan pool karnali.json --year 2027 --asset nxUSD --manager ${network.addressIn('admin')}`)
  const offer = async (how: string) =>
    (await json(`pool create karnali-2027/pool.json --skip-rehearsal ${how}`, 'admin')).effects
  const { poolId } = await offer('--allow-unmeasured --dry-run')
  await nodes.allow(`${allowed.map(source => `--source ${source}`).join(' ')} --pool ${poolId}`)
  await nodes.start()
  await eventually(
    'a quorum to agree',
    async () => (await offer('--allow-unmeasured --dry-run')).measurements[0].verdict === 'yes' || undefined,
  )
  await offer('--yes')
  await nexus(`pool deposit ${poolId} --amount "600 nxUSD" --yes`, 'admin')
  await network.moveTo('2027-07-31T00:00:00Z')
  await nexus(`pool buy ${poolId} --offer 0 --amount "600 nxUSD" --list list.json --yes`, 'admin')
  await network.addEmptyBlocks(1_000_000)
  return {
    anchored: (count: number) =>
      eventually(`${count} anchored readings`, async () => {
        const { jobs = [] } =
          (await getJson<{ jobs: { outcome: { kind: string } }[] }>(`${nodes.observatories[0]}/jobs`)) ?? {}
        return jobs.filter(({ outcome }) => outcome.kind === 'anchored').length === count || undefined
      }),
    async expectPaidAndVerified() {
      await network.passHours(1)
      await households.approveWhenTold()
      expect(await households.paidAtProvider()).to.deep.equal([12_900, 25_800, 38_700])

      const payout = await asStranger(
        network,
        'reconstruct',
        await publishedPayout(network, households.holder),
        '--json',
      )
      expect(payout.status, payout.stderr).to.equal(0)
      expect(JSON.parse(payout.stdout)).to.include({ ok: true, byProof: true })
      const receipt = await confirmedReceipt(network, await households.receiptCodeOf('H-3'))
      expect([receipt.status, receipt.stdout.includes('38,700 KES')], receipt.stderr).to.deep.equal([0, true])
    },
  }
}

async function serveErrors() {
  const server = createServer((_, response) => response.writeHead(500).end('{"error":"An unexpected error occurred"}'))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/ensembles/`, // it listens on a port
    async stop() {
      server.closeAllConnections()
      await once(server.close(), 'close')
    },
  }
}

/** `npm run test:deep` runs it. */
if (process.env['NEXUS_DEEP'] === '1')
  describe('an early-action plan, with the installed package and no script', () => {
    let network: Network
    let service: { stop(): Promise<void> }
    beforeEach(async () => {
      network = await deployNetwork('2027-07-01T00:00:00Z')
    })
    afterEach(() => Promise.all([network?.stop(), service?.stop()]))

    it('pays households on their phones on the day after the forecast, and a stranger verifies it', async () => {
      const forecasts = await serveForecasts()
      service = forecasts
      const plan = await fundPlan(network, {
        sources: { geoglows: forecastAt(forecasts.url) },
        conditions: { 'flood-likely': FLOOD_LIKELY },
        when: 'flood-likely',
        allowed: [`geoglows=${forecasts.url}`],
      })

      // 38 of 51 members see the flood of 7 August in the forecast of the 4th.
      for (const [days, issue] of ['2027-08-02', '2027-08-03', '2027-08-04'].entries()) {
        forecasts.publish(issue)
        await network.moveTo(`${issue}T00:01:00Z`)
        await plan.anchored(days + 1)
      }
      await plan.expectPaidAndVerified()
    })

    it('pays "forecast or gauge" on the gauge while the forecast answers 500, after days without a reading', async () => {
      const forecasts = await serveErrors()
      service = forecasts
      const gauge = `${network.web.url}/gauge.csv`
      const levels = 'time,level_m\n2027-08-01T12:00Z,7.5\n2027-08-02T12:00Z,9.1\n'
      network.write('www/gauge.csv', levels)
      const plan = await fundPlan(network, {
        sources: {
          geoglows: forecastAt(forecasts.url),
          gauge: { kind: 'gauge', title: 'Chisapani', options: { address: gauge, value: 'level_m', unit: 'm' } },
        },
        conditions: { 'flood-likely': FLOOD_LIKELY, high: { source: 'gauge', is: '>= 10.8' } },
        when: 'flood-likely or high',
        allowed: [`geoglows=${forecasts.url}`, `gauge=${gauge}`],
      })

      await network.moveTo('2027-08-03T00:01:00Z')
      network.write('www/gauge.csv', `${levels}2027-08-03T12:00Z,11.2\n`)
      await network.moveTo('2027-08-04T00:01:00Z')
      await plan.anchored(1)
      await plan.expectPaidAndVerified()
    })
  })
