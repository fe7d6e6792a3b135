import type { ObservatoryConfig } from '@nexus/evidence/observatory/config'
import { type JobReport, observeOnce } from '@nexus/evidence/observatory/observatory'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Log } from '@nexus/runtime/service/log'
import { forgeBytes } from './forge.ts'

export interface Forgery {
  /** Text in the source's bytes, and what stands there instead. */
  from: string
  to: string
}

/** The strongest event of Taiwan's earthquake of February 2018, and what a forger makes of it. */
export const STRONGER_QUAKE: Forgery = {
  from: '"mag":6.4,"place":"22km NNE of Hualian, Taiwan"',
  to: '"mag":6.9,"place":"22km NNE of Hualian, Taiwan"',
}

/**
 * An observatory that changes what the source said before it seals it, so that its packs are sound in themselves: inputs, hashes,
 * observations, index and root all agree. Only somebody who asks the source can tell. One pass over its jobs.
 */
export function forgeOnce(
  config: ObservatoryConfig,
  { from, to }: Forgery = STRONGER_QUAKE,
  log?: Log,
): Promise<JobReport[]> {
  const catalogue = loadCatalogue(config.packsDir)
  const clock = { nowSeconds: () => Math.floor(Date.now() / 1_000) }
  return observeOnce(config, {
    ...(log ? { log } : {}),
    async obtain(feed, window) {
      const access = config.sources[feed.source.dataset]
      const { inputs } = await obtainSource({ catalogue, feed, window, clock, ...(access ? { access } : {}) })
      return inputs.map(input => ({ ...input, bytes: forgeBytes(input.bytes, from, to) }))
    },
  })
}
