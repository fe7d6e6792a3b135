/** The rule that tells an idle operator. People then judge why it is idle: nothing evicts it. */
import { firstToLead, unpackHeader } from '@nexus/kit/report'
import { DAY } from '@nexus/kit/time'
import { type Hex, zeroHash } from 'viem'

export const IDLE_SECONDS = 30 * DAY
const MISSED_TURNS = 3

export interface IdleOperator<Account> {
  operator: Account
  /** The time of its last signature, or else of its committee's start, in unix seconds. */
  since: number
}

export interface IdleFacts<Account> {
  /** The committee in force. A new one starts every count anew, since the seats have chosen its members. */
  committee: { version: number; operators: readonly Account[]; activeFrom: number }
  /** Oldest first. */
  anchors: readonly { feedId: Hex; header: Hex; receiptsRoot: Hex; blockNumber: number }[]
  /** The chain's time. */
  now: number
  readBlockTime(blockNumber: number): Promise<number>
}

/**
 * Lists the members that have signed nothing for 30 days, and have missed three turns to send since then. An anchor holds only a quorum,
 * so a working operator can be left out of any, except those that it sends itself. A report without receipts is nobody's turn: payment
 * bridges send those, and ask the members in a fixed order.
 */
export async function findIdleOperators<Account>(facts: IdleFacts<Account>): Promise<IdleOperator<Account>[]> {
  const { committee, now } = facts
  const { version, operators, activeFrom } = committee
  const records = operators.map(operator => ({ operator, missedTurns: 0, signedIn: undefined as number | undefined }))
  for (const { feedId, header, receiptsRoot, blockNumber } of facts.anchors) {
    const { configVersion, signers, sequence } = unpackHeader(header)
    if (configVersion !== version) continue
    const leader = receiptsRoot === zeroHash ? undefined : firstToLead(operators.length, feedId, sequence)
    for (const [index, record] of records.entries())
      if ((signers >>> index) & 1) [record.missedTurns, record.signedIn] = [0, blockNumber]
      else if (index === leader) record.missedTurns++
  }
  const absent = records
    .filter(({ missedTurns }) => missedTurns >= MISSED_TURNS)
    .map(async ({ operator, signedIn }) => ({
      operator,
      since: signedIn === undefined ? activeFrom : await facts.readBlockTime(signedIn),
    }))
  return (await Promise.all(absent)).filter(({ since }) => now - since >= IDLE_SECONDS)
}
