import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { document } from '../../test/services/cover/terms/fixture.ts'

const RUNS = 11

/** Processor time of a short command and every process that it starts, once its modules are in the user's cache. */
export function startRates(): [what: string, figure: string][] {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-bench-start-'))
  try {
    const [meter, terms] = [path.join(folder, 'meter.mjs'), path.join(folder, 'terms.json')]
    writeFileSync(meter, 'process.on("exit", () => console.error("\\ncpu", JSON.stringify(process.cpuUsage())))')
    writeFileSync(terms, JSON.stringify(document()))
    const quoteMs = () => {
      const { status, stderr } = spawnSync('./nexus', ['payout', 'quote', '--terms', terms, '--value', '6.4'], {
        encoding: 'utf8',
        env: { ...process.env, NODE_OPTIONS: `--import=${meter}` },
      })
      if (status !== 0) throw new Error(stderr)
      const used = [...stderr.matchAll(/^cpu (.*)$/gm)].map(([, json = '']) => JSON.parse(json) as NodeJS.CpuUsage)
      return used.reduce((sum, { user, system }) => sum + user + system, 0) / 1_000
    }
    quoteMs()
    const times = Array.from({ length: RUNS }, quoteMs).sort((a, b) => a - b)
    const median = times[Math.floor(RUNS / 2)] ?? 0
    return [['`./nexus payout quote`, processor time', `${(median / 1_000).toFixed(2)} s`]]
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

if (process.argv[1] === import.meta.filename) console.log(startRates())
