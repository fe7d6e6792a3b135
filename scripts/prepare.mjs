// npm runs this after `npm ci` and before it packs, also for a package from git. Without development dependencies it builds nothing.
import { hasDevPackages, rightNode, run } from '../services/runtime/src/install.mjs'
import './compat.mjs'

if (hasDevPackages('.')) run(rightNode('.node'), 'scripts/package.ts', [])
else if (process.env.npm_command === 'pack') {
  process.argv.push('scripts/package.ts')
  await import('./bootstrap.mjs')
}
