// Brings what the project needs, then runs one of its scripts under the right Node. Plain JavaScript for any Node >= 18:
//   node scripts/bootstrap.mjs SCRIPT [ARGUMENT …]
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { alone, fail, npm, rightNode, run, say } from '../services/runtime/src/install.mjs'

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..')
const kept = path.join(root, '.node')

/** `npm ci` when the lock file or the Node that installed changed since the last complete install. */
function dependencies(node) {
  const lock = readFileSync(path.join(root, 'package-lock.json'))
  const key = `${createHash('sha256').update(lock).digest('hex')} ${process.platform}-${process.arch}\n`
  const stamp = path.join(root, 'node_modules', '.nexus-installed')
  const isInstalled = () => existsSync(stamp) && readFileSync(stamp, 'utf8') === key
  if (isInstalled()) return
  alone(kept, () => {
    if (isInstalled()) return
    rmSync(stamp, { force: true })
    const what = 'installing dependencies from package-lock.json (about a minute)'
    try {
      npm(root, ['ci', '--no-audit', '--no-fund'], what, node)
    } catch (error) {
      say(error.message)
      fail('install-failed', 'npm ci did not succeed (see above). Is the npm registry reachable?', 75)
    }
    writeFileSync(stamp, key)
  })
}

const [script, ...args] = process.argv.slice(2)
if (!script) fail('usage', 'usage: node scripts/bootstrap.mjs SCRIPT [ARGUMENT …]', 2)
const node = rightNode(kept)
// `npm ci` refuses a lock file that is out of date: the script that mends it must run before, and installs by itself.
if (script !== 'scripts/lock.ts') dependencies(node)
run(node, path.join(root, script), args)
