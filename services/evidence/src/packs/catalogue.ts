import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import type { ParserModule } from '@nexus/kit/observation'
import { type CodeCache, codeClosure, codeHashOf } from './closure.ts'
import { type Catalogue, createCatalogue, versionOf } from './create-catalogue.ts'
import { importCode } from './import-code.ts'
import { normalise, readManifest } from './manifest.ts'

export type { Catalogue, CatalogueModel, CatalogueSource } from './create-catalogue.ts'

const root = join(import.meta.dirname, '../../../..')

/** The packs under a folder, and the models and sources that they bring. Each file is read once and hashed as it is. */
export function loadCatalogue(packsDir = join(root, 'packs'), codeDir = join(root, 'oracles')): Catalogue {
  const folders = readdirSync(packsDir, { withFileTypes: true })
    .filter(entry => entry.isDirectory() && existsSync(join(packsDir, entry.name, 'pack.json')))
    .map(entry => entry.name)
    .sort()
  const packs = folders.map(folder => readManifest(join(packsDir, folder, 'pack.json')))
  folders.forEach((folder, i) => {
    if (packs[i]?.id !== folder)
      throw inputError('bad-manifest', `the pack in folder ${folder} calls itself "${packs[i]?.id}"`, { folder })
  })
  const cache: CodeCache = new Map()
  const pinnedCode = <Module>(what: string, entry: string, codeHash: Hex) => {
    // Only while a list is made: code that is asked for later is checked as it is on disk then.
    if (cache.size === 0) queueMicrotask(() => cache.clear())
    const files = codeClosure(codeDir, entry, cache)
    requireHash(what, codeHash, codeHashOf(files))
    // `import` resolves the path again each time, and a portfolio asks for each of its places
    let loaded: Module | undefined
    const load = async () => {
      loaded ??= await importCode<Module>(codeDir, entry)
      return loaded
    }
    return { files: () => files, load }
  }
  return createCatalogue(packs, {
    model: ({ id, version, entry, codeHash }) => pinnedCode(`model ${id} ${version}`, entry, codeHash),
    source: entry => ({
      ...pinnedCode<ParserModule>(`source ${entry.adapter} ${versionOf(entry)}`, entry.parse, entry.codeHash),
      loadRequest: () => importCode(codeDir, entry.request),
    }),
    normalise,
    packFile: (packId, path) => join(packsDir, packId, path),
  })
}

/** Code that changed under an old hash would make feeds that nobody else can recompute. */
function requireHash(what: string, expected: Hex, actual: Hex): void {
  if (expected === actual) return
  throw verificationError(
    'code-changed',
    `the code of ${what} hashes to ${actual}, its pack says ${expected}: restore the code, or give it a new version and run services/evidence/src/packs/pin.ts`,
    { expected, actual },
  )
}
