import { channelsSchema } from '@nexus/runtime/alerts/config'
import { z } from 'zod'

/** Without TLS, whoever controls a name could point it at any machine of the operator. */
function isSafePrefix(text: string): boolean {
  const url = URL.parse(text)
  if (!url || url.username || url.password || url.search || url.hostname.includes('*')) return false
  return url.protocol === 'https:' || (url.protocol === 'http:' && ['127.0.0.1', 'localhost'].includes(url.hostname))
}

const allowSchema = z.strictObject({
  webhook: z.array(z.string().refine(isSafePrefix, 'an https URL without a login, query or wildcard')).default([]),
  mail: z
    .array(
      z
        .string()
        .toLowerCase()
        .regex(/^[^@\s]*@[^@\s]+$/, 'an address, or a domain such as @example.org'),
    )
    .default([]),
  sms: z.array(z.string().regex(/^\+[1-9]\d{0,14}$/, 'a number or its beginning, such as +2547')).default([]),
})

/** The operator's settings, in the keeper's configuration. */
export const subscriptionsSchema = z.strictObject({
  manifestFile: z.string().min(1),
  /** Has one file for each subscription. */
  dir: z.string().min(1),
  /** The keeper calls no other destination. */
  allow: allowSchema,
  mail: channelsSchema.shape.mail.unwrap().omit({ to: true }).optional(),
  smsGatewayFile: z.string().min(1).optional(),
  /** E-mails, and texts, of one subscription in 24 hours. Strangers can cause events, and texts cost money. */
  maxMessagesPerDay: z.int().min(1).default(50),
})
export type SubscriptionsConfig = z.infer<typeof subscriptionsSchema>

/** @param at where a path of the configuration leads */
export function resolveSubscriptions(config: SubscriptionsConfig, at: (file: string) => string): SubscriptionsConfig {
  const { manifestFile, dir, mail, smsGatewayFile } = config
  return {
    ...config,
    manifestFile: at(manifestFile),
    dir: at(dir),
    mail: mail && { ...mail, passwordFile: mail.passwordFile && at(mail.passwordFile) },
    smsGatewayFile: smsGatewayFile && at(smsGatewayFile),
  }
}
