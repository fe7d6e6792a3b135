import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { type Bucket, isStoreFailure, STORE_UNAVAILABLE, storeFailure } from './client.ts'

export interface HealthDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
  bucket: Bucket
  /** The subject of the alarm. */
  url: string
  /** Names the relayer. Two relayers under one prefix would delete each other's packs. */
  owner: string
  /** Aborted when the relayer stops. */
  closed: AbortSignal
  /** A request failed, so a probe is due. */
  onFailure(): void
  /** The object that probes read was missing: the bucket is new, or was emptied. */
  onEmpty(): void
}

export const OWNER = 'owner'
const PROBE_EVERY_MS = 300_000
/** Between two probes while something fails. */
export const RETRY_MS = 5_000

export const ownerOf = (operator: string, { chainId, registry }: { chainId: number; registry: string }): string =>
  `relayer ${operator} of registry ${registry} on chain ${chainId}\n`.toLowerCase()

/** With its cause, which may name a file. For the operator only. */
export function reasonOf(error: unknown): string {
  const fields = errorFields(error)
  return fields.cause ? `${fields.error}: ${fields.cause}` : fields.error
}

/** @returns whether the prefix is claimed already. @throws NexusError `pack-store-unavailable`, also if another relayer has claimed it */
export async function checkOwner(bucket: Bucket, owner: string): Promise<boolean> {
  const found = await bucket.get(OWNER)
  if (found && new TextDecoder().decode(found.bytes) !== owner)
    throw storeFailure(
      `the object "${OWNER}" names another relayer: use another prefix, or delete it to take this one over`,
    )
  return found !== undefined
}

/**
 * Knows whether the bucket works. Only a probe decides that, so one bad object stops no other. During an outage, requests fail at once,
 * and nothing waits for a time-out.
 */
export function createHealth({ clock, log, bucket, url, owner, closed, onFailure, onEmpty }: HealthDeps) {
  let outage: { error: unknown; canRead: boolean } | undefined
  let probedAtMs: number | undefined
  let hasFailed = false
  let probing: Promise<void> | undefined

  async function probe(): Promise<void> {
    const testsWriting = probedAtMs === undefined || outage !== undefined || hasFailed
    hasFailed = false
    let canRead = false
    try {
      const isClaimed = await checkOwner(bucket, owner)
      canRead = true
      if (!isClaimed) onEmpty()
      if (!isClaimed || testsWriting) await bucket.put(OWNER, new TextEncoder().encode(owner), 'text/plain')
      if (!isClaimed && !(await checkOwner(bucket, owner))) throw storeFailure('the bucket lost what was just written')
      outage = undefined
      if (clearAlarm(STORE_UNAVAILABLE, url)) log.info({ url }, 'the pack store works again')
    } catch (error) {
      if (!isStoreFailure(error)) throw error
      outage = { error, canRead }
      if (closed.aborted) return
      const message = `no new pack is signed, because ${reasonOf(error)}`
      raiseAlarm({ code: STORE_UNAVAILABLE, subject: url, message, isBlocking: true })
    }
    probedAtMs = clock.nowMs()
  }

  const probeOnce = () =>
    (probing ??= probe().finally(() => {
      probing = undefined
    }))

  return {
    /** False until the first probe has passed. */
    isUp: () => probedAtMs !== undefined && outage === undefined,
    /** Probes if that is due. @returns in how many milliseconds the next one is */
    async check(): Promise<number> {
      const dueInMs = () =>
        probedAtMs === undefined ? 0 : probedAtMs + (outage || hasFailed ? RETRY_MS : PROBE_EVERY_MS) - clock.nowMs()
      if (dueInMs() <= 0) await probeOnce()
      return Math.max(0, dueInMs())
    },
    async guard<T>(kind: 'read' | 'write', request: () => Promise<T>): Promise<T> {
      if (probedAtMs === undefined) await probeOnce()
      if (outage && !(kind === 'read' && outage.canRead)) throw outage.error
      try {
        return await request()
      } catch (error) {
        hasFailed = true
        onFailure()
        throw error
      }
    },
  }
}
