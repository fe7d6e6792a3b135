import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { encodeAbiParameters, getAbiItem, type Hex, keccak256, zeroHash } from 'viem'
import { bindableTerms, type TermsDocument } from '../../terms/terms.ts'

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

const [type] = getAbiItem({ abi: coverProductsAbi, name: 'publish' }).inputs

export const productIdOf = (product: Product): Hex => keccak256(encodeAbiParameters([type], [product]))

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
