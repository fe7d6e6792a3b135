import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { excerpt } from '@nexus/kit/refusal'
import { z } from 'zod'

export const UNDATED = 0
/** No LoRaWAN network is older. Radio gateways without a fix give 1970 or 1980, and old GPS receivers 1,024 weeks too few. */
export const FIRST_NETWORKS = Date.UTC(2015, 0) / 1_000
export const MAX_LATE_SECONDS = 30 * 86_400

/** When a radio gateway heard an uplink by its own clock, and when the network server got it, in unix seconds. */
export interface Reception {
  radio: string
  radioAt: number
  serverAt: number
}

/** One message of a device, as its network hands it on. */
export interface Uplink {
  /** 16 hex digits in lower case. */
  devEui: string
  /** When the network received it, in unix seconds, or `UNDATED`. */
  at: number
  /** Left out if the network does not tell both times. */
  reception?: Reception | undefined
  /** The frame counter. It starts again when the device joins or restarts. */
  counter: number
  /** Another one after each join. */
  session: string
  port: number
  payload: Buffer
  /** The payload as the network's decoder read it. */
  decoded: unknown
  /** A test message, which no device has sent. */
  isSimulated: boolean
}

/** Where the networks publish uplinks by MQTT. */
export const UPLINK_TOPICS = {
  chirpstack: 'application/+/device/+/event/up',
  'things-stack': 'v3/+/devices/+/up',
} as const

const devEui = z
  .string()
  .regex(/^[0-9a-fA-F]{16}$/)
  .transform(text => text.toLowerCase())
const time = z.iso
  .datetime({ offset: true })
  .transform(text => Math.floor(Date.parse(text) / 1_000))
  .optional()
  .catch(undefined) // the owner must hear which device has lost an uplink
const bytes = z
  .base64()
  .default('') // both networks leave out what is empty
  .transform(text => Buffer.from(text, 'base64'))

const counter = z.int().min(0).default(0)
const port = z.int().default(0)
const session = z.string().default('')

/** A radio gateway's time counts if it is so near to that of the network server. */
export const MAX_DRIFT_SECONDS = 60

/** Of the radio gateways that have heard an uplink, one that was in time, or else the first. */
function chooseReception(
  all: readonly { radio: string; radioAt?: number | undefined; serverAt?: number | undefined }[],
) {
  const timed = all.flatMap(({ radio, radioAt, serverAt }): Reception[] =>
    radioAt === undefined || serverAt === undefined ? [] : [{ radio, radioAt, serverAt }],
  )
  return timed.find(({ radioAt, serverAt }) => Math.abs(radioAt - serverAt) <= MAX_DRIFT_SECONDS) ?? timed[0]
}
const radioId = z.string().max(100).catch('').default('')

/** ChirpStack 4: an event `up` in JSON. Its `time` comes from a radio gateway, and `nsTime` from the server. */
const chirpstackSchema = z
  .object({
    time,
    deviceInfo: z.object({ devEui }),
    devAddr: session,
    fCnt: counter,
    fPort: port,
    data: bytes,
    object: z.unknown().optional(),
    rxInfo: z.array(z.object({ gatewayId: radioId, gwTime: time, nsTime: time })).default([]),
  })
  .transform(({ time: radioAt = UNDATED, deviceInfo, devAddr, fCnt, fPort, data, object, rxInfo }): Uplink => {
    const [serverAt = radioAt] = rxInfo.flatMap(({ nsTime }) => nsTime ?? [])
    return {
      devEui: deviceInfo.devEui,
      at: Math.abs(radioAt - serverAt) <= MAX_DRIFT_SECONDS ? radioAt : serverAt,
      reception:
        chooseReception(rxInfo.map(one => ({ radio: one.gatewayId, radioAt: one.gwTime, serverAt: one.nsTime }))) ??
        chooseReception(
          rxInfo.map(one => ({ radio: one.gatewayId, radioAt: radioAt || undefined, serverAt: one.nsTime })),
        ),
      counter: fCnt,
      session: devAddr,
      port: fPort,
      payload: data,
      decoded: object,
      isSimulated: false,
    }
  })

/** The Things Stack 3: an uplink message, the same by webhook and MQTT. */
const thingsStackSchema = z
  .object({
    end_device_ids: z.object({ dev_eui: devEui, dev_addr: session }),
    received_at: time,
    uplink_message: z.object({
      session_key_id: session,
      f_cnt: counter,
      f_port: port,
      frm_payload: bytes,
      decoded_payload: z.unknown().optional(),
      received_at: time,
      rx_metadata: z
        .array(z.object({ gateway_ids: z.object({ gateway_id: radioId }).optional(), time, gps_time: time }))
        .catch([])
        .default([]),
    }),
    simulated: z.boolean().default(false),
  })
  .transform(
    ({ end_device_ids, received_at, uplink_message, simulated }): Uplink => ({
      devEui: end_device_ids.dev_eui,
      at: uplink_message.received_at ?? received_at ?? UNDATED,
      reception: chooseReception(
        uplink_message.rx_metadata.map(one => ({
          radio: one.gateway_ids?.gateway_id ?? '',
          radioAt: one.gps_time ?? one.time,
          serverAt: uplink_message.received_at ?? received_at,
        })),
      ),
      counter: uplink_message.f_cnt,
      session: `${end_device_ids.dev_addr} ${uplink_message.session_key_id}`,
      port: uplink_message.f_port,
      payload: uplink_message.frm_payload,
      decoded: uplink_message.decoded_payload,
      isSimulated: simulated,
    }),
  )

/** Tells an uplink from a plain reading. */
export const isUplink = (json: unknown): boolean =>
  typeof json === 'object' && json !== null && ('deviceInfo' in json || 'end_device_ids' in json)

const OTHER_EVENT = /^(join_accept|uplink_normalized|downlink_\w+|location_solved|service_data)$/

/** A webhook of The Things Stack can post all its events to one address. */
export const isOtherEvent = (json: unknown): boolean =>
  typeof json === 'object' &&
  json !== null &&
  'end_device_ids' in json &&
  !('uplink_message' in json) &&
  Object.keys(json).some(key => OTHER_EVENT.test(key))

/** @throws NexusError `bad-uplink` */
export function parseUplink(json: unknown): Uplink {
  const isChirpstack = typeof json === 'object' && json !== null && 'deviceInfo' in json
  const { data, error } = (isChirpstack ? chirpstackSchema : thingsStackSchema).safeParse(json)
  if (data) return data
  const [issue] = error.issues
  const path = issue?.path.join('.') || 'the body'
  if (path === 'end_device_ids.dev_eui' && !fieldOf(json, path))
    throw inputError(
      'bad-uplink',
      `the device "${printable(excerpt(`${fieldOf(json, 'end_device_ids.device_id') ?? ''}`))}" has no DevEUI, by which devices are told apart: register it with one in The Things Stack`,
      { path },
    )
  throw inputError('bad-uplink', `${path}: ${issue?.message}: expected an uplink of ChirpStack or The Things Stack`, {
    path,
  })
}

/** @param path such as rain.total */
export const fieldOf = (decoded: unknown, path: string): unknown =>
  path
    .split('.')
    .reduce<unknown>(
      (value, name) =>
        typeof value === 'object' && value !== null && Object.hasOwn(value, name)
          ? Reflect.get(value, name)
          : undefined,
      decoded,
    )
