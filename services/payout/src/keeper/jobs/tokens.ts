import type { Hex } from '@nexus/kit/canonical'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { erc20Abi } from 'viem'
import type { View } from '../tasks/job.ts'

export interface Token {
  address: Hex
  /** Smaller payments are not worth their gas, in base units. */
  minAssets: bigint
  /** An amount with its symbol. */
  text(assets: bigint): string
  /** Roughly, to rank payments. */
  wholeTokens(assets: bigint): number
}

export interface Tokens {
  /** Whether the keeper pays gas to move this token for strangers. Without `chain.assets` it does for all. */
  isAllowed(address: Hex): boolean
  /** Whether `chain.assets` names it. */
  isListed(address: Hex): boolean
  get(view: Pick<View, 'simulate'>, address: Hex): Promise<Token>
}

const MAX_DECIMALS = 36

export const lower = (address: string): Hex => address.toLowerCase() as Hex // only its case changes

export const balanceCall = (token: Hex, account: Hex) => ({
  address: token,
  abi: erc20Abi,
  functionName: 'balanceOf',
  args: [account],
})

export function createTokens(allowed: readonly Hex[] | undefined, minTokens: number): Tokens {
  const known = new Map<Hex, Token>()
  return {
    isAllowed: address => allowed?.includes(lower(address)) ?? true,
    isListed: address => allowed?.includes(lower(address)) ?? false,
    async get(view, address) {
      const cached = known.get(lower(address))
      if (cached) return cached
      const [given, named] = await view.simulate<unknown>([
        { address, abi: erc20Abi, functionName: 'decimals' },
        { address, abi: erc20Abi, functionName: 'symbol' },
      ])
      // ERC-20 makes both optional: then amounts are in base units.
      const hasDecimals = given?.ok === true && Number(given.result) <= MAX_DECIMALS
      const decimals = hasDecimals ? Number(given.result) : 0
      const isPlain = hasDecimals && named?.ok === true && /^[\w.-]{1,16}$/.test(String(named.result))
      const symbol = isPlain ? String(named.result) : `of token ${address}`
      const min = (BigInt(Math.round(minTokens * 1e9)) * 10n ** BigInt(decimals)) / 10n ** 9n
      const token: Token = {
        address,
        minAssets: min > 0n ? min : 1n,
        text: assets => `${trimDecimal(unscaleDecimal(assets, decimals))} ${symbol}`,
        wholeTokens: assets => Number(assets) / 10 ** decimals,
      }
      known.set(lower(address), token)
      return token
    },
  }
}
