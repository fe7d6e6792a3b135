import { createHmac } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createTransport } from 'nodemailer'
import type { AlertsConfig, MailConfig, WebhookConfig } from './config.ts'
import type { Notice } from './journal.ts'

/** One way to tell people. `id` is the same when a message is repeated. */
export interface Channel {
  name: string
  /** @throws NexusError `not-told`, which never contains an address */
  send(notices: readonly Notice[], id: string): Promise<void>
}

const TIMEOUT_MS = 20_000

/** @param about begins the subject of e-mails */
export const channelsOf = (
  { mail, webhook }: Pick<AlertsConfig, 'mail' | 'webhook'>,
  about = 'Field stations',
): Channel[] => [...(mail ? [mailChannel(mail, about)] : []), ...(webhook ? [webhookChannel(webhook)] : [])]

/** @returns a function that sends one e-mail, and gives the reason if the server did not take it */
export function createMailer({ host, port, user, passwordFile, from }: Omit<MailConfig, 'to'>) {
  const pass = passwordFile && readFileSync(passwordFile, 'utf8').trim()
  const transport = createTransport({
    host,
    port,
    secure: port === 465,
    connectionTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
    ...(user ? { auth: { user, pass: pass ?? '' }, requireTLS: true } : {}),
  })
  return ({
    id,
    to,
    subject,
    text,
  }: {
    id: string
    to: string[]
    subject: string
    text: string
  }): Promise<string | undefined> =>
    transport.sendMail({ from, to, subject, text, messageId: `<${id}@nexus>` }).then(
      () => undefined,
      // the server's own words can contain addresses
      (error: { code?: string; responseCode?: number }) => [error.code, error.responseCode].filter(Boolean).join(' '),
    )
}

/** Follows no redirect. @returns the reason if the receiver did not take it */
export async function postWebhook(
  { url, secret }: WebhookConfig,
  id: string,
  body: string,
): Promise<string | undefined> {
  const timestamp = Math.floor(Date.now() / 1_000)
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': `${timestamp}`,
    ...(secret ? { 'webhook-signature': signatureOf(secret, id, timestamp, body) } : {}),
  }
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS)
    const answer = await fetch(url, { method: 'POST', headers, body, signal, redirect: 'manual' })
    await answer.body?.cancel()
    return answer.ok ? undefined : `${answer.status}`
  } catch {
    return 'no answer'
  }
}

function mailChannel(config: MailConfig, about: string): Channel {
  const { host, to } = config
  const sendMail = createMailer(config)
  return {
    name: 'mail',
    async send(notices, id) {
      const reason = await sendMail({ id, to, subject: `${about}: ${subjectOf(notices)}`, text: textOf(notices) })
      if (reason !== undefined)
        throw tryAgainError('not-told', `${host} did not take an alert by e-mail: ${reason}`, { host })
    },
  }
}

function webhookChannel(config: WebhookConfig): Channel {
  const { host } = new URL(config.url)
  return {
    name: 'webhook',
    async send(notices, id) {
      const body = JSON.stringify({
        alerts: notices.map(({ id: _, ...one }) => ({ ...one, at: formatUtcSeconds(one.at) })),
      })
      const reason = await postWebhook(config, id, body)
      if (reason !== undefined) throw tryAgainError('not-told', `${host} did not take an alert: ${reason}`, { host })
    },
  }
}

/** Standard Webhooks 1.0. */
export function signatureOf(secret: string, id: string, timestamp: number, body: string): string {
  const key = Buffer.from(secret.replace('whsec_', ''), 'base64')
  return `v1,${createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64')}`
}

function subjectOf(notices: readonly Notice[]): string {
  const began = notices.filter(({ state }) => state === 'began').length
  const parts = [began > 0 ? `${began} new` : [], notices.length > began ? `${notices.length - began} over` : []].flat()
  return parts.join(', ')
}

function textOf(notices: readonly Notice[]): string {
  const lines = (state: Notice['state'], title: string) => {
    const found = notices.filter(one => one.state === state)
    return found.length === 0 ? [] : [title, ...found.map(one => `- ${one.message} (${formatUtcSeconds(one.at)})`), '']
  }
  return [...lines('began', 'New'), ...lines('ended', 'Over')].join('\n')
}
