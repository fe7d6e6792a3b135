import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { tryAgainError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { systemClock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { Access } from './access.ts'
import type { BridgeConfig } from './config.ts'
import { MAX_MESSAGE_BYTES } from './intake/message.ts'
import { limitPackets } from './packet-limit.ts'
import type { ReportLink } from './state/links.ts'

/** Tells a device what is stored. */
export interface Answer {
  topic: string
  json: object
}

/** Resolves when a message is on the disk, or refused for good. Only then is it acknowledged. A retained one is the broker's copy, of any age. */
export type Take = (topic: string, payload: Uint8Array, isRetained?: boolean) => Promise<Answer | undefined>

type MqttConfig = NonNullable<BridgeConfig['mqtt']>

/** With room for the longest topic, so that the payload of a cut packet is still too large. */
const MAX_PACKET_BYTES = MAX_MESSAGE_BYTES + 2 * 65_536
const RETRY_MS = { first: 250, max: 60_000 }

/** readings/ahero, and of LoRaWAN networks application/…/device/…/event/up and v3/…/devices/…/up */
export const deviceIn = (topic: string): string =>
  /\/devices?\/([^/]+)\//.exec(topic)?.[1] ?? topic.split('/').at(-1) ?? ''

/**
 * A broker that only takes readings: nobody can subscribe.
 * @param findDevice for which a message would be signed
 * @returns where it listens, and what stops it
 */
export async function startBroker(
  { host, port }: NonNullable<MqttConfig['listen']>,
  take: Take,
  access?: Access,
  findDevice: (topic: string, payload: Uint8Array) => string = deviceIn,
): Promise<{ url: string; stop: () => Promise<void> }> {
  const { Aedes } = await import('aedes')
  const maySend = new WeakMap<object, (device?: string) => boolean>()
  const broker = await Aedes.createBroker({
    authenticate(client, _, password, done) {
      const address = 'remoteAddress' in client.conn ? client.conn.remoteAddress : undefined
      const isAllowed = (device?: string) => access?.isAllowed(address, password?.toString(), device) ?? true
      maySend.set(client, isAllowed)
      done(null, isAllowed())
    },
    authorizePublish(client, packet, done) {
      if (!client) return done() // the broker's own
      packet.retain = false
      const payload = Buffer.from(packet.payload)
      // MQTT 3.1.1 can refuse a message only by closing the connection.
      if (!maySend.get(client)?.(findDevice(packet.topic, payload))) return done(new Error('not allowed'))
      take(packet.topic, payload).then(
        () => done(payload.length > MAX_MESSAGE_BYTES ? new Error('too large') : null),
        done,
      )
    },
    authorizeSubscribe: (_, __, done) => done(null, null),
  })
  const server = createServer(socket => {
    limitPackets(socket, MAX_PACKET_BYTES)
    broker.handle(socket)
  })
  server.maxConnections = 256
  try {
    await once(server.listen(port, host), 'listening')
  } catch (cause) {
    broker.close()
    throw tryAgainError('cannot-listen', `cannot listen on ${host}:${port}: ${(cause as Error).message}`, {}, cause)
  }
  return {
    url: `mqtt://${host}:${(server.address() as AddressInfo).port}`, // a TCP server's address is never a path
    stop: async () => {
      const closed = new Promise(resolve => server.close(resolve))
      await new Promise<void>(resolve => broker.close(resolve))
      await closed
    },
  }
}

/**
 * Takes what loggers publish at another broker, also what came while the bridge was away. That broker may lose what it has acknowledged, so
 * the bridge itself publishes what is stored. After any failure it connects again, with an alarm until it has subscribed.
 * @returns what stops it
 */
export async function subscribe(
  { broker, topics, clientId }: { broker: string; topics: string; clientId: string },
  take: Take,
  log: Log,
  reportLink?: ReportLink,
): Promise<() => Promise<void>> {
  const { connect } = await import('mqtt')
  const subject = subscriptionName(broker, topics)
  const stopping = new AbortController()
  let end = (_problem: string) => {}

  /** @returns why the connection ended */
  async function stayConnected(): Promise<string> {
    const { promise, resolve } = Promise.withResolvers<string>()
    end = resolve
    // The library gives up after a refused connection, and does not repeat a denied subscription.
    const client = connect(broker, { clientId, clean: false, reconnectPeriod: 0 })
    limitPackets(client.stream, MAX_PACKET_BYTES)
    client.handleMessage = ({ topic, payload, retain }, done) => {
      take(topic, Buffer.from(payload), retain).then(answer => {
        // If it is lost, the device repeats its readings. The Things Stack knows no other QoS.
        if (answer && client.connected) client.publish(answer.topic, JSON.stringify(answer.json), { qos: 0 })
        done()
      }, done)
    }
    client.on('error', error => resolve(error.message || 'it does not answer'))
    client.on('close', () => resolve('it closed the connection'))
    client.on('connect', () =>
      client.subscribe(topics, { qos: 1 }, error => {
        if (error) return resolve('packet' in error && error.packet ? 'it denies the subscription' : error.message)
        reportLink?.(undefined)
        if (clearAlarm('mqtt', subject)) log.info({ subject }, 'the MQTT broker works again')
      }),
    )
    return promise.finally(() => client.end(true))
  }

  async function run(): Promise<void> {
    for (let pauseMs = RETRY_MS.first; !stopping.signal.aborted; pauseMs = Math.min(2 * pauseMs, RETRY_MS.max)) {
      const startedMs = performance.now()
      const problem = await stayConnected().catch((error: Error) => error.message)
      if (stopping.signal.aborted) return
      if (performance.now() - startedMs > RETRY_MS.max) pauseMs = RETRY_MS.first
      reportLink?.(problem)
      const message = `no readings come from the MQTT broker ${subject}: ${problem}`
      raiseAlarm({ code: 'mqtt', subject, message })
      await systemClock.sleep(pauseMs, stopping.signal)
    }
  }

  const running = run()
  return async () => {
    stopping.abort()
    end('the gateway stops')
    await running
    clearAlarm('mqtt', subject)
  }
}

/** Without the login, which the broker's URL can have. */
export const subscriptionName = (broker: string, topics: string): string => `${new URL(broker).host} (${topics})`
