/** A reader with bash and browsers. Her shell and her place in the guide are kept in the folder, so that a later run can go on. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readPath } from '@nexus/deploy/apply/overlay'
import { expect } from 'chai'
import { installedPackage } from '../../support/installed.ts'
import { reserveNodePorts } from '../../support/node-ports.ts'
import { failOnDeath, until, WITHIN_MS } from '../../support/process.ts'
import { type Browsed, createBrowsers } from './browser.ts'
import { readSteps, type Step, shows } from './pages.ts'

const POLL_MS = 500
const EARLY_STOP = 'Stopped early'

type Typed = Extract<Step, { kind: 'type' }>

interface Progress {
  port: number
  /** The number of steps, by page. */
  done: Record<string, number>
  servers: Typed[]
  browsed?: Browsed
}

export async function openReader(folder: string, env: NodeJS.ProcessEnv, withinMs = WITHIN_MS) {
  const at = (name: string) => path.join(folder, name)
  const read = (name: string) => readFileSync(at(name), 'utf8')
  const progress: Progress = existsSync(at('.progress'))
    ? JSON.parse(read('.progress'))
    : { port: await reserveNodePorts(), done: {}, servers: [] }
  const options = { cwd: folder, env: { ...env, HOME: folder }, encoding: 'utf8', maxBuffer: 2 ** 28 } as const
  const stops: (() => Promise<unknown>)[] = []
  appendFileSync(at('.shell'), '')

  /** The only change to the guide's commands: the node gets free ports. */
  const withPorts = (text: string) => text.replace(/\b74(\d\d)\b/g, (_, offset) => `${progress.port + Number(offset)}`)

  function type(text: string) {
    const script = `. ./.shell; exec 2>&1; set -e\n${withPorts(text)}`
    const { status, stdout } = spawnSync('bash', ['-c', script], options)
    appendFileSync(at('transcript.txt'), `$ ${text}\n${stdout}\n`)
    const [lasting] = /^(?:(?:\. |export |\w+=).*|as \w+)/s.exec(text) ?? []
    if (lasting) appendFileSync(at('.shell'), `${withPorts(lasting)}\n`)
    return { status, stdout }
  }

  progress.browsed ??= { urls: {}, link: '' }
  const state = progress.browsed
  const expand = (text: string) => type(`echo "${text}"`).stdout.trim()
  const browsers = createBrowsers({ folder, state, withinMs, expand, sitePort: withPorts('7410') })

  function failWith({ text, expected }: Typed, status: number | null, stdout: string): never {
    return expect.fail(`${text}\nexited with ${status}:\n${stdout}\nThe guide expects:\n${expected.join('\n')}`)
  }

  /** Types a command once. A clock that stops early exits with 0, so the page must announce that stop. */
  function run(step: Typed): void {
    const { status, stdout } = type(step.text)
    const isSurprise = stdout.includes(EARLY_STOP) && !step.expected.some(line => line.includes(EARLY_STOP))
    if (status !== 0 || isSurprise || !shows(stdout, step.expected.map(withPorts))) failWith(step, status, stdout)
    state.link = stdout.match(/http:\S+/g)?.at(-1) ?? state.link
  }

  /** Starts a program in a new terminal, or with `&` in the background of her working terminal. */
  async function start(step: Typed): Promise<void> {
    const log = `.${/nexus (\w+)/.exec(step.text)?.[1]}.log`
    writeFileSync(at(log), '')
    const command = withPorts(step.text).replace(/&$/, '').replace('nexus ', 'exec nexus ')
    const script = `exec >${log} 2>&1; ${step.text.endsWith('&') ? '. ./.shell; ' : ''}${command}`
    const child = spawn('bash', ['-c', script], { ...options, stdio: 'ignore' })
    failOnDeath(child, step.text, () => read(log))
    const exited = once(child, 'exit')
    stops.push(() => {
      child.kill()
      return exited
    })
    const isShown = () => shows(read(log), step.expected)
    const what = `"${step.text}" to print ${step.expected.join(', ')}`
    await until(async () => isShown() || child.exitCode !== null || undefined, { what, withinMs, everyMs: POLL_MS })
    if (!isShown()) failWith(step, child.exitCode, read(log))
  }

  async function take(step: Step): Promise<void> {
    if (step.kind === 'browse') {
      await browsers.take(step)
    } else if (step.kind === 'edit' && !existsSync(at(step.file))) {
      mkdirSync(path.dirname(at(step.file)), { recursive: true })
      writeFileSync(at(step.file), step.text)
    } else if (step.kind === 'edit') {
      const document = JSON.parse(read(step.file))
      const fields = JSON.parse(withPorts(`{${step.text.replace(/,\n$/, '')}}`))
      Object.assign(readPath(document, step.place) ?? expect.fail(`${step.file} lacks ${step.place}`), fields)
      writeFileSync(at(step.file), JSON.stringify(document, null, 2))
    } else if (step.kind === 'stop') {
      const index = progress.servers.findIndex(({ text }) => text.includes(`nexus ${step.program} `))
      expect(index, `the terminal of the ${step.program}`).to.be.at.least(0)
      progress.servers.splice(index, 1)
      await stops.splice(index, 1)[0]?.()
    } else if (/(&|# leave it running)$/.test(step.text)) {
      await start(step)
      progress.servers.push(step)
    } else run(step)
  }

  return {
    folder,
    progress,
    read,
    type,
    /** Gives the ports in a copied file the same shift as those in the commands. */
    shiftPorts: (name: string) => writeFileSync(at(name), withPorts(read(name))),
    download: browsers.download,
    async resume(): Promise<void> {
      // The world's date has moved on since its first start.
      for (const server of progress.servers)
        await start({ ...server, expected: server.expected.map(line => line.replace(/\d{4}-\d\d-\d\d/, '…')) })
    },
    async follow(page: string, rewrite?: (text: string) => string): Promise<void> {
      for (const [index, step] of readSteps(page, rewrite).entries()) {
        if (index < (progress.done[page] ?? 0)) continue
        await take(step)
        progress.done[page] = index + 1
        writeFileSync(at('.progress'), JSON.stringify(progress))
      }
    },
    async close(): Promise<void> {
      await browsers.close()
      while (stops.length > 0) await stops.pop()?.()
    },
  }
}
export type Reader = Awaited<ReturnType<typeof openReader>>

export function openInstalledReader(folder: string): Promise<Reader> {
  const { command, env } = installedPackage()
  // A reader has none of the test runner's settings.
  const own = Object.entries(env).filter(([name]) => !name.startsWith('NEXUS_') || name === 'NEXUS_PACKAGES')
  return openReader(folder, { ...Object.fromEntries(own), PATH: `${path.dirname(command)}:${env['PATH']}` })
}
