// npm runs this after an install and before it packs, also for a package from git. Without development dependencies it builds nothing.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { hasDevPackages, recordInstall, rightNode, run } from '../services/runtime/src/install.mjs'
import './compat.mjs'

/** `npx` looks in this folder first, so `npx hardhat` and `npx mocha` run on the Node that was fetched. */
function linkFetchedNode(node) {
  const link = 'node_modules/.bin/node'
  if (!node.startsWith(path.resolve('.node') + path.sep) || existsSync(link)) return
  rmSync(link, { force: true }) // its target may be gone
  symlinkSync(path.relative(path.dirname(link), node), link)
}

/** npm 10, which comes with Node 20 and 22, drops the fields `libc` from the lock file. If that is the only change, this undoes it. */
function restoreLockFile() {
  const file = 'package-lock.json'
  const { status, stdout: tracked } = spawnSync('git', ['show', `:./${file}`], { encoding: 'utf8', maxBuffer: 1 << 26 })
  if (status !== 0 || !existsSync(file)) return
  const withoutLibc = JSON.stringify(JSON.parse(tracked), (key, value) => (key === 'libc' ? undefined : value))
  if (JSON.stringify(JSON.parse(readFileSync(file, 'utf8'))) === withoutLibc) writeFileSync(file, tracked)
}

const { npm_command: command, NEXUS_BOOTSTRAP: isBootstrap } = process.env
if (command === 'install') restoreLockFile()
if (hasDevPackages('.')) {
  const node = rightNode('.node')
  linkFetchedNode(node)
  if (!isBootstrap && ['ci', 'install'].includes(command))
    process.once('exit', status => status === 0 && recordInstall('.'))
  run(node, 'scripts/package.ts', isBootstrap ? ['--node-only'] : [])
} else if (command === 'pack') {
  process.argv.push('scripts/package.ts')
  await import('./bootstrap.mjs')
}
