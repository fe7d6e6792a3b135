import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { checkEntries, checkLog, entriesOf } from '@nexus/evidence/log/check'
import { entryBytes, type LogEntry, readEntry, refusedPack } from '@nexus/evidence/log/entries'
import { addEntries, addSignature, filesIn } from '@nexus/evidence/log/folder'
import { cosignatureOf, cosignedAt, noteText, readPublicKey, readSecretKey } from '@nexus/evidence/log/notes'
import type { ReadFile } from '@nexus/evidence/log/tree'
import { readEpisodes } from '@nexus/governance/agents/episodes'
import { sha256Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { fetchFile } from '@nexus/payout/reconstruct/store'
import { type FinalBlock, isFinalAtOnce, readFinalized } from '@nexus/runtime/chain/finalized'
import { chainProfile } from '@nexus/runtime/chain/profiles'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { z } from 'zod'
import { readBytes, sizeOf } from '../shared/files.ts'
import { type NetworkOptions, openChain, withChainErrors } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'

/** A package may be large. */
const MAX_PACKAGE_BYTES = 1 << 30

interface AddOptions extends NetworkOptions {
  key: string
  block?: true
  finalityDepth?: number
  refused?: readonly string[]
  episodes?: readonly string[]
  release?: readonly string[]
}

async function secretKeyIn(file: string) {
  await sizeOf(file)
  requirePrivate(file)
  return readSecretKey(await readFile(file, 'utf8'))
}

export async function add(folder: string, options: AddOptions): Promise<void> {
  const key = await secretKeyIn(options.key)
  const found = await Promise.all([
    options.block ? newestBlock(options) : [],
    ...(options.refused ?? []).map(refusedBy),
    ...(options.episodes ?? []).map(lastEpisode),
    ...(options.release ?? []).map(release),
  ])
  const { added, size } = await addEntries(folder, key, found.flat().map(entryBytes))
  emit(false, null, () => `${added} added: the log has ${size} ${size === 1 ? 'entry' : 'entries'}`)
}

/** The newest block that no reorganisation takes back. A log cannot take an entry back either. */
async function newestBlock(options: AddOptions): Promise<LogEntry[]> {
  const client = await openChain(options)
  const chainId = client.chain.id
  const entryOf = ({ number, hash }: FinalBlock): LogEntry[] => [
    { kind: 'block', chainId, number: Number(number), hash },
  ]
  const latest = await withChainErrors(() => client.getBlock({ blockTag: 'latest' }))
  if (options.finalityDepth !== undefined && !chainProfile(chainId)) {
    const number = Number(latest.number) + 1 - Math.max(1, options.finalityDepth)
    return entryOf(await withChainErrors(() => client.getBlock({ blockNumber: BigInt(Math.max(0, number)) })))
  }
  const answer = await readFinalized(client, latest.number)
  if ('block' in answer) return entryOf(answer.block)
  if (isFinalAtOnce(chainId)) return entryOf(latest)
  throw tryAgainError(
    'finality-unknown',
    `the endpoint does not say which blocks are final, so nothing was added: ${answer.problem}. Try again, or use another --rpc. If the chain has no tag \`finalized\`, give --finality-depth`,
    { chainId },
  )
}

async function refusedBy(relayer: string): Promise<LogEntry[]> {
  const bytes = await fetchFile(`${relayer.replace(/\/+$/, '')}/refusals`)
  const entries = refusalsIn(Buffer.from(bytes ?? '').toString('utf8'))
  if (entries) return entries
  throw inputError(
    'no-relayer',
    `${relayer} lists no refused packs: give the URL of an operator's public store, or of a relayer without TLS`,
    { relayer },
  )
}

function refusalsIn(text: string): LogEntry[] | null {
  try {
    return z.object({ refusals: z.array(refusedPack) }).parse(JSON.parse(text)).refusals
  } catch {
    return null
  }
}

async function lastEpisode(file: string): Promise<LogEntry[]> {
  const episodes = await readEpisodes(file)
  const last = episodes.at(-1)
  return last ? [{ kind: 'episode', count: episodes.length, hash: last.hash }] : []
}

const release = async (file: string): Promise<LogEntry[]> => [
  { kind: 'release', sha256: sha256Hex(await readBytes(file, MAX_PACKAGE_BYTES)) },
]

/** Of a log in a folder, or on a web server. */
export const filesOf = (log: string): ReadFile =>
  /^https?:\/\//.test(log) ? name => fetchFile(`${log.replace(/\/+$/, '')}/${name}`) : filesIn(log)

const seenIn = (file: string | undefined): Promise<string | null> =>
  file === undefined
    ? Promise.resolve(null)
    : readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
        if (error.code === 'ENOENT') return null
        throw error
      })

interface WatchOptions {
  logKey: string
  key: string
  seen: string
  json?: true
}

export async function countersign(log: string, options: WatchOptions): Promise<void> {
  const key = await secretKeyIn(options.key)
  const { note, checkpoint } = await checkLog(filesOf(log), readPublicKey(options.logKey), await seenIn(options.seen))
  // what was signed must be known before anybody sees the signature
  await writeFileDurably(options.seen, Buffer.from(noteText(note)))
  const signature = cosignatureOf(note.text, key, BigInt(Math.floor(Date.now() / 1000)))
  emit(options.json === true, { size: checkpoint.size, signature }, () => signature.trimEnd())
}

export async function accept(folder: string, signature: string): Promise<void> {
  if (!/^— \S+ [A-Za-z0-9+/]+=*$/.test(signature.trim()))
    throw inputError(
      'bad-signature',
      'this is no signature: give the line that `nexus log countersign` printed, in quotes',
    )
  await sizeOf(path.join(folder, 'checkpoint'))
  await addSignature(folder, signature)
  emit(false, null, () => 'added to the checkpoint')
}

interface CheckOptions {
  logKey: string
  witness?: readonly string[]
  seen?: string
  find?: string
  json?: true
}

export async function check(log: string, { logKey, witness = [], seen, find, json }: CheckOptions): Promise<void> {
  const read = filesOf(log)
  const { note, checkpoint } = await checkLog(read, readPublicKey(logKey), await seenIn(seen))
  const watched = witness.map(readPublicKey).map(key => ({ name: key.name, at: cosignedAt(note, key) }))
  const missing = watched.find(({ at }) => at === null)
  if (missing)
    throw verificationError('not-countersigned', `${missing.name} has not signed the present state of the log`, missing)
  await checkEntries(read, checkpoint)
  if (seen) await writeFileDurably(seen, Buffer.from(noteText(note)))
  const found: { place: number; entry: LogEntry | null }[] = []
  if (find !== undefined)
    for await (const [place, bytes] of entriesOf(read, checkpoint.size))
      if (Buffer.from(bytes).includes(find)) found.push({ place, entry: readEntry(bytes) })
  const { origin, size } = checkpoint
  const signed = watched.map(({ name, at }) => ({ name, at: formatUtcSeconds(Number(at)) }))
  emit(json === true, { origin, size, witnesses: signed, found }, () =>
    rows(`${origin} is complete: ${size} ${size === 1 ? 'entry' : 'entries'}`, [
      ...signed.map(({ name, at }) => [name, `signed this state at ${at}`] as const),
      ...found.map(({ place, entry }) => [`entry ${place}`, JSON.stringify(entry)] as const),
      ...(find !== undefined && found.length === 0 ? [['not found', find] as const] : []),
    ]),
  )
}
