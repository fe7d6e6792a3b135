import type { Officers } from '@nexus/cover/runs/groups'
import { readMembers } from '@nexus/cover/runs/owed'
import type { RunsView } from '@nexus/cover/runs/view'
import { type Hex, zeroAddress } from 'viem'
import { holdsVault } from '../../people/register/entries.ts'
import { listRecipientKeys } from '../../people/register/payees.ts'
import type { PayoutDeps } from '../deps.ts'
import { listMemberLists } from '../runs/view.ts'

/** Who may have money in an account of her own: everybody but the members of groups who were never given one. */
export async function listAccountOwners(
  { store, vault }: PayoutDeps,
  view: RunsView | undefined,
  officers: Officers,
): Promise<Set<Hex>> {
  if (!view || !holdsVault(store, vault)) return new Set(listRecipientKeys(store, vault))
  const select = (sql: string) => store.all<{ personKey: Hex }>(sql).map(({ personKey }) => personKey)
  const owners = new Set(
    select("SELECT personKey FROM payees WHERE personKey > '' EXCEPT SELECT member FROM sales WHERE groupId <> ''"),
  )
  for (const origin of listMemberLists(vault, officers))
    for (const member of (await readMembers(view, { ...officers, asset: zeroAddress }, origin)).members.keys())
      owners.delete(member)
  for (const key of select('SELECT personKey FROM account_owners')) owners.add(key)
  for (const key of select(
    "SELECT personKey FROM payees WHERE personKey > '' AND payee IN (SELECT payee FROM sales WHERE groupId = '')",
  ))
    owners.add(key)
  return owners
}
