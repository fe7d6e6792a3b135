import { isFrozen, placed } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import { toSystemsField } from '@nexus/chain/system-choice'
import type { System } from '@nexus/chain/systems'
import { findLayer, listLayers } from './modules/layers.ts'
import type { Plan } from './network/plan.ts'

type Address = `0x${string}`
type SuiteAddresses = Omit<Manifest, 'chainId' | 'genesis' | 'deployedAtBlock' | 'pools' | 'assets'> & {
  funding: NonNullable<Manifest['funding']>
}

/** A chain gets these when the powers are handed over. */
const isLater = (place: string): boolean => place.startsWith('governance.')

/**
 * The part of a manifest that every deployment has.
 * @param at finds a contract by its name in the modules; undefined for one that is not there
 */
export function suiteAddresses(at: (name: string) => Address | undefined): SuiteAddresses {
  const addresses: Record<string, unknown> = {}
  for (const [name, place] of placed) {
    const address = isLater(place) ? undefined : at(name)
    if (address === undefined) continue
    const [field = '', inner] = place.split('.')
    if (inner === undefined) addresses[field] = address
    else addresses[field] = { ...(addresses[field] as object | undefined), [inner]: address }
  }
  return addresses as SuiteAddresses // `writeManifest` checks each field
}

export function findPlannedAddress({ contracts }: Plan, name: string): Address {
  const address = contracts.find(one => one.name === name)?.address
  if (address) return address
  throw new Error(`the deployment has no ${name}`)
}

interface PlannedNetwork {
  plan: Plan
  asset: { symbol: string }
  /** Undefined where the plan brings its own token. */
  assetAddress?: Address | undefined
  /** Default: all. */
  systems?: readonly System[] | undefined
}

export function createManifest(
  { plan, asset, assetAddress, systems }: PlannedNetwork,
  attestations: Address,
  chain: Pick<Manifest, 'chainId' | 'genesis' | 'checkpoint' | 'deployedAtBlock'>,
): Manifest {
  const has = (name: string) => plan.contracts.some(one => one.name === name)
  const at = (name: string) => findPlannedAddress(plan, name)
  const layers = listLayers(systems)
  const suite = suiteAddresses(name => {
    if (!layers.has(findLayer(name))) return undefined
    if (isFrozen(name) && !has(name)) return undefined
    return at(name === 'GrievancePanels' && has('TimedPanels') ? 'TimedPanels' : name)
  })
  return {
    ...chain,
    ...toSystemsField(systems),
    ...suite,
    ...(layers.has('rounds') && { funding: { ...suite.funding, attestations } }),
    pools: {},
    assets: { [asset.symbol]: assetAddress ?? at('TestStablecoin') },
  }
}
