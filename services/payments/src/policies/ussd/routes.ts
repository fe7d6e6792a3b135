import { setTimeout } from 'node:timers/promises'
import { readPhone } from '@nexus/kit/destination'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { errorFields } from '@nexus/runtime/service/log'
import { z } from 'zod'
import { createVoice } from '../../formats/sms/phrases.ts'
import { isSameSecret } from '../premiums/routes.ts'
import { findLanguage, type MenuDeps, menu } from './menu.ts'
import { createSessions } from './sessions.ts'

/** The gateway gives up after ten seconds. */
const REPLY_MS = 8_000

const callback = z.object({
  sessionId: z.string().min(1).max(200),
  phoneNumber: z.string().max(30),
  text: z.string().default(''),
})

/** The callback of Africa's Talking: a form comes in, and plain text that begins with CON or END goes out. Only its address is secret. */
export function serveUssd(server: FastifyInstance, deps: MenuDeps, secret: string): void {
  const answer = createSessions(deps.clock, ({ phone }) => {
    deps.buyers.refresh()
    return menu(deps, phone)
  })

  server.register(async routes => {
    routes.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'string' }, (_, body, done) =>
      done(null, Object.fromEntries(new URLSearchParams(`${body}`))),
    )
    // The usual handler would log the address.
    routes.setErrorHandler(async (error: Error & { statusCode?: number }, _, reply) => {
      deps.log.error(errorFields(error), 'USSD request failed')
      return reply.code(error.statusCode ?? 503).send('END')
    })
    routes.post<{ Params: { '*': string } }>('/ussd/*', { bodyLimit: 8_192 }, async ({ params, body }, reply) => {
      if (!isSameSecret(params['*'], secret)) return reply.callNotFound()
      const { data } = callback.safeParse(body)
      if (!data) return reply.code(400).send('expected a form with sessionId, phoneNumber and text')
      const { language } = deps.config.sms
      const number = readPhone(data.phoneNumber.trim(), deps.country)
      if ('problem' in number) return `END ${createVoice(language).say('noOffers')}`
      const phone = number.to
      const screen = answer({ sessionId: data.sessionId, phone, text: data.text }).catch(error => {
        deps.log.error(errorFields(error), 'USSD request failed')
        return null
      })
      const inTime = await Promise.race([screen, setTimeout(REPLY_MS, null, { ref: false })])
      return inTime ?? `END ${createVoice(findLanguage(deps, phone) ?? language).say('busy')}`
    })
  })
}
