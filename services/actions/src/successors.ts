/** Finds the new wallets of a round's donors. A refund goes to the wallet that paid, so funding and the keeper both ask before one. */
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { easAbi } from '@nexus/chain/eas'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { isOtherContract } from './other-contract.ts'
import type { Readable } from './reading.ts'

const READS_AT_ONCE = 50

export interface RoundsChain {
  client: Pick<Readable['client'], 'getBlock' | 'getContractEvents' | 'readContract'>
  fromBlock: bigint
}

/** A gate can be anybody's contract. One that lacks a function, or refuses an attestation, gives no answer. */
function orNothing(error: unknown): undefined {
  if (!isOtherContract(error)) throw error
}

/** All that the gate's attester has attested. Human Passport and a register of residents have no such list. */
async function readAttested({ client, fromBlock }: RoundsChain, address: Address) {
  const gate = { address, abi: attestationGateAbi } as const
  const settings = await Promise.all([
    client.readContract({ ...gate, functionName: 'attestations' }),
    client.readContract({ ...gate, functionName: 'attester' }),
    client.readContract({ ...gate, functionName: 'schema' }),
  ]).catch(orNothing)
  if (!settings || isAddressEqual(settings[0], settings[1])) return []
  const [service, attester, schemaUID] = settings
  const args = { attester, schemaUID }
  return readEvents(client, { address: service, abi: easAbi, eventName: 'Attested', args, fromBlock, strict: true })
}

/**
 * A donor's successor is another account that the gate takes for the same person, once her own attestation is revoked. Only the
 * successor can register, which moves her donations to it. It can until the review ends, and the caller checks that time.
 * @returns the successors by donor, spelled as in `donors`
 */
export async function findSuccessors<Donor extends string>(
  chain: RoundsChain,
  { round, gate: address }: { round: Address; gate: Address },
  donors: readonly Donor[],
): Promise<Map<Donor, Address>> {
  const { client, fromBlock } = chain
  const gate = { address, abi: attestationGateAbi } as const
  const successors = new Map<Donor, Address>()
  if (donors.length === 0) return successors
  const registrations = await readEvents(client, {
    address: round,
    abi: quadraticRoundAbi,
    eventName: 'PersonRegistered',
    fromBlock,
    strict: true,
  })
  const wanted = new Map(donors.map(donor => [donor.toLowerCase(), donor]))
  const latest = new Map(registrations.map(({ args }) => [args.identity, args]))
  const revoked = new Map<Hex, Donor>()
  const asked = [...latest.values()].map(async ({ account, identity, attestation }) => {
    const donor = wanted.get(account.toLowerCase())
    if (donor === undefined) return
    const isRevoked = await client
      .readContract({ ...gate, functionName: 'isRevoked', args: [attestation] })
      .catch(orNothing)
    if (isRevoked) revoked.set(identity, donor)
  })
  await Promise.all(asked)
  if (revoked.size === 0) return successors

  // The new wallet can be attested before the old one is revoked, as by a list, so the order says nothing.
  const used = new Set([...latest.values()].map(({ attestation }) => attestation))
  const candidates = (await readAttested(chain, address)).filter(({ args }) => !used.has(args.uid))
  for (let first = 0; first < candidates.length; first += READS_AT_ONCE) {
    const some = candidates.slice(first, first + READS_AT_ONCE).map(async ({ args: { recipient, uid } }) => {
      const identity = await client
        .readContract({ ...gate, functionName: 'identify', args: [recipient, uid] })
        .catch(orNothing)
      return { recipient, donor: identity && revoked.get(identity) }
    })
    for (const { recipient, donor } of await Promise.all(some))
      if (donor !== undefined && donor.toLowerCase() !== recipient.toLowerCase()) successors.set(donor, recipient)
  }
  return successors
}
