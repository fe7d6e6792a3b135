/** Follows a line of a payout run back through her member leaves to the payout of the cover. It runs in Node and in browsers. */

import type { Readable } from '@nexus/actions/reading'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { checkRun, findOrigin, type RunCheck } from '@nexus/cover/runs/check'
import { spendingOf } from '@nexus/cover/runs/funding'
import { accountOf, type Origin } from '@nexus/cover/runs/groups'
import type { RunLine } from '@nexus/cover/runs/one-line'
import { readLedger } from '@nexus/cover/runs/owed'
import { type RunsView, viewBefore } from '@nexus/cover/runs/view'
import { readEvents } from '@nexus/runtime/events/read'
import { followMoney, type Reason } from './follow-money.ts'
import { type ChainReader, isBefore } from './reader.ts'

/** `entitledAssets` = `sumAssets` × `receivedAssets` / `totalAssets`, rounded down. All are as of the run's opening. */
export interface LineShare {
  kind: Origin['kind']
  /** Her sum insured and that of her group; in a list, the weights. */
  sumAssets: bigint
  totalAssets: bigint
  receivedAssets: bigint
  entitledAssets: bigint
  /** Of her earlier lines that have not come back. */
  earlierAssets: bigint
  owedAssets: bigint
}

export interface LineCheck {
  /** Null if she is no member, or may be one by an unread list. */
  share: LineShare | null
  /** Of all lines and their funding: another line can spend her money too. */
  run: RunCheck
}

export async function checkLine(view: RunsView, { record, line }: RunLine): Promise<LineCheck> {
  const run = await checkRun(view, record)
  const found = findOrigin(view, record, line.origin)
  if (!found) return { share: null, run }
  const { origin, source } = found
  const { members, unread } = await readLedger(viewBefore(view, record.runId), record.run, origin, source)
  const member = members.get(line.member)
  if (!member || (unread.length > 0 && member.owedAssets < line.assets)) return { share: null, run }
  const { sumAssets, entitledAssets, owedAssets } = member
  const share = {
    kind: origin.kind,
    sumAssets,
    totalAssets:
      origin.kind === 'cover'
        ? source.coverAssets
        : [...members.values()].reduce((sum, one) => sum + one.sumAssets, 0n),
    receivedAssets: source.receivedAssets,
    entitledAssets,
    earlierAssets: entitledAssets - owedAssets,
    owedAssets,
  }
  return { share, run }
}

export interface LinePayout extends Reason {
  /** What her group had received from others than its cover. Absent for a list. */
  otherAssets?: bigint
}

/** The last payout that the line's share counts. Null if no cover paid the money. */
export async function findLinePayout(
  { chain, manifest }: Pick<Readable, 'manifest'> & { chain: ChainReader },
  view: RunsView,
  { record, line }: RunLine,
): Promise<LinePayout | null> {
  const { run, opened } = record
  const found = findOrigin(view, record, line.origin)
  if (!found) return null
  const { id, coverId, receivedAssets } = found.source
  const account = accountOf(view.payoutRuns, { ...run, id })
  const range = { fromBlock: chain.firstBlock, toBlock: opened.blockNumber }
  if (found.origin.kind !== 'cover') {
    const earlier = spendingOf(view, run, id).runs.findLast(
      one =>
        isBefore(one.opened, opened) &&
        one.sources.some(source => source.id === id && source.receivedAssets < receivedAssets),
    )
    return followMoney(chain, run.asset, account, {
      ...range,
      fromBlock: earlier?.opened.blockNumber ?? range.fromBlock,
      assets: receivedAssets - (earlier?.sources.find(source => source.id === id)?.receivedAssets ?? 0n),
    })
  }
  const query = { eventName: 'Collected', args: { id: coverId, account }, strict: true } as const
  const events = await chain.ask("the group's payouts", () =>
    readEvents(chain.client, { ...coverPoolsOf(manifest), ...query, ...range }),
  )
  let payout: LinePayout | null = null
  let left = receivedAssets
  for (const event of events) {
    if (left <= 0n || !isBefore(event, opened)) break
    left -= event.args.assets
    payout = { tx: event.transactionHash, policyId: coverId, otherAssets: left > 0n ? left : 0n }
  }
  return payout
}
