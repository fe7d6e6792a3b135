import { findTwoReadings, scaleDecimal, spellDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { amountText, type Unit } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { orByInput } from '@nexus/kit/remedies'
import { type Address, erc20Abi, getAddress, isAddress, isAddressEqual } from 'viem'
import { type Readable, withChainErrors } from './reading.ts'

export interface Asset {
  address: Address
  symbol: string
  decimals: number
}

export { amountText, type Unit }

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

/** An amount for a command that somebody will run. Unlike `amountText`, it never looks like thousands. */
export const amountArgument = (assets: bigint, { symbol, decimals }: Unit): string =>
  `${spellDecimal(unscaleDecimal(assets, decimals))} ${symbol}`

/** An amount for a flag or a field, where the token's unit is not at hand. */
export const baseUnitsText = (assets: bigint): string => `${assets} base units`

const BASE_UNITS = /(?<=\d)\s*base(?: units?)?(?=\s|$)/g

/** Records of interrupted sendings have base units as bare digits. A text takes that form before it names such a record. */
export const toBareUnits = (text: string): string => text.replace(BASE_UNITS, '')

/** The unit is a token's symbol, the words for base units, or undefined. */
function splitAmount(text: string): { number: string | undefined; unit: string | undefined } {
  const [, number, unit] = /^(\d+(?:\.\d+)?)(?:\s*(base units?|[A-Za-z]\S*))?$/.exec(text.trim()) ?? []
  return { number, unit }
}

const isBaseUnits = (unit: string): boolean => /^base(?: units?)?$/.test(unit)

/** The token that an amount names, if it names one. */
export function findSymbol(text: string): string | undefined {
  const { unit } = splitAmount(text)
  return unit === undefined || isBaseUnits(unit) ? undefined : unit
}

/**
 * Refuses a typed amount that can mean two sums: `1000`, which has no unit, and `6.000 nxUSD`.
 * @throws NexusError `bad-amount`
 */
export function requireClearAmount(text: string, symbol = 'USDC'): void {
  const { number, unit } = splitAmount(text)
  if (number === undefined || /^0+$/.test(number) || (unit !== undefined && isBaseUnits(unit))) return
  const refuse = (problem: string) => inputError('bad-amount', `the amount "${text}" ${problem}`, { text })
  const readings = findTwoReadings(number)?.map(one => `"${one} ${unit ?? symbol}"`)
  if (readings) throw refuse(`can be ${readings.join(' or ')}: write one of these`)
  if (unit !== undefined) return
  const inBaseUnits = number.includes('.') ? '' : ` for whole tokens, or "${number} base units"`
  throw refuse(`has no unit: write "${number} ${symbol}"${inBaseUnits}`)
}

/**
 * Reads the amount of a flag, a field or an argument: `1.25 nxUSD`, `1250000 base units` or `0`.
 * @throws NexusError `bad-amount`, `wrong-unit`, `too-many-decimals`
 */
export function parseAmount(text: string, asset: Unit | null): bigint {
  requireClearAmount(text, asset?.symbol)
  return parseStoredAmount(text, asset)
}

/**
 * Reads the amount of a file. There, bare digits are base units, and a point always marks decimals.
 * @throws NexusError `bad-amount`, `wrong-unit`, `too-many-decimals`
 */
export function parseStoredAmount(text: string, asset: Unit | null): bigint {
  const { number, unit } = splitAmount(text)
  const refuse = (problem: string) => inputError('bad-amount', `invalid amount "${text}": ${problem}`, { text })
  if (number === undefined)
    throw refuse(`expected one with its token, such as "1.25 ${asset?.symbol ?? 'USDC'}", or "1250000 base units"`)
  if (asset && unit === asset.symbol) return scaleDecimal(number, asset.decimals)
  if (unit !== undefined && !isBaseUnits(unit))
    throw refusal(
      'wrong-unit',
      asset
        ? `wrong token in "${text}": expected ${asset.symbol}`
        : `cannot convert "${text}": write base units, as in "1250000 base units"`,
      { text, unit },
      asset ? [] : [orByInput('give', 'rpc', ' to look up the token')],
    )
  if (number.includes('.'))
    throw refuse("base units must be whole numbers; add the token's symbol for a decimal amount")
  return BigInt(number)
}
