/** Who counts in COCM. The rule is in `standards/cocm.md`: it uses only facts that cannot change after the review. */

import { isOtherContract } from '@nexus/actions/other-contract'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { easAbi } from '@nexus/chain/eas'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { readGate } from '../chain/gate.ts'
import type { Given } from '../chain/ledger.ts'
import { inPieces } from '../chain/logs.ts'
import { getMiddleOfReview, type RoundsOnChain, type RoundTerms } from '../chain/terms.ts'
import { readEach } from '../chunks.ts'

/** The part of `RoundOnChain` that `readRound` has before it asks who counts. */
interface Round {
  address: Address
  terms: RoundTerms
  atBlock: bigint
  given: readonly Given[]
  projects: readonly { status: string }[]
  removed: readonly { account: Address; refundableFrom: number | null }[]
}

/** The accounts that give to an accepted project. */
export const listDonors = ({ given, projects }: Pick<Round, 'given' | 'projects'>): Set<Address> =>
  new Set(given.flatMap(one => (projects[one.projectId]?.status === 'accepted' ? [one.contributor] : [])))

/** Undefined for Passport, which is its own attester, and for a gate without attestations, such as a register of residents. */
export async function findTimedGate(chain: RoundsOnChain, address: Address) {
  const gate = await readGate(chain, address).catch(error => {
    if (!isOtherContract(error)) throw error
  })
  return gate && !isAddressEqual(gate.attestations, gate.attester) ? gate : undefined
}

/**
 * Reads when the attestation with which each donor last registered was revoked, in unix seconds.
 * @returns only the revoked donors; undefined if the gate keeps no times
 */
export async function readRevocations(chain: RoundsOnChain, round: Round): Promise<Map<Address, number> | undefined> {
  const { client, fromBlock, logBlocks: most } = chain
  const { address, atBlock } = round
  const gate = await findTimedGate(chain, round.terms.gate)
  if (!gate) return undefined
  const registered = await inPieces({ from: fromBlock, to: atBlock, most }, (from, to) =>
    readEvents(client, {
      address,
      abi: quadraticRoundAbi,
      eventName: 'PersonRegistered',
      fromBlock: from,
      toBlock: to,
      strict: true,
    }),
  )
  const revocations = new Map<Address, number>()
  const [first] = registered
  if (!first) return revocations
  const service = { address: gate.attestations, abi: easAbi } as const
  // Nobody can register with a revoked attestation, so earlier blocks do not matter.
  const events = await inPieces({ from: first.blockNumber, to: atBlock, most }, (from, to) =>
    readEvents(client, {
      ...service,
      eventName: 'Revoked',
      args: { attester: gate.attester, schemaUID: gate.schema },
      fromBlock: from,
      toBlock: to,
      strict: true,
    }),
  )
  const uids = new Set<Hex>(events.map(({ args }) => args.uid))
  const donors = listDonors(round)
  const latest = new Map(registered.map(({ args }) => [args.account, args.attestation]))
  const revoked = [...latest].filter(([account, uid]) => donors.has(account) && uids.has(uid))
  const times = await readEach(revoked, async ([account, uid]) => {
    const said = await client.readContract({
      ...service,
      functionName: 'getAttestation',
      args: [uid],
      blockNumber: atBlock,
    })
    return [account, Number(said.revocationTime)] as const
  })
  for (const [account, time] of times) if (time !== 0) revocations.set(account, time)
  return revocations
}

/** The donors who were struck or revoked before the middle of the review, and have not registered again. */
export function listLeftOut(
  { terms, removed }: Round,
  revocations: ReadonlyMap<Address, number> = new Map(),
): Address[] {
  // A strike sets the time of the refund half a review later.
  const struck = removed.filter(({ refundableFrom }) => (refundableFrom ?? 0) < terms.reviewUntil)
  const revoked = [...revocations].filter(([, time]) => time < getMiddleOfReview(terms))
  return [...new Set([...struck.map(({ account }) => account), ...revoked.map(([account]) => account)])]
}
