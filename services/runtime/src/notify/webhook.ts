import { createHmac } from 'node:crypto'
import type { WebhookConfig } from '../alerts/config.ts'
import type { Transport } from './transport.ts'

const TIMEOUT_MS = 20_000

/** Posts JSON, and follows no redirect. */
export const webhookTransport = ({ url, secret }: WebhookConfig): Transport<{ id: string; body: string }> => ({
  async send({ id, body }) {
    const timestamp = Math.floor(Date.now() / 1_000)
    const headers = {
      'content-type': 'application/json',
      'webhook-id': id,
      'webhook-timestamp': `${timestamp}`,
      ...(secret ? { 'webhook-signature': signWebhook(secret, id, timestamp, body) } : {}),
    }
    try {
      const signal = AbortSignal.timeout(TIMEOUT_MS)
      const answer = await fetch(url, { method: 'POST', headers, body, signal, redirect: 'manual' })
      await answer.body?.cancel()
      return answer.ok ? { delivery: 'sent' } : { delivery: 'deferred', problem: `${answer.status}` }
    } catch {
      return { delivery: 'unknown', problem: 'no answer' }
    }
  },
})

/** Standard Webhooks 1.0. */
export function signWebhook(secret: string, id: string, timestamp: number, body: string): string {
  const key = Buffer.from(secret.replace('whsec_', ''), 'base64')
  return `v1,${createHmac('sha256', key).update(`${id}.${timestamp}.${body}`).digest('base64')}`
}
