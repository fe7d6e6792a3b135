import '@nexus/runtime/built-packages'
import './derived-keys.mjs'
import type { Asked, Ran } from './nexus.ts'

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
