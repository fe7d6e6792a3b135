// npm runs this after an install and before it packs, also for a package from git. Without development dependencies it builds nothing.
import { hasDevPackages, recordInstall, requireNode, run, say } from '../services/runtime/src/install.mjs'

const { npm_command: command, NEXUS_BOOTSTRAP: isBootstrap } = process.env
if (hasDevPackages('.')) {
  requireNode()
  if (!isBootstrap && ['ci', 'install'].includes(command))
    process.once('exit', status =>
      status === 0 ? recordInstall('.') : say('the build failed. If an earlier install was interrupted, run `npm ci`'),
    )
  run('scripts/package.ts', isBootstrap ? ['--node-only'] : [])
} else if (command === 'pack') {
  process.argv.push('scripts/package.ts')
  await import('./bootstrap.mjs')
}
