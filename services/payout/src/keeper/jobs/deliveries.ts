import { evidenceGatewayAbi } from '@nexus/chain/abi/EvidenceGateway'
import { deliveryStatuses } from '@nexus/cover/onchain/gateway'
import type { Hex } from '@nexus/kit/canonical'
import { HOUR } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { watchNewAnchors } from '../feeds/new-anchors.ts'
import { type AnchorFilter, EVERY_ANCHOR } from '../feeds/windows.ts'
import { eventsOf, type Job, type KeeperCall, sourceOf } from '../tasks/job.ts'
import type { Queue } from '../tasks/queue.ts'
import type { Tasks } from '../tasks/tables.ts'

const KIND = 'delivery'
/** Anchors that one plan looks at, and messages that it sends. */
const MAX_ANCHORS = 100
const MAX_STEPS = 10

export interface DeliveriesDeps {
  /** EvidenceGateway contracts. They need not exist yet. */
  gateways: readonly Hex[]
  /** It has the registry's anchors. */
  store: Store
  /** The anchors that a gateway can read, if it reads a mirror. */
  among?: (gateway: Hex) => AnchorFilter
  tasks: Pick<Tasks, 'ids'>
  queue: Pick<Queue, 'statesOf'>
  /** Recipients that have a gas budget of their own. */
  listed: readonly string[]
}

interface Progress {
  /** A reorg or a changed subscription starts it anew. */
  version: string
  /** Packs that are delivered, or never will be. */
  done: Set<Hex>
  /** When each other pack was last looked at or tried, so that a failing message holds up no other. */
  triedAt: Map<Hex, number>
}

const parseTask = (id: string) => id.split(':') as [gateway: Hex, recipient: Hex, feedId: Hex] // as the source writes it

/** Delivers final evidence to the contracts that subscribe to it. A task is one subscription. */
export function createDeliveriesJob({ gateways, store, among, tasks, queue, listed }: DeliveriesDeps): Job {
  const events = eventsOf(evidenceGatewayAbi, 'Subscribed', 'Unsubscribed')
  // New bonds give a network a new gateway, but the subscribers of the old one stay.
  const followed = new Set([...gateways, ...tasks.ids(KIND).map(id => parseTask(id)[0])])
  const pickWithNews = watchNewAnchors(store, id => parseTask(id)[2])
  const progress = new Map<string, Progress>()
  let turn = 0

  return {
    kind: KIND,
    sources: [...followed].map(gateway =>
      sourceOf('gateway', gateway, events, ({ args }) => [
        { kind: KIND, id: `${gateway}:${args.recipient.toLowerCase()}:${args.feedId}` },
      ]),
    ),
    refresh: () => pickWithNews(tasks.ids(KIND)),
    async plan(id, view) {
      const [address, recipient, feedId] = parseTask(id)
      const gateway = { address, abi: evidenceGatewayAbi }
      const { since, gasLimit, minEql } = await view.read<{ since: number; gasLimit: number; minEql: number }>({
        ...gateway,
        functionName: 'subscriptionOf',
        args: [recipient, feedId],
      })
      if (gasLimit === 0) return {}
      const version = `${view.reorgs} ${minEql}`
      const known = progress.get(id)
      const current: Progress = known?.version === version ? known : { version, done: new Set(), triedAt: new Map() }
      progress.set(id, current)
      const { done, triedAt } = current
      const [condition, ...values] = among?.(address) ?? EVERY_ANCHOR
      const open = store
        .all<{ aep_id: Hex }>(
          `SELECT aep_id FROM anchors WHERE feed_id = ? AND to_s >= ? AND ${condition} ORDER BY to_s, sequence`,
          feedId,
          since,
          ...values,
        )
        .map(row => row.aep_id)
        .filter(aepId => !done.has(aepId))
        .sort((a, b) => (triedAt.get(a) ?? 0) - (triedAt.get(b) ?? 0))
      const packs = await Promise.all(
        open.slice(0, MAX_ANCHORS).map(async aepId => {
          const [status, finalAt] = await view.read<[number, number]>({
            ...gateway,
            functionName: 'statusOf',
            args: [recipient, aepId],
          })
          return { aepId, status: deliveryStatuses[status], finalAt }
        }),
      )
      const waiting = packs.filter(({ status }) => status === 'not final')
      const due = packs.filter(({ status }) => status === 'due').slice(0, MAX_STEPS)
      for (const { aepId, status } of packs) if (status !== 'due' && status !== 'not final') done.add(aepId)
      for (const { aepId } of [...waiting, ...due]) triedAt.set(aepId, ++turn)

      const isListed = listed.includes(recipient)
      const hasFailed = queue.statesOf(KIND, id).includes('refused') || view.hasReverted(KIND, id)
      const steps = due.map(
        ({ aepId }): KeeperCall => ({
          key: `deliver:${address}:${recipient}:${aepId}`,
          call: { ...gateway, functionName: 'deliver', args: [recipient, aepId] },
          what: `deliver evidence ${aepId} to ${recipient}`,
          command: `nexus feed deliver ${aepId} --to ${recipient} --gateway ${address}`,
          budget: isListed ? recipient : 'deliveries',
          // A failing recipient comes after all others, and gets only the upper half of the budget.
          weight: hasFailed && !isListed ? 0 : 1,
        }),
      )
      const now = view.head.timestamp
      const hasUnread = due.length === 0 && open.some(aepId => !done.has(aepId) && !triedAt.has(aepId))
      // A ruling can make evidence final before its `finalAt`.
      const nextAt = hasUnread ? now : Math.min(now + HOUR, ...waiting.map(({ finalAt }) => finalAt))
      const late = {
        code: 'delivery-late',
        message: `final evidence of feed ${feedId} has not reached ${recipient}`,
        afterSeconds: HOUR,
      }
      return {
        steps,
        overdue: isListed && steps.length > 0 ? [late] : [],
        lookAt: open.some(aepId => !done.has(aepId)) ? nextAt : undefined,
      }
    },
  }
}
