import { setTimeout as sleep } from 'node:timers/promises'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { accessOf } from '@nexus/evidence/packs/fetch'
import type { Hex } from '@nexus/kit/canonical'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { chainEvents } from './events.ts'
import { slug } from './layout.ts'
import type { NetworkDeps } from './network.ts'
import type { ScenarioFeed } from './scenario.ts'
import { openShell } from './shell.ts'
import { suite } from './suite.ts'

/** Long, for a machine that is busy. */
const WAIT_SECONDS = 900
const RETRY_MS = 250

/**
 * Somebody wants a reading that no sold cover needs, so no observatory makes it. They build the pack and send it to an operator.
 * @returns the pack's ID, once it is on chain
 */
export async function submitReading(
  deps: NetworkDeps,
  reading: ScenarioFeed,
  [relayerUrl = '']: readonly string[],
): Promise<Hex> {
  const { name, feed, feedId, from, to } = reading
  const { rpc, manifest } = deps
  const shell = openShell(deps)
  const access = accessOf(loadCatalogue().dataset(feed.source.dataset))
  if (access.kind !== 'pinned') throw new Error(`${feed.source.dataset} has no copy on this machine`)
  const anchors = (await chainEvents(rpc, manifest).anchors()).filter(anchor => anchor.feedId === feedId)
  if (anchors.length === 0) await suite(rpc, manifest).publishFeed(reading)
  const stem = `readings/${slug(name)}`
  const out = shell.relative(deps.layout.files(`${stem}.zip`))
  const { aepId } = await shell.run<{ aepId: Hex }>('aep build', {
    feed: shell.write(`${stem}.json`, feed),
    input: access.path,
    from,
    to,
    sequence: (anchors.at(-1)?.sequence ?? 0) + 1,
    out,
  })
  // exit status 75 says to run it again, such as when the operator restarts
  for (const deadline = performance.now() + WAIT_SECONDS * 1_000; ; await sleep(RETRY_MS))
    try {
      await shell.run(`aep send ${out}`, { to: relayerUrl, wait: WAIT_SECONDS })
      return aepId
    } catch (error) {
      const isRetryable = error instanceof NexusError && error.exitCode === ExitCode.tryAgain
      if (!isRetryable || performance.now() > deadline) throw error
    }
}
