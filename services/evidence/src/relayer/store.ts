import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { requireRoom, watchDisk } from '@nexus/runtime/files/disk'
import { openPack } from '../aep/pack.ts'
import { receiptName } from '../aep/receipt.ts'
import {
  listStoredCopies,
  type PackForm,
  readStoredPack,
  removeStoredPack,
  sharedFolder,
  storePack,
} from '../aep/stored-pack.ts'
import { unzipPack, zipPack } from '../aep/zip.ts'
import type { StoredReceipt } from './state.ts'

/**
 * Packs on disk: in `<folder>` those that are kept, in a form of `stored-pack.ts`, and as `<folder>/incoming/<aepId>.zip` those not checked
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

/** A relayer that publishes nowhere else is a public store itself, and people read its folder as one. */
export const packFormOf = ({ publish }: { publish?: unknown }): PackForm => (publish ? 'compact' : 'whole')

/** Changes when one of the files does. */
const stampOf = (paths: readonly string[]): string =>
  paths
    .map(file => statSync(file, { throwIfNoEntry: false }))
    .map(found => found && `${found.size} ${found.mtimeMs}`)
    .join()

/** @param minFreeBytes with less on the disk no pack is taken in */
export function openPackStore(
  folder: string,
  { form = 'whole', minFreeBytes }: { form?: PackForm; minFreeBytes?: number } = {},
): CheckedPackStore {
  const waiting = incomingFolder(folder)
  mkdirSync(waiting, { recursive: true })
  for (const directory of [folder, waiting, sharedFolder(folder)].filter(one => existsSync(one)))
    for (const name of readdirSync(directory)) if (name.endsWith('.tmp')) rmSync(path.join(directory, name)) // cut off while written
  watchDisk(folder, minFreeBytes)
  const arrived = (aepId: Hex) => path.join(waiting, `${aepId}.zip`)
  const readArrived = (aepId: Hex) =>
    existsSync(arrived(aepId)) ? new Uint8Array(readFileSync(arrived(aepId))) : undefined
  /** The files of the packs whose root was found right, with their sizes and times. */
  const whole = new Map<Hex, { paths: readonly string[]; stamp: string }>()
  const markWhole = (aepId: Hex, paths: readonly string[]) => whole.set(aepId, { paths, stamp: stampOf(paths) })
  function isUnchanged(aepId: Hex, paths = whole.get(aepId)?.paths): boolean {
    const known = whole.get(aepId)
    return known !== undefined && known.paths[0] === paths?.[0] && known.stamp === stampOf(known.paths)
  }
  function wholeZip(aepId: Hex): Uint8Array | undefined {
    for (const { zip, paths } of listStoredCopies(folder, aepId)) {
      if (!isUnchanged(aepId, paths) && !filesWithRoot(zip, aepId)) continue
      markWhole(aepId, paths)
      return zip
    }
    whole.delete(aepId)
    return undefined
  }
  return {
    async receive(aepId, files) {
      requireRoom(folder, minFreeBytes)
      await writeFileDurably(arrived(aepId), zipPack(withReceipts(files, [])))
    },
    files(aepId) {
      const bytes = readArrived(aepId)
      return bytes ? filesWithRoot(bytes, aepId) : readKeptFiles(folder, aepId)
    },
    discard(aepId) {
      rmSync(arrived(aepId), { force: true })
      removeStoredPack(folder, aepId)
    },
    sweep(awaited) {
      for (const name of readdirSync(waiting))
        if (!awaited.has(name.replace('.zip', '') as Hex)) rmSync(path.join(waiting, name)) // compared, never used as a hash
    },
    async keep(aepId, receipts) {
      const fresh = readArrived(aepId)
      const checked = fresh ? undefined : wholeZip(aepId)
      const bytes = fresh ?? checked ?? readStoredPack(folder, aepId)
      if (!bytes) throw new Error(`the bytes of pack ${aepId} are gone`)
      const paths = await storePack(folder, aepId, withReceipts(unzipPack(bytes), receipts), form)
      if (checked) markWhole(aepId, paths) // receipts are not under the root
      rmSync(arrived(aepId), { force: true })
    },
    zip: wholeZip,
    isWhole: aepId => isUnchanged(aepId) || wholeZip(aepId) !== undefined,
  }
}

/** The files of a pack that a folder keeps. Undefined for one that is not there, or that the disk has damaged. */
export function readKeptFiles(folder: string, aepId: Hex): Map<string, Uint8Array> | undefined {
  for (const { zip } of listStoredCopies(folder, aepId)) {
    const files = filesWithRoot(zip, aepId)
    if (files) return files
  }
  return undefined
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
