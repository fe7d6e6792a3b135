import { once } from 'node:events'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { mailServer } from '../../support/mail-server.ts'
import type { Use } from './use.ts'

export const gateway: Use = {
  title: 'runs a gateway in a node: takes readings by MQTT and Modbus, and sends an alert by e-mail',
  loads: [
    'aedes',
    'fastify',
    'jsmodbus',
    'mqtt',
    'nodemailer',
    'pino',
    'prom-client',
    'services/cli/src/main.js',
    'services/runtime/src/process/exit-with-parent.js',
  ],
  async run({ defer, edit, nexus, start, until }) {
    const [page, http, mqtt, modbus, smtp] = await freePorts(5)
    const mails: string[] = []
    const mail = mailServer(mails, () => true).listen(smtp, '127.0.0.1')
    await once(mail, 'listening')
    defer(() => mail.close())
    const devices = '--device rain-gauge --device river-gauge --device logger'
    await nexus(`node add gateway ${devices} --listen 127.0.0.1:${http} --mqtt 127.0.0.1:${mqtt}`)
    edit('node/node.json', { listen: { port: page } })
    const battery = { device: 'logger', metric: 'battery', register: 3, table: 'input', scale: '0.01', everySeconds: 1 }
    edit('node/gateway/bridge.json', {
      modbus: [{ host: '127.0.0.1', port: modbus, registers: [battery] }],
      alerts: {
        mail: { host: '127.0.0.1', port: smtp, from: 'gateway@example.org', to: ['field@example.org'] },
        checkMs: 200,
        pauseSeconds: 0,
      },
    })
    start('node run')
    const metrics = await until('the gateway', async () => (await fetch(`http://127.0.0.1:${http}/metrics`)).text())
    expect(metrics).to.contain('nexus_edge_bridge_build_info')
    start(`station simulate --mqtt mqtt://127.0.0.1:${mqtt} --modbus 127.0.0.1:${modbus} --days 1 --fault low-battery`)
    const isTold = (device: string) => mails.some(text => new RegExp(`${device}: .*11\\.2`).test(text))
    await until('e-mails about both batteries', async () => (isTold('rain-gauge') && isTold('logger')) || undefined)
  },
}
