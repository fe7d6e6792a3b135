/** Asks Hyperlane what an outbox's message costs, and whether it is carried to a chain. */
import type { Answer } from '@nexus/runtime/rpc/multicall'
import { type Abi, type Address, encodePacked, pad, parseAbi, toHex, zeroAddress } from 'viem'

/** Makes calls without a transaction. A contract's refusal is an answer, and an endpoint's failure throws. */
export type Simulate = (
  calls: readonly { address: Address; abi: Abi; functionName: string; args: readonly unknown[] }[],
) => Promise<Answer<unknown>[]>

export type BridgeQuote =
  /** The fee buys gas on the second chain, for which a relayer delivers the message. */
  | { kind: 'prepaid'; feeWei: bigint }
  /** The mailbox's owner has set the route up without a price for gas, as one does who runs a relayer of their own. */
  | { kind: 'unpaid'; feeWei: bigint }
  /** `cause` is a clause. It has a fee if the mailbox takes the message all the same. */
  | { kind: 'unserved'; cause: string; feeWei?: bigint }

const abi = parseAbi([
  'function quoteDispatch(uint32 domain, bytes32 recipient, bytes body, bytes options) view returns (uint256)',
  'function defaultHook() view returns (address)',
  'function hookType() view returns (uint8)',
  'function hooks(uint32 domain) view returns (address)',
  'function defaultIsm() view returns (address)',
  'function moduleType() view returns (uint8)',
  'function route(bytes message) view returns (address)',
  'function modulesAndThreshold(bytes message) view returns (address[], uint8)',
])

/** As in `EvidenceOutbox`: the gas that it buys, and the length of its messages. */
const HANDLE_GAS = 150_000n
const BODY = toHex(0, { size: 8 + 13 * 32 })
/** No price depends on the sender, the recipient or the address for refunds. */
const ANYBODY: Address = '0x0000000000000000000000000000000000000001'
/** Hyperlane's numbers for the kinds of hooks and of security modules. */
const FALLBACK_ROUTING_HOOK = 5
const ROUTING_MODULE = 1
const AGGREGATION_MODULE = 2
const MAX_MODULE_DEPTH = 8

/** Returns a function that reads one contract of Hyperlane, and gives undefined if that refuses. */
const createAsker =
  (simulate: Simulate) =>
  async <T>(address: Address, functionName: string, ...args: unknown[]): Promise<T | undefined> => {
    const [answer] = await simulate([{ address, abi, functionName, args }])
    return answer?.ok ? (answer.result as T) : undefined // the ABI has decoded it
  }

/**
 * Returns what a message to a domain costs. Hyperlane's own mailboxes refuse no domain: without a hook for it, they fall back to one that
 * only records the message. No gas is then bought, so no relayer delivers. Gas is bought if more of it costs more.
 */
export async function quoteBridge(simulate: Simulate, mailbox: Address, domain: number): Promise<BridgeQuote> {
  const ask = createAsker(simulate)
  function quote(gas: bigint) {
    const options = encodePacked(['uint16', 'uint256', 'uint256', 'address'], [1, 0n, gas, ANYBODY])
    return ask<bigint>(mailbox, 'quoteDispatch', domain, pad(ANYBODY), BODY, options)
  }
  const [feeWei, higherWei = 0n] = await Promise.all([quote(HANDLE_GAS), quote(2n * HANDLE_GAS)])
  if (feeWei === undefined)
    return { kind: 'unserved', cause: `the mailbox ${mailbox} refuses messages for the domain ${domain}` }
  if (higherWei > feeWei) return { kind: 'prepaid', feeWei }
  const hook = await ask<Address>(mailbox, 'defaultHook')
  const isRouting = hook !== undefined && (await ask(hook, 'hookType')) === FALLBACK_ROUTING_HOOK
  if (!isRouting || (await ask(hook, 'hooks', domain)) !== zeroAddress) return { kind: 'unpaid', feeWei }
  const cause = `the mailbox ${mailbox} has no route to the domain ${domain}: it would buy no gas, and only a relayer of your own would deliver`
  return { kind: 'unserved', cause, feeWei }
}

export interface RelayerSigns {
  /** What the network says of itself. It decides, if it is set. */
  ownRelayer?: boolean | undefined
  /** Whether the mirror has accepted an entry. */
  hasDelivered: boolean
  /** Whether the mailbox is known to have sold gas for this route. */
  wasPrepaid: boolean
}

/** A network's own relayer needs no route, only a mailbox that takes the message. Deliveries for which no gas was sold show that one runs. */
export function allowForOwnRelayer(quote: BridgeQuote, signs: RelayerSigns): BridgeQuote {
  if (quote.kind !== 'unserved' || quote.feeWei === undefined) return quote
  const hasRelayer = signs.ownRelayer ?? (signs.hasDelivered && !signs.wasPrepaid)
  return hasRelayer ? { kind: 'unpaid', feeWei: quote.feeWei } : quote
}

/** Says whether a contract names its kind, as every security module does. */
export const isSecurityModule = async (simulate: Simulate, address: Address): Promise<boolean> =>
  (await createAsker(simulate)(address, 'moduleType')) !== undefined

export interface Destination {
  mailbox: Address
  /** Left out, it is the mailbox's default. */
  securityModule?: Address | undefined
  homeDomain: number
  domain: number
}

/** Says whether the second chain's security module refuses every message from home, because it has no module for that domain. */
export async function refusesOrigin(simulate: Simulate, destination: Destination): Promise<boolean> {
  const { mailbox, securityModule, homeDomain, domain } = destination
  const ask = createAsker(simulate)
  const message = encodePacked(
    ['uint8', 'uint32', 'uint32', 'bytes32', 'uint32', 'bytes32', 'bytes'],
    [3, 0, homeDomain, pad(ANYBODY), domain, pad(ANYBODY), BODY],
  )
  async function refuses(module: Address, depth: number): Promise<boolean> {
    const kind = depth < MAX_MODULE_DEPTH ? await ask(module, 'moduleType') : undefined
    if (kind === ROUTING_MODULE) {
      const next = await ask<Address>(module, 'route', message)
      return next === undefined || refuses(next, depth + 1)
    }
    if (kind !== AGGREGATION_MODULE) return false
    const [modules = [], threshold = 0] = (await ask<[Address[], number]>(module, 'modulesAndThreshold', message)) ?? []
    const refusals = await Promise.all(modules.map(one => refuses(one, depth + 1)))
    return refusals.filter(isRefusal => !isRefusal).length < threshold
  }
  const first = securityModule ?? (await ask<Address>(mailbox, 'defaultIsm'))
  return first !== undefined && refuses(first, 0)
}
