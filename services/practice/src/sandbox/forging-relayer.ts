import { readFileSync } from 'node:fs'
import path from 'node:path'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import { disputesSchema, type RelayerConfig } from '@nexus/evidence/relayer/config'
import { type RunningRelayer, startRelayer } from '@nexus/evidence/relayer/relayer'
import type { Hex } from '@nexus/kit/canonical'
import { DAY_MS, parseUtcSeconds } from '@nexus/kit/time'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { forgeResult } from './forge.ts'

/** The difference that the forger adds to every index, in the index's own units. */
const LIE = '0.5'
const RETRY_MS = 500

/**
 * A registered operator that lies: its model adds to every index. For each honest pack that reaches it, it seals one of its own
 * that says more, signs that, and presses it on its peers. Apart from the lie it is the real relayer.
 */
export async function startForgingRelayer(config: RelayerConfig): Promise<RunningRelayer> {
  const catalogue = loadCatalogue(config.packsDir)
  const transport = httpTransport(config.tls)
  const forgedCompute: Parameters<typeof produceAep>[0]['compute'] = async (feed, window, inputs) => {
    const { dataset, result } = await computeIndex({ catalogue, feed, window, inputs })
    return { dataset, result: forgeResult(result, LIE) }
  }
  const own = new Set<Hex>()
  const stopping = new AbortController()
  /** A peer that is down cannot always fetch the lie later: once the honest pack is anchored, the forger refuses its own and does not list it. */
  async function offer(url: string, body: Uint8Array): Promise<void> {
    while (!stopping.signal.aborted) {
      const answer = await transport
        .request({
          method: 'POST',
          url: `${url}/packs`,
          body,
          contentType: 'application/zip',
          timeoutMs: 60_000,
          mostBytes: 256_000,
        })
        .catch(() => undefined)
      if (answer && answer.status < 500 && answer.status !== 429) return
      await systemClock.sleep(RETRY_MS, stopping.signal)
    }
  }
  const lie = async (zip: Uint8Array) => {
    const { feed, window, sequence } = openPack(unzipPack(zip)).documents['claims.json']
    const forged = await produceAep({
      catalogue,
      feed,
      window: { from: parseUtcSeconds(window.from), to: parseUtcSeconds(window.to) },
      sequence,
      access: config.sources[feed.source.dataset],
      clock: { nowSeconds: () => Math.floor(Date.now() / 1_000) },
      compute: forgedCompute,
    })
    if (forged.kind === 'no-index' || own.has(forged.pack.aepId)) return
    own.add(forged.pack.aepId)
    const targets = [relayer.url, ...config.peers.map(peer => peer.url)]
    await Promise.all(targets.map(url => offer(url, forged.zip)))
  }
  // Its model contradicts every true anchor. If it watched them, it would hold the committee.
  const settings = { ...config, disputes: disputesSchema.parse({ checkMs: DAY_MS }) }
  const relayer = await startRelayer(settings, {
    compute: forgedCompute,
    onStep(step, subject) {
      const aepId = subject as Hex // of this step
      if (step !== 'pack-received' || own.has(aepId)) return
      // Read at once: it is gone when it has been judged.
      const zip = new Uint8Array(readFileSync(path.join(config.storeDir, 'incoming', `${aepId}.zip`)))
      lie(zip).catch(error => process.stderr.write(`${error}\n`))
    },
  })
  return {
    ...relayer,
    async stop() {
      stopping.abort()
      await relayer.stop()
      transport.close()
    },
  }
}
