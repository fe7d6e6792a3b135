import { createHash } from 'node:crypto'
import path from 'node:path'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { tooEarly } from '@nexus/kit/refusal'
import type Client from 'ssh2-sftp-client'
import { z } from 'zod'
import { type AnswerFile, type Counterpart, fileIdOf, type Skipped } from '../../formats/counterpart.ts'
import { folderNotes, type Notes } from '../../store/notes.ts'
import { isReadable, localName, UNREADABLE } from './answer-names.ts'

/** Folders on a server of the bank. Clients of EBICS read and write such folders too. */
export const sftpSchema = z.strictObject({
  /** Fingerprint of the server's key, as `ssh-keygen -lf` prints it, such as `SHA256:…`. Compare it with what the bank gave you. */
  hostKey: z.string().regex(/^SHA256:[\w+/]{43}$/, 'must be a fingerprint such as SHA256:… with 43 characters'),
  /** File with our private key, or with the password. */
  keyFile: z.string().optional(),
  passwordFile: z.string().optional(),
  /** Where the bank takes files, and where it puts its answers. */
  upload: z.string().default('in'),
  download: z.string().default('out'),
  /** Shortest time between two looks for answers: banks lock out those who connect too often. */
  pauseSeconds: z.int().min(0).default(60),
})
export type SftpSettings = z.infer<typeof sftpSchema>

const secretOf = (file: string | undefined): string | undefined =>
  file === undefined ? undefined : readLimited(file).toString().trim()

/**
 * The note of an upload says `arrived`, `lost`, or else that the file was about to get its name. Earlier releases wrote only the last kind.
 */
export type UploadFate = 'arrived' | 'lost'
const RENAMING = 'renaming'
const noteKey = (id: string) => `uploads/${id}`
const isOpen = (note: string | undefined): boolean => note !== undefined && note !== 'arrived' && note !== 'lost'

/** Records what the bank told a person about an upload of unknown fate. A lost file is sent again. @throws NexusError `no-such-upload` */
export async function decideUpload(notes: Notes, id: string, fate: UploadFate): Promise<void> {
  if (!/^\w[\w.-]*$/.test(id) || !isOpen(notes.get(noteKey(id))))
    throw inputError('no-such-upload', `no upload with the ID ${id} waits for a decision: leave the decision out`, {
      id,
    })
  await notes.set(noteKey(id), fate)
}

const MAX_ANSWER_BYTES = 256 * 1024 * 1024
const UNFINISHED = /^\.|\.(part|filepart|tmp)$/i

/**
 * Exchanges files through folders of an SFTP server. A file is there whole or not at all: it gets its name once all of it has arrived.
 * INV-PAY-50: it counts as sent only if the bank has it, confirmed the rename, or answers about it. A file that is merely gone proves nothing: banks take
 * files at once, and also clear unfinished uploads away.
 * @param place keeps the notes of uploads: a folder, or other notes
 */
