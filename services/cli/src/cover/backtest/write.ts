import { open } from 'node:fs/promises'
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

/** Writes files and returns their paths. Those of an earlier run are replaced. @throws NexusError `file-exists`, `not-written` */
export async function writeOutputs({ file, folder, overwrite }: Target, outputs: readonly Output[]): Promise<string[]> {
  const base = join(folder ?? dirname(file), basename(file, extname(file)))
  const files = outputs.map(({ ending, ...output }) => ({ ...output, path: `${base}${ending}` }))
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

/** All marks are in the first bytes of their files. */
const START_BYTES = 400

async function requireOwn(path: string, mark: string): Promise<void> {
  const file = await open(path, 'r').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null
    throw inputError('not-written', `${path} cannot be written: ${error.message}`, { path }, error)
  })
  if (file === null) return
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(START_BYTES), 0, START_BYTES, 0)
    if (buffer.toString('utf8', 0, bytesRead).includes(mark)) return
  } finally {
    await file.close()
  }
  throw inputError(
    'file-exists',
    `${path} exists, and this command did not write it: choose another folder with --out, or replace it with --overwrite`,
    { path },
  )
}
