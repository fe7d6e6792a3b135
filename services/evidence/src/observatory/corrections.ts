import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import type { Claims } from '../aep/documents.ts'
import { readDocument } from '../aep/pack.ts'
import { readStoredPack } from '../aep/stored-pack.ts'
import { unzipPack } from '../aep/zip.ts'
import { isIndexFeed } from '../indices/mark.ts'
import { findGapDeadline, isInterim, paysMore } from '../packs/expression.ts'
import { isMedianResult, listApiValues, listTrueValues } from '../packs/median.ts'
import type { Job } from './config.ts'
import type { WorkDeps } from './outcome.ts'

const MIN_PAUSE_MS = 5_000
/** Each asks a source. Those that have waited longest go first. */
const MAX_CHECKS_A_PASS = 50

/** Evidence that can still be disputed, and that the source no longer bears out. */
export interface Correction {
  aepId: Hex
  message: string
}

interface Check {
  nextAtMs: number
  message?: string | undefined
}

/** More data are no correction: neither later days of a season, nor a gap that is filled after the feed's time. */
async function staysTrue(
  { config, clock }: WorkDeps,
  { feed, window }: Job,
  anchor: AnchorRecord,
  now: Claims,
): Promise<boolean> {
  if (isInterim(feed, window)) return !paysMore(feed, anchor.value, [BigInt(now.index.scaled)])
  if (clock.nowMs() / 1_000 < (findGapDeadline(feed, window) ?? Infinity)) return false
  const zip = readStoredPack(config.storeDir, anchor.aepId)
  if (!zip) return true // the observatory that made the pack can tell
  const values = new Map(now.observations.map(({ id, value }) => [id, value]))
  return readDocument(unzipPack(zip), 'claims.json').observations.every(
    ({ id, value, attributes }) =>
      value === null || (values.has(id) ? values.get(id) === value : attributes['fallback'] === true),
  )
}

/** A daily publisher is asked once an hour by default, which leaves time for a dispute. */
const DAILY_PAUSES = 6

/** Compares anchored evidence with its source until it is final, once every `sourceRetryMs`. A wrong value would be paid, so people must know. */
export function watchCorrections(deps: WorkDeps): (jobs: readonly Job[]) => Promise<Correction[]> {
  const { state, registry, clock, config, recheck = deps.produce } = deps
  const pauseMs = Math.max(MIN_PAUSE_MS, config.sourceRetryMs)
  let checks = new Map<Hex, Check>()

  return async jobs => {
    const next: typeof checks = new Map()
    const due: { job: Job; anchor: AnchorRecord; check: Check }[] = []
    for (const job of jobs.filter(one => one.coverId !== undefined && state.job(one).state === 'anchored')) {
      // An index over rails is true as of its anchor, so a dispute for a later void of its input would be lost.
      if (isIndexFeed(job.feed)) continue
      const anchor = registry.anchorsOfWindow(job.feedId, job.window.from, job.window.to).at(-1)
      if (!anchor || anchor.provisional) continue // the observatory revises provisional evidence by itself
      const check = checks.get(anchor.aepId) ?? { nextAtMs: clock.nowMs() + pauseMs }
      next.set(anchor.aepId, check)
      if (clock.nowMs() >= check.nextAtMs) due.push({ job, anchor, check })
    }
    due.sort((a, b) => a.check.nextAtMs - b.check.nextAtMs)
    for (const { job, anchor, check } of due.slice(0, MAX_CHECKS_A_PASS)) {
      const { aepId, sequence, value } = anchor
      check.nextAtMs = clock.nowMs() + pauseMs * (deps.isDaily?.(job) ? DAILY_PAUSES : 1)
      const produced = await recheck(job, sequence, null).catch((error: unknown) => {
        if (error instanceof NexusError) return undefined // a source that fails says nothing about the value
        throw error
      })
      if (produced?.kind !== 'aep') continue
      const now = BigInt(produced.pack.claims.index.scaled)
      const [anchored, corrected] = [value, now].map(one => unscaleDecimal(one, job.feed.decimals))
      // Another API may have answered since, or stopped.
      const values = isMedianResult(produced.result) ? listApiValues(produced.result) : []
      const isTrueMedian = values.length === 2 || listTrueValues(job.feed, values).includes(value)
      check.message =
        now === value || isTrueMedian || (await staysTrue(deps, job, anchor, produced.pack.claims))
          ? undefined
          : `${job.name} will be paid on ${anchored}, and its source now gives ${corrected}. If that is right, dispute the evidence before it is final: nexus dispute open ${aepId} --reason "The source was corrected to ${corrected}"`
    }
    checks = next
    return [...checks].flatMap(([aepId, { message }]) => (message ? { aepId, message } : []))
  }
}
