/** The files for one server, checked by the programs that read them. */

import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { parse } from 'yaml'
import { mailServer } from '../support/mail-server.ts'
import { ALERTS, dashboardQueries } from '../support/operate-files.ts'
import { eventually } from '../support/process.ts'
import { findEngine, runEngine, startDaemon } from './support/engines.ts'

describe('the files for operators, in their engines', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-operate-'))
  after(() => rmSync(folder, { recursive: true, force: true }))

  const write = (name: string, text: string) => {
    writeFileSync(path.join(folder, name), text)
    return path.join(folder, name)
  }
  async function promtool(...args: string[]): Promise<void> {
    const { ok, stdout, stderr } = await runEngine('promtool', args, { TMPDIR: folder })
    expect(ok, `${stdout}${stderr}`).to.equal(true)
  }

  it('Prometheus takes the configuration of Compose, the rules, and the queries of the dashboard', async () => {
    write('prometheus-alerts.yaml', readFileSync(ALERTS, 'utf8'))
    await promtool(
      'check',
      'config',
      write('prometheus.yml', readFileSync('deploy/operate/compose/prometheus.yaml', 'utf8')),
    )
    const rules = dashboardQueries().map((expr, n) => ({ record: `query_${n}`, expr }))
    await promtool('check', 'rules', write('queries.yaml', JSON.stringify({ groups: [{ name: 'dashboard', rules }] })))
  })

  it('Prometheus raises an alert for each thing that is wrong, and no other', async () => {
    const series = {
      'up{job="nexus-relayer"}': 0,
      'up{job="nexus-observatory"}': 0,
      'up{job="nexus-node"}': 1,
      'up{job="other"}': 0,
      'nexus_keeper_oldest_unpaid_seconds{job="nexus-node",service="keeper"}': 7_200,
      'nexus_keeper_oldest_unpaid_seconds{job="nexus-node",service="keeper-2"}': 60,
      'nexus_fiat_bridge_alarms{job="nexus-node",service="payments",code="no-ether"}': 1,
      'nexus_fiat_member_alarms{job="nexus-node",service="member",code="no-ether"}': 1,
      'nexus_node_service_ready{job="nexus-node",service="gateway"}': 0,
      'nexus_node_service_ready{job="nexus-node",service="keeper"}': 1,
    }
    const firing = {
      NexusRelayerDown: 1,
      NexusServiceDown: 1,
      NexusCoverUnpaid: 1,
      NexusServiceNeedsHelp: 2,
      NexusServiceNotReady: 1,
    }
    const test = {
      interval: '1m',
      input_series: Object.entries(series).map(([name, value]) => ({ series: name, values: `${value}+0x30` })),
      promql_expr_test: [
        {
          expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
          eval_time: '20m',
          exp_samples: Object.entries(firing).map(([name, value]) => ({ labels: `{alertname="${name}"}`, value })),
        },
      ],
    }
    await promtool(
      'test',
      'rules',
      write('test.yaml', JSON.stringify({ rule_files: [path.resolve(ALERTS)], tests: [test] })),
    )
  })

  it('Prometheus and Alertmanager mail a person when the node is down', async () => {
    const [smtp = 0, ...ports] = await freePorts(4)
    const [node, manager, prometheus] = ports.map(port => `127.0.0.1:${port}`)
    const shipped = (name: string) => readFileSync(`deploy/operate/compose/${name}.yaml`, 'utf8')
    const routes = parse(shipped('alertmanager'))
    const person = { to: 'night@example.org', from: 'nexus@example.org', smarthost: `127.0.0.1:${smtp}` }
    Object.assign(routes.receivers[0].email_configs[0], person, { require_tls: false })
    write('prometheus-alerts.yaml', readFileSync(ALERTS, 'utf8').replaceAll('for: 5m', 'for: 0s'))
    const scraping = parse(
      shipped('prometheus').replace('node:7400', `${node}`).replace('alertmanager:9093', `${manager}`),
    )
    scraping.global = { scrape_interval: '1s', evaluation_interval: '1s' }
    const start = (name: 'prometheus' | 'prometheus-alertmanager', config: unknown, ...args: string[]) =>
      startDaemon([findEngine(name), `--config.file=${write(`${name}.json`, JSON.stringify(config))}`, ...args], {
        logFile: path.join(folder, `${name}.log`),
      })
    const mails: string[] = []
    const server = mailServer(mails, () => true).listen(smtp, '127.0.0.1')
    const options = [`--web.listen-address=${manager}`, `--storage.path=${folder}`, '--cluster.listen-address=']
    const daemons = [
      start('prometheus-alertmanager', routes, ...options),
      start('prometheus', scraping, `--web.listen-address=${prometheus}`, `--storage.tsdb.path=${folder}/tsdb`),
    ]
    try {
      await Promise.race([eventually('a mail', async () => mails[0]), ...daemons.map(({ ended }) => ended)])
      for (const daemon of daemons) daemon.requireRunning()
      expect(mails[0]).to.include('To: night@example.org').and.include('NexusServiceDown')
    } finally {
      await Promise.all(daemons.map(daemon => daemon.stop()))
      server.close()
    }
    expect(
      await start('prometheus-alertmanager', parse(shipped('alertmanager')), ...options).ended,
      'without a recipient',
    ).to.equal(1)
  })

  it('Compose takes its file, which mounts files that exist and publishes only the relayer', async () => {
    // `config` asks no daemon. If it did, it would find none here.
    const env = { HOME: folder, NEXUS_HOME: folder, DOCKER_HOST: `unix://${folder}/none.sock` }
    const args = [
      '--file',
      'deploy/operate/compose/compose.yaml',
      '--profile',
      'monitoring',
      'config',
      '--format',
      'json',
    ]
    const { ok, stdout, stderr } = await runEngine('docker-compose', args, env)
    expect([ok, stderr]).to.deep.equal([true, ''])
    type Service = { volumes: { type: string; source: string }[]; ports: { host_ip?: string; target: number }[] }
    const services = Object.values<Service>(JSON.parse(stdout).services)
    const mounts = services.flatMap(({ volumes }) => volumes).filter(({ type }) => type === 'bind')
    expect(mounts).to.have.length(7)
    for (const { source } of mounts) statSync(source)
    const open = services.flatMap(({ ports }) => ports).filter(({ host_ip }) => host_ip !== '127.0.0.1')
    expect(open.map(({ target }) => target)).to.deep.equal([7420])
  })

  it('systemd takes the units', async () => {
    const units = globSync('deploy/operate/systemd/*.service').map(file => path.resolve(file))
    expect(units).to.have.length(3)
    const { ok, stderr } = await runEngine('systemd-analyze', ['verify', ...units])
    expect([ok, stderr]).to.deep.equal([true, ''])
  })
})
