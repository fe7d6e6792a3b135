/** Opens a release's kept programme with today's code. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { nexus } from '../../support/nexus.ts'
import { eventually, getJson, quickly } from '../../support/process.ts'
import { runLine } from '../kept/results.ts'
import { type Release, recorded } from '../releases.ts'
import { unpackFolder } from './archive.ts'
import type { Facts, Reports } from './facts.ts'
import { archiveOf, factsOf, type Part } from './files.ts'
import { claimPorts, NODE_PORT, SITE_HOST } from './ports.ts'
import { hasSecondChain, openSecondChain, type SecondChain } from './second-chain.ts'

const main = fileURLToPath(new URL('../../../services/cli/src/main.ts', import.meta.url))
const hasEnded = (child: ChildProcess) => child.exitCode !== null || child.signalCode !== null

/** Unpacks it into a temporary folder, and starts its world and the chain of its mirror, if it has them. The node is still stopped, as the user left it. */
export async function openPart<Known extends Reports>(release: Release, part: Part) {
  const hasWorld = part !== 'ledger'
  if (hasWorld) await claimPorts()
  const facts = recorded<Known>(release, factsOf(part))
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-programme-'))
  const read = (name: string) => readFileSync(path.join(folder, name), 'utf8')
  /** The user's shell. */
  const env: NodeJS.ProcessEnv = {
    PATH: process.env['PATH'],
    HOME: folder,
    NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
    ...facts.ids,
  }
  const children: ChildProcess[] = []
  let second: SecondChain | undefined

  async function start(name: string, args: string[], isReady: () => Promise<boolean> | boolean): Promise<void> {
    const log = openSync(path.join(folder, `${name}.log`), 'w')
    const child = spawn(process.execPath, [...quickly, main, ...args], {
      cwd: folder,
      env,
      stdio: ['ignore', log, log],
    })
    closeSync(log)
    children.push(child)
    await eventually(`the ${name} to be ready`, async () => hasEnded(child) || (await isReady()) || undefined)
    if (hasEnded(child)) throw new Error(`the ${name} ended: ${read(`${name}.log`).slice(-2_000)}`)
  }

  async function stopLast(): Promise<void> {
    const child = children.pop()
    if (!child || hasEnded(child)) return
    child.kill()
    await once(child, 'exit')
  }

  /** Stops node and world, and deletes the folder. */
  async function close(): Promise<void> {
    while (children.length > 0) await stopLast()
    await second?.stop()
    rmSync(folder, { recursive: true, force: true })
  }

  async function startWorld(): Promise<void> {
    await start('world', ['up', '--world'], () => read('world.log').includes('The practice world is ready'))
    const shell = execFileSync('bash', ['-c', '. world/env.sh; [ -f people.sh ] && . ./people.sh; env'], {
      cwd: folder,
      env,
    })
    for (const [, name = '', value] of `${shell}`.matchAll(/^(\w+)=(.*)$/gm)) env[name] = value
    if (hasSecondChain(folder)) second = await openSecondChain(folder)
    await second?.mine()
  }

  try {
    unpackFolder(path.join(release.folder, archiveOf(part)), folder)
    if (hasWorld) await startWorld()
    else env['NEXUS_HOME'] = path.join(folder, 'home')
  } catch (error) {
    await close()
    throw error
  }

  const expand = (text: string) => text.replace(/\$(\w+)/g, (whole, name) => env[name] ?? whole)
  return {
    release,
    facts,
    folder,
    env,
    read,
    /** The chain of its mirror. */
    second,
    /** Fills in the shell's variables. */
    expand,
    /** Runs a command line of `nexus` with `--json`. @param signer a name such as OFFICER @throws if it fails */
    async run<T>(line: string, signer?: string): Promise<T> {
      const key = signer && { NEXUS_KEY_ENV: `${signer}_KEY` }
      const result = await runLine({ run: nexus, cwd: folder, env: { ...env, ...key } }, expand(line))
      if (result instanceof Error) throw new Error(`nexus ${line}: ${result.message}`)
      return result as T // the caller knows the command
    },
    /** Serves the lists of runs without the node, which would go on with the payments. */
    async withSite(work: () => Promise<void>): Promise<void> {
      await start('site', ['node', 'site', 'site', '--listen', SITE_HOST], () => read('site.log').includes(SITE_HOST))
      await work().finally(stopLast)
    },
    startNode: () =>
      start('node', ['node', 'run'], async () => Boolean(await getJson(`http://127.0.0.1:${NODE_PORT}/ready`))),
    close,
  }
}
export type Opened = Awaited<ReturnType<typeof openPart<Reports>>>

export const openProgramme = (release: Release) => openPart<Facts>(release, 'programme')
export type Programme = Awaited<ReturnType<typeof openProgramme>>
