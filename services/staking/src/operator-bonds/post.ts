/** A posted bond is locked for a month, also if it backs nothing. The contract cannot tell, since it sees only the committee's ID. */

import { type ActionContext, type ActionPlan, actionCall, inOrder, planApprovalOf } from '@nexus/actions/action'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { amountValue } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { readCommitteeVersions } from './held.ts'
import { say } from './messages.ts'
import { readBondTerms, requireBonds } from './terms.ts'

export interface BondPost {
  committeeId: Hex
  members: readonly Address[]
  operator: Address
  /** Unix seconds, if the committee's ID has its start as its number. */
  activeFrom: number | undefined
}

/** @throws NexusError `not-a-member`, `too-late` */
export async function checkBondPost(network: Readable, post: BondPost): Promise<void> {
  const { committeeId, members, operator, activeFrom } = post
  if (!members.some(member => isAddressEqual(member, operator)))
    throw refusal(
      'not-a-member',
      `${operator} is in none of the files, so its bond would back nothing`,
      { operator, members },
      [byInput('name a member with', 'operator')],
    )
  if (activeFrom === undefined) return
  const { client, manifest } = network
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [current, noticeSeconds, { timestamp }] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...registry, functionName: 'currentConfigVersion' }),
      client.readContract({ ...registry, functionName: 'challengeSeconds' }),
      client.getBlock(),
    ]),
  )
  const earliestAt = Number(timestamp) + noticeSeconds
  // The registry starts a first committee at once, whatever time it names.
  if (current === 0 || activeFrom >= earliestAt) return
  // The frozen OperatorBonds lets a member post again for an announced committee. EvidenceBonds refuses that itself.
  if ((await readCommitteeVersions(network)).has(committeeId)) return
  throw refusal(
    'too-late',
    `a committee can no longer start at ${formatUtcSeconds(activeFrom)}, so this bond would back nothing`,
    { activeFrom, earliestAt },
    [
      byInput('agree on an', 'activeFrom', ` after ${formatUtcSeconds(earliestAt)}, with time for the decision`),
      {
        ...byInput('give', 'number', ` ${activeFrom}`),
        when: 'your own call of `announce` has that time as its number and a later start',
      },
    ],
  )
}

/** The calls that post a bond whose committee was checked. @throws Refusal `not-enough` */
export async function planBondPost(context: ActionContext, committeeId: Hex, operator: Address): Promise<ActionPlan> {
  const bonds = requireBonds(context.chain)
  const { asset, bondAssets } = await readBondTerms(context.chain)
  const approval = await planApprovalOf(context, { asset, spender: bonds.address, assets: bondAssets })
  const sentence = say('bondCall', { amount: amountValue(bondAssets, asset), operator: { account: operator } })
  const post = actionCall(sentence, { ...bonds, functionName: 'post', args: [committeeId, operator] })
  return { calls: inOrder([...approval, post]), effects: { operator, committeeId, bondAssets: `${bondAssets}` } }
}
