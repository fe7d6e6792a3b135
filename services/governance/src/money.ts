import { assetAt, type Unit } from '@nexus/cover/onchain/asset'
import type { Address } from 'viem'
import type { DecodedCall } from './decode.ts'

interface Moved {
  /** Null: the chain's own currency. */
  asset: Address | null
  to: Address
  assets: bigint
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

/** The money that calls move or promise to somebody, with those inside batches. */
export function moneyOf(calls: readonly DecodedCall[]): Moved[] {
  return calls.flatMap(({ to, value, contract, function: signature, args, carries = [] }) => {
    const fields = Object.fromEntries(args.map(arg => [arg.name, arg.value]))
    const isToken = contract?.startsWith('Asset:') && signature === 'transfer(address,uint256)'
    const inside = args.map(arg => arg.value).filter((one): one is Fields => typeof one === 'object' && one !== null)
    const found = isToken
      ? [{ asset: to, to: args[0]?.value as Address, assets: args[1]?.value as bigint }]
      : [fields, ...inside].map(transferIn).filter(one => one !== null)
    return [...(value > 0n ? [{ asset: null, to, assets: value }] : []), ...found, ...moneyOf(carries)]
  })
}

export const ETHER: Unit = { symbol: 'ETH', decimals: 18 }

export const readMoney = (chain: Parameters<typeof assetAt>[0], calls: readonly DecodedCall[]): Promise<Transfer[]> =>
  Promise.all(
    moneyOf(calls).map(async one => ({
      ...one,
      token: one.asset === null ? ETHER : await assetAt(chain, one.asset),
    })),
  )
