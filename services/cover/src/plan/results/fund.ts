/** The funder's two steps: to deposit the budget before the pool starts, and then to commit it to the payees. */

import { paymentOf } from '@nexus/actions/approval'
import { type Asset, amountText } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Sender } from '@nexus/actions/send-calls'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { inputError, verificationError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { brakeError, readBrake } from '../../onchain/brake.ts'
import { depositCapitalCall } from '../../onchain/pools/calls.ts'
import { describePool } from '../../onchain/pools/describe-pool.ts'
import type { Measurement } from '../../onchain/pools/measurement.ts'
import { planOpening } from '../../onchain/pools/open.ts'
import { parsePool } from '../../onchain/pools/pool-file.ts'
import { coverIdOf } from '../../onchain/pools/read.ts'
import { type Finding, findingError, findMeasurementRefusal, type Overrides } from '../../sale/findings.ts'
import { createFeedCatalogue } from '../../terms/complete-feed.ts'
import { planCommitting, sumAssets, toAssets } from './commit.ts'
import { listCovers } from './covers.ts'
import { createResultsPool } from './pool.ts'
import type { ResultsPlan } from './read.ts'
import { checkSites, type SiteState } from './sites.ts'

export interface Funding {
  poolId: Hex
  asset: Asset
  step: 'deposit' | 'commit'
  /** Empty if this step is done. */
  calls: PlannedCall[]
  /** What the calls deposit or commit. */
  assets: bigint
  /** Periods for which nothing can be committed any more. Their money returns to the funder. */
  missed: Window[]
  sites: SiteState[]
  measurements: Measurement[]
  findings: Finding[]
}

/**
 * Plans the step that is due. The pool follows from the plan and the funder, so a repetition does nothing twice.
 * @throws NexusError `bad-sites`, `too-late`, `insufficient-balance`, `sales-paused`, `sales-ended`, `not-measured`, and those of `parsePool`
 */
export async function planFunding(
  sender: Sender,
  plan: ResultsPlan,
  catalogue: Catalogue,
  { allowUnmeasured }: Pick<Overrides, 'allowUnmeasured'>,
): Promise<Funding> {
  const { network, account } = sender
  const sites = await checkSites(network, plan)
  const refusals = sites.flatMap(({ name, refusal }) => (refusal === null ? [] : `${name}: ${refusal}`))
  if (refusals.length > 0) throw verificationError('bad-sites', refusals.join('\n'), { refusals })
  const definition = createResultsPool(plan, catalogue, {
    funder: account.address,
    register: registerOf(network).address,
  })
  const parsed = await parsePool(network, definition, { catalogue: createFeedCatalogue(catalogue) })
  const { asset } = parsed
  // A late plan gets its own advice, and each step below checks the measurement where it binds money.
  const overrides = { allowUnmeasured: true, allowLate: true }
  const { poolId, isOpen, calls, offers, findings } = await planOpening(network, parsed, overrides)
  if (findings.some(({ code }) => code === 'too-late'))
    throw inputError(
      'too-late',
      `deposits for this plan ended at ${formatUtcSeconds(plan.startsAt)}, and its pool is not open: set "depositBy" or the periods to later days. If you have deposited, use the same file, account and version of Nexus as then`,
      { startsAt: plan.startsAt },
    )
  const covers = listCovers(plan).map(({ payee, period }, n) => ({
    coverId: coverIdOf(poolId, n),
    payee,
    period,
    assets: toAssets(parsed.offers[n]?.basket?.limit ?? 0n, asset),
  }))
  const known = { poolId, asset, sites, findings, measurements: offers.map(({ measurement }) => measurement) }
  const pool = isOpen ? await describePool(network, poolId) : null
  if (pool === null || pool.state === 'funding') {
    const brake = await readBrake(network, 'pools')
    const lacking = sumAssets(covers) - (pool?.capitalAssets ?? 0n)
    const assets = lacking > 0n ? lacking : 0n
    if (brake && assets > 0n) throw brakeError(brake)
    const refusal = assets > 0n && !allowUnmeasured && findMeasurementRefusal(findings)
    if (refusal) throw findingError(refusal)
    const deposit = assets > 0n ? await planBudget(sender, poolId, asset, assets) : []
    return { ...known, step: 'deposit', calls: [...calls, ...deposit], assets, missed: [] }
  }
  return { ...known, step: 'commit', ...(await planCommitting(network, pool, covers, { allowUnmeasured })) }
}

/** The pool may not be open yet, so the deposit cannot be simulated. */
async function planBudget({ network, account }: Sender, poolId: Hex, asset: Asset, assets: bigint) {
  const deposit = depositCapitalCall(network.manifest, poolId, assets, account.address)
  const { balance, approval } = await paymentOf(network, account.address, { asset, spender: deposit.address, assets })
  if (balance < assets)
    throw inputError(
      'insufficient-balance',
      `${account.address} cannot deposit ${amountText(assets, asset)}: it holds only ${amountText(balance, asset)}`,
      { account: account.address, balanceAssets: balance, neededAssets: assets },
    )
  return [...(approval ? [approval] : []), deposit].map((call): PlannedCall => ({ ...call, afterOthers: true }))
}
