/** The npm package, packed and installed as a user does it. */
import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { readSourceState } from '../../scripts/file-state.ts'
import { alone } from '../../services/runtime/src/install.mjs'
import type { Ran } from './nexus.ts'

/** Shared by all test processes: do not change its files. */
export interface Installed {
  tarball: string
  /** The `node_modules` of a project that depends on the package only. */
  modules: string
  /** The link to `nexus` that npm made. */
  command: string
  /** For the command: Node is on the path, and the packages that it would fetch are links to those of the checkout. */
  env: NodeJS.ProcessEnv
  /** Runs the command to its end. `env` is added to the one above. */
  run(args: readonly string[], options: { cwd: string; env?: NodeJS.ProcessEnv }): Promise<Ran>
}

const root = path.resolve(import.meta.dirname, '../..')
const KEEP_MS = 3_600_000

const hashOf = (text: string) => createHash('sha256').update(text).digest('hex').slice(0, 16)

/**
 * Packs and installs the checkout, unless that was done since its sources last changed. A second process waits for the first. The folder
 * is outside the checkout: inside, Node would find in the checkout's `node_modules` what the package lacks.
 */
function installCheckout(): string {
  const builds = path.join(tmpdir(), `nexus-installed-${hashOf(root)}`)
  const folder = path.join(builds, readSourceState(root))
  const stamp = path.join(folder, 'complete')
  alone(builds, () => {
    if (!existsSync(stamp)) {
      install(folder)
      writeFileSync(stamp, '')
    }
    utimesSync(folder, new Date(), new Date())
    removeUnused(builds)
  })
  return folder
}

/** `TEST_INSTALLED` names the folder of an earlier install, which saves packing while only tests or documents change. */
export function installedPackage(): Installed {
  const folder = process.env['TEST_INSTALLED'] ?? installCheckout()
  const modules = path.join(folder, 'project', 'node_modules')
  const command = path.join(modules, '.bin', 'nexus')
  const env = {
    ...process.env,
    PATH: `${path.dirname(process.execPath)}${path.delimiter}${process.env['PATH']}`,
    NEXUS_PACKAGES: path.join(folder, 'packages'),
    NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --import=${import.meta.resolve('./derived-keys.mjs')}`,
  }
  return {
    tarball: tarballIn(folder),
    modules,
    command,
    env,
    async run(args, options) {
      const child = spawn(command, args, {
        cwd: options.cwd,
        env: { ...env, ...options.env },
        stdio: ['ignore', 'pipe', 'pipe'],
      })
      const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
      return { status: child.exitCode ?? 1, stdout, stderr }
    },
  }
}

const tarballIn = (folder: string) => path.join(folder, `${readdirSync(folder).find(name => name.endsWith('.tgz'))}`)

const npm = (cwd: string, ...args: string[]) => execFileSync('npm', args, { cwd, stdio: 'pipe' })

function install(folder: string): void {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  npm(root, 'pack', '--pack-destination', folder)
  installTarball(tarballIn(folder), folder, root)
}

/** Installs into `project` of the folder. What the command would fetch is in `packages`, as links into the checkout. */
export function installTarball(tarball: string, folder: string, checkout: string): void {
  const project = path.join(folder, 'project')
  mkdirSync(project, { recursive: true })
  writeFileSync(path.join(project, 'package.json'), JSON.stringify({ private: true, type: 'module' }))
  npm(project, 'install', '--prefer-offline', '--no-audit', '--no-fund', tarball)
  const manifest = path.join(project, 'node_modules/nexus/dist/package.json')
  const { fetched }: { fetched: Record<string, string> } = JSON.parse(readFileSync(manifest, 'utf8'))
  for (const [name, version] of Object.entries(fetched)) {
    const fetchedInto = path.join(folder, 'packages', `${name}@${version}`.replace('/', '+'))
    mkdirSync(fetchedInto, { recursive: true })
    for (const file of ['package.json', 'complete']) writeFileSync(path.join(fetchedInto, file), '{}')
    symlinkSync(path.join(checkout, 'node_modules'), path.join(fetchedInto, 'node_modules'))
  }
}

/** Keeps recent builds of other states: a test may still run one. */
function removeUnused(builds: string): void {
  for (const entry of readdirSync(builds, { withFileTypes: true })) {
    const folder = path.join(builds, entry.name)
    if (entry.isDirectory() && Date.now() - statSync(folder).mtimeMs > KEEP_MS) rmSync(folder, { recursive: true })
  }
}
