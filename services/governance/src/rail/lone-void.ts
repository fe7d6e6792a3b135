/**
 * The void of a COCM round's post must be executed before the post is final, so it needs a proposal of its own. The teller could
 * stall any other call until then: by disputing cited evidence, by changing a declared balance, or by making the call revert.
 */
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import { getAbiItem, toFunctionSelector } from 'viem'
import type { Call } from '../call.ts'

/** @param calls all calls of a proposal, with its citation and its declared effects */
export function canVoidBeStalled(calls: readonly Call[]): boolean {
  const selector = toFunctionSelector(getAbiItem({ abi: tellerResultsAbi, name: 'voidPost' }))
  return calls.length > 1 && calls.some(({ data }) => data.toLowerCase().startsWith(selector))
}
