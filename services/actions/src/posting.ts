/** Recognises the rounds whose match a teller posts. Funding runs them, and rails vote on them. */
import type { Posting } from '@nexus/chain/teller-results'
import { type Address, isAddressEqual, type PublicClient, parseAbi, zeroAddress } from 'viem'
import { isOtherContract } from './other-contract.ts'

/** The projects whose matches one transaction can post. test/contracts/funding/posted/teller.test.ts measures its gas. */
export const MAX_POSTED_PROJECTS = 700

const settingsAbi = parseAbi(['function settings() view returns (address, address, uint32, uint32)'])

type Client = Pick<PublicClient, 'readContract'>

/** Reads what a round's `results` says of itself. Any contract can give these answers. */
export async function readClaimedPosting(client: Client, results: Address): Promise<Posting | undefined> {
  if (results === zeroAddress) return undefined
  const settings = await client
    .readContract({ address: results, abi: settingsAbi, functionName: 'settings' })
    .catch(error => {
      if (isOtherContract(error)) return undefined
      throw error
    })
  if (!settings) return undefined
  const [teller, guard, postSeconds, windowSeconds] = settings
  return { teller, guard, postSeconds, windowSeconds }
}

/** The address of a TellerResults follows from its code and its settings, and so proves both. */
export async function isTellerResults(results: Address, claimed: Posting): Promise<boolean> {
  const { placeTellerResults } = await import('@nexus/chain/teller-results') // most pages never need its bytecode
  return isAddressEqual(placeTellerResults(claimed).address, results)
}

/**
 * Reads the settings of a round's `results`. The variant in the round's terms only says that something is posted.
 * @returns undefined unless it is a TellerResults. That does not make the round safe to pay into: see `readResults`
 */
export async function readPosting(client: Client, results: Address): Promise<Posting | undefined> {
  const claimed = await readClaimedPosting(client, results)
  return claimed && (await isTellerResults(results, claimed)) ? claimed : undefined
}
