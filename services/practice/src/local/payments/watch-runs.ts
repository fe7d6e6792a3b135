/** What a story waits for, by the chain and the published lists. */
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { readManifest } from '@nexus/chain/manifest'
import type { LineState } from '@nexus/cover/runs/formats'
import { openRuns } from '@nexus/cover/runs/reader'
import { readLines, type StatedLine } from '@nexus/cover/runs/states'
import { readLists } from '@nexus/cover/runs/stores'
import { readEvents } from '@nexus/runtime/events/read'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { chainEvents } from '../events.ts'
import type { NetworkDeps } from '../network.ts'
import { paymentFeeds } from '../operators.ts'
import { until } from '../poll.ts'

export const WITHIN_MS = 900_000

/** Call it while the payment services run. */
export function watchRuns({ rpc, layout }: NetworkDeps) {
  const manifest = readManifest(layout.manifest)
  const { chainId, payoutRuns } = manifest
  if (!payoutRuns) throw new Error('the manifest has no payout runs')
  const contract = { address: payoutRuns, abi: payoutRunsAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const reader = openRuns({
    client: rpc.client,
    chainId,
    payoutRuns,
    fromBlock,
    lists: readLists({ publicStores: manifest.listStores }),
  })
  const [clock, feeds] = [chainClock(rpc.request), paymentFeeds(manifest)]
  const waitFor = (what: string, holds: () => Promise<boolean>) =>
    until(async () => (await holds()) || undefined, { what, withinMs: WITHIN_MS })

  async function readAll() {
    const view = await reader.read()
    return Promise.all(
      [...view.runs.values()].map(async record => {
        const lines: StatedLine[] = []
        for await (const chunk of readLines(view, record.runId)) lines.push(...chunk)
        return { ...record, lines }
      }),
    )
  }
  const count = async (state: LineState) =>
    (await readAll()).flatMap(({ lines }) => lines).filter(line => line.state === state).length
  const readReports = () => readEvents(rpc.client, { ...contract, eventName: 'RunReported', fromBlock, strict: true })
  /** Lets the challenge window of each verdict pass. */
  const decided = (state: LineState, lines: number) =>
    waitFor(`${lines} ${state} lines`, async () => {
      if ((await count(state)) >= lines) return true
      const anchors = (await chainEvents(rpc, manifest).anchors()).filter(({ feedId }) => feeds.includes(feedId))
      const finalAt = Math.max(0, ...anchors.map(one => one.finalAt))
      if (finalAt > (await clock.nowSeconds())) await clock.moveTo(finalAt)
      return false
    })

  return {
    contract,
    readAll,
    readReports,
    count,
    waitFor,
    reported: (assets: bigint) =>
      waitFor(`reports of ${assets} base units`, async () => {
        const latest = new Map((await readReports()).map(({ args }) => [args.runId, args.paidAssets]))
        return [...latest.values()].reduce((sum, one) => sum + one, 0n) >= assets
      }),
    returned: (lines: number) => decided('returned', lines),
    confirmed: (lines: number) => decided('paid', lines),
  }
}
