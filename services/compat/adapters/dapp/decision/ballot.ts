import type { BallotFile } from '@nexus/governance/ballot-file'
import { relayCall } from '@nexus/governance/nvm/relay'
import { castCall, unsignedBallot } from '@nexus/governance/nvm/vote'
import type { SeatView } from '@nexus/governance/seats'
import { mayHaveArrived } from '@nexus/runtime/transactions/broadcast'
import { type Address, isAddressEqual } from 'viem'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'
import { type Answer, seatOf } from '../../../../../dapp/src/decision/signed-ballot.ts'
import { messageOf } from '../../../../../dapp/src/ui/message.ts'
import { outcomeOf, POLL_MS, traceOf } from '../../../../../dapp/src/wallet/follow.ts'
import { type Call, connect, isAccepted, send, switchTo, type Wallet } from '../../../../../dapp/src/wallet/send.ts'
import type { Sent } from '../../../../../dapp/src/wallet/sent.ts'

export * from '../../../../../dapp/src/decision/signed-ballot.ts'

/** A minute. */
const MAX_POLLS_WITHOUT_HASH = 30

/** The seat for which an account can vote, by signature or as its owner. */
export const heldBy = (seats: readonly SeatView[], account: Address | null): SeatView | null | undefined =>
  account && (seatOf(seats, account) ?? seats.find(({ owner }) => isAddressEqual(owner, account)))

/** Sends a call that does no harm twice, such as a vote, and waits for it under whatever hash. @returns whether it succeeded */
async function sendAndFollow(suite: Suite, wallet: Wallet, from: Address, call: Call): Promise<boolean> {
  const trace = await traceOf(suite, from, call)
  let failure: unknown
  const hash = await send(wallet, from, call).catch(error => {
    if (!mayHaveArrived(messageOf(error))) throw error
    failure = error
    return null
  })
  let sent: Sent = { call: trace, hash, isLast: true }
  for (let polls = 0; ; polls++) {
    if (!hash && polls === MAX_POLLS_WITHOUT_HASH) throw failure
    const outcome = await outcomeOf(suite, sent, wallet).catch(() => null)
    if (outcome && outcome.kind !== 'waiting') return outcome.kind === 'mined' && outcome.receipt.status === 'success'
    sent = outcome?.sent ?? sent
    await new Promise(resolve => setTimeout(resolve, POLL_MS))
  }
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
  const call = castCall(suite, unsignedBallot(suite, seat, { ...answer, rationale: answer.reason }))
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
