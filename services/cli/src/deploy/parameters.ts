import { parseParameters, type WrittenParameters } from '@nexus/deploy/network/parameters'
import { readJson } from '../shared/files.ts'

export { presetNames, presetParameters, type WrittenParameters } from '@nexus/deploy/network/parameters'

/** @throws NexusError `bad-parameters` with the place of what is wrong */
export const readParameters = async (file: string): Promise<WrittenParameters> =>
  parseParameters(await readJson(file), file)