export function sftpFolders(
  url: string,
  settings: SftpSettings,
  place: string | Notes,
  timeoutMs: number,
): Counterpart {
  const notes = typeof place === 'string' ? folderNotes(place) : place
  const { hostname, port, username } = new URL(url)
  const { upload, download, hostKey, pauseSeconds } = settings
  let workedAt = 0
  let lookedAt = 0
  const isSoon = (at: number) => Date.now() - at < pauseSeconds * 1_000
  const work = async <T>(what: string, use: (client: Client) => Promise<T>): Promise<T> => {
    const { default: SftpClient } = await import('ssh2-sftp-client') // only these connections need it
    const client = new SftpClient()
    let found = hostKey
    try {
      const [privateKey, password] = [settings.keyFile, settings.passwordFile].map(secretOf)
      await client.connect({
        ...{ host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || 22), username: decodeURIComponent(username) },
        ...(privateKey === undefined ? {} : { privateKey: `${privateKey}\n` }),
        ...(password === undefined ? {} : { password }),
        readyTimeout: timeoutMs,
        hostVerifier: (key: Buffer) => {
          found = `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`
          return found === hostKey
        },
      })
      const result = await use(client)
      workedAt = Date.now()
      return result
    } catch (cause) {
      const why =
        found === hostKey
          ? (cause as Error).message
          : `the server has the key ${found}. Ask the bank whether it changed, and only then change "hostKey"`
      throw tryAgainError('bank-unclear', `${what} failed: ${why}`, { url }, cause)
    } finally {
      await client.end().catch(() => {}) // it may not be connected
    }
  }

  /** By name, size and time: they are not downloaded again. */
  const unreadable = new Set<string>()
  /** One file that cannot be read holds up no other. */
  async function fetchAnswers(client: Client, known: ReadonlySet<string>) {
    const files: AnswerFile[] = []
    const left: Skipped[] = []
    for (const { type, name, size, modifyTime } of await client.list(download)) {
      const leave = (problem: string) => left.push({ file: `${download}/${name}`, problem })
      const version = `${name} ${size} ${modifyTime}`
      if (known.has(localName(name))) continue
      if (type === 'd') leave('not read: it is a folder. If answers are in it, name it in "download"')
      else if (UNFINISHED.test(name)) leave('not read: the file is hidden, or the bank is still writing it')
      else if (size > MAX_ANSWER_BYTES) leave('not read: it is larger than 256 MB')
      else if (unreadable.has(version)) leave(UNREADABLE)
      else
        try {
          const bytes = (await client.get(`${download}/${name}`)) as Buffer // without a target, it is a buffer
          if (isReadable(name, bytes)) files.push({ name: localName(name), bytes })
          else {
            unreadable.add(version)
            leave(UNREADABLE)
          }
        } catch (error) {
          // A number is the server's status. Anything else means that the connection broke.
          if (typeof (error as { code?: unknown }).code !== 'number') throw error
          leave(`not read: ${(error as Error).message}`)
        }
    }
    return { files, left }
  }

  /** Whether an answer of the bank names the file, or its first payment. */
  async function isAnswered(client: Client, id: string, bytes: Uint8Array): Promise<boolean> {
    const [payment] = /\bN[0-9A-F]{19}\b/.exec(Buffer.from(bytes.subarray(0, 16_384)).toString('latin1')) ?? []
    const marks = payment ? [`>${id}<`, payment] : [`>${id}<`]
    const { files } = await fetchAnswers(client, new Set())
    return files.some(file => marks.some(mark => Buffer.from(file.bytes).includes(mark)))
  }

  /** @returns false if nobody can tell whether the bank has the file */
  async function hand(client: Client, name: string, bytes: Uint8Array): Promise<boolean> {
    const id = fileIdOf(bytes)
    const target = `${upload}/${id}${path.extname(name).toLowerCase()}`
    const part = `${upload}/.${id}.part`
    const note = (text: string) => notes.set(noteKey(id), text)
    if (await client.exists(target)) {
      if ((await client.stat(target)).size !== bytes.length)
        throw new Error(`the bank has another file with the name ${target}: ask it what that is`)
    } else if (isOpen(notes.get(noteKey(id))) && !(await client.exists(part))) {
      if (!(await isAnswered(client, id, bytes))) return false
    } else {
      if (isOpen(notes.get(noteKey(id)))) await note('lost') // it never got its name
      await client.put(Buffer.from(bytes), part)
      await note(RENAMING)
      await client.rename(part, target).catch(async error => {
        if (await client.exists(target)) return
        if (await client.exists(part)) await note('lost')
        throw error
      })
    }
    await note('arrived')
    return true
  }

  let skipped: Skipped[] = []
  /** When each upload of unknown fate was looked for. */
  const doubtedAt = new Map<string, number>()
  return {
    rewrites: true,
    skipped: () => skipped,
    // Banks say it in their statements. This only finds out whether the server can be reached.
    balance: async () => (isSoon(workedAt) ? null : work('the connection', async () => null)),
    async give(name, bytes) {
      const id = fileIdOf(bytes)
      const note = notes.get(noteKey(id))
      if (note === 'arrived') return null
      if (!isOpen(note) || !isSoon(doubtedAt.get(id) ?? 0)) {
        if (await work(`the upload of ${name}`, client => hand(client, name, bytes))) return null
        doubtedAt.set(id, Date.now())
      }
      throw tooEarly(
        'upload-unknown',
        `the upload was interrupted, and the file is gone from the server: ask the bank whether it took ${id}${path.extname(name).toLowerCase()}`,
        { id },
        [{ name: 'decideUpload', value: id, when: 'it has answered' }],
      )
    },
    async *answers(known) {
      if (isSoon(lookedAt)) return
      const { files, left } = await work('the download of answers', client => fetchAnswers(client, known))
      lookedAt = Date.now()
      skipped = left
      yield* files
    },
  }
}
