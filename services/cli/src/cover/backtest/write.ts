import { open, rm } from 'node:fs/promises'
import { basename, dirname, extname, join } from 'node:path'
import type { Output } from '@nexus/cover/backtest/documents/output'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError, NexusError } from '@nexus/kit/errors'

export interface Target {
  /** The file with the data, which gives the others their names. */
  file: string
  /** Null: beside the data. */
  folder: string | null
  /** Whether files that another program wrote may be replaced. */
  overwrite: boolean
}

const pathOf = (file: string, folder: string | null, ending: string) =>
  join(folder ?? dirname(file), `${basename(file, extname(file))}${ending}`)

/** Writes files and returns their paths. Those of an earlier run are replaced. @throws NexusError `file-exists`, `not-written` */
export async function writeOutputs({ file, folder, overwrite }: Target, outputs: readonly Output[]): Promise<string[]> {
  const files = outputs.map(({ ending, ...output }) => ({ ...output, path: pathOf(file, folder, ending) }))
  if (!overwrite) for (const { path, mark } of files) await requireOwn(path, mark)
  for (const { path, text } of files)
    await writeFileDurably(path, new TextEncoder().encode(text)).catch(cause => {
      if (cause instanceof NexusError) throw cause
      throw inputError(
        'not-written',
        `${path} cannot be written: ${(cause as Error).message}. Choose another folder with --out`,
        { path },
        cause,
      )
    })
  return files.map(({ path }) => path)
}

/** Removes the file that an earlier run wrote beside the data. That of another program stays. */
export async function removeOutput(file: string, { ending, mark }: Omit<Output, 'text'>): Promise<void> {
  const path = pathOf(file, null, ending)
  if (await isOwnOrMissing(path, mark)) await rm(path, { force: true })
}

/** All marks are in the first bytes of their files. */
const START_BYTES = 400

async function isOwnOrMissing(path: string, mark: string): Promise<boolean> {
  const file = await open(path, 'r').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null
    throw inputError('not-written', `${path} cannot be written: ${error.message}`, { path }, error)
  })
  if (file === null) return true
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(START_BYTES), 0, START_BYTES, 0)
    return buffer.toString('utf8', 0, bytesRead).includes(mark)
  } finally {
    await file.close()
  }
}

async function requireOwn(path: string, mark: string): Promise<void> {
  if (await isOwnOrMissing(path, mark)) return
  throw inputError(
    'file-exists',
    `${path} exists, and this command did not write it: choose another folder with --out, or replace it with --overwrite`,
    { path },
  )
}
