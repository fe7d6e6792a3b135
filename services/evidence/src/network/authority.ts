/** Which contracts the pinned access manager authorises, and as what. A contract's own word counts only after that. */
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { componentRegistryAbi } from '@nexus/chain/abi/ComponentRegistry'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { poolCompensationAbi } from '@nexus/chain/abi/PoolCompensation'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import type { Hex } from '@nexus/kit/canonical'
import type { BatchReader } from '@nexus/runtime/rpc/batch-reader'
import { type Abi, parseAbi, toFunctionSelector, zeroHash } from 'viem'
import type { Route } from '../mirror/outbox.ts'
import { findOutboxCode } from '../mirror/outbox-code.ts'
import type { Contracts } from './adopted.ts'

function findSelector(abi: Abi, name: string): Hex {
  for (const item of abi) if (item.type === 'function' && item.name === name) return toFunctionSelector(item)
  throw new Error(`the ABI has no function ${name}`)
}

const ADMIN = 0n
const moduleAbi = parseAbi([
  'function safe() view returns (address)',
  'function isModuleEnabled(address) view returns (bool)',
])

const lower = (address: Hex) => address.toLowerCase() as Hex // still hex

export const readAccessManager = async (reader: BatchReader, registry: Hex): Promise<Hex> =>
  lower(await reader.read<Hex>({ address: registry, abi: evidenceRegistryAbi, functionName: 'authority' }))

export type Authority = ReturnType<typeof createAuthority>

/** Each method throws a retryable NexusError if the chain cannot be read. */
export function createAuthority(reader: BatchReader, registry: Hex, accessManager: Hex) {
  const askManager = <T>(functionName: string, ...args: (Hex | bigint)[]) =>
    reader.read<T>({ address: accessManager, abi: accessManagerAbi, functionName, args })
  const mayCall = async (caller: Hex, name: string, target = registry, abi: Abi = evidenceRegistryAbi) =>
    (await askManager<[boolean]>('canCall', caller, target, findSelector(abi, name)))[0]
  /** Only the manager's admin can give a contract's function to a role. */
  const isManaged = async (target: Hex, abi: Abi, name: string) =>
    (await askManager<bigint>('getTargetFunctionRole', target, findSelector(abi, name))) !== 0n
  /** People and Safes hold roles too. */
  const answers = async (address: Hex, abi: Abi, functionName: string) =>
    (await reader.ask({ address, abi, functionName, args: [zeroHash] })).ok
  const isCompensation = (address: Hex) => isManaged(address, poolCompensationAbi, 'listPool')
  const isRailFactory = (address: Hex) => isManaged(address, railFactoryAbi, 'openRail')

  const rules: Record<string, (address: Hex) => Promise<boolean>> = {
    disputeBond: async at => (await mayCall(at, 'dispute')) && answers(at, disputeBondAbi, 'disputerOf'),
    bonds: async at => (await mayCall(at, 'markFalse')) && isManaged(at, evidenceBondsAbi, 'announce'),
    hearings: async at => (await mayCall(at, 'rule')) && isManaged(at, evidenceHearingsAbi, 'rule'),
    components: async at => (await mayCall(at, 'capFeed')) && answers(at, componentRegistryAbi, 'modelOf'),
    fundingRounds: at => isManaged(at, roundFactoryAbi, 'openRound'),
    poolCompensation: isCompensation,
    railFactory: isRailFactory,
    railBook: at => isManaged(at, railBookAbi, 'consent'),
    nvm: isModuleOfAdmin,
  }

  async function isModuleOfAdmin(address: Hex): Promise<boolean> {
    const safe = await reader.ask<Hex>({ address, abi: moduleAbi, functionName: 'safe' })
    if (!safe.ok || !(await askManager<[boolean]>('hasRole', ADMIN, safe.result))[0]) return false
    const call = { address: safe.result, abi: moduleAbi, functionName: 'isModuleEnabled', args: [address] }
    const isEnabled = await reader.ask<boolean>(call)
    return isEnabled.ok && isEnabled.result
  }

  /** Pools hold no role. The network's own are those that an authorised PoolCompensation serves. */
  async function findPools(compensation: Hex | undefined): Promise<Hex | undefined> {
    if (!compensation || !(await isCompensation(compensation))) return undefined
    return lower(await reader.read<Hex>({ address: compensation, abi: poolCompensationAbi, functionName: 'pools' }))
  }

  /** An outbox holds no role. Its address proves its code, and that code sends only what the pinned registry says. */
  async function isOutbox(address: Hex): Promise<boolean> {
    const route = await reader.ask<Route>({ address, abi: evidenceOutboxAbi, functionName: 'route' })
    if (!route.ok || lower(route.result.registry) !== registry) return false
    return findOutboxCode(address, route.result) !== undefined
  }

  async function isGrievanceSuite({ rail, ...parts }: Record<string, Hex>): Promise<boolean> {
    const { register } = parts
    if (!rail || !register || !(await isManaged(register, arbiterRegisterAbi, 'penalise'))) return false
    if (!(await mayCall(rail, 'penalise', register, arbiterRegisterAbi))) return false
    const suite = await reader.ask<Record<string, Hex>>({ address: rail, abi: grievanceRailAbi, functionName: 'suite' })
    return suite.ok && Object.entries(parts).every(([name, at]) => suite.result[name]?.toLowerCase() === at)
  }

  return {
    findPools,
    /** @returns undefined where the chain has no say about such a setting */
    async authorises(setting: string, value: Contracts): Promise<boolean | undefined> {
      if (typeof value === 'string') return rules[setting]?.(value)
      if (setting === 'outboxes' && Array.isArray(value)) return (await Promise.all(value.map(isOutbox))).every(Boolean)
      if (setting === 'laterRailFactories' && Array.isArray(value))
        return (await Promise.all(value.map(isRailFactory))).every(Boolean)
      return setting === 'grievance' && !Array.isArray(value) ? isGrievanceSuite(value) : undefined
    },
  }
}
