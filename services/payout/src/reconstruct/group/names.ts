/** Names the members in a payout as the offer's document does. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { readCoverDocument } from '@nexus/cover/onchain/pools/document'
import { isAddressEqual, isHex } from 'viem'
import type { PaidCover, PayoutDescription } from '../describe.ts'
import { nullIfFailed } from '../step.ts'

/** A name decides no amount, so a member whose name cannot be read goes by its account. */
export async function nameMembers(network: Readable, payout: PayoutDescription): Promise<PayoutDescription> {
  const groups = network.manifest.contracts?.['SharedLimits']
  async function name(cover: PaidCover): Promise<PaidCover> {
    const { coverId, contract, members } = cover
    if (!members || !groups || !isAddressEqual(contract, groups) || !isHex(coverId)) return cover
    const read = await withChainErrors(() => readCoverDocument(network, coverId)).catch(nullIfFailed)
    const parts = read?.untrustedDocument?.parts
    return { ...cover, members: members.map((member, n) => ({ ...member, untrustedName: parts?.[n]?.name ?? null })) }
  }
  return { ...payout, covers: await Promise.all(payout.covers.map(name)) }
}
