/** The mirrors that a manifest records. */
import type { Manifest, MirrorRecord } from './manifest.ts'

export interface NamedMirror extends MirrorRecord {
  name: string
}

/** Lists the mirrors of one generation that have not ended. */
export const listMirrors = ({ mirrors = {} }: Pick<Manifest, 'mirrors'>): NamedMirror[] =>
  Object.entries(mirrors).flatMap(([name, record]) => (record.ended ? [] : { ...record, name }))
