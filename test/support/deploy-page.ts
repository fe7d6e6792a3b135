import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, globSync, openSync, readFileSync } from 'node:fs'
import { appendFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { isReady } from '@nexus/practice/local/http'
import { expect } from 'chai'
import { HAND_STEPS } from './hand-steps.ts'
import { claimManualPorts } from './manual-ports.ts'
import { nexus } from './nexus.ts'
import type { PlainNode } from './plain-node.ts'
import { compileCache, eventually, failOnDeath, quickly } from './process.ts'

const page = readFileSync('docs/how-to/deploy-steps.md', 'utf8')
/** These send nothing, so that there is nothing to agree to. */
const looks =
  /^nexus (doctor|deploy (key|verify)|nvm (key|seats)|operator (init|peers)|(observatory|keeper) init|pool audit)\b|--dry-run/

/** Words as a shell splits them; quotes keep spaces. */
const words = (line: string) => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '')

/** Follows docs/how-to/deploy-steps.md and the hand steps in a folder, as somebody who types their commands and writes their files. */
export function readerOf(node: PlainNode, folder: string) {
  const names: Record<string, string> = { RPC_URL: node.url }
  const env: Record<string, string | undefined> = { ...compileCache, PATH: process.env['PATH'], HOME: folder }
  const running: ReturnType<typeof spawn>[] = []
  const file = (name: string) => path.join(folder, name)
  const filled = (text: string) =>
    text.replace(/\$([A-Z_0-9]+)/g, (_, name: string) => names[name] ?? expect.fail(`nothing says what $${name} is`))

  const expanded = (word: string) => (word.includes('*') ? globSync(word, { cwd: folder }) : [word])

  async function runNexus(line: string): Promise<string> {
    const [command = '', target] = filled(line).split(' > ')
    const { status, stdout, stderr } = await nexus(
      [...words(command).slice(1).flatMap(expanded), ...(looks.test(line) ? [] : ['--yes'])],
      { cwd: folder, env },
    )
    expect(status, `${line}: ${stderr}`).to.equal(0)
    if (target) await writeFile(file(target), stdout)
    return stdout
  }

  async function startService(line: string): Promise<void> {
    const args = words(line.replace(/ &$/, '')).slice(1)
    const configFile = file(args.at(-1) ?? '')
    const config = JSON.parse(readFileSync(configFile, 'utf8'))
    // Days pass in seconds here.
    const retry = args[0] === 'observatory' && { sourceRetryMs: 1_000 }
    await writeFile(
      configFile,
      JSON.stringify({ ...config, ...retry, chain: { ...config.chain, pollMs: 250, idleMs: 1_000 } }),
    )
    const main = path.resolve('services/cli/src/main.ts')
    await claimManualPorts()
    const logFile = file(`service-${running.length}.log`)
    const log = openSync(logFile, 'a')
    const child = spawn(process.execPath, [...quickly, main, ...args], {
      cwd: folder,
      env,
      stdio: ['ignore', log, log],
    })
    closeSync(log)
    failOnDeath(child, line, () => readFileSync(logFile, 'utf8'))
    running.push(child)
    const { listen } = config
    await eventually(`${args[0]} is ready`, async () => (await isReady(`http://127.0.0.1:${listen.port}`)) || undefined)
  }

  return {
    names,
    env,
    file,
    manifest: () => readManifest(file('manifest.json')),
    /** Writes a file of a section, with the names filled in. */
    write: (title: string, language: string, name: string, place = 0) =>
      writeFile(file(name), filled(blocksOf(title, language)[place] ?? expect.fail(`${title} has no ${language}`))),
    run: runNexus,
    /** @returns what each command printed */
    async follow(title: string, from = 0, to?: number): Promise<string[]> {
      const printed: string[] = []
      for (const line of blocksOf(title, 'sh').slice(from, to).join('').split('\n').filter(Boolean)) {
        if (line.startsWith('export '))
          Object.assign(
            env,
            Object.fromEntries(
              words(filled(line))
                .slice(1)
                .map(word => word.split('=')),
            ),
          )
        else if (line.startsWith('echo ')) await appendFile(file(words(line)[3] ?? ''), `${words(line)[1]}\n`)
        else if (line.endsWith(' &')) await startService(line)
        else printed.push(await runNexus(line))
      }
      return printed
    },
    async stop() {
      for (const one of running.splice(0)) {
        if (one.exitCode !== null || one.signalCode !== null) continue
        const exited = once(one, 'exit')
        one.kill()
        await exited
      }
    },
  }
}

/** The page's blocks of a section, then the hand steps that go on from them. */
function blocksOf(title: string, language: string): string[] {
  const section = page.split(/^## /m).find(text => text.startsWith(`${title}\n`)) ?? ''
  if (!section && !HAND_STEPS[title]) throw new Error(`neither the page nor the hand steps have "${title}"`)
  const shown = [...section.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].flatMap(([, name, text = '']) =>
    name === language ? [text] : [],
  )
  return [...shown, ...(HAND_STEPS[title]?.[language] ?? [])]
}
