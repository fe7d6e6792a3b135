/** Recognises the rounds whose match a teller posts. Funding runs them, and rails vote on them. */
import type { Posting } from '@nexus/chain/teller-results'
import { type Address, isAddressEqual, type PublicClient, parseAbi, zeroAddress } from 'viem'
import { isOtherContract } from './other-contract.ts'

/** The projects whose matches one transaction can post. test/contracts/funding/posted/teller.test.ts measures its gas. */
export const MAX_POSTED_PROJECTS = 700

const settingsAbi = parseAbi(['function settings() view returns (address, address, uint32, uint32)'])

/**
 * Reads the settings of a round's `results`. The variant in the round's terms only says that something is posted.
 * @returns undefined unless it is a TellerResults. Another contract that gives the same answers has another address
 */
export async function readPosting(
  client: Pick<PublicClient, 'readContract'>,
  results: Address,
): Promise<Posting | undefined> {
  if (results === zeroAddress) return undefined
  const settings = await client
    .readContract({ address: results, abi: settingsAbi, functionName: 'settings' })
    .catch(error => {
      if (isOtherContract(error)) return undefined
      throw error
    })
  if (!settings) return undefined
  const [teller, guard, postSeconds, windowSeconds] = settings
  const posting = { teller, guard, postSeconds, windowSeconds }
  const { placeTellerResults } = await import('@nexus/chain/teller-results') // most pages never need its bytecode
  return isAddressEqual(placeTellerResults(posting).address, results) ? posting : undefined
}
