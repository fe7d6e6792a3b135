/** Sealed code imports no package, so its bill of materials is the list of its files and their hashes. */
import type { Catalogue, CatalogueModel } from '@nexus/evidence/packs/catalogue'
import type { CodeFile } from '@nexus/evidence/packs/closure'
import { canonicalBytes, type Hex, sha256Hex } from '@nexus/kit/canonical'
import { parseVersion } from './version.ts'

function hashFileList(files: readonly CodeFile[]): Hex {
  const hashes = new Map(files.map(({ path, bytes }) => [path, sha256Hex(bytes)]))
  return sha256Hex(canonicalBytes([...hashes].sort(([a], [b]) => (a < b ? -1 : 1))))
}

/** A package URL. Every release has all sealed code, so it needs no version. */
const inNexus = (path: string): string => `pkg:generic/nexus#${path}`

/** An installed model, as `ComponentRegistry.propose` takes it. */
export const installedRelease = ({ id, version, codeHash, codeFiles, entry }: CatalogueModel) => ({
  name: id,
  version: parseVersion(version),
  contentHash: codeHash,
  sbomHash: hashFileList(codeFiles),
  uri: inNexus(`oracles/${entry}`),
})

export function installedPack(catalogue: Catalogue, id: string): { sbomHash: Hex; uri: string } {
  const code = catalogue
    .packs()
    .filter(pack => pack.id === id)
    .flatMap(({ models, sources }) => [
      ...models.map(model => catalogue.model(model.id, model.version)),
      ...sources.map(source => catalogue.source(source.adapter, source.codeHash)),
    ])
  return { sbomHash: hashFileList(code.flatMap(({ codeFiles }) => codeFiles)), uri: inNexus(`packs/${id}`) }
}
