/** What a rail's warnings need and its public file must not have: phones, logins, and addresses on site. */
import { outputSchema } from '@nexus/edge-bridge/outputs/config'
import { warningSchema } from '@nexus/edge-bridge/warnings/config'
import { alertsSchema } from '@nexus/runtime/alerts/config'
import { listenSchema } from '@nexus/runtime/service/config'
import { z } from 'zod'

const { url, people, ask, smsGateway, sender, area, sirens, keys, agents } = warningSchema.shape
const { name, coil, stop, maxSeconds, maxTimesADay } = outputSchema.shape

const relay = z
  .string()
  .regex(/^[\w.-]+:\d{1,5}$/, 'host:port, such as 192.168.1.30:502')
  .transform(text => ({ host: text.replace(/:.*/, ''), port: Number(text.replace(/.*:/, '')) }))

/** A siren whose Modbus relay the rail's own receiver switches. */
const relaySchema = sirens
  .unwrap()
  .element.pick({ danger: true, approved: true })
  .extend({
    name,
    relay,
    coil,
    stop,
    maxSeconds,
    maxTimesADay,
    until: z.iso.datetime({ offset: true }),
  })

const audienceSchema = z.strictObject({
  people,
  ask,
  area,
  sirens,
  relays: z.array(relaySchema).default([]),
  keys,
  agents,
})

export const localSchema = z.strictObject({
  url,
  listen: listenSchema.optional(),
  smsGateway,
  sender,
  /** Who is told when a gauge or a siren fails. */
  alerts: alertsSchema.optional(),
  /** By playbook, so that a new pack never sounds another's siren. */
  warnings: z.record(z.string(), audienceSchema),
})
export type LocalFile = z.infer<typeof localSchema>
