import { assetAt, type Unit } from '@nexus/actions/asset'
import { NexusError } from '@nexus/kit/errors'
import { nativeCurrencyOf } from '@nexus/runtime/chain/profiles'
import { type Address, isAddressEqual, parseAbi } from 'viem'
import { functionCalled } from './call-data.ts'
import type { DecodedCall } from './decode.ts'

interface Moved {
  /** Null: the chain's own currency. */
  asset: Address | null
  to: Address
  assets: bigint
  /** Nothing is sent at once: `to` can take up to this amount at any time. */
  isAllowance?: true
}

export interface Transfer extends Moved {
  token: Unit
}

type Fields = Readonly<Record<string, unknown>>

/** Money as every function here names it: a token, who gets it, and how much. */
function transferIn(fields: Fields): Moved | null {
  const { asset = fields['token'], to, assets } = fields
  const isComplete = typeof asset === 'string' && typeof to === 'string' && typeof assets === 'bigint' && assets > 0n
  return isComplete ? { asset: asset as Address, to: to as Address, assets } : null
}

const tokenAbi = /* @__PURE__ */ parseAbi([
  'function transfer(address to, uint256 assets)',
  'function transferFrom(address from, address to, uint256 assets)',
  'function approve(address to, uint256 assets)',
  'function increaseAllowance(address to, uint256 assets)',
])

/** The money in a call of an ERC-20 token. It reads the bytes, because a token that the manifest does not list has no decoded call. */
function tokenTransfer({ to: asset, contract, data }: DecodedCall): Moved | null {
  const called = contract === null || contract.startsWith('Asset:') ? functionCalled(tokenAbi, data) : null
  if (!called) return null
  const [to, assets] = called.args.slice(-2) as [Address, bigint] // each function of `tokenAbi` ends with these
  if (called.item.name.startsWith('transfer')) return { asset, to, assets }
  return assets > 0n ? { asset, to, assets, isAllowance: true } : null
}

/** The account that makes the calls which a call carries. A batch runs as its caller. */
export const senderInside = (carrier: DecodedCall, sender: Address | undefined): Address | undefined =>
  carrier.function === 'multiSend(bytes)' ? sender : carrier.to

/** As `moneyOf`, with the account that each sum comes from. @param sender makes the calls */
export function listPayers(
  calls: readonly DecodedCall[],
  sender: Address | undefined,
): { moved: Moved; payer: Address | undefined }[] {
  return calls.flatMap(call => {
    const { to, value, data, args, carries = [] } = call
    const fields = Object.fromEntries(args.map(arg => [arg.name, arg.value]))
    const ofToken = tokenTransfer(call)
    const called = ofToken && functionCalled(tokenAbi, data)
    const owner = called?.item.name === 'transferFrom' ? (called.args[0] as Address) : sender // as in `tokenAbi`
    const inside = args.map(arg => arg.value).filter((one): one is Fields => typeof one === 'object' && one !== null)
    const ofContract = ofToken ? [] : [fields, ...inside].map(transferIn).filter(one => one !== null)
    return [
      ...(value > 0n ? [{ moved: { asset: null, to, assets: value }, payer: sender }] : []),
      ...(ofToken ? [{ moved: ofToken, payer: owner }] : []),
      ...ofContract.map(moved => ({ moved, payer: to })),
      ...listPayers(carries, senderInside(call, sender)),
    ]
  })
}

/** The money that calls move or promise to somebody, with those inside batches. */
export const moneyOf = (calls: readonly DecodedCall[]): Moved[] =>
  listPayers(calls, undefined).map(({ moved }) => moved)

type TokenReader = Parameters<typeof assetAt>[0]

/** The unit of the chain's own currency. */
export function nativeUnit({ manifest }: TokenReader): Unit {
  const { symbol, decimals } = nativeCurrencyOf(manifest?.chainId)
  return { symbol, decimals }
}

/** The money that calls move or promise, with the unit of each amount. */
export const readMoney = (chain: TokenReader, calls: readonly DecodedCall[]): Promise<Transfer[]> =>
  Promise.all(
    moneyOf(calls).map(async one => ({
      ...one,
      token: one.asset === null ? nativeUnit(chain) : await readUnit(chain, one.asset),
    })),
  )

/**
 * A proposer can name any address as a token. A token that the manifest does not list goes by its address, because it could give itself
 * the symbol of a listed one. One that reports no decimals is counted in base units, so that it cannot hide the decision.
 */
export async function readUnit(chain: TokenReader, address: Address): Promise<Unit> {
  const { manifest } = chain
  if (!manifest || Object.values(manifest.assets).some(listed => isAddressEqual(listed, address)))
    return assetAt(chain, address)
  try {
    return { ...(await assetAt(chain, address)), symbol: `of token ${address}` }
  } catch (error) {
    if (!isOddToken(error)) throw error
    return { symbol: `base units of token ${address}`, decimals: 0 }
  }
}

/** The address answered, but not as an ERC-20 token does. A failed request is something else. */
export const isOddToken = (error: unknown): boolean =>
  error instanceof NexusError && ['no-contract', 'would-revert', 'bad-answer'].includes(error.code)
