/** One account's place in the register of arbiters. */
import { unlessRefused } from '@nexus/actions/unless-refused'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, getAddress, type Hex, slice } from 'viem'
import { ARBITRATION, listCredentials, readMinLevel } from '../credentials.ts'
import { grievanceContracts } from './contracts.ts'

export interface ArbiterStanding {
  /** `joined` is not on the list yet. `left` has not got the stake back yet. */
  state: 'absent' | 'joined' | 'listed' | 'left'
  /** From then on, one who has joined can be listed, and one who has left can be released. Unix seconds. */
  nextAt: number | null
  /** What penalties have left of the stake. */
  stakeAssets: bigint
  /** Of one who has left: penalties took her off the list, and she did not resign. */
  wasDropped?: boolean
  /** The block of her last penalty since she joined. */
  penalisedInBlock?: bigint
  /** The end of the last valid credential that panels accept, in Unix seconds. Null without one. */
  accreditedUntil: number | null
  conflicts: Hex[]
}

/** The account that a topic of conflicts names, if it names one. */
export const accountOfTopic = (topic: Hex): Address | null =>
  BigInt(topic) < 2n ** 160n && BigInt(topic) >= 2n ** 96n ? getAddress(slice(topic, 12)) : null

export async function readAccreditedUntil(chain: SmallChainReader, account: Address): Promise<number | null> {
  const credentials = await listCredentials(chain, { holder: [account], field: ARBITRATION })
  if (credentials.length === 0) return null
  const minLevel = await readMinLevel(chain, ARBITRATION)
  const ends = credentials.filter(one => one.state === 'valid' && one.level >= minLevel).map(one => one.expiresAt)
  return ends.length > 0 ? Math.max(...ends) : null
}

export async function readArbiter(chain: SmallChainReader, arbiter: Address): Promise<ArbiterStanding> {
  const { register } = grievanceContracts(chain)
  const [events, accreditedUntil] = await Promise.all([
    readEvents(chain.client, { ...register, fromBlock: BigInt(chain.manifest.deployedAtBlock), strict: true }),
    readAccreditedUntil(chain, arbiter),
  ])
  let own: Omit<ArbiterStanding, 'accreditedUntil' | 'conflicts'> = {
    state: 'absent',
    nextAt: null,
    stakeAssets: 0n,
  }
  const conflicts = new Set<Hex>()
  for (const { eventName, args, blockNumber } of events) {
    if (!('arbiter' in args) || args.arbiter !== getAddress(arbiter)) continue
    if ('listableAt' in args) own = { state: 'joined', nextAt: args.listableAt, stakeAssets: args.bondAssets }
    else if ('releasableAt' in args)
      own = { ...own, state: 'left', nextAt: args.releasableAt, wasDropped: args.dropped }
    else if ('bondLeft' in args) own = { ...own, stakeAssets: args.bondLeft }
    else if ('topic' in args) conflicts[args.declared ? 'add' : 'delete'](args.topic)
    else if (eventName === 'ArbiterListed') own = { ...own, state: 'listed', nextAt: null }
    else if (eventName === 'ArbiterReleased') own = { state: 'absent', nextAt: null, stakeAssets: 0n }
    if (eventName === 'ArbiterPenalised') own.penalisedInBlock = blockNumber
  }
  return { ...own, accreditedUntil, conflicts: [...conflicts] }
}

/** A register of an earlier release takes a penalty for every seat, and lets nobody top up, or return before her release. */
export async function countsAbsences(chain: SmallChainReader): Promise<boolean> {
  const { register } = grievanceContracts(chain)
  return (
    'value' in (await unlessRefused(() => chain.client.readContract({ ...register, functionName: 'absenceSeconds' })))
  )
}

/**
 * What an account pays for a full stake: by topping up while it is in the register, and otherwise by joining.
 * @returns null if the register is of an earlier release, and still holds the account's stake
 */
export async function readMissingStake(
  chain: SmallChainReader,
  arbiter: Address,
  { state, stakeAssets }: ArbiterStanding,
): Promise<bigint | null> {
  if (state !== 'absent' && !(await countsAbsences(chain))) return null
  const { register } = grievanceContracts(chain)
  const fullAssets =
    state === 'absent' || state === 'left'
      ? await chain.client.readContract({ ...register, functionName: 'bondAssets' })
      : (await chain.client.readContract({ ...register, functionName: 'arbiterOf', args: [arbiter] })).bondAssets
  return fullAssets > stakeAssets ? fullAssets - stakeAssets : 0n
}
