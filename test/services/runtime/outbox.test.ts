import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { warningsMigration } from '@nexus/edge-bridge/warnings/book'
import { createSmsSender } from '@nexus/edge-bridge/warnings/send-sms'
import { outboxMigrations, sendAll } from '@nexus/payments/store/outbox'
import { openChannels } from '@nexus/payout/subscriptions/channels'
import { subscriptionsSchema } from '@nexus/payout/subscriptions/config'
import { openOutbox } from '@nexus/payout/subscriptions/outbox'
import { subscriptionsMigration } from '@nexus/payout/subscriptions/tables'
import { clearAlarm } from '@nexus/runtime/alarms/alarms'
import { type Channel, channelsOf } from '@nexus/runtime/alerts/channels'
import { alertsMigration, openJournal } from '@nexus/runtime/alerts/journal'
import { smsChannel } from '@nexus/runtime/alerts/sms-channel'
import { createTeller } from '@nexus/runtime/alerts/teller'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { httpGateway, readGateway, smsTransport } from '@nexus/runtime/notify/sms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { listen, secret } from '../payout/formats/receiver.ts'

const phone = '+254712345678'
const REPLIES = {
  taken: [200, 'ok'],
  busy: [429, ''],
  later: [400, 'no route'],
  refused: [400, 'no such number'],
} as const
/** `killed`: the sender never hears of its request again, and a new one starts on its database. */
type Answer = keyof typeof REPLIES | 'lost' | 'killed'

/** The receiver's first answers to one message, and how many requests it then gets from each kind of sender. */
const CASES: {
  answers: Answer[]
  knowsCopies?: true
  text: number
  alertText: number
  warning: number
  webhook: number
}[] = [
  { answers: ['taken'], text: 1, alertText: 1, warning: 1, webhook: 1 },
  { answers: ['busy', 'later', 'busy'], text: 4, alertText: 4, warning: 4, webhook: 4 },
  { answers: ['refused'], text: 1, alertText: 1, warning: 1, webhook: 2 },
  { answers: ['lost', 'lost', 'lost'], text: 1, alertText: 1, warning: 2, webhook: 4 },
  { answers: ['busy', 'lost'], text: 2, alertText: 2, warning: 3, webhook: 3 },
  { answers: ['killed', 'killed'], text: 1, alertText: 3, warning: 2, webhook: 3 },
  { answers: ['lost', 'killed', 'lost'], knowsCopies: true, text: 4, alertText: 4, warning: 4, webhook: 4 },
]

interface World {
  store: Store
  url: string
  gatewayFile: string
  now(): number
}
/** Stores one message. @returns a function that starts the service anew, and makes one pass */
type Sender = (world: World) => () => Promise<unknown>

const payments: Sender = ({ store, gatewayFile }) => {
  const gateway = readGateway(gatewayFile)
  return () => sendAll(store, [{ id: 'a', phone, text: 'Paid' }], httpGateway(gateway, {}), gateway.knowsCopies)
}

const warnings: Sender = ({ store, gatewayFile, now }) => {
  store.run("INSERT INTO warnings VALUES ('w', 'river', '{}', 0, 'approved', 0, 0, 1000000)")
  store.run(
    "INSERT INTO warning_sendings VALUES ('a', 'w', 'sms', 'approved', ?, 'Flood', 'en', 'waiting', 0, 0)",
    phone,
  )
  return () => createSmsSender({ store, now, onStep() {} }, { name: 'river', smsGateway: gatewayFile })()
}

function subscriptions({ store, url, gatewayFile, now }: World, channel: 'sms' | 'webhook') {
  const event = {
    id: 'a',
    type: 'cover.triggered',
    timestamp: '2027-01-01T00:00:00Z',
    chainId: 1,
    data: { covers: [] },
  }
  store.run("INSERT INTO published_events VALUES (1, 'a', 100, ?)", JSON.stringify(event))
  const channels = openChannels(
    subscriptionsSchema.parse({ manifestFile: 'm', dir: '.', smsGatewayFile: gatewayFile, allow: {} }),
  )
  const clock = { nowMs: () => now() * 1_000 }
  const subscription = { name: 'osh', sms: phone, webhook: { url, secret } }
  return () => {
    const outbox = openOutbox({ store, channels, clock, log: silentLog, retryMs: 1_000, maxMessagesPerDay: 9 })
    outbox.enqueue(subscription, 0)
    return outbox.sendNext(subscription, channel)
  }
}

function alerts({ store, now }: World, open: () => Channel[]) {
  const journal = openJournal(store, ['sms', 'webhook'])
  journal.add({ kind: 'silent', subject: 'gauge', message: 'The gauge is silent' }, 0)
  return () => createTeller(journal, open(), { sender: 'test', pauseSeconds: 0 })(now())
}

const SENDERS: [name: string, kind: 'text' | 'alertText' | 'warning' | 'webhook', Sender][] = [
  ['texts about payments', 'text', payments],
  ['texts to subscribers', 'text', world => subscriptions(world, 'sms')],
  ['webhooks to subscribers', 'webhook', world => subscriptions(world, 'webhook')],
  ['warnings', 'warning', warnings],
  ['alerts by webhook', 'webhook', world => alerts(world, () => channelsOf({ webhook: { url: world.url } }))],
  [
    'alerts by text',
    'alertText',
    world => alerts(world, () => [smsChannel(smsTransport(readGateway(world.gatewayFile), {}), [phone])]),
  ],
]

describe('The outbox (INV-NOTE-2, INV-FIAT-8)', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-outbox-'))
  })
  after(() => {
    rmSync(folder, { recursive: true })
    clearAlarm('warning', 'river sms')
    for (const channel of ['sms', 'webhook']) clearAlarm('not-told', channel)
  })

  async function countRequests(sender: Sender, answers: readonly Answer[], knowsCopies: boolean): Promise<number> {
    let requests = 0
    let kill = () => {}
    const server = createServer((_, response) => {
      const answer = answers[requests++] ?? 'taken'
      if (answer === 'killed') kill()
      else if (answer === 'lost') response.destroy()
      else response.writeHead(REPLIES[answer][0]).end(REPLIES[answer][1])
    })
    const url = `http://127.0.0.1:${await listen(server)}`
    const gatewayFile = path.join(folder, 'sms.json')
    writeFileSync(gatewayFile, JSON.stringify({ title: 'Test', url, form: { to: '{phone}' }, knowsCopies }))
    const store = openStore(':memory:', [
      ...outboxMigrations,
      warningsMigration,
      subscriptionsMigration,
      alertsMigration,
    ])
    const passes: Promise<unknown>[] = []
    const pass = sender({ store, url, gatewayFile, now: () => passes.length * 3_600 })
    while (passes.length < 9)
      await new Promise<unknown>((resolve, reject) => {
        kill = () => resolve(null)
        passes.push(pass().then(resolve, reject))
      })
    server.close().closeAllConnections()
    await Promise.all(passes)
    store.close()
    return requests
  }

  for (const [name, kind, sender] of SENDERS)
    it(`repeats ${name} as often as promised`, async () => {
      for (const { answers, knowsCopies = false, [kind]: expected } of CASES)
        expect(await countRequests(sender, answers, knowsCopies), answers.join(', ')).to.equal(expected)
    })
})
