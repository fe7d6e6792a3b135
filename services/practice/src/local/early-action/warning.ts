import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readKey } from '@nexus/edge-bridge/bridge'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { partnerToken } from '@nexus/edge-bridge/warnings/routes'
import { csvText } from '@nexus/kit/csv'
import { freePorts } from '@nexus/runtime/http/ports'
import { serveSmsGateway } from '../../sandbox/sms-gateway.ts'
import { isReady } from '../http.ts'
import type { RunLayout } from '../layout.ts'
import { until } from '../poll.ts'
import { NEXUS } from '../stack.ts'
import { runToEnd, supervise } from '../supervisor.ts'

const HOST = '127.0.0.1'
const NAME = 'karnali'
const MAYOR = '+254712345600'
/** Long, for a busy machine. */
const WITHIN_MS = 900_000

const inEnglish = (headline: string, text: string) => ({ en: { headline, text } })

/** Phones of a village, and a receiver that warns them after the mayor has said yes. */
export async function openWarning(layout: RunLayout, people: number) {
  const [port = 0] = await freePorts(1)
  const [url, folder] = [`http://${HOST}:${port}`, layout.village]
  mkdirSync(folder, { recursive: true })
  const sms = await serveSmsGateway(folder, 0)
  writeBridge(folder, { devices: [], listen: { host: HOST, port } })
  const write = (name: string, value: object) => writeFileSync(path.join(folder, name), JSON.stringify(value, null, 2))
  const config = path.join(folder, bridgeFiles.config)
  write(bridgeFiles.config, { ...JSON.parse(readFileSync(config, 'utf8')), warnings: ['warning.json'] })
  const phones = Array.from({ length: people }, (_, n) => [`+254712${310_010 + n}`])
  writeFileSync(path.join(folder, 'people.csv'), csvText([['phone'], ...phones]))
  write('sms.json', { title: 'practice', url: sms.url, json: { id: '{id}', to: '{phone}', text: '{text}' } })
  write('warning.json', {
    ...{ name: NAME, url, smsGateway: 'sms.json', people: { file: 'people.csv', country: 'KE' } },
    ask: [{ name: 'The mayor', phone: MAYOR }],
    sender: { id: 'floods@example.org', name: 'Flood committee' },
    area: { description: 'Bardiya', circle: [28.3, 81.4, 15] },
    response: 'Prepare',
    messages: {
      approved: inEnglish('A flood is likely in three days', 'Take your animals and seed to high ground.'),
      over: inEnglish('The danger is over', 'The danger is over.'),
    },
  })
  const receiver = supervise({
    ...{ name: 'warning', args: [NEXUS, 'station', 'run', '--dir', folder], logFile: layout.log('warning') },
    isReady: () => isReady(url),
  })
  const arrived = () => {
    const file = path.join(folder, 'phones.jsonl')
    const lines = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []
    return lines.map(line => JSON.parse(line) as { to: string; text: string })
  }
  return {
    start: () => receiver.start(),
    /** The reading on chain starts the warning, the mayor approves it, and everybody gets the message. @returns the alert (CAP) */
    async warn(reason: readonly string[]): Promise<string> {
      const order = ['station', 'order', NAME, '--gateway', url, '--signer', folder, ...reason]
      await runToEnd({ name: 'order', args: [NEXUS, ...order], logFile: layout.log('order') })
      const link = await until(
        async () => /http\S+\/w\/\S+/.exec(arrived().find(({ to }) => to === MAYOR)?.text ?? '')?.[0],
        {
          ...{ what: 'the question to the mayor', withinMs: WITHIN_MS },
        },
      )
      const answer = await fetch(`${link}/yes`, { method: 'POST', redirect: 'manual' })
      if (answer.status !== 303) throw new Error(`the answer of the mayor was refused: ${await answer.text()}`)
      const isTold = async () => new Set(arrived().map(({ to }) => to)).size === people + 1 || undefined
      await until(isTold, { what: 'the messages', withinMs: WITHIN_MS })
      const token = partnerToken(readKey(path.join(folder, bridgeFiles.key)))
      const feed = await (await fetch(`${url}/alerts/${token}/feed.xml`)).text()
      return (await fetch(/<id>(\S+\.1\.xml)<\/id>/.exec(feed)?.[1] ?? '')).text()
    },
    async stop(): Promise<void> {
      await receiver.stop()
      await sms.close()
    },
  }
}
