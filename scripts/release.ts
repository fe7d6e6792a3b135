/**
 * Makes the files of a release: `npm run release -- --key FILE [--out FOLDER]`, with a key of `nexus log key`. See docs/how-to/release.md.
 *
 * The package is built here, and again from a fresh clone with freshly installed dependencies. Both must be the same, byte for byte.
 */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { readSecretKey } from '../services/evidence/src/log/notes.ts'
import { hashFolder, releaseStatement, signStatement } from '../services/evidence/src/log/release.ts'
import { outsideLockFile } from '../services/runtime/src/on-demand.ts'
import { partsOf } from './parts.ts'

const { values } = parseArgs({ options: { key: { type: 'string' }, out: { type: 'string', default: 'release' } } })
if (!values.key)
  throw new Error('say who signs: --key FILE, which `nexus log key FILE --name example.org/releases` makes')
const key = readSecretKey(readFileSync(values.key, 'utf8'))
const out = path.resolve(values.out)
const scratch = mkdtempSync(path.join(tmpdir(), 'nexus-release-'))

const run = (command: string, args: string[], cwd = process.cwd()): string =>
  execFileSync(command, args, {
    cwd,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
    stdio: ['ignore', 'pipe', 'inherit'],
  }).trim()
const sha256 = (bytes: Uint8Array | string) => createHash('sha256').update(bytes).digest('hex')

/** @returns the file of the package */
function build(source: string, to: string): string {
  mkdirSync(to, { recursive: true })
  const [packed] = JSON.parse(run('npm', ['pack', '--json', '--pack-destination', to], source)) as {
    filename: string
  }[]
  return path.join(to, `${packed?.filename}`)
}

try {
  const commit = run('git', ['rev-parse', 'HEAD'])
  const clone = path.join(scratch, 'clone')
  run('git', ['clone', '--quiet', '--no-checkout', process.cwd(), clone])
  run('git', ['checkout', '--quiet', commit], clone)
  run('npm', ['ci', '--ignore-scripts', '--prefer-offline'], clone)
  const [file, again] = [build('.', out), build(clone, path.join(scratch, 'again'))]
  const bytes = readFileSync(file)
  if (!bytes.equals(readFileSync(again)))
    throw new Error(
      `${file} is not what commit ${commit} gives: commit your changes, run \`npm ci\`, and try again. If it happens again, the build depends on something that is not in the repository`,
    )

  const inside = path.join(scratch, 'inside')
  mkdirSync(inside)
  run('tar', ['-xzf', file, '-C', inside])
  const builtAt = new Date().toISOString().replace(/\.\d+/, '')
  const parts = partsOf(
    JSON.parse(run('npm', ['sbom', '--sbom-format', 'cyclonedx'])),
    JSON.parse(readFileSync('dist/package.json', 'utf8')),
    run('git', ['show', '--no-patch', '--format=%cI', commit]),
  )
  // npm does not know these, since no checkout installs them
  for (const { name, version } of outsideLockFile) {
    const ref = `${name}@${version}`
    const component = { 'bom-ref': ref, type: 'library', name, version, scope: 'optional', purl: `pkg:npm/${ref}` }
    parts.components.push({ ...component, properties: [] })
  }
  const name = file.replace(/\.tgz$/, '')
  writeFileSync(`${name}.cdx.json`, `${JSON.stringify(parts, null, 2)}\n`)
  const statement = releaseStatement(
    {
      version: parts.metadata.component.version,
      files: [
        {
          name: path.basename(file),
          digest: { sha256: sha256(bytes), dirHash: hashFolder(path.join(inside, 'package')) },
        },
        { name: `${path.basename(name)}.cdx.json`, digest: { sha256: sha256(readFileSync(`${name}.cdx.json`)) } },
      ],
      ...{ commit, lockSha256: sha256(readFileSync('package-lock.json')), builtAt },
      tools: { node: process.versions.node, npm: run('npm', ['--version']) },
    },
    key.name,
  )
  writeFileSync(`${name}.intoto.json`, signStatement(statement, key))
  console.log(
    `built twice, the same both times: ${file}\nlist of parts: ${name}.cdx.json\nsigned statement: ${name}.intoto.json`,
  )
} finally {
  rmSync(scratch, { recursive: true, force: true })
}
