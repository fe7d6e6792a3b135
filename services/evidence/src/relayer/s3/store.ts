import { rmSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import { requireRoom } from '@nexus/runtime/files/disk'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import { queues } from '@nexus/runtime/service/queues'
import { storePack } from '../../aep/stored-pack.ts'
import { unzipPack, zipPack } from '../../aep/zip.ts'
import type { RelayerConfig } from '../config.ts'
import type { BucketConfig } from '../publish/config.ts'
import type { State } from '../state.ts'
import { type AnyPackStore, filesWithRoot, openPackStore, packFormOf, withReceipts } from '../store.ts'
import { createAudit } from './audit.ts'
import { nameOf, openBucketPacks } from './bucket-packs.ts'
import { type Bucket, isStoreFailure, openBucket, STORE_UNAVAILABLE, storeFailure } from './client.ts'
import { createFailures } from './failures.ts'
import { createHealth, RETRY_MS } from './health.ts'
import { openBucketLedger } from './ledger.ts'

export interface S3StoreDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
  database: Store
  state: Pick<State, 'cursor' | 'setCursor' | 'markComplete'>
  /** Names the relayer in its bucket. */
  owner: string
  /** `maintain` has work. */
  onWork(): void
  /** Some packs may be lost. */
  onDoubt(): void
  /** The bucket works, for the first time or again. */
  onUp(): void
  onRequest?(method: keyof Bucket, outcome: 'ok' | 'failed'): void
}

export type S3StoreConfig = Pick<RelayerConfig, 'storeDir' | 'publish'> & {
  packs: Pick<RelayerConfig['packs'], 's3' | 'previousS3' | 's3TimeoutMs'>
}

export interface S3PackStore extends AnyPackStore {
  /** Whether packs can be kept now. */
  isUp(): boolean
  /** Probes, deletes and audits. @returns in how many milliseconds it has more to do */
  maintain(): Promise<number>
  /** Ends the requests that are under way. */
  close(): void
}

const MAX_DELETIONS_PER_PASS = 50
const IDLE_MS = 300_000
const DELETION = 'the deletion of packs'
const LISTING = 'the listing of the bucket'

/**
 * The packs of a relayer that has a bucket, or is leaving one. Unjudged packs stay in the folder, so strangers cause no uploads. A kept
 * pack is read from the folder, the bucket or the previous bucket, in this order. `isWhole` moves it to where it belongs.
 */
