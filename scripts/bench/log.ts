/** Processor time of the public log with a million entries: `node scripts/bench/log.ts`. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { checkEntries, checkLog } from '@nexus/evidence/log/check'
import { entryBytes } from '@nexus/evidence/log/entries'
import { addEntries, filesIn } from '@nexus/evidence/log/folder'
import { newKey, readSecretKey } from '@nexus/evidence/log/notes'
import { treeAt } from '@nexus/evidence/log/tree'
import { sha256Hex } from '@nexus/kit/canonical'

const COUNT = 1_000_000
const log = mkdtempSync(path.join(tmpdir(), 'nexus-bench-log-'))
const key = readSecretKey(newKey('example.org/log'))
const timed = async <T>(what: string, work: () => Promise<T>): Promise<T> => {
  const start = process.cpuUsage()
  const result = await work()
  const { user, system } = process.cpuUsage(start)
  console.log(`${what}: ${((user + system) / 1e6).toFixed(2)} s`)
  return result
}
const entry = (number: number) =>
  entryBytes({ kind: 'block', chainId: 31_337, number, hash: sha256Hex(Buffer.from(String(number))) })

try {
  const entries = Array.from({ length: COUNT }, (_, n) => entry(n))
  await timed(`add ${COUNT} entries`, () => addEntries(log, key, entries))
  await timed('add one more', () => addEntries(log, key, [entry(COUNT)]))
  const read = filesIn(log)
  const { checkpoint } = await timed('check that it only grew', () => checkLog(read, key, null))
  await timed('prove one entry', () => treeAt(read, checkpoint.size).inclusionProof(123_456))
  await timed('check all entries', () => checkEntries(read, checkpoint))
} finally {
  rmSync(log, { recursive: true, force: true })
}
