import { createStudy } from './from-data.ts'
import { decodeIfParquet } from './history/parquet.ts'
import type { History, Study } from './study.ts'

/** Makes a Parquet history readable. Its hash stays that of the file. @throws NexusError `bad-parquet`, `input-too-large` */
export const decodeHistory = async <T extends History>(history: T): Promise<T> => ({
  ...history,
  bytes: await decodeIfParquet(history.file, history.bytes),
})

/** Does what `createStudy` does, and reads histories in Parquet too. */
export async function openStudy(...input: Parameters<typeof createStudy>): Promise<Study> {
  const study = await decodeHistory(createStudy(...input))
  const readHistory = async (name: string, beside: string) => decodeHistory(await study.host.readHistory(name, beside))
  return { ...study, host: { ...study.host, readHistory } }
}
