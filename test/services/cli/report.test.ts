import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { makeReport, type Report } from '@nexus/payout/report/report'
import { localRpc } from '@nexus/practice/local/rpc'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { releaseNamed } from '../../releases/releases.ts'
import { layRunFolder } from '../../releases/run-folder.ts'
import { storedRun } from '../../releases/stored-run.ts'
import { nexus } from '../../support/nexus.ts'

const figuresOf = ({ figures }: Report): Record<string, number> =>
  Object.fromEntries(figures.map(({ id, value }) => [id, Number(value)]))

describe('nexus report (long)', () => {
  it('accounts for all money of earlier pools and policies, and counts disputes and complaints', async () => {
    const release = releaseNamed('v2')
    const folder = await mkdtemp(path.join(tmpdir(), 'nexus-report-'))
    await layRunFolder(release, folder)
    const chain = await spawnLocalChain({ journal: path.join(folder, 'chain.jsonl') })
    try {
      const on = ['--rpc', chain.url, '--manifest', path.join(folder, 'manifest.json')]
      const args = ['--from', '2010-01-01', '--to', '2030-01-01', ...on, '--json']
      const make = async (audience: string): Promise<Report> => {
        const { status, stdout, stderr } = await nexus(['report', audience, ...args])
        expect(status, stderr).to.equal(0)
        return JSON.parse(stdout)
      }
      const figures = async (audience: string): Promise<Record<string, number>> => figuresOf(await make(audience))
      const report = await make('donor')
      const payments = (report.tables.payments ?? []).map(({ transaction, amount }) => `${transaction} ${amount}000000`)
      const recorded = storedRun(release).payouts.filter(({ paidAssets }) => paidAssets !== '0')
      expect(payments).to.include.members(recorded.map(({ tx, paidAssets }) => `${tx} ${paidAssets}`))
      expect(report.control?.statements.join(' '))
        .to.match(/These seats hold power together, and rule on disputes: (0x\w{40}\W+){6}Nobody/)
        .and.match(/Registered arbiters: [1-9]/)
        .and.not.include('every power')
      const donor = figuresOf(report)
      const { deposits = 0, premiums = 0, paid = 0, returned = 0 } = donor
      expect(donor['held'], 'what came in, less what went out').to.equal(deposits + premiums - paid - returned)
      expect(donor['people'], '3 holders, 6 households of a list, and 41 people who were paid by bank').to.equal(50)
      expect(donor['paid to people'], 'a household with 450, and 40 members with 300').to.equal(12_450)

      // A report of the first format, as earlier releases wrote it, still verifies.
      const network = { client: localRpc(chain.url).client, manifest: readManifest(path.join(folder, 'manifest.json')) }
      const first = await makeReport(network, {
        audience: 'donor',
        period: report.period,
        pools: null,
        pages: null,
        version: 1,
      })
      expect(first.figures.find(({ id }) => id === 'paid')).to.include({ title: 'Paid to people', value: `${paid}` })
      expect(JSON.stringify(first)).not.to.match(/reason|in accounts/)
      await writeFile(path.join(folder, 'report.json'), JSON.stringify(first))
      const verified = await nexus(['report', 'verify', folder, ...on])
      expect(verified.status, verified.stderr).to.equal(0)

      // So does a supervisor's report from before it had the bonds.
      const request = { audience: 'supervisor', period: report.period, pools: null, pages: null } as const
      const earlier = await makeReport(network, { ...request, withBonds: false })
      expect(JSON.stringify(earlier)).not.to.match(/quorum|bonds/)
      await writeFile(path.join(folder, 'report.json'), JSON.stringify(earlier))
      expect((await nexus(['report', 'verify', folder, ...on])).status).to.equal(0)

      const supervisor = await figures('supervisor')
      expect(supervisor).to.include({ disputes: 2, 'false evidence': 2, complaints: 2, 'complaints upheld': 1 })
      expect(await figures('climate')).to.include({ 'climate payouts': 267_000, 'climate premiums': 23_500 })
    } finally {
      await chain.stop()
      await rm(folder, { recursive: true, force: true })
    }
  })
})
