import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { inputError } from '@nexus/kit/errors'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type Hex, isAddressEqual, zeroAddress, zeroHash } from 'viem'
import { isRegister } from '../residents/register.ts'
import { findAttestation, isPassportGate, readGate } from './gate.ts'
import type { GiftWish } from './gift.ts'
import { roundsOn } from './network.ts'
import { personAt } from './person.ts'
import { readRound } from './round.ts'
import type { RoundTokens } from './tokens.ts'

export interface Donor {
  account: Address
  isRegistered: boolean
  /** The attestation with which the account registered. */
  attestation: Hex | null
  /** The attester revoked it, so anyone can remove the account. */
  isRevoked: boolean
  /** The account was removed, and its donations can be refunded from this time on, in unix seconds. */
  refundableFrom: number | null
  /** The nonce of its next signed ballot. */
  nonce: bigint
  /** One entry for each project and token. */
  donations: GiftWish[]
}

export const readBallotNonce = ({ client }: Readable, round: Address, account: Address): Promise<bigint> =>
  withChainErrors(() =>
    client.readContract({ address: round, abi: quadraticRoundAbi, functionName: 'nonceOf', args: [account] }),
  )

export async function readDonor(network: Readable, round: RoundTokens, account: Address): Promise<Donor> {
  const [person, nonce, { given }] = await withChainErrors(() =>
    Promise.all([
      personAt(network, round, account),
      readBallotNonce(network, round.address, account),
      readRound(roundsOn(network), round.address),
    ]),
  )
  const donations = given
    .filter(({ contributor }) => isAddressEqual(contributor, account))
    .flatMap(({ projectId, byToken }) => [...byToken].map(([token, assets]) => ({ projectId, token, assets })))
  return { ...person, nonce, donations }
}

/**
 * Finds the attestation with which an account can register in a round.
 * @throws NexusError `no-attestation`, with the detail `isLookedUp` if a finished lookup shows that there is none; `lookup-failed`;
 * `other-account` if the same person is registered with another account, whose attestation stands
 */
export const requireAttestation = (network: Readable, round: RoundTokens, account: Address): Promise<Hex> =>
  withChainErrors(async () => {
    const gate = await readGate(network, round.terms.gate).catch(error => {
      if (revertDataOf(error) === undefined) throw error
      return null // the gate is no AttestationGate, and has no list to search
    })
    const chain = { ...roundsOn(network), chainId: network.manifest.chainId }
    const found = gate && (await findAttestation(chain, round.terms.gate, account, gate))
    if (!found && (await isRegister(network, round.terms.gate)))
      throw inputError('no-attestation', "this round takes only the city's credits: vote with your letter", { account })
    if (!gate)
      throw inputError(
        'no-attestation',
        `${account} is not registered in this round yet, and its gate has no attestations that can be looked up: name yours`,
        { account },
      )
    if (!found) {
      const advice = isPassportGate(gate)
        ? 'raise its score with Human Passport, and put that score on this chain'
        : "ask the round's attester for one"
      throw inputError(
        'no-attestation',
        `${account} is not registered in this round yet, and no valid attestation of it was found: ${advice}`,
        { account, isLookedUp: true },
      )
    }
    const other = await network.client.readContract({
      address: round.address,
      abi: quadraticRoundAbi,
      functionName: 'accountOf',
      args: [found.identity],
    })
    if (other === zeroAddress || isAddressEqual(other, account)) return found.attestation
    const { isRegistered, isRevoked } = await personAt(network, round, other)
    if (!isRegistered || isRevoked) return found.attestation // this account takes over
    const advice = 'donate with that account. If it is lost, ask the attester to revoke its attestation'
    throw inputError('other-account', `this person is registered with ${other}: ${advice}`, { other })
  })

/** The account under which a person's donations stand until this one registers: itself, or the one that it takes over from. */
export async function readAccountBefore(
  { client }: Readable,
  round: RoundTokens,
  account: Address,
  attestation: Hex,
): Promise<Address> {
  if (attestation === zeroHash) return account
  const gate = { address: round.terms.gate, abi: attestationGateAbi } as const
  const identity = await unlessRefused(() =>
    client.readContract({ ...gate, functionName: 'identify', args: [account, attestation] }),
  )
  if ('refusal' in identity) return account // the round refuses this attestation too
  const contract = { address: round.address, abi: quadraticRoundAbi } as const
  const known = await client.readContract({ ...contract, functionName: 'accountOf', args: [identity.value] })
  return known === zeroAddress ? account : known
}

/** The attestation that goes with a donation: zero once the account is registered. */
export async function attestationForDonation(
  network: Readable,
  round: RoundTokens,
  account: Address,
  given?: Hex,
): Promise<Hex> {
  const { isRegistered } = await withChainErrors(() => personAt(network, round, account))
  return isRegistered ? zeroHash : (given ?? requireAttestation(network, round, account))
}
