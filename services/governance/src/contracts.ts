import { abis } from '@nexus/chain/abis'
import { cappingRegistryAbi } from '@nexus/chain/capping-registry'
import { addressAt, type ContractName, placed } from '@nexus/chain/contracts'
import { eachOnce } from '@nexus/chain/each-once'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { generationFolder } from '@nexus/chain/generations'
import type { Governance, Manifest } from '@nexus/chain/manifest'
import { missingSystem } from '@nexus/chain/system-choice'
import { type Abi, type Address, getAddress, type PublicClient } from 'viem'
import { multiSendAbi, safeAbi } from './safe-abi.ts'

/** A chain, and what is where on it. */
export interface GovernedNetwork {
  client: Pick<PublicClient, 'readContract' | 'getContractEvents' | 'getBlock' | 'getBlockNumber' | 'getCode'> &
    // Without these, descriptions warn that nothing was simulated, and balances leave out the chain's own currency.
    Partial<Pick<PublicClient, 'simulateBlocks' | 'getBalance'>>
  manifest: Manifest
}

/** @throws NexusError `no-governance` */
export function governanceOf({ governance }: Manifest): Governance {
  if (governance) return governance
  throw missingSystem('nvm')
}

export type Rails = NonNullable<Manifest['rails']>

/** @throws NexusError `no-rails` */
export function railsOf({ rails }: Manifest): Rails {
  if (rails) return rails
  throw missingSystem('rails')
}

/** The contracts that are a rail. */
export interface RailAddresses {
  governor: Address
  timelock: Address
  membership: Address
  treasury: Address
}

export interface Rail extends RailAddresses {
  id: bigint
  name: string
  votes: Address
}

type SeasonPoolParts = NonNullable<Manifest['seasonPools']>[string]

/** A contract as people call it. */
export interface Named {
  name: string
  address: Address
  abi: Abi
}

const named = (name: string, address: Address | undefined, abi: Abi): Named[] =>
  address ? [{ name, address: getAddress(address), abi }] : []

/** @param suffix tells the contracts of one rail from another's */
export const railContracts = (rail: RailAddresses, suffix = ''): Named[] => [
  ...named(`RailGovernor${suffix}`, rail.governor, abis.RailGovernor),
  ...named(`RailTimelock${suffix}`, rail.timelock, abis.RailTimelock),
  ...named(`RailMembership${suffix}`, rail.membership, abis.RailMembership),
  ...named(`RailTreasury${suffix}`, rail.treasury, abis.RailTreasury),
]

const poolContracts = (name: string, pool: Address, parts: SeasonPoolParts | undefined): Named[] =>
  parts
    ? [
        ...named(`SeasonPool:${name}`, pool, abis.SeasonPool),
        ...named(`JuniorShares:${name}`, parts.juniorShares, abis.JuniorShares),
        ...named(`IdleCapital:${name}`, parts.idleCapital, abis.IdleCapital),
      ]
    : named(`RiskPool:${name}`, pool, abis.RiskPool)

/** Newer chains have an EvidenceBonds contract in the place of OperatorBonds. */
const nameOfCode = (manifest: Manifest, name: ContractName): ContractName =>
  name === 'OperatorBonds' && hasEvidenceBonds(manifest) ? 'EvidenceBonds' : name

/** A network keeps its component registry, and the manifest does not say of which release that is. */
const anyRegistryAbi: Abi = [...abis.ComponentRegistry, ...cappingRegistryAbi]

const abiOf = (manifest: Manifest, name: ContractName): Abi =>
  name === 'ComponentRegistry' ? anyRegistryAbi : abis[nameOfCode(manifest, name)]

/**
 * Everything that the manifest names, and what a rail consists of. Pools and assets go by `RiskPool:NAME` or `SeasonPool:NAME`, and
 * `Asset:SYMBOL`. A contract that has a successor goes by `NAME:generation-N`, and a rail factory by `RailFactory:closed-N`.
 */
export function contractsOf(manifest: Manifest, rail?: RailAddresses): Named[] {
  const all = contractsOfGeneration(manifest, rail)
  for (const [n, earlier] of (manifest.earlier ?? []).entries())
    for (const one of contractsOfGeneration(earlier))
      if (!all.some(({ address }) => address === one.address))
        all.push({ ...one, name: `${one.name}:${generationFolder(n + 1)}` })
  return all
}

function contractsOfGeneration(manifest: Manifest, rail?: RailAddresses): Named[] {
  const { governance, pools, seasonPools = {}, assets } = manifest
  return [
    ...(rail ? railContracts(rail) : []),
    ...placed.flatMap(([name, place]) => named(name, addressAt(manifest, place), abiOf(manifest, name))),
    ...(manifest.rails?.earlierFactories ?? []).flatMap((address, n) =>
      named(`RailFactory:closed-${n + 1}`, address, abis.RailFactory),
    ),
    ...Object.entries(pools).flatMap(([name, address]) => poolContracts(name, address, seasonPools[name])),
    ...Object.entries(assets).flatMap(([symbol, address]) => named(`Asset:${symbol}`, address, abis.TestStablecoin)),
    ...named('Safe', governance?.safe, safeAbi),
    ...named('MultiSendCallOnly', governance?.multiSend, multiSendAbi),
  ]
}

/** By its name, also without what follows the colon where there is only one such. @returns in words why there is none */
export function contractNamed(contracts: readonly Named[], name: string): Named | string {
  const found = contracts.filter(one => one.name === name || one.name.split(':')[0] === name)
  const [only] = found
  if (only && (found.length === 1 || only.name === name)) return only
  const why = found.length > 1 ? `several contracts are called "${name}"` : `there is no contract "${name}"`
  return `${why}; use one of: ${contracts.map(one => one.name).join(', ')}`
}

/** The events and errors of all contracts, each once. */
export const eventsAndErrorsAbi: Abi = eachOnce(...Object.values<Abi>(abis), cappingRegistryAbi).filter(
  ({ type }) => type === 'error' || type === 'event',
)