export function openS3PackStore(deps: S3StoreDeps, { storeDir, packs, publish }: S3StoreConfig): S3PackStore {
  const { clock, log } = deps
  const closing = new AbortController()
  const connect = (config: BucketConfig) =>
    counted(openBucket(config, { timeoutMs: packs.s3TimeoutMs, signal: closing.signal }), deps)
  const form = packFormOf({ publish })
  const folder = openPackStore(storeDir, { form })
  const failures = createFailures(clock, (packs.s3 ?? packs.previousS3)?.url ?? storeDir)
  const home = packs.s3 && openHome(deps, connect(packs.s3), packs.s3.url, closing.signal)
  const previous = packs.previousS3 && connect(packs.previousS3)
  const inTurn = queues()
  let wasUp = false
  let deletedUpTo = ''

  /** During an outage its own alarm says it all. */
  const track: typeof failures.track = (key, request, retry) =>
    failures.track(key, request, retry).catch(error => {
      if (home && !home.health.isUp()) failures.forget(key)
      deps.onWork()
      throw error
    })

  const zip = (aepId: Hex) => inTurn(aepId, () => read(aepId))
  const readHome = async (aepId: Hex) =>
    home &&
    track(
      `the download of pack ${aepId}`,
      () => home.packs.zip(aepId),
      () => zip(aepId),
    )

  async function readPrevious(aepId: Hex): Promise<Uint8Array | undefined> {
    const key = `the download of pack ${aepId} from "packs.previousS3"`
    const found =
      previous &&
      (await track(
        key,
        () => previous.get(nameOf(aepId)),
        () => zip(aepId),
      ))
    return found && filesWithRoot(found.bytes, aepId) && found.bytes
  }

  const read = async (aepId: Hex): Promise<Uint8Array | undefined> =>
    folder.zip(aepId) ?? (await readHome(aepId)) ?? (await readPrevious(aepId))

  async function readFiles(aepId: Hex) {
    const local = folder.files(aepId)
    const bytes = local ? undefined : await read(aepId)
    return local ?? (bytes && filesWithRoot(bytes, aepId))
  }

  const uploadOf = (aepId: Hex) => `the upload of pack ${aepId}`

  async function write(aepId: Hex, bytes: Uint8Array): Promise<void> {
    if (!home) {
      requireRoom(storeDir)
      await storePack(storeDir, aepId, unzipPack(bytes), form)
      return
    }
    await track(uploadOf(aepId), async () => {
      await home.packs.put(aepId, bytes)
      // A file that was served from the folder may be the only copy, so it stays until the object was read back.
      if (folder.isWhole(aepId) && !(await home.packs.zip(aepId)))
        throw storeFailure('the bucket lost what was just written')
    })
    folder.discard(aepId)
  }

  /** Ends at a failure. The next pass begins after that pack, so it holds up no other. */
  async function deleteSome({ ledger, packs: kept }: Home): Promise<void> {
    const next = ledger.discarded(deletedUpTo, MAX_DELETIONS_PER_PASS)
    for (const { aepId } of next.length > 0 ? next : ledger.discarded('', MAX_DELETIONS_PER_PASS)) {
      deletedUpTo = aepId
      await inTurn(aepId, () => kept.deleteDiscarded(aepId))
    }
  }

  async function maintainHome(place: Home): Promise<number> {
    const { health, ledger, audit } = place
    const probeInMs = await health.check()
    const isBack = health.isUp() && !wasUp
    wasUp = health.isUp()
    if (!wasUp) {
      failures.clear()
      return probeInMs
    }
    if (isBack) deps.onUp()
    if (failures.isDue(DELETION)) await unlessStoreFails(failures.track(DELETION, () => deleteSome(place)))
    const isListingDue = () => audit.isDue() && failures.isDue(LISTING)
    if (isListingDue()) await unlessStoreFails(failures.track(LISTING, audit.step))
    const isDeletionDue = failures.isDue(DELETION) && ledger.discarded('', 1).length > 0
    return isListingDue() || isDeletionDue ? 0 : probeInMs
  }

  return {
    receive: (aepId, files) => inTurn(aepId, () => folder.receive(aepId, files)),
    sweep: folder.sweep,
    files: aepId => inTurn(aepId, () => readFiles(aepId)),
    zip,
    keep: (aepId, receipts) =>
      inTurn(aepId, async () => {
        const files = await readFiles(aepId)
        if (!files) throw new Error(`the bytes of pack ${aepId} are gone`)
        await write(aepId, zipPack(withReceipts(files, receipts)))
        rmSync(path.join(storeDir, 'incoming', nameOf(aepId)), { force: true })
      }),
    discard(aepId) {
      folder.discard(aepId)
      failures.forget(uploadOf(aepId))
      if (home?.packs.discard(aepId)) deps.onWork()
    },
    isWhole: aepId =>
      inTurn(aepId, async () => {
        if (!home && folder.isWhole(aepId)) return true
        const local = folder.zip(aepId)
        if (!local && home?.ledger.find(aepId)?.state === 'whole') return true
        if (!local && (await readHome(aepId))) {
          failures.forget(uploadOf(aepId)) // it arrived, though the answer did not
          return true
        }
        const elsewhere = local ?? (await readPrevious(aepId))
        if (!elsewhere) return false
        await write(aepId, elsewhere)
        log.info({ aepId, to: packs.s3?.url ?? storeDir }, 'pack moved')
        return true
      }),
    digest(aepId) {
      const known = home?.ledger.find(aepId)
      return known?.state === 'whole' && known.sha256 ? { bytes: known.bytes, sha256: known.sha256 } : undefined
    },
    isUp: () => home?.health.isUp() ?? true,
    async maintain() {
      const pauseMs = home ? await maintainHome(home) : IDLE_MS
      await unlessStoreFails(failures.retryOne())
      if (!closing.signal.aborted) failures.updateAlarm()
      return failures.any() ? Math.min(RETRY_MS, pauseMs) : pauseMs
    },
    close() {
      closing.abort()
      failures.clear()
      failures.updateAlarm()
      if (packs.s3) clearAlarm(STORE_UNAVAILABLE, packs.s3.url)
    },
  }
}

/** The failure is recorded already, and will be retried. */
const unlessStoreFails = (work: Promise<unknown>) =>
  work.catch(error => {
    if (!isStoreFailure(error)) throw error
  })

type Home = ReturnType<typeof openHome>

/** The bucket where packs belong. */
function openHome(deps: S3StoreDeps, bucket: Bucket, url: string, closed: AbortSignal) {
  const { clock, log, database, state, owner, onDoubt } = deps
  const ledger = openBucketLedger(database, url)
  const guarded: Bucket = {
    get: name => health.guard('read', () => bucket.get(name)),
    put: (name, bytes, contentType) => health.guard('write', () => bucket.put(name, bytes, contentType)),
    delete: name => health.guard('write', () => bucket.delete(name)),
    list: (start, after) => health.guard('read', () => bucket.list(start, after)),
  }
  const audit = createAudit({ clock, database, state, bucket: guarded, ledger, url, onDoubt })
  const health = createHealth({
    clock,
    log,
    bucket,
    url,
    owner,
    closed,
    onFailure: deps.onWork,
    onEmpty: audit.restart,
  })
  const packs = openBucketPacks({
    bucket: guarded,
    ledger,
    onLost: onDoubt,
    onChanged: aepId => state.markComplete(aepId, '0x'), // the receipts of its anchor are put in again
  })
  return { ledger, audit, health, packs }
}

function counted(bucket: Bucket, { onRequest }: S3StoreDeps): Bucket {
  async function count<T>(method: keyof Bucket, request: Promise<T>): Promise<T> {
    try {
      const result = await request
      onRequest?.(method, 'ok')
      return result
    } catch (error) {
      onRequest?.(method, 'failed')
      throw error
    }
  }
  return {
    get: name => count('get', bucket.get(name)),
    put: (name, bytes, contentType) => count('put', bucket.put(name, bytes, contentType)),
    delete: name => count('delete', bucket.delete(name)),
    list: (start, after) => count('list', bucket.list(start, after)),
  }
}
