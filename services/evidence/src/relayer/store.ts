import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { requireRoom, watchDisk } from '@nexus/runtime/files/disk'
import { openPack } from '../aep/pack.ts'
import { receiptName } from '../aep/receipt.ts'
import { unzipPack, zipPack } from '../aep/zip.ts'
import type { StoredReceipt } from './state.ts'

/**
 * Packs on disk, one zip each: `<folder>/<aepId>.zip` for those that are kept, `<folder>/incoming/<aepId>.zip` for those not checked
 * yet. Which is which is the database's to say; a file that it does not know is left over from a kill, and harmless.
 */
export interface PackStore {
  /**
   * Whole and on the disk when it returns. Signatures that came with it are left out: ours come from what we verified.
   * @throws NexusError `disk-full`, retryable
   */
  receive(aepId: Hex, files: ReadonlyMap<string, Uint8Array>): Promise<void>
  /** Undefined for a pack that is not here or that the disk has damaged. */
  files(aepId: Hex): Map<string, Uint8Array> | undefined
  /** Removes a pack that is not to be served. */
  discard(aepId: Hex): void
  /** Removes what arrived and is not in this list. */
  sweep(awaited: ReadonlySet<Hex>): void
  /** Serves a pack from now on, with these receipts. */
  keep(aepId: Hex, receipts: readonly StoredReceipt[]): Promise<void>
  /** Undefined for a pack that is not here or that the disk has damaged. */
  zip(aepId: Hex): Uint8Array | undefined
}

/** Knows too which packs the disk has lost or damaged. */
export interface CheckedPackStore extends PackStore {
  /** Whether a kept pack is here with its root. Its bytes are read once, and again when the file has changed. */
  isWhole(aepId: Hex): boolean
}

/**
 * A folder, which answers at once, or a bucket. "Undefined" and "false" are definite answers. A store that cannot tell throws the
 * retryable `pack-store-unavailable`.
 */
export interface AnyPackStore extends Pick<PackStore, 'receive' | 'discard' | 'sweep' | 'keep'> {
  files(aepId: Hex): Map<string, Uint8Array> | undefined | Promise<Map<string, Uint8Array> | undefined>
  zip(aepId: Hex): Uint8Array | undefined | Promise<Uint8Array | undefined>
  isWhole(aepId: Hex): boolean | Promise<boolean>
  /** Of a kept pack's zip, if the store knows it without reading. */
  digest?(aepId: Hex): { bytes: number; sha256: Hex } | undefined
}

const isSignature = (name: string) => name.startsWith('signatures/')

/** The files of a pack with these receipts and no others. */
export function withReceipts(
  files: ReadonlyMap<string, Uint8Array>,
  receipts: readonly StoredReceipt[],
): Map<string, Uint8Array> {
  const all = new Map([...files].filter(([name]) => !isSignature(name)))
  for (const receipt of receipts) all.set(receiptName(receipt.operator), receipt.bytes)
  return all
}

const incomingFolder = (folder: string) => path.join(folder, 'incoming')

/** The size of a pack that is not judged yet; 0 if it is not there. */
export const incomingBytes = (folder: string, aepId: Hex): number =>
  statSync(path.join(incomingFolder(folder), `${aepId}.zip`), { throwIfNoEntry: false })?.size ?? 0

/** @param minFreeBytes with less on the disk no pack is taken in */
export function openPackStore(folder: string, minFreeBytes?: number): CheckedPackStore {
  const waiting = incomingFolder(folder)
  mkdirSync(waiting, { recursive: true })
  for (const directory of [folder, waiting])
    for (const name of readdirSync(directory)) if (name.endsWith('.tmp')) rmSync(path.join(directory, name)) // cut off while written
  watchDisk(folder, minFreeBytes)
  const kept = (aepId: Hex) => path.join(folder, `${aepId}.zip`)
  const arrived = (aepId: Hex) => path.join(waiting, `${aepId}.zip`)
  const read = (file: string) => (existsSync(file) ? new Uint8Array(readFileSync(file)) : undefined)
  /** Size and time of the files whose root was found right. */
  const whole = new Map<Hex, string>()
  const stampOf = (aepId: Hex) => {
    const found = statSync(kept(aepId), { throwIfNoEntry: false })
    return found && `${found.size} ${found.mtimeMs}`
  }
  const wholeZip = (aepId: Hex) => {
    const stamp = stampOf(aepId)
    const zip = read(kept(aepId))
    if (!stamp || !zip) return undefined
    if (whole.get(aepId) !== stamp && !filesWithRoot(zip, aepId)) return undefined
    whole.set(aepId, stamp)
    return zip
  }
  return {
    async receive(aepId, files) {
      requireRoom(folder, minFreeBytes)
      await writeFileDurably(arrived(aepId), zipPack(withReceipts(files, [])))
    },
    files(aepId) {
      const bytes = read(arrived(aepId)) ?? read(kept(aepId))
      return bytes && filesWithRoot(bytes, aepId)
    },
    discard(aepId) {
      rmSync(arrived(aepId), { force: true })
      rmSync(kept(aepId), { force: true })
    },
    sweep(awaited) {
      for (const name of readdirSync(waiting))
        if (!awaited.has(name.replace('.zip', '') as Hex)) rmSync(path.join(waiting, name)) // compared, never used as a hash
    },
    async keep(aepId, receipts) {
      const bytes = read(arrived(aepId)) ?? read(kept(aepId))
      if (!bytes) throw new Error(`the bytes of pack ${aepId} are gone`)
      const files = withReceipts(unzipPack(bytes), receipts)
      const wasWhole = !existsSync(arrived(aepId)) && whole.get(aepId) === stampOf(aepId)
      await writeFileDurably(kept(aepId), zipPack(files))
      if (wasWhole) whole.set(aepId, stampOf(aepId) ?? '') // receipts are not under the root
      rmSync(arrived(aepId), { force: true })
    },
    zip: wholeZip,
    isWhole(aepId) {
      const stamp = stampOf(aepId)
      return stamp !== undefined && (whole.get(aepId) === stamp || wholeZip(aepId) !== undefined)
    },
  }
}

/** The files of a pack, if they have this root. */
export function filesWithRoot(zip: Uint8Array, aepId: Hex): Map<string, Uint8Array> | undefined {
  try {
    const files = unzipPack(zip)
    return openPack(files).aepId === aepId ? files : undefined
  } catch {
    return undefined
  }
}
