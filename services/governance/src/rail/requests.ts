/**
 * Requests to join a rail. contracts/governance/rail/README.md says why they are nonces of the governor: the key is a tag and the time
 * of the request. Using its first nonce asks, and using its second one withdraws.
 */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, stringToHex } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { accountsIn } from './actions/members.ts'
import { type LoggedProposal, type Membership, railsBy } from './activity.ts'

export const REQUEST_SECONDS = 30 * 86_400
/** 19 bytes. The time has 5, and the count 8. */
const TAG = /* @__PURE__ */ BigInt(stringToHex('Nexus: ask to join.'))

export interface JoinRequest {
  rail: Rail
  account: Address
  /** Unix seconds, as the account says. A request counts only from then until it lapses, so a false time cannot make it last longer. */
  askedAt: number
  lapsesAt: number
  /** The newest proposal to admit the account, if one was made since. */
  proposalId: bigint | null
}

export const requestCall = ({ governor }: Rail, step: 'ask' | 'withdraw', askedAt: number): PlannedCall => ({
  label: step === 'ask' ? 'ask to join' : 'withdraw the request to join',
  address: governor,
  abi: railGovernorAbi,
  functionName: 'withdrawBallot',
  args: [(TAG << 104n) | (BigInt(askedAt) << 64n) | (step === 'ask' ? 0n : 1n)],
})

interface RailFacts {
  memberships: readonly Membership[]
  proposals: readonly LoggedProposal[]
  now: number
}

/** The open requests, oldest first: at most one for each account and rail. It takes one request to the chain. */
export async function readJoinRequests(
  { client, manifest }: GovernedNetwork,
  rails: readonly Rail[],
  { memberships, proposals, now }: RailFacts,
): Promise<JoinRequest[]> {
  if (rails.length === 0) return []
  const events = await readEvents(client, {
    address: rails.map(({ governor }) => governor),
    abi: railGovernorAbi,
    eventName: 'BallotWithdrawn',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const railAt = railsBy(rails, 'governor')
  const keyOf = (rail: Rail | undefined, account: Address) => `${rail?.id} ${account}`
  const standing = new Map(memberships.map(one => [keyOf(one.rail, one.account), one]))
  const admissions = new Map(
    proposals.flatMap(one => accountsIn(one.rail, one.created.calls, 'admit').map(to => [keyOf(one.rail, to), one])),
  )
  const requests = new Map<string, JoinRequest>()
  for (const { address, args, blockNumber } of events) {
    const { voter: account, nonce } = args
    const rail = railAt(address)
    if (!rail || nonce >> 104n !== TAG) continue
    const key = keyOf(rail, account)
    requests.delete(key)
    const askedAt = Number(BigInt.asUintN(40, nonce >> 64n))
    const lapsesAt = askedAt + REQUEST_SECONDS
    const membership = standing.get(key)
    const isAnswered = membership && (membership.isMember || membership.changedAtBlock > blockNumber)
    if (BigInt.asUintN(64, nonce) !== 0n || isAnswered || askedAt > now || now >= lapsesAt) continue
    const admission = admissions.get(key)
    const proposalId = admission && admission.createdAtBlock >= blockNumber ? admission.created.proposalId : null
    requests.set(key, { rail, account, askedAt, lapsesAt, proposalId })
  }
  return [...requests.values()].sort((a, b) => a.askedAt - b.askedAt)
}
