/** A user of a release: she has its installed package, its manual and bash. A second run goes on where the first stopped. */
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { installTarball } from '../../support/installed.ts'
import { WITHIN_MS } from '../../support/process.ts'
import type { Part } from './files.ts'
import { claimPorts, NODE_PORT, SITE_HOST, WORLD_PORTS } from './ports.ts'

/** The release's own reader of its guide. */
interface Reader {
  progress: { servers: { text: string; expected: string[] }[] }
  type(text: string): { status: number | null; stdout: string }
  follow(page: string, rewrite?: (text: string) => string): Promise<void>
  resume(): Promise<void>
  close(): Promise<void>
}

const POLL_MS = 3_000

function findOne(pattern: string, checkout: string): string {
  const [file] = globSync(pattern, { cwd: checkout })
  if (!file) throw new Error(`${checkout} has no ${pattern}: check out the release there, and run npm pack`)
  return path.join(checkout, file)
}

/** @param work gets the installed package, and the user's folder with the name of the part */
export async function openUser(checkout: string, work: string, part: Part) {
  const folder = path.join(work, part)
  const at = (name: string) => path.join(folder, name)
  const read = (name: string) => readFileSync(at(name), 'utf8')
  const write = (name: string, content: string | object) =>
    writeFileSync(at(name), typeof content === 'string' ? content : `${JSON.stringify(content, null, 2)}\n`)

  await claimPorts()
  if (!existsSync(path.join(work, 'packages'))) installTarball(findOne('nexus-*.tgz', checkout), work, checkout)
  if (!existsSync(at('.typed'))) {
    mkdirSync(at('world'), { recursive: true })
    write('world/world.json', WORLD_PORTS)
    write('.progress', { port: NODE_PORT, done: {}, servers: [] })
    write('.typed', {})
  }
  const { openReader } = await import(pathToFileURL(findOne('test/**/guide/reader.ts', checkout)).href)
  const reader: Reader = await openReader(folder, {
    PATH: [path.join(work, 'project/node_modules/.bin'), path.dirname(process.execPath), process.env['PATH']].join(':'),
    NEXUS_PACKAGES: path.join(work, 'packages'),
  })
  const results: Record<string, string> = JSON.parse(read('.typed'))
  const counts = new Map<string, number>()
  let isStarted = false

  async function start(): Promise<void> {
    if (isStarted) return
    await reader.resume()
    isStarted = true
  }

  /** Does a step, unless an earlier run has done it. @returns its result, then or now */
  async function once(name: string, step: () => unknown): Promise<string> {
    counts.set(name, (counts.get(name) ?? 0) + 1)
    const key = `${counts.get(name)} ${name}`
    if (results[key] === undefined) {
      await start()
      console.log(name)
      results[key] = `${(await step()) ?? ''}`
      write('.typed', results)
    }
    return results[key]
  }

  /** @param until repeats the command until it prints this */
  const type = (command: string, until?: RegExp): Promise<string> =>
    once(command, async () => {
      for (const deadline = Date.now() + WITHIN_MS; ; await sleep(POLL_MS)) {
        const { status, stdout } = reader.type(command)
        if (status === 0 && (until?.test(stdout) ?? true)) return stdout
        if (!until || Date.now() > deadline) throw new Error(`${command}\nexited with ${status}:\n${stdout}`)
      }
    })

  const readPage = (page: string) => readFileSync(findOne(`docs/${page}.md`, checkout), 'utf8')
  const followEdited = (page: string, heading: string, rewrite?: (text: string) => string) =>
    once(`follow ${page}#${heading}`, () => reader.follow(`${checkout}/docs/${page}.md#${heading}`, rewrite))

  return {
    folder,
    read,
    write,
    once,
    type,
    readPage,
    /** Sets a variable of the shell to the pattern's group in an output. */
    async set(name: string, pattern: RegExp, output: string): Promise<string> {
      const value = pattern.exec(output)?.[1]
      if (value === undefined) throw new Error(`no ${name} in:\n${output}`)
      await type(`${name}=${value}`)
      return value
    },
    /** Adds fields to a JSON file. */
    edit: (name: string, change: (document: Record<string, object>) => object) =>
      once(`edit ${name}`, () => {
        const document = JSON.parse(read(name))
        write(name, { ...document, ...change(document) })
      }),
    /** Types sections of a page of the manual. */
    async follow(page: string, ...headings: string[]): Promise<void> {
      for (const heading of headings) await followEdited(page, heading)
    },
    /** Types one section, after a change of its text. */
    followEdited,
    /** Takes steps that no page has. They are written as the guide's. */
    perform: (name: string, steps: string) =>
      once(`perform ${name}`, () => {
        write(`.${name}.md`, steps)
        return reader.follow(at(`.${name}.md`))
      }),
    /** The world starts again with the next step. So does the site, from which commands read the lists of runs. */
    async stopNode(): Promise<void> {
      await reader.close()
      reader.progress.servers.splice(1, 1, {
        text: `nexus node site site --listen ${SITE_HOST} &`,
        expected: ['the site is at'],
      })
      write('.progress', reader.progress)
      isStarted = false
    },
    close: reader.close,
  }
}
export type User = Awaited<ReturnType<typeof openUser>>
