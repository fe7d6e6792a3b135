import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { unpackHeader } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { decodeAbiParameters, type GetContractEventsReturnType, getAbiItem, type Hex, size, zeroAddress } from 'viem'

export const payoutEvents = [
  getAbiItem({ abi: termsStoreAbi, name: 'FeedPublished' }),
  getAbiItem({ abi: termsStoreAbi, name: 'FormulaPublished' }),
  getAbiItem({ abi: coverProductsAbi, name: 'ProductPublished' }),
  getAbiItem({ abi: coverProductsAbi, name: 'BasketPublished' }),
  getAbiItem({ abi: coverProductsAbi, name: 'BondsSet' }),
  getAbiItem({ abi: evidenceBondsAbi, name: 'EvidenceProvedFalse' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'ConfigurationAnnounced' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepAnchored' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'PackListed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepDisputed' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'DisputeExtended' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepUpheld' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepVoided' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'AepMarkedFalse' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'Paused' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'PauseExtended' }),
  getAbiItem({ abi: windowRegistryAbi, name: 'Stopped' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'PoolOpened' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'TransferSingle' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'TransferBatch' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'PaidDuringDispute' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'ReadingCounted' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'ProductReplaced' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverClosed' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'CoverCompensated' }),
  getAbiItem({ abi: coverPoolsAbi, name: 'Collected' }),
] as const
export type PayoutEvent = GetContractEventsReturnType<typeof payoutEvents, undefined, true>[number]

/** An event under one key of the index. `value` has the IDs that lead to other keys, separated by spaces. */
export interface Entry {
  key: string
  value?: string
}

/** The last 16 bits of a token ID: 0 and 1 are capital, 0xffff is the premium shares, and the others are covers. */
const FIRST_COVER = 2n
const isCover = (id: bigint) => (id & 0xffffn) >= FIRST_COVER && (id & 0xffffn) !== 0xffffn
const [poolTerms] = getAbiItem({ abi: coverPoolsAbi, name: 'open' }).inputs
const windowedProduct = getAbiItem({ abi: coverProductsAbi, name: 'publishWithWindows' }).inputs
const basketText = getAbiItem({ abi: coverProductsAbi, name: 'publishBasket' }).inputs
const PRODUCT_BYTES = 7 * 32

/** Feed, formula and fallback; for an any-reading product also the length and step of its windows. */
function productValue(text: Hex): string {
  const [{ feedId, formulaId, insteadId, paysAnyReading }, { lengthSeconds, stepSeconds }] =
    size(text) > PRODUCT_BYTES
      ? decodeAbiParameters(windowedProduct, text)
      : [decodeAbiParameters([windowedProduct[0]], text)[0], { lengthSeconds: DAY, stepSeconds: DAY }]
  return [feedId, formulaId, insteadId, ...(paysAnyReading ? [lengthSeconds, stepSeconds] : [])].join(' ')
}

/** One database can have the entries of both versions of the pools, so their products have different keys. */
export function entriesOf({ eventName, args, transactionHash }: PayoutEvent, poolsVersion: 1 | 2 = 1): Entry[] {
  const payout = (coverId: bigint, account = '', aepId = ''): Entry => ({
    key: `payout ${transactionHash}`,
    value: `${coverId} ${account} ${aepId}`,
  })
  switch (eventName) {
    case 'FeedPublished':
      return [{ key: `feed ${args.feedId}` }]
    case 'FormulaPublished':
      return [{ key: `formula ${args.formulaId}` }]
    case 'ProductPublished':
      return [
        { key: `${poolsVersion === 1 ? 'product' : 'product-2'} ${args.productId}`, value: productValue(args.product) },
      ]
    case 'BasketPublished': {
      const parts = decodeAbiParameters(basketText, args.basket)[0].parts.map(
        one => `${one.productId}/${one.from}/${one.to}`,
      )
      return [{ key: `basket ${args.productId}`, value: parts.join(' ') }]
    }
    case 'BondsSet':
      return [{ key: 'bonds' }]
    case 'EvidenceProvedFalse':
      return [{ key: `false ${args.aepId}`, value: `${args.configVersion}` }]
    case 'ConfigurationAnnounced':
      return [{ key: `committee ${args.configVersion}` }]
    case 'AepAnchored':
      return [{ key: `pack ${args.aepId}`, value: `${unpackHeader(args.header).configVersion}` }]
    case 'PackListed':
      return [{ key: `window ${args.feedId} ${args.from} ${args.to}`, value: args.aepId }]
    case 'AepDisputed':
    case 'DisputeExtended':
    case 'AepUpheld':
    case 'AepVoided':
    case 'AepMarkedFalse':
      return [{ key: `pack ${args.aepId}` }]
    case 'Paused':
    case 'PauseExtended':
    case 'Stopped':
      return [{ key: 'pauses' }]
    case 'PoolOpened':
      return decodeAbiParameters([poolTerms], args.terms)[0].offers.map(({ productId, from, to }, n) => ({
        key: `offer ${args.poolId + FIRST_COVER + BigInt(n)}`,
        value: `${productId} ${from} ${to}`,
      }))
    case 'TransferSingle':
    case 'TransferBatch': {
      const covers = [...new Set('id' in args ? [args.id] : args.ids)].filter(isCover)
      const holders = [args.from, args.to].filter(account => account !== zeroAddress)
      return covers.flatMap(id => holders.map(account => ({ key: `holder ${id} ${account}` })))
    }
    case 'PaidDuringDispute':
    case 'CoverCompensated':
      return [{ key: `cover ${args.coverId}` }]
    case 'ReadingCounted':
      return [
        { key: `reading ${args.coverId}`, value: `${args.payoutWad} ${args.aepId}` },
        payout(args.coverId, '', args.aepId),
      ]
    case 'ProductReplaced':
      return [{ key: `cover ${args.coverId}`, value: args.productId }, payout(args.coverId)]
    case 'CoverClosed':
      return [
        { key: `cover ${args.coverId}` },
        { key: `closed ${args.coverId}`, value: `${args.status}` },
        payout(args.coverId),
      ]
    case 'Collected':
      return isCover(args.id) ? [{ key: `holder ${args.id} ${args.account}` }, payout(args.id, args.account)] : []
  }
}
