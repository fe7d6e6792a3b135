import type { Readable } from '@nexus/actions/reading'
import { lower } from '@nexus/cover/runs/bytes'
import { buildMembers } from '@nexus/cover/runs/formats'
import { accountOf, listGroupId, type Officers } from '@nexus/cover/runs/groups'
import { recipientIdOf } from '@nexus/cover/runs/order'
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, isAddressEqual, zeroHash } from 'viem'
import type { Person } from '../people/lists/people.ts'
import type { IndexedVault } from '../people/vault/types.ts'
import { openLists } from './list-store/client.ts'

/**
 * Gives a list's people one account, whose receipts they share by their amounts. The same people and amounts give the same account, in any order.
 * @throws NexusError `no-payout-runs`, `same-person`, `list-not-stored`
 */
export async function createListGroup(
  network: Readable,
  vault: IndexedVault,
  { initiator, approver }: Officers,
  people: readonly Pick<Person, 'person' | 'amount'>[],
): Promise<{ account: Address; recipientId: Hex; weight: bigint }> {
  const { payoutRuns } = network.manifest
  if (!payoutRuns)
    throw inputError('no-payout-runs', 'this network has no payout runs, so each person needs her own account')
  if (isAddressEqual(initiator, approver))
    throw inputError('same-person', 'the initiator and the approver must be two accounts')
  const members = people.map(({ person, amount }) => ({ member: vault.recipientKey(person), assets: amount }))
  const list = buildMembers(
    zeroHash,
    members.sort((a, b) => (a.member < b.member ? -1 : 1)),
  )
  await openLists(network, vault).publish(list)
  vault.accounts.keepList({ root: list.root.hash, initiator: lower(initiator), approver: lower(approver) })
  const recipient = { initiator, approver, id: listGroupId(list.root.hash) }
  return { account: accountOf(payoutRuns, recipient), recipientId: recipientIdOf(recipient), weight: list.root.total }
}
