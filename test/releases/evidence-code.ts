import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import type { Released } from '@nexus/evidence/packs/released'
import { load } from './surface/resolve.ts'

const list = path.resolve(import.meta.dirname, '../../packs/released.json')

/** The models and sources of releases, with their files. */
export const releasedCode = (): Released =>
  existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : { files: {}, models: {}, sources: {} }

/** Adds the code of a release to `packs/released.json`: all that its feeds can name and no earlier release had. */
export async function recordEvidenceCode(release: string, root: string): Promise<void> {
  const module = await load<{ loadCatalogue: () => Catalogue }>(root, '@nexus/evidence/packs/catalogue')
  if (!module) throw new Error(`${root} has no @nexus/packs/catalogue: is it installed?`)
  const catalogue = module.loadCatalogue()
  const [models, sources] = [catalogue.models(), catalogue.sources()]
  const found: Released = {
    files: Object.fromEntries(
      [...models, ...sources]
        .flatMap(({ codeFiles }) => codeFiles)
        .map(({ path, bytes }) => [path, { release, sha256: createHash('sha256').update(bytes).digest('hex') }]),
    ),
    models: Object.fromEntries(models.map(({ id, version, codeHash }) => [`${id}@${version}`, { release, codeHash }])),
    sources: Object.fromEntries(
      sources.map(({ adapter, version = '1.0.0', codeHash }) => [`${adapter}@${version}`, { release, codeHash }]),
    ),
  }
  const before = releasedCode()
  const sorted = <T>(entries: Record<string, T>) => Object.fromEntries(Object.entries(entries).sort())
  const after: Released = {
    files: sorted({ ...found.files, ...before.files }),
    models: sorted({ ...found.models, ...before.models }),
    sources: sorted({ ...found.sources, ...before.sources }),
  }
  writeFileSync(list, `${JSON.stringify(after, null, 2)}\n`)
}
