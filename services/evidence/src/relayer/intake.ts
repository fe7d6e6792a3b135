import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { parseUtcSeconds } from '@nexus/kit/time'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { PackReport } from '../aep/build.ts'
import type { Claims } from '../aep/documents.ts'
import { readDocument } from '../aep/pack.ts'
import { verifyPack } from '../aep/verify.ts'
import { unzipPack } from '../aep/zip.ts'
import { readIndexPin } from '../indices/pin.ts'
import type { Catalogue } from '../packs/catalogue.ts'
import { type FeedDataset, listDatasets } from '../packs/feed-sources.ts'
import { findGridSource } from '../packs/grid-sources.ts'
import { needsNoSetup } from '../packs/named-sources.ts'
import type { PackRecord, State } from './state.ts'
import type { AnyPackStore } from './store.ts'

export interface IntakeDeps {
  clock: Clock
  log: Log
  state: State
  store: Omit<AnyPackStore, 'isWhole'>
  registry: Pick<Registry, 'head' | 'sync'>
  catalogue: Catalogue
  /** Datasets the operator has its own access to beside the catalogue's. */
  datasets: ReadonlySet<string>
  /** Undefined: every feed that can be recomputed here. */
  feeds: ReadonlySet<Hex> | undefined
  signedElsewhere: ReadonlySet<Hex>
  mostPending: number
  /** Packs that are being taken, by their files. The observatory, the leader and other peers all send a pack to a relayer that has just started. */
  arriving?: Map<string, Promise<PackRecord>>
  /** Throws for a window or an expense that the operator's scope leaves out. Left out, it takes all. */
  admit?(report: PackReport, feed: FeedSpec): Promise<void>
  onReceived(aepId: Hex): void
}

/**
 * Takes a pack from anybody: checks its form and root, and whether this operator could ever sign it, and puts it on the disk to be
 * evaluated. Sending it again changes nothing.
 * @throws NexusError, exit 3 `bad-pack`, `zip-…`; exit 2 `foreign-feed`, `unknown-model`, `code-differs`, `no-access`, `eql-too-low`,
 * `window-not-allowed`, `over-budget`; exit 75 `covers-unknown`, `window-not-over`, `busy`, `chain-unavailable`
 */
export async function receivePack(deps: IntakeDeps, zip: Uint8Array): Promise<PackRecord> {
  const files = new Map([...unzipPack(zip)].filter(([name]) => !name.startsWith('signatures/')))
  const key = [...files].map(([name, bytes]) => `${name} ${sha256Hex(bytes)}`).join('\n')
  const taking = deps.arriving?.get(key) ?? take(deps, files).finally(() => deps.arriving?.delete(key))
  deps.arriving?.set(key, taking)
  return taking
}

async function take(deps: IntakeDeps, files: ReadonlyMap<string, Uint8Array>): Promise<PackRecord> {
  const { clock, log, state, store, mostPending } = deps
  const { aepId, claims } = requireSound(files)
  const report = reportOf(aepId, claims)
  const known = state.pack(aepId)
  if (known) return known
  requireOurs(deps, report, claims.feed)
  await requireOver(deps, report)
  await deps.admit?.(report, claims.feed)
  if (state.received().length >= mostPending && !dropDoubted(deps))
    throw tryAgainError('busy', `${mostPending} packs are waiting to be checked`, { mostPending })
  await store.receive(aepId, files)
  state.addReceived(report, clock.nowMs())
  log.info({ aepId, feedId: report.feedId, sequence: report.sequence, value: report.value.toString() }, 'pack received')
  deps.onReceived(aepId)
  const added = state.pack(aepId)
  if (!added) throw new Error(`pack ${aepId} vanished while it was stored`)
  return added
}

/**
 * Makes room by giving up the pack that a live source has contradicted for longest, so that forged packs cannot keep honest ones
 * out. Who still believes in it offers it again.
 */
function dropDoubted({ state, store, log }: IntakeDeps): boolean {
  const [oldest] = state
    .received()
    .flatMap(aepId => state.pack(aepId) ?? [])
    .filter(({ differences }) => differences.some(({ theirs }) => theirs !== ''))
    .sort((a, b) => a.receivedAtMs - b.receivedAtMs)
  if (!oldest) return false
  state.forget(oldest.aepId)
  store.discard(oldest.aepId)
  log.warn({ aepId: oldest.aepId, differences: oldest.differences }, 'doubted pack dropped to make room')
  return true
}

/** Form, hashes, claims and root. */
function requireSound(files: ReadonlyMap<string, Uint8Array>): { aepId: Hex; claims: Claims } {
  const { aepId, ok, checks } = verifyPack(files)
  if (!ok || aepId === null)
    throw verificationError('bad-pack', 'the pack does not verify', {
      checks: checks.filter(check => !check.ok).slice(0, 5),
    })
  return { aepId, claims: readDocument(files, 'claims.json') }
}

const reportOf = (aepRoot: Hex, claims: Claims): PackReport => ({
  feedId: claims.feedId,
  aepRoot,
  value: BigInt(claims.index.scaled),
  from: parseUtcSeconds(claims.window.from),
  to: parseUtcSeconds(claims.window.to),
  sequence: claims.sequence,
  eql: claims.eql,
  flags: claims.flags,
})

/** A pack that no operator with this configuration will ever sign is not stored. */
function requireOurs(deps: IntakeDeps, report: PackReport, feed: FeedSpec): void {
  const { feeds, signedElsewhere } = deps
  const { feedId, eql } = report
  if (signedElsewhere.has(feedId) || (feeds && !feeds.has(feedId)))
    throw inputError('foreign-feed', 'this operator does not attest this feed', { feedId })
  if (eql < 1) throw inputError('eql-too-low', 'evidence of unknown provenance is not anchored', { eql })
  requireComputable(deps, feed)
}

/** @throws NexusError if this operator lacks the feed's code, or access to one of its datasets */
export function requireComputable({ catalogue, datasets }: IntakeDeps, feed: FeedSpec): void {
  const model = catalogue.model(feed.model, feed.modelVersion)
  const source = catalogue.source(feed.source.adapter, feed.source.codeHash)
  for (const [what, theirs, mine] of [
    ['model', feed.modelCodeHash, model.codeHash],
    ['source', feed.source.codeHash, source.codeHash],
  ] as const)
    if (mine !== theirs)
      throw inputError('code-differs', `the feed was made for other ${what} code`, { what, mine, theirs })
  if (readIndexPin(feed)) return
  const isCut = (one: FeedDataset) => catalogue.cutGrid !== undefined && findGridSource(catalogue, feed, one) !== null
  for (const { dataset } of listDatasets(feed).filter(one => !isCut(one)))
    if (!datasets.has(dataset) && !catalogue.datasets().some(one => one.id === dataset && needsNoSetup(one)))
      throw inputError('no-access', `this operator has no access to dataset ${dataset}`, { dataset })
}

/** By the chain's clock, which is the one that anchoring goes by. */
async function requireOver({ registry }: IntakeDeps, { to }: PackReport): Promise<void> {
  const isOver = () => (registry.head()?.timestamp ?? 0) >= to
  if (!isOver()) await registry.sync()
  if (!isOver())
    throw tryAgainError('window-not-over', 'the window of this pack is not over', {
      to,
      now: registry.head()?.timestamp,
    })
}

/** For packs that come from a peer unasked: a refusal is an answer there. */
export async function tryReceivePack(deps: IntakeDeps, zip: Uint8Array): Promise<PackRecord | NexusError> {
  try {
    return await receivePack(deps, zip)
  } catch (error) {
    if (error instanceof NexusError) return error
    throw error
  }
}
