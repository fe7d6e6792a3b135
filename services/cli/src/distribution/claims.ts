import { type DistributionList, readList } from '@nexus/cover/terms/distribution/list'
import { parseJson, readBytes } from '../shared/files.ts'

export const MAX_LIST_BYTES = 256 * 1024 * 1024

export const listIn = async (file: string): Promise<DistributionList> =>
  readList(parseJson(file, (await readBytes(file, MAX_LIST_BYTES)).toString('utf8')))
