import { access, constants, stat } from 'node:fs/promises'
import { notWritten, writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { parseLimitedJson } from '@nexus/kit/json-limits'
import { readLimited } from '@nexus/kit/read-file'
import { decodeText } from '@nexus/kit/tables/text'

/** Documents are small; a mistaken path to a raw data file must not fill the memory. */
const MAX_BYTES = 16 * 1024 * 1024

/** Reads a JSON document. @throws NexusError `no-such-file`, `file-too-large`, `bad-json`. */
export const readJson = async (file: string): Promise<unknown> => parseJson(file, await readDocument(file))

export function parseJson(file: string, text: string): unknown {
  try {
    return parseLimitedJson(text)
  } catch (cause) {
    throw inputError('bad-json', `${file} is not JSON: ${(cause as Error).message}`, { file }, cause)
  }
}

/** Reads a document as `decodeText` does. */
export async function readDocument(file: string): Promise<string> {
  const bytes = await readBytes(file)
  try {
    return decodeText(bytes)
  } catch (cause) {
    throw inputError('bad-json', `${file}: ${(cause as Error).message}`, { file }, cause)
  }
}

/** As it stands: texts whose hash is given on chain are read with this. */
export const readText = async (file: string): Promise<string> => (await readBytes(file)).toString('utf8')

export async function readBytes(file: string, maxBytes = MAX_BYTES): Promise<Buffer> {
  await sizeOf(file)
  return sayingProblem(file, async () => readLimited(file, maxBytes))
}

/** Of a file that can be read. @throws NexusError `no-such-file` */
export const sizeOf = (file: string): Promise<number> =>
  sayingProblem(file, async () => {
    const found = await stat(file)
    if (found.isDirectory()) throw inputError('no-such-file', `${file} is a folder: give the path of a file`, { file })
    await access(file, constants.R_OK)
    return found.size
  })

async function sayingProblem<T>(file: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (cause) {
    const { code, syscall, message } = cause as NodeJS.ErrnoException
    if (code === undefined || !syscall) throw cause
    const problem = code === 'ENOENT' ? 'does not exist: check its name and folder' : `cannot be read: ${message}`
    throw inputError('no-such-file', `${file} ${problem}`, { file }, cause)
  }
}

/** @throws NexusError `file-exists`: what is there is not written over */
export async function requireAbsent(file: string): Promise<void> {
  const isThere = await access(file).then(
    () => true,
    () => false,
  )
  if (isThere) throw fileExistsError(file)
}

export const fileExistsError = (file: string) =>
  inputError('file-exists', `${file} already exists: choose another name`, { file })

/** Whole or not at all. @throws NexusError `not-written` */
export const writeJson = (file: string, document: unknown): Promise<void> =>
  writeBytes(file, new TextEncoder().encode(`${JSON.stringify(document, null, 2)}\n`))

/** Whole or not at all. @throws NexusError `not-written` */
export const writeBytes = (file: string, bytes: Uint8Array): Promise<void> =>
  writeFileDurably(file, bytes).catch(cause => {
    throw notWritten(file, cause)
  })
