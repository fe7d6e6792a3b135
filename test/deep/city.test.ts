import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { runAt, withLastChain } from '@nexus/cli/shared/last-run'
import { type CityOutcome, cityText } from '@nexus/practice/local/city/report'
import { cast } from '@nexus/practice/local/city/scenario'
import { runCity } from '@nexus/practice/local/city/story'
import { silentProgress } from '@nexus/practice/local/progress'
import { expect } from 'chai'
import { type Address, createPublicClient, erc20Abi, getAddress, http } from 'viem'

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0)
const baseUnits = (dollars: number) => BigInt(Math.round(dollars * 1e6))

describe('nexus up --story city', () => {
  let folder: string
  let outcome: CityOutcome
  const read = (...parts: string[]) => readFileSync(path.join(folder, 'run', ...parts), 'utf8')
  const rowsOf = (file: string) =>
    read('files', file)
      .trim()
      .split(/\r?\n/)
      .slice(1)
      .map(line => line.split(','))

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-city-'))
    outcome = await runCity({ folder: path.join(folder, 'run'), progress: silentProgress })
  })
  after(() => rm(folder, { recursive: true, force: true }))

  /** The accounts of both years, in dollars, from the gauge's file and the rules that the tutorial states. */
  function calculate() {
    const peaks = new Map<number, number>()
    for (const [day = '', level] of rowsOf('river.csv'))
      peaks.set(Number.parseInt(day, 10), Math.max(peaks.get(Number.parseInt(day, 10)) ?? 0, Number(level)))
    const payoutAt = (metres: number) => Math.min(1, Math.max(0, metres - 4))
    const insured = sum(rowsOf('households.csv').map(([, dollars]) => Number(dollars)))
    const years = [2027, 2028].map(year => {
      const past = [...peaks].filter(([each]) => each < year).map(([, metres]) => payoutAt(metres))
      const rate = Math.round(((sum(past) / past.length + 0.015) / 0.95) * 100_000) / 100_000 // cents of 1,000 dollars
      const peak = peaks.get(year) ?? Number.NaN
      return {
        year,
        peak,
        rate,
        payout: payoutAt(peak),
        subsidy: 0.4 * rate * insured,
        fee: 0.05 * rate * (insured + 400_000),
      }
    })
    const matching = years[0]?.fee ?? Number.NaN
    const weight = (gifts: number[]) => sum(gifts.map(Math.sqrt)) ** 2 - sum(gifts)
    const gifts = { dyke: [25, 25, 25, 25], pumps: [25, 100] }
    const paid = (own: number[]) => sum(own) + (matching * weight(own)) / sum(Object.values(gifts).map(weight))
    const treasury =
      4_000 + sum(years.map(({ fee, subsidy }) => fee - subsidy)) - matching - sum(Object.values(gifts).flat())
    return { insured, years, treasury, dyke: paid(gifts.dyke), pumps: paid(gifts.pumps) }
  }

  it('reports the money of an independent calculation', () => {
    const { insured, years, treasury, dyke, pumps } = calculate()
    expect(outcome.unexpected).to.deep.equal([])
    expect(outcome.seasons).to.deep.equal(
      years.map(({ year, peak, rate, payout, subsidy, fee }) => ({
        year,
        peakMetres: peak.toFixed(2),
        households: {
          count: 40,
          premiumAssets: baseUnits(rate * insured),
          subsidyAssets: baseUnits(subsidy),
          paidCount: year === 2028 ? 40 : 0,
          paidAssets: baseUnits(payout * insured),
        },
        port: { premiumAssets: baseUnits(rate * 400_000), paidAssets: baseUnits(payout * 400_000) },
        feeAssets: baseUnits(fee),
      })),
    )
    expect(outcome.projects.map(({ paidAssets }) => paidAssets)).to.deep.equal([dyke, pumps].map(baseUnits))
    expect(outcome.treasuryAssets).to.equal(baseUnits(treasury))
  })

  it('leaves that money in the accounts, and never asks the NVM after the opening', async () => {
    const { years, treasury, dyke, pumps } = calculate()
    const { assets, governance, rails } = readManifest(path.join(folder, 'run', 'manifest.json'))
    const token = assets['nxUSD']
    if (!token || !governance || !rails) return expect.fail('the manifest is incomplete')
    const expected: [Address, number][] = [
      [JSON.parse(read('files', 'pool-2027.json')).shares[0].account, treasury],
      [cast.DYKE.address, dyke],
      [cast.PUMPS.address, pumps],
      [cast.VILLA.address, 0],
      ...rowsOf('households.csv').map(([account = '', dollars]): [Address, number] => [
        getAddress(account),
        Number(dollars) * (years[1]?.payout ?? Number.NaN),
      ]),
    ]
    await withLastChain(
      async url => {
        const client = createPublicClient({ transport: http(url) })
        for (const [account, dollars] of expected)
          expect(
            await client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
            account,
          ).to.equal(baseUnits(dollars))
        const lastBlockOf = async (address: Address[]) =>
          (await client.getLogs({ address, fromBlock: 0n })).at(-1)?.blockNumber
        const openedAt = await lastBlockOf([rails.factory])
        expect(openedAt).to.be.a('bigint')
        expect(await lastBlockOf([governance.nvm, governance.safe])).to.equal(openedAt)
      },
      runAt(path.join(folder, 'run')),
    )
  })

  it('tells the flood in its report', () => {
    expect(cityText(outcome)).to.include(
      '2028: the river reached 4.80 m: 40 households got 32000 nxUSD, and the port 320000 nxUSD',
    )
  })
})
