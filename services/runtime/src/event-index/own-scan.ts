import { rm } from 'node:fs/promises'
import type { Manifest } from '@nexus/chain/manifest'
import { tryAgainError } from '@nexus/kit/errors'
import { readChain } from '../chain/chain.ts'
import type { ReadCached } from '../events/cache.ts'
import type { RpcEvent } from '../events/late-events.ts'
import { askForLogs } from '../events/logs.ts'
import { readAnchor } from '../events/source.ts'
import { lockFolder } from '../files/lock.ts'
import { codeOf } from '../rpc/endpoint-health.ts'
import { createEndpoints } from '../rpc/endpoints.ts'
import { isRefusal } from '../rpc/failures.ts'
import { type Clock, systemClock } from '../service/clock.ts'
import { type Log, silentLog } from '../service/log.ts'
import { queues } from '../service/queues.ts'
import { extendIndex, MAX_PER_FACTORY, rewindIndex } from './build.ts'
import { checkedScan } from './checked-scan.ts'
import { findBlockBefore } from './creation.ts'
import { type EventIndex, MAX_CONTRACTS } from './format.ts'
import { type KeptScan, NEXT_SCAN_FILE, openScanFile } from './scan-file.ts'
import { scopeOf } from './scope.ts'

export interface OwnScanOptions {
  chain: {
    rpcUrls: readonly string[]
    chainId?: number | undefined
    timeoutMs?: number | undefined
    rpcHeadersFile?: string | undefined
  }
  /** Processes that name the same folder share one scan. */
  folder: string
  log?: Log | undefined
  clock?: Clock | undefined
}

export interface OwnScan {
  /**
   * Brings the scan up to the final block, if that is due. An interrupted scan resumes at its last step.
   * @param head the latest block, if the caller knows it: a jump makes the update due at once
   * @returns the index to publish, or undefined while the scan has not ended
   */
  update(manifest: Manifest, signal?: AbortSignal, head?: number): Promise<string | undefined>
}

const UPDATE_EVERY_MS = 600_000
const RETRY_MS = 30_000
/** A reader scans so few blocks in one request, so they are not worth an update. */
const MIN_NEW_BLOCKS = 1_000
const JUMP_BLOCKS = 10_000
/** On a chain without the `finalized` tag, the index ends so far below the head. A deeper reorg starts the scan anew. */
const FALLBACK_DEPTH = 256
/** Steps grow while they are quick, so that the scan is saved and reported every few seconds on any endpoint. */
const STEP = { minBlocks: 10_000, maxBlocks: 1_280_000, ms: 5_000 }

/** That of the first generation, because a later deployer may have lacked block 0. */
const genesisOf = (manifest: Manifest) =>
  [...(manifest.earlier ?? []), manifest].reduce((a, b) => (b.deployedAtBlock < a.deployedAtBlock ? b : a)).genesis

function basisOf(manifest: Manifest): string[] {
  const { contracts, tokens, attestations } = scopeOf(manifest)
  return [genesisOf(manifest), ...contracts, ...tokens, ...attestations]
}

/** The lock keeps only other processes out. */
const inTurn = queues()

