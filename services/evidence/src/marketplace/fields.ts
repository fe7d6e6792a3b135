/** Fields that all parts of a marketplace pack share. */
import type { Hex } from '@nexus/kit/canonical'
import { z } from 'zod'

export const PACK_NAME = /^[a-z0-9]+(-[a-z0-9]+)*$/
export const MAX_AUTHOR_BPS = 2_000

export const name = z.string().max(40).regex(PACK_NAME, 'lower-case words with hyphens, such as lake-level')
export const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash') as z.ZodType<Hex, string> // hex by the pattern
export const version = z.string().regex(/^(0|[1-9]\d{0,3})(\.(0|[1-9]\d{0,3})){2}$/, 'a version such as 1.0.0')
export const authorBps = z.int().min(0).max(MAX_AUTHOR_BPS)

/** Terminals obey control characters, and direction overrides can disguise a host. */
export const line = (max: number) =>
  z
    .string()
    .min(1)
    .max(max)
    .regex(/^[^\p{Cc}\p{Cs}\u2028-\u202e\u2066-\u2069]*$/u, 'one line of text, without control characters')

/** Whether a URL has TLS, or leads to this machine. It must hold no login. */
export function isSecureUrl(text: string): boolean {
  if (!URL.canParse(text)) return false
  const { protocol, hostname, username, password } = new URL(text)
  const isLocal = protocol === 'http:' && ['127.0.0.1', 'localhost', '[::1]'].includes(hostname)
  return (protocol === 'https:' || isLocal) && username === '' && password === ''
}

export const secureUrl = line(500).refine(isSecureUrl, 'an https URL without a login')

export const boundedRecord = <Value extends z.ZodType>(key: z.ZodString, value: Value, max: number) =>
  z.record(z.string(), value).superRefine((record, context) => {
    const keys = Object.keys(record)
    if (keys.length > max) return context.addIssue({ code: 'custom', message: `at most ${max} entries` })
    for (const one of keys) {
      const [issue] = key.safeParse(one).error?.issues ?? []
      if (issue) context.addIssue({ code: 'custom', path: [one], message: `renamed: ${issue.message}` })
    }
  })
