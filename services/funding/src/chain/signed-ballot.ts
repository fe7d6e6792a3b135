import { type Readable, withChainErrors } from '@nexus/actions/reading'
import type { Account, Address, Hex } from 'viem'
import { type Ballot, giftBallotTypedData } from './ballot.ts'
import { changesOf, checkRises, giftsBefore } from './changes.ts'
import { type Contribution, roundCall } from './contribution.ts'
import { attestationForDonation, readAccountBefore, readBallotNonce } from './donor.ts'
import { type GiftWish, giftWord } from './gift.ts'
import { planPayment, type RoundPermit } from './payment.ts'
import type { RoundTokens } from './tokens.ts'

/** Donations that a donor signed, for another account to send. */
export interface SignedBallot {
  chainId: number
  round: Address
  ballot: Ballot
  gifts: readonly GiftWish[]
  /** The donor's permits, if the donor pays. */
  permits: readonly RoundPermit[]
  signature: Hex
}

/** Signs without a chain. */
export function signBallot(
  account: Account,
  { chainId, round, ballot, gifts }: Pick<SignedBallot, 'chainId' | 'round' | 'ballot' | 'gifts'>,
): Promise<Hex> {
  if (!account.signTypedData) throw new Error('this key cannot sign typed data')
  return account.signTypedData(giftBallotTypedData({ chainId, round, ballot, gifts }))
}

/** The arguments of `contributeFor`. */
export const relayed = ({ ballot, gifts, signature }: SignedBallot, permits: readonly RoundPermit[]) => [
  ballot,
  gifts.map(giftWord),
  permits,
  signature,
]

/** Signs a ballot with the donor's next nonce, and with permits if the donor pays. */
export async function signNextBallot(
  network: Readable,
  round: RoundTokens,
  account: Account,
  request: { gifts: readonly GiftWish[]; payer: Address; deadline: number; attestation?: Hex | undefined },
): Promise<SignedBallot> {
  const { gifts, payer, deadline } = request
  const contributor = account.address
  const nonce = await readBallotNonce(network, round.address, contributor)
  const attestation = await attestationForDonation(network, round, contributor, request.attestation)
  const ballot = { contributor, nonce, attestation, payer, deadline }
  const unsigned = { chainId: network.manifest.chainId, round: round.address, ballot, gifts }
  const changes = await readChanges(network, round, ballot, gifts)
  const { permits } = await planPayment(network, round, account, payer === contributor ? changes : [])
  return { ...unsigned, permits, signature: await signBallot(account, unsigned) }
}

const readChanges = (
  network: Readable,
  round: RoundTokens,
  ballot: SignedBallot['ballot'],
  gifts: readonly GiftWish[],
) =>
  withChainErrors(async () => {
    const before = await readAccountBefore(network, round, ballot.contributor, ballot.attestation)
    const totals = await giftsBefore(network, round.address, before, gifts)
    checkRises(round.terms, totals)
    return changesOf(totals, ballot)
  })

/** Plans the calls that send a ballot. The sender pays for the donations if the ballot names it as payer. */
export async function planRelay(
  network: Readable,
  round: RoundTokens,
  sender: Account,
  signed: SignedBallot,
): Promise<Pick<Contribution, 'calls' | 'changes'>> {
  const { ballot, gifts } = signed
  const changes = await readChanges(network, round, ballot, gifts)
  // A token without permits gives the donor none to sign.
  const lacksPermits = ballot.payer !== ballot.contributor || signed.permits.length === 0
  const { permits, approvals } =
    lacksPermits && ballot.payer === sender.address
      ? await planPayment(network, round, sender, changes)
      : { permits: signed.permits, approvals: [] }
  return { calls: [...approvals, roundCall(round.address, 'contributeFor', relayed(signed, permits))], changes }
}
