import { inputError } from '@nexus/kit/errors'
import { fillPlaceholders, listPlaceholders } from '@nexus/kit/placeholders'
import { readJsonFile } from '@nexus/kit/read-file'
import { z } from 'zod'
import { parseConfig } from '../service/config.ts'
import { readReply } from './sms-replies.ts'
import type { Delivery, Reply, Transport } from './transport.ts'

export type { Delivery } from './transport.ts'

export interface Sms {
  /** The same for ever for each person and event. */
  id: string
  /** Such as +254712345678. */
  phone: string
  text: string
}

const isSafe = ({ protocol, hostname }: URL) =>
  protocol === 'https:' || (protocol === 'http:' && ['localhost', '127.0.0.1'].includes(hostname))
const texts = z.record(z.string(), z.string())

const schema = z
  .strictObject({
    title: z.string().min(1),
    url: z
      .url()
      .refine(
        text => URL.canParse(text) && isSafe(new URL(text)),
        'a URL with https://, because it gets phone numbers',
      ),
    headers: texts.default({}),
    form: texts.optional(),
    json: z.json().optional(),
    accepted: z.string().min(1).optional(),
    refused: z.array(z.string().min(1)).optional(),
    later: z.array(z.string().min(1)).optional(),
    knowsCopies: z.boolean().default(false),
  })
  .refine(({ form, json }) => (form === undefined) !== (json === undefined), 'give either "form" or "json"')
/** How a gateway takes a message. Each field is explained in docs/reference/providers.md. */
export type Gateway = z.infer<typeof schema>

/** @throws NexusError `bad-config` */
export function readGateway(file: string): Gateway {
  let json: unknown
  try {
    json = readJsonFile(file)
  } catch (cause) {
    throw inputError('bad-config', `${file} cannot be read as JSON: ${(cause as Error).message}`, { file }, cause)
  }
  return parseConfig(json, schema, file)
}

/** Hands one message to a gateway. */
export type Deliver = (sms: Sms) => Promise<Delivery>

type Values = Readonly<Record<string, string | undefined>>

/** Replaces `{name}` in every text of a JSON value. The values stay values: they cannot add fields. */
function filled(template: unknown, values: Values): unknown {
  if (typeof template === 'string') return fillPlaceholders(template, values)
  if (Array.isArray(template)) return template.map(one => filled(one, values))
  if (template === null || typeof template !== 'object') return template
  return Object.fromEntries(Object.entries(template).map(([name, one]) => [name, filled(one, values)]))
}

/** Errors before a connection exists. */
const NOT_CONNECTED = [
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'ENETUNREACH',
  'EHOSTUNREACH',
  'UND_ERR_CONNECT_TIMEOUT',
]
const BAD_CERTIFICATE = /CERT|UNABLE_TO_VERIFY/
const TIMEOUT_MS = 30_000

/**
 * @param secrets what headers name in braces
 * @throws NexusError `no-secret`
 */
export function smsTransport(gateway: Gateway, secrets: Values): Transport<Sms> {
  const { url, form, json } = gateway
  const headers = filled(gateway.headers, secrets) as Record<string, string> // texts, as before
  const [missing] = listPlaceholders(Object.values(headers).join(' '))
  if (missing)
    throw inputError('no-secret', `set the environment variable ${missing}: "headers" of the gateway names it`)
  const send = async ({ id, phone, text }: Sms): Promise<Reply> => {
    const values = { id, phone, digits: phone.replace('+', ''), text }
    const body = form
      ? new URLSearchParams(filled(form, values) as Record<string, string>) // texts, as before
      : JSON.stringify(filled(json, values))
    const type = form ? 'application/x-www-form-urlencoded' : 'application/json'
    try {
      const response = await fetch(url, {
        method: 'POST',
        redirect: 'manual',
        headers: { 'content-type': type, ...headers },
        body,
        signal: AbortSignal.timeout(TIMEOUT_MS),
      })
      // Some gateways quote the message, whose words say nothing about its fate.
      return readReply(response.status, (await response.text()).replaceAll(JSON.stringify(text), '""'), gateway)
    } catch (error) {
      const { code = '' } = ((error as Error).cause ?? {}) as { code?: string }
      return NOT_CONNECTED.includes(code) || BAD_CERTIFICATE.test(code)
        ? { delivery: 'unsent', problem: `the gateway cannot be reached (${code})` }
        : { delivery: 'unknown', problem: 'the gateway did not answer: look there whether it sends the messages' }
    }
  }
  return { send, knowsCopies: gateway.knowsCopies }
}

/** As `smsTransport`, for callers that report problems apart. `onProblem` gets the reason whenever a message is neither sent nor refused. */
export function httpGateway(gateway: Gateway, secrets: Values, onProblem?: (problem: string) => void): Deliver {
  const { send } = smsTransport(gateway, secrets)
  return async sms => {
    const { delivery, problem } = await send(sms)
    if (problem !== undefined) onProblem?.(problem)
    return delivery
  }
}
