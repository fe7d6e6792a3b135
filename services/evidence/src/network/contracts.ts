/** Which contracts of a published manifest a service adopts. A manifest can remove none, and bring back none. */
import type { Manifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { type Adopted, type Contracts, listAddresses, readSetting, withContracts } from './adopted.ts'
import type { Authority } from './authority.ts'
import type { Follower, FollowingConfig, Obstacle } from './follower.ts'
import { hasConsent } from './settings.ts'

/** These are deployed with the pools, and serve no others. */
const WITH_POOLS = ['bonds', 'poolCompensation', 'feedFees']

export async function adoptContracts(
  authority: Authority,
  follower: Pick<Follower<unknown>, 'contracts' | 'replaceable'>,
  { chain, network }: FollowingConfig,
  manifest: Manifest,
  before: Adopted['contracts'],
): Promise<{ contracts: Adopted['contracts']; obstacles: Obstacle[] }> {
  let contracts = before
  const obstacles: Obstacle[] = []
  const wanted = follower.contracts(manifest)
  const inUse = (setting: string) => readSetting(withContracts(chain, contracts), setting)

  function adopt(setting: string, value: Contracts, consented: Hex[]): void {
    const configured = listAddresses(readSetting(chain, setting))
    contracts = [...contracts.filter(one => one.setting !== setting), { setting, value, configured, consented }]
  }

  async function isAuthorised(setting: string, value: Contracts, old: Contracts | undefined): Promise<boolean> {
    if (setting === 'coverPools') return value === (await authority.findPools(manifest.contracts?.['PoolCompensation']))
    if (setting === 'poolCompensation' && inUse('coverPools') !== (await authority.findPools(listAddresses(value)[0])))
      return false
    // While the chain authorises both, the host must not be the one who chooses. A list only grows, so nobody chooses there.
    if (old !== undefined && !Array.isArray(old) && (await authority.authorises(setting, old))) return false
    return (await authority.authorises(setting, value)) === true
  }

  async function consider(setting: string, value: Contracts): Promise<void> {
    const old = inUse(setting)
    const isPools = setting === 'coverPools' || setting === 'earlierCoverPools'
    const known = (isPools ? [inUse('coverPools'), inUse('earlierCoverPools')] : [old]).flatMap(listAddresses)
    const added = [...new Set(listAddresses(value))].filter(one => !known.includes(one))
    if (added.length === 0) return
    const refuse = (why: string, remedy: string) => {
      const found = `the published manifest names ${added.slice(0, 5).join(', ')} for chain.${setting}, ${why}`
      obstacles.push({ subject: setting, found, remedy })
    }
    const isByChain = await isAuthorised(setting, value, old)
    if (!isByChain && !added.every(one => hasConsent(network, one)))
      return refuse(
        'and the chain does not confirm that change',
        "Ask the network's admin. If it is right, add the address to network.consent.",
      )
    if (Array.isArray(value)) {
      const configured = listAddresses(readSetting(chain, setting))
      const all = [...known, ...added]
      const consented = all.filter(one => !configured.includes(one) && !(isByChain && value.includes(one)))
      return adopt(setting, all, consented)
    }
    if (old !== undefined && !follower.replaceable.includes(setting))
      return refuse(
        'but this service still has the work of the earlier contract',
        'Add a second service with the new manifest, and remove "network" from this one.',
      )
    const consented = isByChain ? [] : added
    if (old !== undefined && isPools) {
      if (inUse('earlierCoverPools'))
        return refuse(
          'but this service follows two contracts of pools already',
          'When the oldest has no open covers, set chain.coverPools and chain.earlierCoverPools by hand.',
        )
      adopt('earlierCoverPools', old, consented) // their covers are still in force
    }
    adopt(setting, value, consented)
  }

  for (const setting of new Set(['coverPools', ...Object.keys(wanted)])) {
    const value = readSetting(wanted, setting)
    const hasOtherPools = inUse('coverPools') !== readSetting(wanted, 'coverPools')
    if (value !== undefined && !(hasOtherPools && WITH_POOLS.includes(setting))) await consider(setting, value)
  }
  return { contracts, obstacles }
}
