import { readManifest } from '@nexus/chain/manifest'
import type { Hex } from '@nexus/kit/canonical'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, type PackSource, packSource } from '@nexus/payout/reconstruct/store'
import type { RunLayout } from './layout.ts'
import type { Outcome } from './outcome.ts'
import type { Progress } from './progress.ts'

/** The operators' packs, as a stranger finds them. */
export const publishedPacks = (layout: RunLayout): PackSource =>
  firstOf((readManifest(layout.manifest).publicStores ?? []).map(packSource))

/** Derives each payout again from public data. The relayers must be running. */
export function recomputePayouts(
  { layout, rpcUrl, progress }: { layout: RunLayout; rpcUrl: string; progress: Progress },
  payouts: readonly { tx: Hex; name: string }[],
): Promise<Outcome['reconstructions']> {
  const title = `compute ${payouts.length} payouts again from the chain and the published evidence packs`
  return progress.step(title, async say => {
    const [manifest, packs] = [readManifest(layout.manifest), publishedPacks(layout)]
    const results: Outcome['reconstructions'] = []
    const waiting = payouts.entries()
    const takeNext = async () => {
      for (const [at, { tx, name }] of waiting) {
        say(name)
        const { payoutTx, ok, steps } = await reconstruct({ tx, rpcUrl, packs, manifest })
        results[at] = { payoutTx, ok, steps: steps.map(each => ({ step: each.step, ok: each.ok })) }
      }
    }
    // two at a time: each waits for a process that runs the code of its pack
    await Promise.all([takeNext(), takeNext()])
    say(`${results.filter(({ ok }) => ok).length} of ${results.length} equal to the last unit`)
    return results
  })
}
