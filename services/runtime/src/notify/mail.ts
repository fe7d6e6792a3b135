import { readLimited } from '@nexus/kit/read-file'
import { createTransport } from 'nodemailer'
import type { MailConfig } from '../alerts/config.ts'
import type { Reply, Transport } from './transport.ts'

const TIMEOUT_MS = 20_000

export interface Mail {
  id: string
  to: string[]
  subject: string
  text: string
}

export function mailTransport({ host, port, user, passwordFile, from }: Omit<MailConfig, 'to'>): Transport<Mail> {
  const pass = passwordFile && readLimited(passwordFile).toString().trim()
  const smtp = createTransport({
    host,
    port,
    secure: port === 465,
    connectionTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
    ...(user ? { auth: { user, pass: pass ?? '' }, requireTLS: true } : {}),
  })
  return {
    send: ({ id, to, subject, text }) =>
      smtp
        .sendMail({ from, to, subject, text, messageId: `<${id}@nexus>` })
        .then(() => ({ delivery: 'sent' }), readFailure),
  }
}

/** It gives only codes, because the server's own words can contain addresses. */
const readFailure = ({ code, responseCode }: { code?: string; responseCode?: number }): Reply => ({
  delivery: responseCode === undefined ? 'unknown' : 'deferred',
  problem: [code, responseCode].filter(Boolean).join(' '),
})
