import { hasSystem } from '@nexus/chain/systems'
import { DAY, durationText } from '@nexus/kit/time'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { listFixed } from '../deployment.ts'
import { names } from '../folder.ts'
import type { NetworkFile } from '../schema.ts'
import { type Item, type Step, warning } from '../step.ts'
import { listWantedSystems } from '../systems.ts'
import type { World } from '../world.ts'

/** A dispute must arrive within half the window, and a rollup can take a day to include a transaction past its stopped sequencer. */
const OUTAGE_SECONDS = DAY

function warnOfShortWindow({ chain, rules }: NetworkFile, isFixed: boolean): Item[] {
  if (isDevelopmentChain(chain.id) || rules.challengeWindow >= 2 * OUTAGE_SECONDS) return []
  const remedy = isFixed
    ? 'It cannot be changed, so keep large sums off this network'
    : `For real money, set rules.challengeWindow to at least ${durationText(2 * OUTAGE_SECONDS)}`
  return [
    warning(
      `the challenge window of ${durationText(rules.challengeWindow)} can be shorter than an outage of the chain or of the honest operators. False evidence then becomes final undisputed, and pays. ${remedy}`,
    ),
  ]
}

const permanent = (text: string): Item => ({ kind: 'permanent', text })

function describeBaseRules({ file, asset, manifest }: World): Item[] {
  const { challengeWindow, commons } = file.rules
  const hasOracle = hasSystem(manifest, 'oracle')
  const shares = Object.entries(commons).flatMap(([income, share]) =>
    share ? `of ${income}, the fund keeps ${share.kept / 100} % and ${share.beneficiary} gets the rest` : [],
  )
  return [
    `the token${hasOracle ? ' of bonds' : ''}: ${asset.symbol} ${file.token === 'test token' ? '(anyone can mint it)' : asset.address}`,
    `the challenge window: ${durationText(challengeWindow)} between evidence and its payout${hasOracle ? '' : ', should you add the oracle'}`,
    ...(manifest.systems
      ? [
          `the commons: ${shares.join('; ') || 'a shared fund, which keeps all that is paid into it'}`,
          ...(manifest.funding ? [`the attestation service of rounds: ${manifest.funding.attestations}`] : []),
          `the systems: ${listWantedSystems(file).join(', ')}. You can add others, and remove none`,
        ]
      : []),
  ].map(permanent)
}

/** Names what the contracts of the operators' layer fix. */
export const describeOracleRules = ({ file: { rules }, bondAssets }: World): Item[] => [
  permanent(`each operator's bond: ${rules.operatorBond}, of which an accuser gets ${rules.accuserReward}`),
  permanent(
    `the draws of arbiters: ${rules.draws === 'time' ? 'by time, from the random beacon drand' : `by blocks, each counted as ${durationText(rules.blockTime)}`}`,
  ),
  ...(bondAssets === 0n
    ? [warning('without bonds, nothing compensates for false evidence, however the network grows')]
    : []),
]

export const planDeployment: Step = async world => {
  const { file, folder, contracts, manifest, tokenWarning } = world
  const { own, keeper } = world.generations?.[0] ?? world
  async function record() {
    folder.lock.fixed = { ...listFixed(file), admin: world.deployer }
    // A lost lock file is written again from the keys that are here.
    for (const { name, registration } of own) if (registration) folder.lock.keys[name] = registration.operator
    if (keeper) folder.lock.keys[names.keeper] = keeper
    await folder.saveLock()
  }
  const hasOracle = hasSystem(manifest, 'oracle')
  const warnings =
    hasOracle || contracts || world.growth ? warnOfShortWindow(file, folder.lock.fixed !== undefined || !contracts) : []
  if (!contracts)
    return folder.lock.fixed ? warnings : [{ kind: 'change', text: `write ${names.lock}`, run: record }, ...warnings]
  const missing = contracts.plan.contracts.length - contracts.there.size
  return [
    {
      kind: 'change',
      text:
        missing > 0
          ? `deploy ${missing} ${missing === 1 ? 'contract' : 'contracts'}`
          : 'finish setting up the deployed contracts',
      async run({ account, say }) {
        await record()
        await contracts.execute(account, say)
      },
    },
    ...describeBaseRules(world),
    ...(hasOracle ? describeOracleRules(world) : []),
    ...warnings,
    ...(tokenWarning ? [warning(tokenWarning)] : []),
  ]
}
