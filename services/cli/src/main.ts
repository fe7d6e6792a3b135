import module from 'node:module'
import path from 'node:path'
import '@nexus/runtime/built-packages'
import { exitWithLauncher } from './launcher.ts'

exitWithLauncher()

// Compiled modules are kept in the user's cache folder, for this process and those it starts: they load in two thirds of the time.
const { env } = process
const caches = env['XDG_CACHE_HOME'] || (env['HOME'] && path.join(env['HOME'], '.cache'))
if (caches) env['NODE_COMPILE_CACHE'] ??= path.join(caches, 'nexus')
if (env['NODE_COMPILE_CACHE']) module.enableCompileCache?.(env['NODE_COMPILE_CACHE'])
setTimeout(() => module.flushCompileCache?.(), 3_000).unref() // Node keeps them at the end, which a killed service does not have

// A reader such as `head` may have had enough: that is no error of ours.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit()
  throw error
})

if (env['https_proxy'] || env['HTTPS_PROXY']) {
  const problem = (await import('@nexus/runtime/http/proxy')).applyProxy(env)
  if (problem !== null) process.stderr.write(`HTTPS_PROXY is not used: ${problem}\n`)
}

const { run } = await import('./run.ts')
await run(process.argv.slice(2))
