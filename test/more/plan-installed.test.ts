import { serveForecasts } from '@nexus/practice/local/early-action/forecast-service'
import { expect } from 'chai'
import { eventually, getJson } from '../support/process.ts'
import { enrolHouseholds } from './support/households.ts'
import { deployNetwork, type Network, setUpNodes, setUpPayments } from './support/installed-network.ts'
import { asStranger, confirmedReceipt, publishedPayout } from './support/stranger.ts'

/** `npm run test:deep` runs it. */
if (process.env['NEXUS_DEEP'] === '1')
  describe('an early-action plan, with the installed package and no script', () => {
    let network: Network
    let forecasts: Awaited<ReturnType<typeof serveForecasts>>
    after(() => Promise.all([network?.stop(), forecasts?.stop()]))

    it('pays households on their phones on the day after the forecast, and a stranger verifies it', async () => {
      network = await deployNetwork('2027-07-01T00:00:00Z', { operatorBond: '10000 nxUSD' })
      forecasts = await serveForecasts()
      const { nexus, json, write } = network
      const nodes = await setUpNodes(network, { bondedFrom: '2027-07-02T00:00:00Z' })
      const households = await enrolHouseholds(network, await setUpPayments(network))
      const donor = network.addressIn('deployer')

      const options = { address: `${forecasts.url}{issue-compact}`, value: 'ensemble_{01..51}', unit: 'm3/s' }
      write('karnali.json', {
        version: 1,
        name: 'Karnali floods',
        place: 'Bardiya, Nepal',
        season: '08-01..08-04',
        sources: {
          geoglows: {
            kind: 'forecast',
            title: 'GEOGLOWS',
            service: 'geoglows',
            model: 'GEOGLOWS 2',
            thresholdsFrom: '2027-05-01',
            options,
          },
        },
        conditions: { 'flood-likely': { source: 'geoglows', members: '> 2500', is: '>= 50', days: '1..5' } },
        phases: [{ name: 'activation', when: 'flood-likely', payees: 'households.csv', budget: '600 USD' }],
      })
      await nexus(`plan pool karnali.json --year 2027 --asset nxUSD --manager ${donor}`)
      const offer = async (how: string) => (await json(`pool offer karnali-2027/pool.json ${how}`, 'deployer')).effects
      const { poolId } = await offer('--dry-run')
      await nodes.allow(`--source geoglows=${forecasts.url} --pool ${poolId}`)
      await nodes.start()
      await eventually(
        'a quorum to agree',
        async () => (await offer('--dry-run')).measurements[0].verdict === 'yes' || undefined,
      )
      await offer('--yes')
      await nexus(`pool deposit ${poolId} --amount "600 nxUSD" --yes`, 'deployer')
      await network.moveTo('2027-07-31T00:00:00Z')
      await nexus(`pool buy ${poolId} --offer 0 --amount "600 nxUSD" --list list.json --yes`, 'deployer')
      await network.addEmptyBlocks(1_000_000)

      // 38 of 51 members see the flood of 7 August in the forecast of the 4th.
      for (const [days, issue] of ['2027-08-02', '2027-08-03', '2027-08-04'].entries()) {
        forecasts.publish(issue)
        await network.moveTo(`${issue}T00:01:00Z`)
        await eventually(`the reading of ${issue}`, async () => {
          const { jobs = [] } =
            (await getJson<{ jobs: { outcome: { kind: string } }[] }>(`${nodes.observatories[0]}/jobs`)) ?? {}
          return jobs.filter(({ outcome }) => outcome.kind === 'anchored').length === days + 1 || undefined
        })
      }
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
    })
  })
