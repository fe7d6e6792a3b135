import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'

/** Of the contract that holds a cover for a list of households. As JSON: viem's parser of signatures weighs 5 kB. */
const inboxAbi = [
  { type: 'function', name: 'distribution', stateMutability: 'view', inputs: [], outputs: [{ type: 'address' }] },
] as const

/** The contract that shares out what a holder gets, if there is one. */
export const findDistribution = (client: Suite['client'], holder: Address): Promise<Address | null> =>
  client.readContract({ address: holder, abi: inboxAbi, functionName: 'distribution' }).catch(() => null)

/** Whether a holder of covers is a list of households, each of which gets its part. */
export const isList = (client: Suite['client'], holder: Address): Promise<boolean> =>
  findDistribution(client, holder).then(Boolean)

/** Officers send the money of such a list to phones or banks, so nobody claims it. */
export const isFiatList = ({ payoutRuns, fiatOrders }: Suite['manifest'], distribution: Address | null): boolean =>
  [payoutRuns, fiatOrders].some(one => one && one.toLowerCase() === distribution?.toLowerCase())
