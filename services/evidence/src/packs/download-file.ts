/** Downloads a file that is too large for memory. A later run continues what an earlier one left. */
import * as fs from 'node:fs'
import path from 'node:path'
import { inputError, NexusError } from '@nexus/kit/errors'
import { entryPath } from './download-cache.ts'
import { type Sink, type TransferOptions, transfer, versionOf } from './transfer.ts'

/** `.part-PID-VERSION`: each process writes its own, and the name says which version of the file it holds. */
const PART = /^\.part-(\d+)-([\w-]*)$/
/** A longer one does not fit into a file's name. */
const MAX_VERSION_LENGTH = 150

const running = new Map<string, Promise<string>>()

/** @returns the path of the file, which ends with the name that its address has */
export function downloadFile(
  url: string,
  cacheFolder: string,
  options: TransferOptions & { immutable: boolean },
): Promise<string> {
  const folder = entryPath(cacheFolder, `file ${url}`)
  const work = running.get(folder) ?? fetchInto(folder, url, options).finally(() => running.delete(folder))
  running.set(folder, work)
  return work
}

async function fetchInto(folder: string, url: string, options: TransferOptions & { immutable: boolean }) {
  const name = path.posix.basename(URL.parse(url)?.pathname ?? '').replace(/^\.|[^\w.-]/g, '_') || 'download'
  const [file, versionFile] = [path.join(folder, name.slice(-200)), path.join(folder, '.version')]
  const done = (isCached: boolean) => {
    options.onProgress?.({ kind: 'done', url, bytes: fs.statSync(file).size, isCached })
    return file
  }
  const isHere = fs.existsSync(file)
  if (isHere && options.immutable) return done(true)
  const knownVersion = isHere && fs.existsSync(versionFile) ? fs.readFileSync(versionFile, 'utf8') : null
  const part = onDisk(folder, () => openPart(folder))
  const request = { url, headers: { 'accept-encoding': 'identity' } }
  const outcome = await transfer(request, { ...options, knownVersion }, part).finally(part.close)
  if (outcome.kind === 'refused') throw outcome.error
  if (outcome.kind === 'unchanged') return done(true)
  onDisk(folder, () => {
    fs.rmSync(versionFile, { force: true })
    fs.renameSync(part.path(), file)
    fs.writeFileSync(versionFile, versionOf(outcome.headers) ?? '')
  })
  return done(false)
}

function openPart(folder: string): Sink & { path(): string; close(): void } {
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  const pathFor = (version: string | null) =>
    path.join(folder, `.part-${process.pid}-${Buffer.from(version ?? '').toString('base64url')}`)
  const left = fs
    .readdirSync(folder)
    .map(name => PART.exec(name))
    .find(match => match !== null && !isOtherProcess(Number(match[1])))
  let version = Buffer.from(left?.[2] ?? '', 'base64url').toString() || null
  if (left) fs.renameSync(path.join(folder, left[0]), pathFor(version))
  const descriptor = fs.openSync(pathFor(version), 'a')
  let { size } = fs.fstatSync(descriptor)
  return {
    held: () => ({ size, version }),
    path: () => pathFor(version),
    restart: next =>
      onDisk(folder, () => {
        const before = pathFor(version)
        fs.truncateSync(before)
        size = 0
        version = next !== null && next.length <= MAX_VERSION_LENGTH ? next : null
        fs.renameSync(before, pathFor(version))
      }),
    write(chunk) {
      onDisk(folder, () => fs.writeFileSync(descriptor, chunk))
      size += chunk.length
    },
    close() {
      onDisk(folder, () => fs.fsyncSync(descriptor))
      fs.closeSync(descriptor)
    },
  }
}

function isOtherProcess(pid: number): boolean {
  try {
    return pid !== process.pid && process.kill(pid, 0) // signal 0 only asks whether it exists
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH'
  }
}

function onDisk<T>(folder: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof NexusError) throw error
    const message = `cannot write to ${folder} (${(error as Error).message}): free some space, or set NEXUS_DOWNLOAD_CACHE to another folder`
    throw inputError('cannot-write', message, { folder }, error)
  }
}
