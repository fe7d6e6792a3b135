/** An API with one row for each day, and the parts of a network file that let an oracle's node measure it without long waits. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { freePorts } from '@nexus/runtime/http/ports'
import { until, WITHIN_MS } from '../../support/process.ts'

/** As `eventually`, for a question that runs a command, and so is asked only once a second. */
export const waitFor = <T>(what: string, ask: () => Promise<T | undefined>) =>
  until(ask, { what, withinMs: WITHIN_MS, everyMs: 1_000 })

const POLLING = { pollMs: 1_000, idleMs: 2_000, confirmations: 1 }

export async function startOwnApi() {
  const rows: string[] = []
  const server = createServer((_, response) => response.end(`date,value\n${rows.join('\n')}\n`))
  const [apiPort = 0, sitePort = 0, port = 0, ...operatorPorts] = await freePorts(7)
  await once(server.listen(apiPort, '127.0.0.1'), 'listening')
  return {
    nodeUrl: `http://127.0.0.1:${port}`,
    entry: { url: `http://127.0.0.1:${apiPort}/diesel`, column: 'value', period: 'day' },
    network: {
      port,
      site: { url: `http://127.0.0.1:${sitePort}`, listen: { host: '127.0.0.1', port: sitePort } },
      operators: operatorPorts.map((one, n) => ({ name: `operator-${n + 1}`, url: `https://127.0.0.1:${one}` })),
      settings: {
        relayer: { chain: POLLING, attestation: { takeOverMs: 3_000, roundMs: 1_000 } },
        observatory: { chain: POLLING },
        keeper: { chain: POLLING, drandUrls: [] },
      },
    },
    /** Adds the row of the day before this time. */
    publish(now: number, value: string): void {
      rows.push(`${formatUtcSeconds(now - DAY).slice(0, 10)},${value}`)
    },
    stop: () => server.close(),
  }
}
