/** Sealed code imports no package, so its bill of materials is the list of its files and their hashes, as in its code hash. */
import type { Catalogue, CatalogueModel } from '@nexus/evidence/packs/catalogue'
import { codeHashOf } from '@nexus/evidence/packs/closure'
import type { Hex } from '@nexus/kit/canonical'
import { parseVersion } from './version.ts'

/** A package URL. Every release has all sealed code, so it needs no version. */
const inNexus = (path: string): string => `pkg:generic/nexus#${path}`

/** An installed model, as `ComponentRegistry.propose` takes it. */
export const installedRelease = ({ id, version, codeHash, entry }: CatalogueModel) => ({
  name: id,
  version: parseVersion(version),
  contentHash: codeHash,
  sbomHash: codeHash,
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
  const files = new Map(code.flatMap(({ codeFiles }) => codeFiles).map(file => [file.path, file]))
  return {
    sbomHash: codeHashOf([...files.values()].sort((a, b) => (a.path < b.path ? -1 : 1))),
    uri: inNexus(`packs/${id}`),
  }
}
