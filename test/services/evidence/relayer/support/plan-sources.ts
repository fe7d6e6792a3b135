import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { feedOf } from '@nexus/cover/plan/feed'
import { readPlan } from '@nexus/cover/plan/read'
import { formatUtcSeconds } from '@nexus/kit/time'
import { catalogue } from './parts.ts'

/** A plan of three sources, and their server. The forecast is down, no stop is in force, and the gauge is high just before `at`. */
export async function servePlanSources(at: number) {
  const answers = new Map([
    ['/gauge', `time,level\n${formatUtcSeconds(at - 3_600)},11\n${formatUtcSeconds(at)},11\n`],
    ['/halt', '{"stops":[]}'],
  ])
  const server = createServer(({ url = '' }, response) =>
    response.writeHead(answers.has(url) ? 200 : 500).end(answers.get(url)),
  )
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const addressOf = (name: string) => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`
  const when = 'likely or high'
  const written = {
    version: 1,
    name: 'Karnali',
    place: 'Bardiya',
    season: '03-01..03-31',
    stop: 'halted',
    sources: {
      river: {
        kind: 'forecast',
        title: 'Forecast',
        service: 'geoglows',
        model: 'GEOGLOWS 2',
        thresholdsFrom: '2026-01-01',
        options: { address: addressOf('river'), value: 'm{1..2}' },
      },
      gauge: { kind: 'gauge', title: 'Gauge', options: { address: addressOf('gauge'), value: 'level' } },
      halt: { kind: 'warning', title: 'Stops', options: { address: addressOf('halt'), rows: 'stops', time: 'sent' } },
    },
    conditions: {
      likely: { source: 'river', members: '> 2500', is: '>= 50', days: '1..5' },
      high: { source: 'gauge', is: '>= 10.8' },
      halted: { source: 'halt' },
    },
    phases: [{ name: 'activation', when, budget: '5 USD', payees: 'people.csv' }],
  }
  return {
    feed: feedOf(readPlan(JSON.stringify(written), 'plan'), { when }, catalogue),
    /** As `nexus operator allow --source` writes them. */
    sources: Object.fromEntries(
      Object.keys(written.sources).map(name => [name, { kind: 'http', baseUrl: addressOf(name), licence: 'none' }]),
    ),
    stop: () => new Promise(resolve => server.close(resolve)),
  }
}
