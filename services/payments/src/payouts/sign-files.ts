import { runTypedData } from '@nexus/cover/runs/run'
import type { LocalAccount } from 'viem'
import type { PayoutDeps } from './deps.ts'
import type { Draft } from './draft.ts'
import { openLists } from './list-store/client.ts'
import type { OrderFile } from './order-file.ts'
import { signDrafts } from './single-orders/draft.ts'

/** The file for the approver. A run is signed only once a quorum of operators has its lines. @throws NexusError `list-not-stored` */
export async function signDraft(
  { network, vault }: Pick<PayoutDeps, 'network' | 'vault'>,
  initiator: LocalAccount,
  { orders, listed }: Pick<Draft, 'orders' | 'listed'>,
): Promise<OrderFile> {
  if (!listed) return signDrafts(network, initiator, orders)
  const { draft, list } = listed
  await openLists(network, vault).publish(list)
  const signature = await initiator.signTypedData(runTypedData(draft.chainId, draft.contract, draft.run))
  return { ...(await signDrafts(network, initiator, orders)), run: { ...draft, signature } }
}
