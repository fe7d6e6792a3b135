// npm runs this after `npm ci` and before it packs, also for a package from git. Without development dependencies it builds nothing.
import { existsSync } from 'node:fs'
import { rightNode, run } from '../services/runtime/src/install.mjs'
import './compat.mjs'

if (existsSync('node_modules/vite')) run(rightNode('.node'), 'scripts/package.ts', [])
else if (process.env.npm_command === 'pack') {
  process.argv.push('scripts/package.ts')
  await import('./bootstrap.mjs')
}
