/** Gives a Safe its timelock, and checks that nothing stands beside it or in its way. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Call } from '@nexus/governance/call'
import {
  listModules,
  MANAGER_ROLES,
  RECOVERY_SECONDS,
  readTimelockEvents,
  type SafeModule,
} from '@nexus/governance/officers/recovery'
import { safeAbi } from '@nexus/governance/safe'
import { guardSlots } from '@nexus/governance/safe-abi'
import {
  ensureSingletonFactory,
  isDeployed,
  mined,
  placed,
  SINGLETON_FACTORY,
  type Wiring,
} from '@nexus/runtime/chain/create2'
import {
  type Address,
  encodeFunctionData,
  getAddress,
  type Hex,
  type PublicClient,
  parseAbi,
  size,
  slice,
  toFunctionSelector,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { ADMIN } from '../../network/hand-over.ts'
import type { DeployedNetwork } from '../../network/network.ts'

const rolesAbi = parseAbi(['function grantRole(bytes32, address)', 'function renounceRole(bytes32, address)'])
/** The constructor grants five roles, and sets the delay. */
const CONSTRUCTOR_EVENTS = 6
/** The functions in which the AccessManager can do more than anybody. */
const MANAGER_SELECTORS = [
  'schedule(address,uint256,bytes,bytes32,bytes32,uint256)',
  'scheduleBatch(address[],uint256[],bytes[],bytes32,bytes32,uint256)',
  'cancel(bytes32)',
  'renounceRole(bytes32,address)',
].map(signature => toFunctionSelector(signature))

const { resolve } = createRequire(import.meta.url)
const readArtifact = () =>
  JSON.parse(readFileSync(resolve('@openzeppelin/contracts/build/contracts/TimelockController.json'), 'utf8'))

/** A byte of code costs 200 gas to store, and up to 40 to send and log. The rest is for the roles and the Safe. */
export const estimateTimelockGas = (): bigint => 240n * BigInt(size(readArtifact().bytecode)) + 400_000n

/**
 * Finds the first timelock that the Safe has never used. Only the Safe can act in it until it opts in. So anybody may deploy it, and
 * nobody can start the delay before the Safe is watching.
 */
export async function findUnusedTimelock(network: DeployedNetwork, safe: Address) {
  // Proposers can cancel, which is why the Safe is one. Anybody executes.
  const args = [RECOVERY_SECONDS, [safe], [zeroAddress], safe]
  const artifact = readArtifact()
  for (let salt = 0; ; salt++) {
    const { address, data } = placed(artifact, args, toHex(salt, { size: 32 }))
    const exists = await isDeployed({ client: network.client as PublicClient }, address) // it only reads
    if (!exists || (await readTimelockEvents(network, address))?.length === CONSTRUCTOR_EVENTS)
      return { address, data, exists }
  }
}

export async function ensureTimelock(network: DeployedNetwork, wiring: Wiring, safe: Address): Promise<void> {
  const { data, exists } = await findUnusedTimelock(network, safe)
  if (exists) return
  await ensureSingletonFactory(wiring)
  await mined(wiring, `deploy the timelock of ${safe}`, { to: SINGLETON_FACTORY, data })
}

/** In one transaction, the Safe admits the AccessManager, stops being the timelock's admin, and enables it. */
export function createOptInCalls({ manifest }: DeployedNetwork, safe: Address, timelock: Address): Call[] {
  const setRole = (functionName: 'grantRole' | 'renounceRole', role: Hex, account: Address) => ({
    to: timelock,
    value: 0n,
    data: encodeFunctionData({ abi: rolesAbi, functionName, args: [role, account] }),
  })
  return [
    ...MANAGER_ROLES.map(role => setRole('grantRole', role, manifest.accessManager)),
    setRole('renounceRole', zeroHash, safe),
    { to: safe, value: 0n, data: encodeFunctionData({ abi: safeAbi, functionName: 'enableModule', args: [timelock] }) },
  ]
}

/** The last module goes first, so that each still follows its `previous`. */
export const createOptOutCalls = (safe: Address, timelocks: readonly SafeModule[]): Call[] =>
  timelocks.toReversed().map(({ previous, address }) => ({
    to: safe,
    value: 0n,
    data: encodeFunctionData({ abi: safeAbi, functionName: 'disableModule', args: [previous, address] }),
  }))

/** An admin can open a timelock to others, or close it to its own successors. These calls undo that. */
export async function createAccessRepairs(
  { client, manifest }: DeployedNetwork,
  name: string,
  timelock: Address,
): Promise<PlannedCall[]> {
  const manager = { address: manifest.accessManager, abi: accessManagerAbi } as const
  const [isClosed, ...roles] = await Promise.all([
    client.readContract({ ...manager, functionName: 'isTargetClosed', args: [timelock] }),
    ...MANAGER_SELECTORS.map(selector =>
      client.readContract({ ...manager, functionName: 'getTargetFunctionRole', args: [timelock, selector] }),
    ),
  ])
  const calls: PlannedCall[] = []
  if (roles.some(role => role !== ADMIN))
    calls.push({
      ...manager,
      label: `take back the recovery of the Safe "${name}", which was given to another role than ADMIN`,
      functionName: 'setTargetFunctionRole',
      args: [timelock, MANAGER_SELECTORS, ADMIN],
    })
  if (isClosed)
    calls.push({
      ...manager,
      label: `reopen the recovery of the Safe "${name}", which was closed`,
      functionName: 'setTargetClosed',
      args: [timelock, false],
    })
  return calls
}

/** Describes the Safe's guards, and its modules other than this timelock. */
export async function describeExtensions(
  network: DeployedNetwork,
  safe: Address,
  timelock?: Address,
): Promise<string[]> {
  const texts = (await listModules(network, safe))
    .filter(({ address }) => address !== timelock)
    .map(({ address }) => `the module ${address}, which can act without its owners`)
  for (const slot of Object.values(guardSlots)) {
    const word = await network.client.readContract({
      address: safe,
      abi: safeAbi,
      functionName: 'getStorageAt',
      args: [slot, 1n],
    })
    if (word !== zeroHash)
      texts.push(`the guard ${getAddress(slice(word, 12))}, which can block a recovery or its cancellation`)
  }
  return texts
}
