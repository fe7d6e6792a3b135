import { parseAbi } from 'viem'

/** The function of Multicall3 that makes all calls succeed, or none. */
export const aggregateAbi = parseAbi([
  'function aggregate((address target, bytes callData)[] calls) payable returns (uint256, bytes[])',
])
