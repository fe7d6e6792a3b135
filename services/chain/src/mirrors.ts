/** The mirrors that a manifest records. */
import type { Manifest, MirrorRecord } from './manifest.ts'

export const NO_COVERS_ON_MIRROR =
  'covers cannot be opened on a mirror, because the bridge or a quorum of operators can silence it, and a cover pays nothing without evidence. For covers on that chain, deploy a network there with `nexus deploy --join`'

export interface NamedMirror extends MirrorRecord {
  name: string
}

/** Lists the mirrors of one generation that have not ended. */
export const listMirrors = ({ mirrors = {} }: Pick<Manifest, 'mirrors'>): NamedMirror[] =>
  Object.entries(mirrors).flatMap(([name, record]) => (record.ended ? [] : { ...record, name }))

/** Returns what to add to the message about a wrong chain, if that chain has one of the network's mirrors. */
export function explainMirrorChain(manifest: Pick<Manifest, 'mirrors'>, chainId: number): string {
  const mirror = listMirrors(manifest).find(one => one.chainId === chainId)
  return mirror
    ? `. Chain ${chainId} has only the mirror ${mirror.name}, whose feeds answer \`latestRoundData\`. Commands read the home chain, and ${NO_COVERS_ON_MIRROR}`
    : ''
}
