import { requireIntact } from '@nexus/kit/tables/archive'
import { readInputFile } from './input-file.ts'
import { refusalAsInputError } from './refusal.ts'

/** A user's file for sealed code, which would not notice a damaged workbook. @throws NexusError `bad-workbook`, or as `readInputFile` */
export async function readIntactFile(path: string): Promise<Uint8Array> {
  const bytes = await readInputFile(path)
  try {
    requireIntact(bytes)
  } catch (error) {
    throw refusalAsInputError(error, { path })
  }
  return bytes
}
