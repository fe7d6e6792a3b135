import { readFileSync } from 'node:fs'
import { command as keeperCommand } from '@nexus/cli/keeper/command'
import { command as nodeCommand } from '@nexus/cli/node/command'
import { roles } from '@nexus/cli/node/roles'
import { leavesOf } from '@nexus/cli/reference'
import { command as relayerCommand } from '@nexus/cli/relayer/command'
import { createInstruments } from '@nexus/evidence/relayer/instruments'
import { createInstruments as createKeeperInstruments } from '@nexus/payout/keeper/instruments'
import { createServer } from '@nexus/runtime/http/server'
import { silentLog } from '@nexus/runtime/service/log'
import type { Metrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'
import { parse } from 'yaml'
import { alertRules, metricsInFiles, namesIn } from '../../../support/operate-files.ts'

const read = (name: string) => readFileSync(`deploy/operate/${name}`, 'utf8')

/** Only a service that runs has these. test/deep/kubernetes.test.ts checks all metrics. */
const OF_PARTS = /_(oldest_unpaid_seconds|takeovers_total|pack_store_up)$/

/** The metrics of a service before anything has happened. */
async function metricsOf(metrics: Metrics): Promise<string> {
  const server = createServer(silentLog, metrics, {
    ...{ tls: undefined, mostBodyBytes: 1, requestTimeoutMs: 1_000, mostConnections: 1 },
    readiness: () => ({ ready: true }),
  })
  const text = (await server.inject('/metrics')).body
  await server.close()
  return text
}

describe('the files for operators', () => {
  it('name only metrics that a keeper has, which are there before the first event', async () => {
    const text = await metricsOf(createKeeperInstruments().metrics)
    const known = namesIn(text)
    const named = metricsInFiles().filter(name => name.startsWith('nexus_keeper_') && !OF_PARTS.test(name))
    expect(named).to.have.length.above(4)
    expect(named.filter(name => !known.has(name))).to.deep.equal([])
    expect(text).to.include('nexus_keeper_loop_failures_total{loop="send"} 0')
    expect(text).to.match(/^nexus_keeper_build_info\{version="\d+\.\d+\.\d+"\} 1$/m)
  })

  it('name only metrics that a relayer has', async () => {
    const known = namesIn(await metricsOf(createInstruments().metrics))
    const named = metricsInFiles().filter(name => name.startsWith('nexus_relayer_') && !OF_PARTS.test(name))
    expect(named).to.have.length.above(7)
    expect(named.filter(name => !known.has(name))).to.deep.equal([])
    for (const metric of ['chain_head_lag_seconds', 'balance_ether', 'disk_free_bytes', 'steps_total'])
      expect(
        alertRules().some(({ expr }) => expr.includes(`nexus_relayer_${metric}`)),
        metric,
      ).to.equal(true)
  })

  it('start services with options that they have', async () => {
    const unitOf = (name: string) =>
      /^ExecStart=\/usr\/bin\/env nexus (.+)$/m.exec(read(`systemd/${name}.service`))?.[1]?.split(' ') ?? []
    const [, image = ''] = /^CMD (.+)$/m.exec(read('Dockerfile')) ?? []
    for (const [command, words] of [
      [relayerCommand, unitOf('nexus-relayer')],
      [keeperCommand, unitOf('nexus-keeper')],
      [nodeCommand, unitOf('nexus-node')],
      [nodeCommand, JSON.parse(image) as string[]],
      [nodeCommand, parse(read('compose/compose.yaml')).services.node.command as string[]],
    ] as const) {
      const leaf = leavesOf(command()).find(({ name }) => name === words.slice(0, -2).join(' '))
      let given: unknown
      leaf?.command.exitOverride().action(options => {
        given = options.config ?? options.dir
      })
      await leaf?.command.parseAsync(words.slice(-2), { from: 'user' })
      expect(given, words.join(' ')).to.equal(words.at(-1))
    }
  })

  it('have a chart with the version of the package, and with every role of a node', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
    expect(parse(read('chart/Chart.yaml'))).to.include({ version, appVersion: version })
    const { definitions } = JSON.parse(read('chart/values.schema.json'))
    expect(definitions.service.properties.role.enum).to.have.members(Object.keys(roles))
  })
})
