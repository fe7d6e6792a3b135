import { z } from 'zod'
import { fieldSchema } from '../intake/mapping.ts'

/** How uplinks of LoRaWAN devices come. */
export const lorawanSchema = z
  .strictObject({
    network: z.enum(['chirpstack', 'things-stack']),
    /** The network's MQTT broker. */
    broker: z.url({ protocol: /^(mqtts?|wss?)$/, error: 'an mqtt(s) or ws(s) URL' }).optional(),
    /** The network posts uplinks to /uplinks, and shows this as `Authorization: Bearer …`. */
    token: z.string().min(20, 'at least 20 characters, which nobody can guess').optional(),
  })
  .refine(({ broker, token }) => broker !== undefined || token !== undefined, {
    error: 'expected a broker, a token, or both',
  })
export type LorawanConfig = z.infer<typeof lorawanSchema>

export const lorawanDeviceSchema = z.strictObject({
  devEui: z
    .string()
    .regex(/^[0-9a-fA-F]{16}$/, '16 hex digits')
    .transform(text => text.toLowerCase()),
  /** The device sends an amount of rain so often, and never in between. Left out, any lost frame may have held one. */
  everySeconds: z.int().min(10).max(86_400).optional(),
  /** Where the network's decoder puts the values of a device that does not sign. */
  values: z.array(fieldSchema).max(16).default([]),
})
export type LorawanDevice = z.infer<typeof lorawanDeviceSchema>
