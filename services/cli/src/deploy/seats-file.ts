import { parseSeatsFile, type SeatsFile } from '@nexus/deploy/network/seats'
import { readJson } from '../shared/files.ts'

export type { SeatsFile }

/** @throws NexusError `bad-seats` with the place of what is wrong */
export const readSeatsFile = async (file: string): Promise<SeatsFile> => parseSeatsFile(await readJson(file), file)
