/** The brake on deposits and sales: contracts/safety/README.md. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { inputError, type NexusError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, parseAbi } from 'viem'
import { coverPoolsOf } from './pools/read.ts'

/** `pausedUntil` of a contract whose sales have ended permanently. */
export const FOR_EVER = 2 ** 40 - 1

/** Pages load this file, and need nothing else of the two large ABIs. */
export const brakeAbi = parseAbi([
  'function pausedUntil() view returns (uint40)',
  'function pause(uint40 durationSeconds)',
  'function extendPause(uint40 durationSeconds, bytes32 cause)',
  'function endSales()',
  'event Paused(address indexed by, uint40 until)',
  'event PauseExtended(address indexed by, uint40 until, bytes32 indexed cause)',
  'event SalesEnded(address indexed by)',
])

/** The brake of the pools also stops facilities, whose money goes into them. */
export type BrakeScope = 'pools' | 'facilities'

/** A brake that is on. */
export interface Brake {
  scope: BrakeScope
  contract: Address
  /** Unix seconds. Null: sales have ended permanently. */
  until: number | null
}

/** The contract that has the brake, if it is of this release. Null if the network lacks pools or facilities. */
export async function findBrakeContract({ client, manifest }: Readable, scope: BrakeScope): Promise<Address | null> {
  if (scope === 'facilities') return manifest.contracts?.['Facilities'] ?? null
  if (!manifest.contracts?.['CoverPools']) return null
  return withChainErrors(() => client.readContract({ ...coverPoolsOf(manifest), functionName: 'products' }))
}

/** Null for a contract of an earlier release, which has no brake. A request that fails in any other way throws. */
export async function readPausedUntil({ client }: Pick<Readable, 'client'>, address: Address): Promise<number | null> {
  try {
    return await client.readContract({ address, abi: brakeAbi, functionName: 'pausedUntil' })
  } catch (error) {
    if (revertDataOf(error) === '0x') return null
    throw explainFailure(error)
  }
}

/** The brake that keeps money out of pools, or of facilities, longest. Null if none is on. @param now of the latest block, if it is known */
export async function readBrake(network: Readable, scope: BrakeScope, now?: number): Promise<Brake | null> {
  async function readOne(one: BrakeScope) {
    const contract = await findBrakeContract(network, one)
    const until = contract && (await readPausedUntil(network, contract))
    return contract && until ? [{ scope: one, contract, until }] : []
  }
  const scopes: BrakeScope[] = scope === 'pools' ? ['pools'] : ['pools', 'facilities']
  const [last] = (await Promise.all(scopes.map(readOne))).flat().sort((a, b) => b.until - a.until)
  if (!last) return null
  if (last.until === FOR_EVER) return { ...last, until: null }
  const at = now ?? Number((await withChainErrors(() => network.client.getBlock())).timestamp)
  return at < last.until ? last : null
}

export function brakeText({ scope, until }: Brake): string {
  const what = scope === 'pools' ? 'Deposits and sales of all pools' : 'Deposits and rolls of all facilities'
  return until === null ? `${what} have ended permanently` : `${what} are paused until ${formatUtcSeconds(until)}`
}

/** For a plan that cannot be simulated, or whose own checks would name another cause. */
export function brakeError(brake: Brake): NexusError {
  const { until } = brake
  const message = `${brakeText(brake)}: \`nexus pool show\` says why`
  return until === null ? inputError('sales-ended', message) : tryAgainError('sales-paused', message, { until })
}
