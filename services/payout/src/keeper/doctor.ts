import type { Hex } from '@nexus/kit/canonical'
import { examineCommon, payingNeeds } from '@nexus/runtime/doctor/examine'
import { bad, type Finding, good, unknown } from '@nexus/runtime/doctor/finding'
import type { SharedChecks } from '@nexus/runtime/doctor/shared'
import { readSubscriptions } from '../subscriptions/files.ts'
import { readOwnManifest } from '../subscriptions/start.ts'
import type { KeeperConfig } from './config.ts'
import { openListFiles } from './jobs/list-files.ts'
import type { Skipped } from './tasks/job.ts'

/** Looks for the usual mistakes of a keeper, and asks it for its alarms. It changes nothing, and the keeper may be running. */
export async function examineKeeper(config: KeeperConfig, shared?: SharedChecks): Promise<Finding[]> {
  const outboxes = Object.entries(config.mirrors ?? {}).map(([name, { outbox }]) => [`outbox of ${name}`, outbox])
  const needs = {
    ...payingNeeds(config, { ...contractsOf(config.chain), ...Object.fromEntries(outboxes) }),
    service: { name: 'keeper' },
  }
  const { findings, report } = await examineCommon(needs, shared)
  const { skipped = [] } = (report ?? {}) as { skipped?: Skipped[] } // a keeper's report has them
  return [
    ...findings,
    // Strangers can cause these, so they do not fail the check.
    ...skipped.map(({ what, why, command }) => unknown('skipped', `${what}, because ${why}. Run: ${command}`)),
    ...checkLists(config),
    // A running keeper has reported the refused files already.
    ...checkSubscriptions(config).filter(({ found }) => !findings.some(one => one.found === found)),
  ]
}

function contractsOf(chain: KeeperConfig['chain']): Record<string, Hex | undefined> {
  const { policyBook, termsStore, covers, coverPools, hearings, seasonPools = [], indexRounds = [] } = chain
  return {
    policyBook,
    termsStore,
    'covers.book': covers?.book,
    'covers.store': covers?.store,
    coverPools,
    hearings,
    distributions: chain.distributions,
    fiatOrders: chain.fiatOrders,
    payoutRuns: chain.payoutRuns,
    fundingRounds: chain.fundingRounds,
    railFactory: chain.railFactory,
    railBook: chain.railBook,
    nvm: chain.nvm,
    bonds: chain.bonds,
    facilities: chain.facilities,
    sharedLimits: chain.sharedLimits,
    poolCompensation: chain.poolCompensation,
    feedFees: chain.feedFees,
    disputeBond: chain.disputeBond,
    ...Object.fromEntries(Object.entries(chain.grievance ?? {}).map(([name, at]) => [`grievance.${name}`, at])),
    ...Object.fromEntries((chain.laterRailFactories ?? []).map((at, n) => [`laterRailFactories.${n}`, at])),
    ...Object.fromEntries(seasonPools.map((at, n) => [`seasonPools.${n}`, at])),
    ...Object.fromEntries((chain.gateways ?? []).map((at, n) => [`gateways.${n}`, at])),
    ...Object.fromEntries(indexRounds.map((at, n) => [`indexRounds.${n}`, at])),
  }
}

/** @throws NexusError if the manifest is unreadable, or of another network */
function checkSubscriptions(config: KeeperConfig): Finding[] {
  if (!config.subscriptions) return []
  readOwnManifest(config, config.subscriptions)
  const { subscriptions, alarms } = readSubscriptions(config.subscriptions)
  const refused = alarms.map(({ message }): Finding => ({ check: 'subscriptions', state: 'bad', found: message }))
  return [good('subscriptions', `${subscriptions.length} in ${config.subscriptions.dir}`), ...refused]
}

/** Whether each list can be read, and whether somebody hears when its officers are needed. */
function checkLists({ listsDir, chain, officers = {}, alerts }: KeeperConfig): Finding[] {
  if (listsDir === undefined) return []
  const files = openListFiles(listsDir)
  files.refresh()
  const told = Object.keys(officers).map(account => account.toLowerCase())
  const problems = files.all().flatMap(({ file, list: { fiat } }) => {
    if (!chain.distributions || (fiat && !chain.fiatOrders))
      return bad(
        'lists',
        `the configuration lacks the contracts for ${file}`,
        'Add chain.distributions and chain.fiatOrders from the manifest.',
      )
    const untold = fiat && !alerts ? [fiat.initiator, fiat.approver].filter(one => !told.includes(one)) : []
    return untold.map(account =>
      unknown(
        'officers',
        `nothing tells ${account} when ${file} needs orders: add it to "officers" in the configuration`,
      ),
    )
  })
  const unreadable = files.alarms().map(({ message }): Finding => ({ check: 'lists', state: 'bad', found: message }))
  const findings = [...unreadable, ...problems]
  return findings.length > 0 ? findings : [good('lists', `${files.all().length} in ${listsDir}`)]
}
