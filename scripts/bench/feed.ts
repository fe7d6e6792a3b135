/**
 * Measures a daily feed on a node with four operators: its disk for each value, and its requests to an API that has ten rows on a page,
 * newest first.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { promisify } from 'node:util'
import { DAY } from '@nexus/kit/time'
import { freePorts, isFree } from '@nexus/runtime/http/ports'
import { createPublicClient, http } from 'viem'
import { type Group, measureBoth } from './row.ts'
import { inTemporaryFolder } from './usage.ts'

const ROWS_PER_PAGE = 10
const HISTORIES = [30, 300]
const DAYS_PER_HISTORY = 4

/** What the files take on the disk. Hard links count once. */
function sumDisk(folders: readonly string[]): number {
  const names = folders.flatMap(folder => readdirSync(folder, { recursive: true }).map(name => `${folder}/${name}`))
  const files = names.flatMap(name => lstatSync(name, { throwIfNoEntry: false }) ?? [])
  return [...new Map(files.map(({ ino, blocks }) => [ino, blocks * 512])).values()].reduce((sum, one) => sum + one, 0)
}

/** The first of twenty free ports in a row, for the services of a node. */
async function findFreeRange(): Promise<number> {
  const [first = 0] = await freePorts(1)
  const free = await Promise.all(Array.from({ length: 20 }, (_, n) => isFree(first + n)))
  return free.every(Boolean) ? first : findFreeRange()
}

/** It has a row for each day before the chain's today, and counts its requests. */
async function startApi(rpc: string) {
  const client = createPublicClient({ transport: http(rpc), cacheTime: 0 })
  const state = { rows: HISTORIES[0] ?? 0, requests: 0 }
  const server = createServer(async (request, response) => {
    state.requests++
    const skipped = Number(/from=(\d+)/.exec(request.url ?? '')?.[1] ?? 0)
    const yesterday = Math.floor(Number((await client.getBlock()).timestamp) / DAY) - 1
    const results = Array.from({ length: ROWS_PER_PAGE }, (_, n) => yesterday - skipped - n).map(day => ({
      day: new Date(day * DAY * 1_000).toISOString().slice(0, 10),
      parcels: 120 + (day % 23),
    }))
    const seen = skipped + ROWS_PER_PAGE
    response.end(JSON.stringify({ next: seen < state.rows ? `/rows?from=${seen}` : null, results }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { state, server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/rows` } // a TCP server
}

/** @returns the bytes on disk for each value, and the requests for each period with each length of history */
const runFeed = (checkout: string) =>
  inTemporaryFolder(async (cwd): Promise<{ bytes: number; requests: number[] }> => {
    const options = {
      cwd,
      env: { ...process.env, PATH: `${checkout}:${process.env['PATH']}`, NEXUS_LOCAL_RATE_LIMIT: 'off' },
    }
    const run = async (line: string) =>
      (await promisify(execFile)('bash', ['-ec', `. world/env.sh; as ADMIN; ${line}`], options)).stdout
    const children: ChildProcess[] = []
    function start(line: string): Promise<void> {
      const child = spawn('bash', ['-ec', line], options)
      children.unshift(child)
      let printed = ''
      return new Promise((resolve, reject) => {
        for (const stream of [child.stdout, child.stderr])
          stream.on('data', text => {
            printed += text
            if (printed.includes(' is ready')) resolve()
          })
        child.once('exit', () => reject(new Error(`${line} has ended: ${printed}`)))
      })
    }
    let api: Awaited<ReturnType<typeof startApi>> | undefined
    try {
      await start('exec nexus up --world')
      api = await startApi((await run('echo $NEXUS_RPC')).trim())
      const port = await findFreeRange()
      await run(
        `nexus deploy init --systems oracle --organisation Depot --admin $ADMIN --token $TOKEN --site http://127.0.0.1:${port + 10} --port ${port}`,
      )
      const file = path.join(cwd, 'network.json')
      const feeds = { parcels: { url: api.url, column: 'parcels', period: 'day' } }
      writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), feeds }))
      await run('nexus deploy apply --yes')
      await start('. world/env.sh; exec nexus node run')
      await run('nexus clock +60h --wait')
      const countValues = () => readdirSync(path.join(cwd, 'site/stores/operator-1/packs')).length
      const measureDisk = () => sumDisk(['node', 'site'].map(name => path.join(cwd, name)))
      const before = { values: countValues(), bytes: measureDisk() }
      const requests: number[] = []
      for (const rows of HISTORIES) {
        Object.assign(api.state, { rows, requests: 0 })
        await run(`nexus clock +${DAYS_PER_HISTORY}d --wait`)
        requests.push(api.state.requests / DAYS_PER_HISTORY)
      }
      const values = countValues() - before.values
      if (values === 0) throw new Error(`the node of ${checkout} published no value`)
      return { bytes: (measureDisk() - before.bytes) / values, requests }
    } finally {
      for (const child of children) if (child.kill()) await once(child, 'exit')
      api?.server.close()
    }
  })

export const measureFeed: Group = async options => {
  const { own, other, ratio } = await measureBoth(options, runFeed, ({ bytes }) => bytes)
  const requests = own.requests.map((count, n) => `${Math.round(count)} with ${HISTORIES[n]} rows`)
  const atLongest = ({ requests }: typeof own) => requests.at(-1) ?? Number.NaN
  return [
    {
      what: 'Keep one value of a feed, on a node with four operators',
      figure: `${(own.bytes / 1e6).toFixed(2)} MB of disk`,
      ratio,
    },
    {
      what: "Measure one period there, from an API's pages of ten rows, newest first",
      figure: `Requests: ${requests.join(', ')}`,
      ratio: other && atLongest(own) / atLongest(other),
    },
  ]
}
