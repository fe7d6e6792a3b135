import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { type Address, erc20Abi, getAddress, isAddress, isAddressEqual } from 'viem'
import { type Readable, withChainErrors } from './reading.ts'

export interface Asset {
  address: Address
  symbol: string
  decimals: number
}

/** The unit of an amount. */
export type Unit = Pick<Asset, 'symbol' | 'decimals'>

/** The manifest names the tokens of the suite. Of others, we show the symbol that they give themselves if it is plain text. */
export async function assetAt(
  { client, manifest }: { client: Pick<Readable['client'], 'readContract'> } & Partial<Pick<Readable, 'manifest'>>,
  address: Address,
): Promise<Asset> {
  const token = { address, abi: erc20Abi } as const
  const [symbol, decimals] = await withChainErrors(() =>
    Promise.all([
      listedSymbol(manifest, address) ?? client.readContract({ ...token, functionName: 'symbol' }),
      client.readContract({ ...token, functionName: 'decimals' }),
    ]),
  )
  return nameAsset(manifest, address, { symbol, decimals })
}

const listedSymbol = (manifest: Readable['manifest'] | undefined, address: Address): string | undefined =>
  Object.entries(manifest?.assets ?? {}).find(([, at]) => isAddressEqual(at, address))?.[0]

/** The same from what the token has said. */
export function nameAsset(manifest: Readable['manifest'] | undefined, address: Address, said: Unit): Asset {
  const symbol = listedSymbol(manifest, address) ?? said.symbol
  return { address, symbol: /^[\w.-]{1,16}$/.test(symbol) ? symbol : 'units', decimals: said.decimals }
}

/** Whether the manifest lists a token. Any other token can give itself a false symbol. */
export const isListedAsset = ({ assets }: Readable['manifest'], address: Address): boolean =>
  Object.values(assets).some(listed => isAddressEqual(listed, address))

/** A token by its address, or by its symbol in the manifest. @throws NexusError `no-such-asset` */
export async function findAsset(network: Readable, symbolOrAddress: string): Promise<Asset> {
  if (isAddress(symbolOrAddress)) return assetAt(network, getAddress(symbolOrAddress))
  const listed = Object.entries(network.manifest.assets)
  const found = listed.find(([symbol]) => symbol === symbolOrAddress)
  if (found) return assetAt(network, found[1])
  const known = listed.map(([symbol]) => symbol)
  throw inputError(
    'no-such-asset',
    `unknown asset "${symbolOrAddress}"; use an address or one of: ${known.join(', ')}`,
    {
      asset: symbolOrAddress,
      known,
    },
  )
}

export const readBalance = ({ client }: Pick<Readable, 'client'>, token: Address, account: Address): Promise<bigint> =>
  withChainErrors(() =>
    client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
  )

export const amountText = (assets: bigint, { symbol, decimals }: Unit): string =>
  `${trimDecimal(unscaleDecimal(assets, decimals))} ${symbol}`

/**
 * Amounts carry their unit: `1250000` are base units, `1.25 nxUSD` the asset's own.
 * @throws NexusError `bad-amount`, `wrong-unit`, `too-many-decimals`
 */
export function parseAmount(text: string, asset: Asset | null): bigint {
  const [, digits = '', fraction, unit] = /^(\d+)(\.\d+)?(?:\s*([A-Za-z]\S*))?$/.exec(text.trim()) ?? []
  if (digits === '')
    throw inputError(
      'bad-amount',
      `invalid amount "${text}": expected base units such as 1250000, or an amount with its token such as "1.25 ${asset?.symbol ?? 'USD'}"`,
      { text },
    )
  if (!unit) {
    if (fraction)
      throw inputError(
        'bad-amount',
        `invalid amount "${text}": base units must be whole numbers; add the token's symbol for a decimal amount`,
        { text },
      )
    return BigInt(digits)
  }
  if (unit !== asset?.symbol)
    throw inputError(
      'wrong-unit',
      asset
        ? `wrong token in "${text}": expected ${asset.symbol}`
        : `cannot convert "${text}": give --rpc to look up the token, or write base units without a symbol`,
      { text, unit },
    )
  return scaleDecimal(`${digits}${fraction ?? ''}`, asset.decimals)
}
