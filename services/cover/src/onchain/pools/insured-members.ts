import type { Address, Hex } from 'viem'
import { type Readable, reading } from '../reading.ts'
import { coverPoolsOf } from './read.ts'

const CONCURRENT_READS = 20

/** The members who already hold a cover, as when a corrected table is bought again. */
export async function findInsuredMembers(
  { client, manifest }: Readable,
  coverId: Hex,
  members: readonly { holder: Address }[],
): Promise<Address[]> {
  const pools = coverPoolsOf(manifest)
  const readBalance = (holder: Address) =>
    reading(() => client.readContract({ ...pools, functionName: 'balanceOf', args: [holder, BigInt(coverId)] }))
  const insured: Address[] = []
  for (let start = 0; start < members.length; start += CONCURRENT_READS) {
    const holders = members.slice(start, start + CONCURRENT_READS).map(({ holder }) => holder)
    const balances = await Promise.all(holders.map(readBalance))
    insured.push(...holders.filter((_, index) => balances[index] !== 0n))
  }
  return insured
}
