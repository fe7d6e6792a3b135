import { type DistributionList, type ListView, readList } from '@nexus/cover/terms/distribution/list'
import { MAX_LIST_BYTES, readListFile } from '@nexus/cover/terms/distribution/list-file'
import { parseJson, readBytes, sizeOf } from '../shared/files.ts'

export const listIn = async (file: string): Promise<DistributionList> =>
  readList(parseJson(file, (await readBytes(file, MAX_LIST_BYTES)).toString('utf8')))

/** Reads a list in little memory, unless another program has rewritten its file. */
export async function openList(file: string): Promise<ListView> {
  await sizeOf(file) // says why a file cannot be read
  return readListFile(file) ?? listIn(file)
}
