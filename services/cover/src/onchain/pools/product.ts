import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { encodeAbiParameters, getAbiItem, type Hex, keccak256, zeroHash } from 'viem'
import { bindableTerms, type TermsDocument } from '../../terms/terms.ts'
import type { Windows } from './basket.ts'

/** A product, as `CoverProducts.publish` takes it. */
export interface Product {
  feedId: Hex
  formulaId: Hex
  insteadId: Hex
  reportSeconds: number
  minEql: number
  acceptsProvisional: boolean
  paysAnyReading: boolean
}

/** A basket, as `CoverProducts.publishBasket` takes it. */
export interface Basket {
  /** Its place in `combineModes`. */
  combine: number
  limit: bigint
  parts: readonly { productId: Hex; from: number; to: number; limit: bigint }[]
}

const [productType, windowsType] = getAbiItem({ abi: coverProductsAbi, name: 'publishWithWindows' }).inputs
const [basketType] = getAbiItem({ abi: coverProductsAbi, name: 'publishBasket' }).inputs

export const productIdOf = (product: Product): Hex => keccak256(encodeAbiParameters([productType], [product]))

/** The ID that `publishWithWindows` gives. */
export const windowedProductIdOf = (product: Product, windows: Windows): Hex =>
  keccak256(encodeAbiParameters([productType, windowsType], [product, windows]))

export const basketIdOf = (basket: Basket): Hex => keccak256(encodeAbiParameters([basketType], [basket]))

/** The product behind the terms of a policy, without their window and sum insured. */
export function productOf(document: Pick<TermsDocument, 'terms'>): Product {
  const { feedId, formulaId, minEql, evidence, readings, reportingDeadline, to } = bindableTerms(document)
  return {
    feedId,
    formulaId,
    insteadId: zeroHash,
    reportSeconds: reportingDeadline - to,
    minEql,
    acceptsProvisional: evidence === 'provisional',
    paysAnyReading: readings === 'any',
  }
}
