import { writeFile } from 'node:fs/promises'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { seconds } from '@nexus/practice/local/scenario'
import { expect } from 'chai'
import { type Abi, erc20Abi, type Hex, keccak256, stringToBytes, toHex, zeroHash } from 'viem'
import { startRecords } from './records.ts'

export const UNIT = 1_000_000n
const DAY = 86_400
const { governor, sponsor, underwriter } = accounts
const [household] = accounts.holders
const START = '2018-01-01'

const pool = {
  version: 1,
  asset: 'nxUSD',
  manager: underwriter.address,
  startsAt: '2018-01-02T00:00:00Z',
  complaintBond: '0',
  offers: [{ terms: 'terms.json', premiumPercent: 5 }],
}
const terms = {
  version: 1,
  feed: {
    model: 'dry-spell',
    modelVersion: '1.1.0',
    params: { days: 10 },
    datasetVersion: '2018',
    decimals: 1,
    source: { adapter: 'csv', dataset: 'village-rain', options: {} },
    uncertainty: null,
  },
  xDecimals: 1,
  formula: { rounding: 'down', knots: [{ x: '5 mm', below: '100 %', at: '100 %', above: '0 %' }] },
  coverAssets: '1',
  window: { from: '2018-01-11T00:00:00Z', to: '2018-01-21T00:00:00Z' },
  minEql: 1,
  waitingSeconds: DAY,
  reportingDeadline: '2018-09-01T00:00:00Z',
}

/** A household with a cover, the manager of its pool, and arbiters who can be drawn. */
export async function startComplaints(arbiters: readonly Account[] = accounts.arbiters) {
  const world = await startRecords({ start: `${START}T00:00:00Z` })
  const { rpc, manifest, clock, act, file } = world
  const [asset] = Object.values(manifest.assets)
  const { rails } = manifest
  if (!asset || !rails) throw new Error('nothing was deployed')
  const send = (from: Account, address: Hex, abi: Abi, functionName: string, args: readonly unknown[]) =>
    rpc.send(from, { address, abi, functionName, args })

  for (const one of [household, underwriter, governor, sponsor, ...arbiters])
    await send(governor, asset, testStablecoinAbi, 'mint', [one.address, 1_000n * UNIT])

  await writeFile(file('terms.json'), JSON.stringify(terms))
  await writeFile(file('pool.json'), JSON.stringify(pool))
  const { poolId } = (
    await act(underwriter, 'pool', 'create', '--skip-rehearsal', '--allow-unmeasured', file('pool.json'))
  ).json().effects
  await act(sponsor, 'pool', 'deposit', poolId, '--amount', '800 nxUSD')
  await clock.moveBy(2 * DAY)
  await act(
    sponsor,
    'pool',
    'buy',
    '--allow-unmeasured',
    poolId,
    '--offer',
    '0',
    '--amount',
    '800 nxUSD',
    '--holder',
    household.address,
  )
  const coverId = toHex(BigInt(poolId) + 2n, { size: 32 })

  const field = keccak256(stringToBytes('arbitration'))
  const until = seconds(START) + 900 * DAY
  await send(governor, rails.competence, competenceCredentialsAbi, 'setIssuer', [governor.address, field, true])
  for (const arbiter of arbiters) {
    const hash = await rpc.walletOf(sponsor).sendTransaction({ to: arbiter.address, value: 10n ** 18n })
    await rpc.client.waitForTransactionReceipt({ hash })
    await send(governor, rails.competence, competenceCredentialsAbi, 'issue', [
      arbiter.address,
      field,
      3,
      until,
      zeroHash,
    ])
    await act(arbiter, 'complaint', 'arbiters', 'join')
  }
  await clock.moveBy(7 * DAY)
  for (const arbiter of arbiters) await act(sponsor, 'complaint', 'arbiters', 'enlist', arbiter.address)

  /** Every arbiter of a case votes to give three quarters of the claim. */
  async function decide(caseId: string): Promise<void> {
    const { seats } = (await world.look('complaint', 'show', caseId)).json()
    const seated = arbiters.filter(({ address }) => seats.some((one: { arbiter: Hex }) => one.arbiter === address))
    expect(seated).to.have.length(3)
    const votes = (one: Account) => ['--file', file(`${one.address}.json`)]
    for (const one of seated)
      await act(one, 'complaint', 'commit', caseId, '--uphold', '3', '--reasons-file', file('claim.txt'), ...votes(one))
    for (const one of seated) await act(one, 'complaint', 'reveal', caseId, ...votes(one))
  }
  const balance = (account: Account) =>
    rpc.client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [account.address] })
  return { ...world, household, coverId, decide, balance }
}
export type ComplaintWorld = Awaited<ReturnType<typeof startComplaints>>
