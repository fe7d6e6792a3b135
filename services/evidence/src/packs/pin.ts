/**
 * `node services/evidence/src/packs/pin.ts [CHECKOUT]`: writes the hashes of the code of models and sources into the packs. It refuses to change the
 * hash of a version that a release has: covers name that hash, and would never be measured again.
 */
import { createHash } from 'node:crypto'
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { codeClosure, codeHashOf } from './closure.ts'
import type { Released } from './released.ts'

const root = process.argv[2] ?? join(import.meta.dirname, '../../../..')
const released: Released = JSON.parse(readFileSync(join(root, 'packs/released.json'), 'utf8'))

interface Pinned {
  id?: string
  adapter?: string
  version?: string
  entry?: string
  parse?: string
  codeHash: string
}

function* changedFiles(): Generator<string> {
  for (const [path, { release, sha256 }] of Object.entries(released.files)) {
    const file = join(root, 'oracles', path)
    if (existsSync(file) && createHash('sha256').update(readFileSync(file)).digest('hex') === sha256) continue
    yield `oracles/${path} is not as in the ${release} release. Restore it, and write the new code beside it, such as in ${nextTo(path)}.`
  }
}

/** A free place for the next version of a file: `v2/parse.ts` for `parse.ts`. */
function nextTo(path: string): string {
  const folder = posix.join('oracles', posix.dirname(path).replace(/\/v\d+$/, ''))
  for (let version = 2; ; version++) {
    const file = posix.join(folder, `v${version}`, posix.basename(path))
    if (!existsSync(join(root, file))) return file
  }
}

function* changedVersions(kind: 'models' | 'sources', pinned: readonly Pinned[]): Generator<string> {
  for (const { id, adapter, version = '1.0.0', codeHash } of pinned) {
    const name = `${id ?? adapter}@${version}`
    const known = released[kind][name]
    if (known && known.codeHash !== codeHash)
      yield `${name} has other code than in the ${known.release} release. Restore its entry in pack.json, and add another with a higher version for the new code.`
  }
}

function refuse(reasons: readonly string[]): void {
  if (reasons.length === 0) return
  process.stderr.write(
    `${reasons.join('\n')}\nCovers name the hash of released code: see docs/how-to/adding.md, "Changing a source or a model".\n`,
  )
  process.exit(1)
}

refuse([...changedFiles()])
const packs = globSync('packs/*/pack.json', { cwd: root }).map(name => {
  const file = join(root, name)
  const before = readFileSync(file, 'utf8')
  const manifest = JSON.parse(before) as { models: Pinned[]; sources: Pinned[] }
  for (const item of [...manifest.models, ...manifest.sources])
    item.codeHash = codeHashOf(codeClosure(join(root, 'oracles'), item.entry ?? item.parse ?? ''))
  return { file, before, manifest }
})
refuse(
  packs.flatMap(({ manifest: { models, sources } }) => [
    ...changedVersions('models', models),
    ...changedVersions('sources', sources),
  ]),
)
for (const { file, before, manifest } of packs) {
  const after = `${JSON.stringify(manifest, null, 2)}\n`
  if (after === before) continue
  writeFileSync(file, after)
  process.stdout.write(`pinned ${file}\n`)
}
