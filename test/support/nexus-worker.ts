/** One process that runs many command lines, one after another: see `nexus.ts`. */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import '@nexus/runtime/built-packages'
import type { Asked, Ran } from './nexus.ts'

// Each command opens its keystore again, which takes half a second by design. The same passphrase, salt and cost give the same key.
const { scrypt } = crypto
const keys = new Map<string, Buffer>()
function scryptOnce(...[passphrase, salt, length, options, done]: Parameters<typeof scrypt>): void {
  const asked = JSON.stringify([passphrase, salt, length, options])
  const known = keys.get(asked)
  if (known) done(null, Buffer.from(known))
  else
    scrypt(passphrase, salt, length, options, (error, key) => {
      if (!error) keys.set(asked, Buffer.from(key))
      done(error, key)
    })
}
Object.assign(crypto, { scrypt: scryptOnce })
syncBuiltinESMExports()

// An installed package has its own.
await import(`${process.argv[2]}`.replace('/cli/src/run.', '/runtime/src/built-packages.'))
const { run }: typeof import('../../services/cli/src/run.ts') = await import(`${process.argv[2]}`)

process.on('message', async ({ id, args, cwd, env }: Asked) => {
  const written = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const)
    process[name].write = (chunk: string | Uint8Array) => {
      written[name] += typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString('utf8')
      return true
    }
  process.chdir(cwd)
  process.env = { ...env }
  process.exitCode = undefined
  await run(args)
  process.send?.({ id, status: Number(process.exitCode ?? 0), ...written } satisfies Ran & { id: number })
})
process.once('disconnect', () => process.exit())
process.send?.('ready')
