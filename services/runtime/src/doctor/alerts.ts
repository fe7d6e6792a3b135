import { randomUUID } from 'node:crypto'
import { createMailer, postWebhook, webhookBody } from '../alerts/channels.ts'
import type { ChannelsConfig } from '../alerts/config.ts'
import { errorFields } from '../service/log.ts'
import { hostOf } from '../service/secrets.ts'
import { bad, type Finding, good } from './finding.ts'

/** Sends a message by each channel. Its list of alerts is empty, so a program that reads that list pages nobody. */
export function sendTestAlert({ mail, webhook }: Partial<ChannelsConfig>, about: string): Promise<Finding[]> {
  const id = `test-${randomUUID()}`
  const subject = `${about}: test alert`
  const text = 'Somebody ran `nexus node doctor`. Alarms will reach you in this way. There is nothing to do.'
  const sent = [
    mail && attempt('mail', mail.host, async () => createMailer(mail)({ id, to: mail.to, subject, text })),
    webhook &&
      attempt('webhook', hostOf(webhook.url), () =>
        postWebhook(webhook, id, webhookBody(webhook, `${subject}\n${text}`, [])),
      ),
  ]
  return Promise.all(sent.filter(one => one !== undefined))
}

async function attempt(channel: string, host: string, send: () => Promise<string | undefined>): Promise<Finding> {
  const problem = await send().catch(error => errorFields(error).error)
  return problem === undefined
    ? good('alerts', `${host} took a test alert by ${channel}: see that it arrives`)
    : bad('alerts', `${host} did not take a test alert: ${problem}`, `Check that server, and alerts.${channel}.`)
}
