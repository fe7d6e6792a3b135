// npm runs this after an install and before it packs, also for a package from git. Without development dependencies it builds nothing.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import {
  hasDevPackages,
  linkFetchedNode,
  recordInstall,
  rightNode,
  run,
  say,
} from '../services/runtime/src/install.mjs'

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
  linkFetchedNode('.', node)
  if (!isBootstrap && ['ci', 'install'].includes(command))
    process.once('exit', status =>
      status === 0 ? recordInstall('.') : say('the build failed. If an earlier install was interrupted, run `npm ci`'),
    )
  run(node, 'scripts/package.ts', isBootstrap ? ['--node-only'] : [])
} else if (command === 'pack') {
  process.argv.push('scripts/package.ts')
  await import('./bootstrap.mjs')
}
