/** The bridge's fees. Their price is measured once and kept in the lock. The keeper's limits and its funds follow from it. */
import { allowForOwnRelayer, type BridgeQuote, quoteBridge, type Simulate } from '@nexus/evidence/mirror/bridge'
import { deriveFeeLimits } from '@nexus/payout/keeper/mirror-settings'
import { formatNative } from '@nexus/runtime/chain/profiles'
import { tryMulticall } from '@nexus/runtime/rpc/multicall'
import { formatEther, parseEther } from 'viem'
import type { DeployedNetwork } from '../../network/network.ts'
import { etherText } from '../../network/requirements.ts'
import { names } from '../folder.ts'
import { badNetwork } from '../network-file.ts'
import { type Item, warning } from '../step.ts'
import type { World } from '../world.ts'
import { listFixedFields } from './entries.ts'
import type { MirrorEntry } from './schema.ts'

/** Apply refills at half, which then lasts a daily feed for seven weeks. */
const FUNDED_MESSAGES_PER_FEED = 100n
/** A limit that pays for more was probably meant as a number of messages. */
const MAX_LIKELY_MESSAGES_PER_FEED = 10_000n
const TRANSFER_GAS = 100_000n

export interface PricedMirror {
  name: string
  entry: MirrorEntry
  /** What the bridge asks for one message now. */
  feeWei: bigint
  /** Whether that fee buys gas on the second chain. */
  isPrepaid: boolean
}

export async function simulateOn(client: DeployedNetwork['client']): Promise<Simulate> {
  const number = await client.getBlockNumber()
  return calls => tryMulticall({ client }, { number }, calls)
}

export async function quoteEntry({ client, file }: World, entry: MirrorEntry): Promise<BridgeQuote> {
  const quote = await quoteBridge(await simulateOn(client), entry.homeMailbox, listFixedFields(file, entry).domain)
  return allowForOwnRelayer(quote, { ownRelayer: entry.ownRelayer, hasDelivered: false, wasPrepaid: false })
}

/** Until a mirror is deployed, its entry can still name another chain. */
export function findLockedFee({ folder, manifest }: World, name: string): bigint | undefined {
  if (!Object.hasOwn(manifest.mirrors ?? {}, name)) return undefined
  const locked = Object.entries(folder.lock.bridgeFees ?? {}).find(([one]) => one === name)
  return locked && parseEther(locked[1])
}

/**
 * Plans to keep a mirror's first price for gas. A later price raises no limit, because the bridge sets that itself. A fee that buys no
 * gas is not kept: it can be 0, and would block every message once the mailbox has a price.
 */
export function planFeeLimits(world: World, { name, entry, feeWei, isPrepaid }: PricedMirror): Item[] {
  if (!isPrepaid || findLockedFee(world, name) !== undefined) return []
  const { file, folder } = world
  const amount = (wei: bigint) => formatNative(wei, file.chain.id)
  const { perDayWei, urgentWei } = deriveFeeLimits(entry, feeWei)
  const text = `limit the fees of the mirror ${name}: Hyperlane asks ${amount(feeWei)} for a message, and the keeper pays at most ${amount(perDayWei)} a day, and ${amount(urgentWei)} for a retraction`
  async function run(): Promise<void> {
    folder.lock.bridgeFees = { ...folder.lock.bridgeFees, [name]: formatEther(feeWei) }
    await folder.saveLock()
  }
  return [{ kind: 'change', text, run }]
}

/**
 * Compares the file's own limit with the fee. A mirror that runs only gets a warning, because an apply may be urgent.
 * @throws NexusError `bad-network` for a new mirror that could send nothing
 */
export function checkFeeLimit(world: World, { name, entry, feeWei, isPrepaid }: PricedMirror): Item[] {
  if (entry.maxFeesPerDay === undefined) return []
  const amount = (wei: bigint) => formatNative(wei, world.file.chain.id)
  const limitWei = parseEther(entry.maxFeesPerDay)
  const facts = `mirrors.${name}.maxFeesPerDay is ${amount(limitWei)}, and Hyperlane asks ${amount(feeWei)} for a message`
  if (isPrepaid && limitWei > feeWei * MAX_LIKELY_MESSAGES_PER_FEED * BigInt(entry.feeds.length))
    return [warning(`${facts}: the bridge could take that much every day. Lower it, or remove the field`)]
  if (limitWei >= feeWei) return []
  const problem = `${facts}, so the keeper can send no value. Raise it, or remove the field`
  if (Object.hasOwn(world.manifest.mirrors ?? {}, name)) return [warning(problem)]
  throw badNetwork(world.fileName, problem)
}

/** Plans to fund the keeper at home for the fees. Where gas is cheap, one message costs more than all of `funding.gas`. */
export async function planFeeFunds(world: World, mirrors: readonly PricedMirror[]): Promise<Item[]> {
  const { file, client, keeper, hasNode } = world
  const wei = mirrors.reduce(
    (sum, { name, entry, feeWei }) =>
      sum + (findLockedFee(world, name) ?? feeWei) * FUNDED_MESSAGES_PER_FEED * BigInt(entry.feeds.length),
    0n,
  )
  if (wei === 0n || (!keeper && !hasNode)) return []
  const gasWei = parseEther(file.funding.gas)
  const heldWei = keeper ? await client.getBalance({ address: keeper }) : 0n
  // An earlier step refills an account that has less than half of its gas.
  const refilledWei = heldWei * 2n < gasWei ? gasWei : heldWei
  if (refilledWei * 2n >= gasWei + wei) return []
  async function calls() {
    if (!keeper) throw new Error(`${names.keeper} has no key yet`)
    return [{ label: `fund ${names.keeper} for the bridge`, to: keeper, data: '0x' as const, value: wei }]
  }
  const text = `send ${names.keeper} ${etherText(wei, file.chain.id)} for Hyperlane's fees`
  return [{ kind: 'change', text, gas: TRANSFER_GAS, wei, from: file.admin, calls }]
}
