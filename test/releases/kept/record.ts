import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Release } from '../releases.ts'
import { runFolderFiles } from '../run-folder.ts'
import { making, withChain, withFiles } from './commands.ts'
import { userFiles } from './inputs.ts'
import { promised, runLine, type Workplace } from './results.ts'
import { type Files, inFolder, onChain, writeRecord } from './workplace.ts'

const loadRunner = async (root: string): Promise<Workplace['run']> =>
  (await import(pathToFileURL(path.join(root, 'test/support/nexus.ts')).href)).nexus

async function runAll(workplace: Workplace, lines: readonly string[]): Promise<Record<string, unknown>> {
  const results: Record<string, unknown> = {}
  for (const line of lines) {
    const result = await runLine(workplace, line)
    if (result instanceof Error) console.log(`left out: ${line}: ${result.message.split('\n')[0]?.slice(0, 200)}`)
    else results[line] = result
  }
  return results
}

function readFiles(folder: string, isWanted: (name: string) => boolean): Files {
  const names = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => path.relative(folder, path.join(entry.parentPath, entry.name)))
  return Object.fromEntries(
    names
      .filter(isWanted)
      .sort()
      .map(name => [name, readFileSync(path.join(folder, name), 'latin1')]),
  )
}

/** Sentences, paths and the day of the recording are not promised. An amount with its unit is. */
function isFigure(value: unknown): boolean {
  if (typeof value !== 'string') return true
  return /^(?:[^\s/]*|[\d.,]+ \S+)$/.test(value) && !value.includes(new Date().toISOString().slice(0, 10))
}

/** Keeps users' files, with what the release's own commands make of them. */
export async function recordFiles(release: Release, root: string): Promise<void> {
  const run = await loadRunner(root)
  const written = Object.entries(userFiles())
  const inputs = Object.fromEntries(written.map(([name, content]) => [name, Buffer.from(content).toString('latin1')]))
  const files = await inFolder(inputs, async cwd => {
    await runAll({ run, cwd }, making)
    return readFiles(cwd, name => !/^kept\/.*\.(html|csv)$|^\.cache/.test(name))
  })
  const one = await inFolder(files, cwd => runAll({ run, cwd }, withFiles))
  const other = await inFolder(files, cwd => runAll({ run, cwd }, Object.keys(one)))
  writeRecord(release, 'files', { files, results: promised(one, other, isFigure) })
}

/** Keeps a pool file, and what the release's commands say of its chain. Time passes there, so only IDs and money keep their values. */
export async function recordChain(release: Release, root: string): Promise<void> {
  const run = await loadRunner(root)
  const stored = (name: string) => new TextDecoder().decode(runFolderFiles(release).get(name))
  const pool = {
    version: 1,
    asset: 'nxUSD',
    manager: /UNDERWRITER=(\w+)/.exec(stored('accounts.sh'))?.[1],
    startsAt: '2018-12-01T00:00:00Z',
    complaintBond: '500 nxUSD',
    offers: [{ terms: 'sold.json', premiumPercent: 3 }],
  }
  const terms = stored('terms/hualien-earthquake.json').replace(/"(20\d\d)-/g, (_, year) => `"${Number(year) + 2}-`)
  const files = { 'pool.json': JSON.stringify(pool), 'sold.json': Buffer.from(terms).toString('latin1') }
  const results = await onChain(release, files, (cwd, env) =>
    runAll({ run, cwd, env }, withChain(JSON.parse(stored('outcome.json')))),
  )
  const isLasting = (value: unknown, field: string) =>
    /(?:Id|Assets|Wad|^id|^ok|^status)$/.test(field) && isFigure(value)
  writeRecord(release, 'chain', { files, results: promised(results, results, isLasting) })
}
