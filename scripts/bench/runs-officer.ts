/** One officer of runs.ts, as a process of its own. */
import '@nexus/runtime/process/v8-flags'
import { deepEqual } from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { deserialize, serialize } from 'node:v8'
import { type Address, createPublicClient, http } from 'viem'
import { type BuiltRun, buildRun } from '../../services/cover/src/runs/build.ts'
import { sha256Of } from '../../services/cover/src/runs/bytes.ts'
import { checkRun } from '../../services/cover/src/runs/check.ts'
import { listOrigins } from '../../services/cover/src/runs/history.ts'
import type { ListStore } from '../../services/cover/src/runs/list.ts'
import { readOwed } from '../../services/cover/src/runs/owed.ts'
import { openRuns } from '../../services/cover/src/runs/reader.ts'
import type { RunTerms } from '../../services/cover/src/runs/run.ts'
import { lineOf } from '../../test/services/cover/runs/lines.ts'

export interface Task {
  url: string
  chainId: number
  payoutRuns: Address
  terms: RunTerms
  /** The run to check. Without it, the officer builds one. */
  built?: Omit<BuiltRun, 'list'>
}

interface Outcome {
  built: Omit<BuiltRun, 'list'>
  cpuMs: number
  memoryMiB: number
}

export const folderLists = (folder: string): ListStore & { readBytes: number } => ({
  readBytes: 0,
  async get(hash) {
    const bytes = readFileSync(path.join(folder, hash))
    this.readBytes += bytes.length
    return bytes
  },
  async publish({ head, chunks }) {
    for (const blob of [head, ...chunks]) writeFileSync(path.join(folder, sha256Of(blob)), blob)
  },
})

export async function spawnOfficer(folder: string, task: Task): Promise<Outcome> {
  writeFileSync(path.join(folder, 'task'), serialize(task))
  // Through a shell, because a child's peak memory would begin at that of this process.
  await promisify(execFile)('sh', ['-c', '"$@"; exit $?', 'sh', process.execPath, import.meta.filename], {
    cwd: folder,
  })
  return deserialize(readFileSync(path.join(folder, 'outcome')))
}

async function work({ url, chainId, payoutRuns, terms, built }: Task): Promise<Outcome['built']> {
  const lists = folderLists('.')
  const client = createPublicClient({ transport: http(url, { timeout: 0 }) })
  const view = await openRuns({ client, chainId, payoutRuns, fromBlock: 0n, lists }).read()
  if (built) {
    deepEqual(await checkRun(view, built), { kind: 'right' })
    return built
  }
  const origins = listOrigins(view, terms)
  async function* lines() {
    for (const origin of origins)
      for (const [member, { owedAssets }] of (await readOwed(view, terms, origin)).members)
        yield lineOf(origin, member, owedAssets)
  }
  const { list, ...funded } = await buildRun(view, terms, origins, lines())
  await lists.publish(list)
  return funded
}

if (process.argv[1] === import.meta.filename) {
  const built = await work(deserialize(readFileSync('task')))
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage()
  writeFileSync('outcome', serialize({ built, cpuMs: (userCPUTime + systemCPUTime) / 1000, memoryMiB: maxRSS / 1024 }))
}
