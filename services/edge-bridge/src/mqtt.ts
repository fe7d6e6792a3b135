import { MAX_AHEAD_SECONDS } from '@nexus/evidence/stations/signed/batch'
import { ExitCode, inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { maxMessageEntries, parseLimitedJson } from '@nexus/kit/json-limits'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Commit } from '@nexus/runtime/database/group-commit'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Lifecycle } from '@nexus/runtime/service/lifecycle'
import type { Log } from '@nexus/runtime/service/log'
import { createAccess } from './access.ts'
import { type Answer, deviceIn, startBroker, subscribe, subscriptionName, type Take } from './brokers.ts'
import type { BridgeConfig } from './config.ts'
import type { Held } from './held.ts'
import { MAX_MESSAGE_BYTES } from './intake/message.ts'
import { isUplink, parseUplink, UPLINK_TOPICS } from './lorawan/uplink.ts'
import type { Links } from './state/links.ts'
import { type Refuse, recordingRefusal } from './state/refusals.ts'

export interface MqttDeps {
  /** @param name of the device, as its topic has it. @returns what to tell it */
  takeMessage: (name: string, json: unknown, topic: string) => Answer | undefined
  held: Held
  commit: Commit
  clock: Clock
  log: Log
  onStored: () => void
  refuse?: Refuse
  links?: Links
}

const RETRY_MS = 1_000
/** So many messages go into one transaction. */
const MAX_TOGETHER = 200

interface Message {
  topic: string
  payload: Uint8Array
  resolve: (answer: Answer | undefined) => void
  reject: (error: unknown) => void
}

/** Takes all messages that have arrived in one transaction, in their order, since readings must come in the order of their times. */
export function createTake(deps: MqttDeps, signal: AbortSignal): Take {
  const { commit, clock, onStored } = deps
  const queue: Message[] = []
  const takeAll = async () => {
    while (queue.length > 0 && !signal.aborted) {
      const { answers, problem } = await commit(() => takeSome(deps, queue.slice(0, MAX_TOGETHER))).catch(
        (error: unknown): Taken => ({ answers: [], problem: error }),
      )
      for (const [i, { resolve }] of queue.splice(0, answers.length).entries()) {
        resolve(answers[i])
        onStored()
      }
      reportProblem(problem)
      if (problem !== undefined) await clock.sleep(RETRY_MS, signal)
    }
    for (const { reject } of queue.splice(0)) reject(tryAgainError('stopping', 'the bridge is stopping'))
  }
  return (topic, payload) =>
    new Promise((resolve, reject) => {
      if (queue.push({ topic, payload, resolve, reject }) === 1) void takeAll()
    })
}

/** A full disk has its own alarm. */
function reportProblem(problem: unknown): void {
  if (problem === undefined) return void clearAlarm('not-stored', 'messages')
  const message = `messages cannot be stored, and wait where they come from: ${(problem as Error).message}`
  if (!(problem instanceof NexusError && problem.code === 'disk-full'))
    raiseAlarm({ code: 'not-stored', subject: 'messages', message })
}

interface Taken {
  /** For each message that was taken. */
  answers: (Answer | undefined)[]
  /** Why the next one has to wait. */
  problem?: unknown
}

function takeSome(deps: MqttDeps, messages: readonly Message[]): Taken {
  const answers: Taken['answers'] = []
  for (const { topic, payload } of messages) {
    const name = deviceIn(topic)
    try {
      takeDue(deps, name) // older readings first
      answers.push(settle(deps, name, payload, topic))
    } catch (problem) {
      return { answers, problem }
    }
  }
  return { answers }
}

/** Tries again what is held. Killed in between, it may repeat a reading, which counts once. */
export function retryHeld(deps: MqttDeps): void {
  for (const name of deps.held.names()) takeDue(deps, name)
}

function takeDue(deps: MqttDeps, name: string): void {
  const { held, onStored } = deps
  const now = latestAt(deps)
  for (let one = held.first(name, now); one; one = held.first(name, now)) {
    settle(deps, name, one.payload, '')
    held.remove(one.id)
    onStored()
  }
  if (!held.names().includes(name)) clearAlarm('held', name)
}

/** Readings may be dated so far ahead of our clock. */
const latestAt = ({ clock }: MqttDeps): number => Math.floor(clock.nowMs() / 1_000) + MAX_AHEAD_SECONDS

