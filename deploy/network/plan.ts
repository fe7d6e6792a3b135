import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import {
  type DeploymentParameters,
  type Future,
  FutureType,
  type IgnitionModule,
  isFuture,
  isModuleParameterRuntimeValue,
} from '@nomicfoundation/ignition-core'
import { type Abi, type Address, encodeFunctionData, type Hex, isAddressEqual, slice } from 'viem'

/** A contract that the singleton factory creates, at an address that follows from its code and arguments. */
export interface PlannedContract {
  /** As the modules call it. */
  name: string
  /** As its artifact is called. */
  artifact: string
  abi: Abi
  address: Address
  /** The data that the factory is called with. */
  data: Hex
  /** Contracts that its constructor is given: they come first. */
  needs: readonly Address[]
}

export interface Plan {
  contracts: readonly PlannedContract[]
  accessManager: Address
  /** The calls of the AccessManager's admin once all contracts are there, as one transaction (`multicall`). */
  calls: readonly Hex[]
  /** The registry of EAS in which the schema of residents is registered. */
  schemaRegistry?: Address
}

/** Modules that a module uses come before it, each once. */
export function futuresOf(module: IgnitionModule, done = new Set<IgnitionModule>()): Future[] {
  if (done.has(module)) return []
  done.add(module)
  return [...[...module.submodules].flatMap(inner => futuresOf(inner, done)), ...module.futures]
}

/**
 * Reads an Ignition module as a list of contracts and calls whose every byte is known before anything is sent.
 * @param salt tells two deployments of the same code apart
 * @param kept by name: contracts that are on chain already, and take the place of the module's
 */
export function planOf(
  module: IgnitionModule,
  parameters: DeploymentParameters,
  salt: Hex,
  kept: ReadonlyMap<string, Address> = new Map(),
): Plan {
  const contracts = new Map<string, PlannedContract>()
  const calls: Hex[] = []

  const contractOf = ({ id }: { id: string }): PlannedContract => {
    const contract = contracts.get(id)
    if (!contract) throw new Error(`${id} is used before it is deployed`)
    return contract
  }
  const resolved = (argument: unknown): unknown => {
    if (isFuture(argument)) return contractOf(argument).address
    if (isModuleParameterRuntimeValue(argument)) {
      const value = parameters[argument.moduleId]?.[argument.name] ?? argument.defaultValue
      if (value === undefined) throw new Error(`module ${argument.moduleId} needs the parameter ${argument.name}`)
      return value
    }
    if (Array.isArray(argument)) return argument.map(resolved)
    if (typeof argument === 'object' && argument !== null)
      return Object.fromEntries(Object.entries(argument).map(([key, value]) => [key, resolved(value)]))
    return argument
  }

  let accessManager: Address | undefined
  for (const future of futuresOf(module)) {
    if (future.type === FutureType.NAMED_ARTIFACT_CONTRACT_DEPLOYMENT) {
      const { id, contractName, constructorArgs } = future
      const artifact = ownArtifact(contractName)
      const needs = constructorArgs.flatMap(function inside(argument): Address[] {
        if (isFuture(argument)) return kept.has(contractOf(argument).name) ? [] : [contractOf(argument).address]
        return typeof argument === 'object' && argument !== null ? Object.values(argument).flatMap(inside) : []
      })
      const { address: fresh, data } = placed(artifact, constructorArgs.map(resolved), salt)
      const name = id.replace(/^.*#/, '')
      const address = kept.get(name) ?? fresh
      contracts.set(id, { name, artifact: contractName, abi: artifact.abi, address, data, needs })
      if (contractName === 'AccessManager') accessManager = address
    } else if (future.type === FutureType.CONTRACT_CALL) {
      const { address, abi } = contractOf(future.contract)
      const data = encodeFunctionData({ abi, functionName: future.functionName, args: future.args.map(resolved) })
      if (!accessManager) throw new Error(`${future.id} comes before the AccessManager`)
      // the manager calls other contracts for whoever has the role
      const execute = { abi: accessManagerAbi, functionName: 'execute', args: [address, data] } as const
      calls.push(isAddressEqual(address, accessManager) ? data : encodeFunctionData(execute))
    } else throw new Error(`${future.id}: a deployment to a network has no ${future.type}`)
  }
  if (!accessManager) throw new Error('the module has no AccessManager')
  return { contracts: [...contracts.values()].filter(({ name }) => !kept.has(name)), accessManager, calls }
}

/** Selects the contracts at some addresses, and those that their constructors are given. */
export function listNeeded(contracts: readonly PlannedContract[], wanted: readonly Address[]): PlannedContract[] {
  const needed = new Set(wanted)
  // A contract comes after those that it needs.
  for (const { address, needs } of contracts.toReversed())
    if (needed.has(address)) for (const one of needs) needed.add(one)
  return contracts.filter(({ address }) => needed.has(address))
}

/** The code that creates a contract, with its arguments. */
export const initCodeOf = ({ data }: PlannedContract): Hex => slice(data, 32)