/** A node's scan of the chain for the network's events. It reads no other party's index. */
export function openOwnScan({ chain, folder, log = silentLog, clock = systemClock }: OwnScanOptions): OwnScan {
  const file = openScanFile(folder)
  const nextFile = openScanFile(folder, NEXT_SCAN_FILE)
  const { rpcUrls, chainId, rpcHeadersFile, timeoutMs = 10_000 } = chain
  const options = { rpcUrls, chainId, rpcHeadersFile, timeoutMs, log, logBlocks: STEP.maxBlocks, checksEvents: true }
  let extended: EventIndex | undefined
  const endpoints = createEndpoints({ ...options, readWith: source => checkedScan(source, () => extended) })
  const request = endpoints.transport({}).request as (call: object) => Promise<unknown> // any method
  const send = (method: string, params: unknown) => request({ method, params })
  const scan: ReadCached = (filter, blocks) => askForLogs<RpcEvent>(send, filter, blocks)
  let last: { basis: string; dueAtMs: number; head: number | undefined } | undefined

  async function requireAnchor(block: number) {
    const anchor = await readAnchor({ send }, block)
    if (anchor) return anchor
    throw tryAgainError('block-missing', `the endpoint does not have block ${block}: name one that keeps all blocks`, {
      block,
    })
  }

  async function catchUp(manifest: Manifest, minBlocks: number, signal?: AbortSignal): Promise<void> {
    // Only a refusal means that the chain has no such tag.
    const header = await send('eth_getBlockByNumber', ['finalized', false]).catch(error => {
      if (!isRefusal(error)) throw error
    })
    const final = await readAnchor({ send: async () => header }, 'finalized')
    const target = final?.number ?? Number(await send('eth_blockNumber', [])) - FALLBACK_DEPTH
    const kept = findKept(manifest) ?? findKept(manifest, nextFile) ?? (await addContracts(manifest))
    let index = kept?.index
    let basis = kept?.basis ?? []
    if (index && target - index.anchor.number < (kept?.target === index.anchor.number ? minBlocks : 0)) return
    const { fromBlock } = scopeOf(manifest)
    for (let step = STEP.minBlocks; !signal?.aborted;) {
      const startedAtMs = clock.nowMs()
      const done = index?.anchor.number ?? fromBlock - 1
      if (!index && done >= target) return
      // The hash is read before the events, and compared after them, so all events are of the chain that it names.
      const to = Math.min(target, done + step)
      const anchor = to === final?.number ? final : await requireAnchor(to)
      if (index && (await requireAnchor(done)).hash !== index.anchor.hash) {
        log.warn({ block: done }, 'the chain has replaced a block that was final: scanning its events again')
        index = undefined
        continue
      }
      if (index && done === target)
        return kept?.target === target ? undefined : save(manifest, { basis, target, index })
      if (!index) basis = basisOf(manifest)
      extended = index
      index = await extendIndex(scan, manifest, index, anchor)
      if ((await requireAnchor(to)).hash !== anchor.hash)
        throw tryAgainError('chain-unavailable', `block ${to} was replaced while its events were read`)
      await save(manifest, { basis, target, index })
      for (const [factory, count] of Object.entries(index.made ?? {}))
        if (count === MAX_PER_FACTORY && extended?.made?.[factory] !== count)
          log.warn(
            { factory, count },
            'the index has no room for more contracts of this factory: readers scan for them',
          )
      if (to === target) return
      const percent = Math.floor((100 * (to - fromBlock)) / (target - fromBlock))
      log.info({ block: to, lastBlock: target, percent }, "scanning the chain for the network's events")
      const isQuick = clock.nowMs() - startedAtMs < STEP.ms
      step = isQuick ? Math.min(STEP.maxBlocks, step * 2) : Math.max(STEP.minBlocks, step / 2)
    }
  }

  /** New contracts have no earlier events, so the scan for an older manifest resumes shortly before their creation. */
  async function addContracts(manifest: Manifest): Promise<KeptScan | undefined> {
    const kept = findOfNetwork(manifest)
    if (!kept) return undefined
    const { index, basis } = kept
    const added = basisOf(manifest).filter(address => !basis.includes(address))
    if (Object.keys(index.contracts).length + added.length > MAX_CONTRACTS) return undefined
    // One endpoint must give all answers, because one of them vouches for the others.
    const ask = (endpoints.separately?.()[0]?.({}).request ?? request) as typeof request // any method
    const block = await findBlockBefore({ send: (method, params) => ask({ method, params }) }, index, added)
    if (block === undefined) return undefined
    const anchor = await requireAnchor(block)
    if ((await requireAnchor(index.anchor.number)).hash !== index.anchor.hash) return undefined
    const target = Number.POSITIVE_INFINITY // it has not ended, so it is saved even without a new block
    return { basis: [...basis, ...added], target, index: rewindIndex(index, manifest, added, anchor) }
  }

  function findOfNetwork(manifest: Manifest, source = file) {
    const kept = source.read()
    const isSameStart = kept?.index.chainId === manifest.chainId && kept.index.fromBlock === scopeOf(manifest).fromBlock
    return isSameStart && kept.basis.includes(genesisOf(manifest)) ? kept : undefined
  }

  /** The relayers of a node adopt a new manifest at different moments. One that has the older must not undo the others' scan. */
  function findKept(manifest: Manifest, source = file) {
    const kept = findOfNetwork(manifest, source)
    return kept && basisOf(manifest).every(address => kept.basis.includes(address)) ? kept : undefined
  }

  /** The scan for an older manifest goes on serving plans and services until the new one has ended. */
  async function save(manifest: Manifest, kept: KeptScan): Promise<void> {
    if (kept.index.anchor.number < kept.target && findOfNetwork(manifest) && !findKept(manifest))
      return nextFile.write(kept)
    const isReplaced = !findKept(manifest)
    await file.write(kept)
    if (isReplaced) await rm(nextFile.path, { force: true })
  }

  function finished(manifest: Manifest): string | undefined {
    const kept = findKept(manifest)
    return kept && kept.target === kept.index.anchor.number ? kept.text : undefined
  }

  const update: OwnScan['update'] = async (manifest, signal, head) => {
    const basis = basisOf(manifest).join()
    const hasJumped = head !== undefined && head - (last?.head ?? 0) >= JUMP_BLOCKS
    if (last?.basis === basis && clock.nowMs() < last.dueAtMs && !hasJumped) return finished(manifest)
    let release: () => void
    try {
      release = lockFolder(file.path)
    } catch (error) {
      if (codeOf(error) === 'run-in-progress') return finished(manifest)
      throw error
    }
    try {
      await readChain(() => catchUp(manifest, last ? MIN_NEW_BLOCKS : 0, signal))
    } finally {
      release()
      last = { basis, head, dueAtMs: clock.nowMs() + RETRY_MS }
    }
    const text = finished(manifest)
    if (text) last.dueAtMs = clock.nowMs() + UPDATE_EVERY_MS
    return text
  }
  return { update: (...args) => inTurn(file.path, () => update(...args)) }
}