const reportHeld = (name: string) =>
  raiseAlarm({
    code: 'held',
    subject: name,
    message: `readings of "${name}" wait here, because their time is still to come`,
  })

/** Holds a message that was refused because its time is still to come. @returns whether that was the reason */
export function holdIfEarly({ held, clock }: MqttDeps, name: string, payload: Uint8Array, error: unknown): boolean {
  const at = error instanceof NexusError && error.code === 'future' ? error.details['at'] : undefined
  if (typeof at !== 'number') return false
  held.add(name, payload, at, Math.floor(clock.nowMs() / 1_000))
  reportHeld(name)
  return true
}

/**
 * Stores a message as a reading, or holds it until its time has come, or sets it aside.
 * @throws NexusError `disk-full` and others that are not about the message
 */
function settle(deps: MqttDeps, name: string, payload: Uint8Array, topic: string): Answer | undefined {
  const { takeMessage, held } = deps
  let json: unknown
  try {
    json = recordingRefusal(deps.refuse, name, () => parse(payload))
    const answer = takeMessage(name, json, topic)
    clearAlarm('bad-message', name)
    return answer
  } catch (error) {
    if (holdIfEarly(deps, name, payload, error)) return undefined
    if (error instanceof NexusError) {
      if (error.exitCode === ExitCode.tryAgain || error.code.startsWith('store-')) throw error
      if (json !== undefined) held.setAside(name, payload, error.message)
    }
    const message = `a message of "${name}" is no reading and was left out: ${(error as Error).message}`
    raiseAlarm({ code: 'bad-message', subject: name, message })
    return undefined
  }
}

/** With the limits of HTTP. @throws NexusError `bad-reading` */
function parse(payload: Uint8Array): unknown {
  if (payload.length > MAX_MESSAGE_BYTES) throw inputError('bad-reading', `it has more than ${MAX_MESSAGE_BYTES} bytes`)
  try {
    return parseLimitedJson(new TextDecoder().decode(payload), maxMessageEntries(payload.length))
  } catch (cause) {
    throw inputError('bad-reading', cause instanceof RangeError ? cause.message : 'it is not JSON', {}, cause)
  }
}

/** An uplink names its device itself, whatever its topic says. */
function findUplinkDevice(devices: BridgeConfig['devices'], payload: Uint8Array): string | undefined {
  try {
    const json = parse(payload)
    if (!isUplink(json)) return undefined
    const { devEui } = parseUplink(json)
    return devices.find(({ lorawan }) => lorawan?.devEui === devEui)?.name
  } catch {
    return undefined // nothing of it will be signed
  }
}

/** Takes messages from all brokers in the configuration. @returns where our own listens, if there is one */
export async function startMqtt(
  { mqtt, lorawan, loggers, devices }: BridgeConfig,
  deps: MqttDeps,
  life: Lifecycle,
  clientId: string,
): Promise<string | undefined> {
  const stopping = new AbortController()
  const take = createTake(deps, stopping.signal)
  const takeUnlessUndated: Take = async (topic, payload, isRetained) => {
    const device = isRetained ? devices.find(({ name }) => name === deviceIn(topic)) : undefined
    if (!device?.message || device.message.time !== undefined) return take(topic, payload)
    deps.refuse?.(device.name, "the broker's retained message has no time. Have the logger publish without retain")
    return undefined
  }
  const listenTo = async (broker: string, topics: string, name: string) =>
    life.add(
      name,
      await subscribe(
        { broker, topics, clientId: `${name}-${clientId}` },
        takeUnlessUndated,
        deps.log,
        deps.links?.add('mqtt', subscriptionName(broker, topics)),
      ),
    )
  if (mqtt?.broker) await listenTo(mqtt.broker, `${mqtt.topic}/+`, 'nexus')
  if (lorawan?.broker) await listenTo(lorawan.broker, UPLINK_TOPICS[lorawan.network], 'uplinks')
  const findDevice = (topic: string, payload: Uint8Array) => findUplinkDevice(devices, payload) ?? deviceIn(topic)
  const own = mqtt?.listen && (await startBroker(mqtt.listen, take, createAccess(loggers), findDevice))
  if (own) life.add('broker', own.stop)
  life.add('messages', () => stopping.abort())
  return own?.url
}
