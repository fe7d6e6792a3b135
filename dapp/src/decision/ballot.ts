import { type BallotFile, ballotDocument } from '@nexus/governance/ballot-file'
import { ballotDigest, ballotTypedData, type ChoiceName } from '@nexus/governance/decision'
import { relayCall } from '@nexus/governance/nvm/relay'
import { castCall, unsignedBallot } from '@nexus/governance/nvm/vote'
import type { SeatView } from '@nexus/governance/seats'
import { type Address, type Hex, isAddressEqual, parseAbi, toFunctionSelector } from 'viem'
import type { Suite } from '../chain/open.ts'
import { inLink } from '../ui/link.ts'
import { sendAndFollow } from '../wallet/follow.ts'
import { signWithPasskey } from '../wallet/passkey.ts'
import { connect, isAccepted, signTyped, switchTo } from '../wallet/send.ts'
import type { Wallet } from '../wallet/wallets.ts'

export interface Answer {
  decisionId: Hex
  choice: ChoiceName
  reason: string
}

const unsigned = (suite: Suite, seat: SeatView, { decisionId, choice, reason }: Answer): BallotFile =>
  unsignedBallot(suite, seat, { decisionId, choice, rationale: reason })

/** The seat whose key an account is. */
export const seatOf = (seats: readonly SeatView[], account: Address): SeatView | undefined =>
  seats.find(({ key }) => key.kind === 'account' && isAddressEqual(key.address, account))

/** The seat for which an account can vote, by signature or as its owner. */
export const heldBy = (seats: readonly SeatView[], account: Address | null): SeatView | null | undefined =>
  account && (seatOf(seats, account) ?? seats.find(({ owner }) => isAddressEqual(owner, account)))

/** Signs a ballot with a wallet, as `nexus nvm vote` does. @returns null when the account has no seat */
export async function signWithWallet(
  suite: Suite,
  wallet: Wallet,
  seats: readonly SeatView[],
  answer: Answer,
): Promise<BallotFile | null> {
  const account = await connect(wallet)
  const seat = account && seatOf(seats, account)
  if (!seat) return null
  await switchTo(suite, wallet)
  const ballot = unsigned(suite, seat, answer)
  const signature = await signTyped(wallet, account, ballotTypedData(ballot, ballot))
  return { ...ballot, signer: { kind: 'account', address: account }, signature }
}

const verifierAbi = parseAbi(['function verify(bytes key, bytes32 hash, bytes signature) view returns (bytes4)'])
/** The answer of an ERC-7913 verifier for a valid signature. */
const HOLDS = toFunctionSelector('function verify(bytes,bytes32,bytes)')

/** Signs the same ballot with a passkey. @returns null when it is not the seat's */
export async function signBallotWithPasskey(suite: Suite, seat: SeatView, answer: Answer): Promise<BallotFile | null> {
  if (seat.key.kind !== 'verifier') return null
  const ballot = unsigned(suite, seat, answer)
  const digest = ballotDigest(ballot, ballot)
  const signature = await signWithPasskey(digest)
  const { verifier, key } = seat.key
  const found = await suite.client.readContract({
    ...{ address: verifier, abi: verifierAbi, functionName: 'verify', args: [key, digest, signature] },
  } as const)
  return found === HOLDS ? { ...ballot, signature } : null
}

/** The other way of a seat whose key is no wallet: its owner votes without a signature. @returns whether it counts; null for other accounts */
export async function castAsOwner(
  suite: Suite,
  wallet: Wallet,
  seats: readonly SeatView[],
  answer: Answer,
): Promise<boolean | null> {
  const account = await connect(wallet)
  const seat = account && seats.find(({ owner }) => isAddressEqual(owner, account))
  if (!seat) return null
  await switchTo(suite, wallet)
  const call = castCall(suite, unsigned(suite, seat, answer))
  return (await isAccepted(suite, account, call)) && sendAndFollow(suite, wallet, account, call)
}

/** Has a wallet carry a signed ballot: anyone's can. Nothing is sent that the chain would refuse. @returns whether it counts */
export async function carry(suite: Suite, wallet: Wallet, ballot: BallotFile): Promise<boolean> {
  const account = await connect(wallet)
  if (!account) return false
  await switchTo(suite, wallet)
  const call = relayCall(suite, ballot.decisionId, [ballot])
  return (await isAccepted(suite, account, call)) && sendAndFollow(suite, wallet, account, call)
}

/** Carries a signed ballot to the browser that has a wallet. */
export const ballotLink = (ballot: BallotFile): string =>
  `${window.location.href.split('#')[0]}#/decision/${ballot.decisionId}?vote=${inLink(ballotFile(ballot))}`

/** The file that `nexus nvm relay` takes. */
export const ballotFile = (ballot: BallotFile): string => `${JSON.stringify(ballotDocument(ballot), null, 2)}\n`
