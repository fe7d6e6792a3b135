import { type NexusError, tryAgainError } from '@nexus/kit/errors'
import { type Account, type Ask, unclear } from '@nexus/payments/provider'
import { type Answer, jsonOf } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { failureText } from './failures.ts'
import { requestSigner, signingSchema } from './signing.ts'

export const pawapaySchema = z.strictObject({
  /** Whose wallet pays, as ISO 3166 with three letters, such as `KEN`, if the account has several. */
  country: z.string().length(3).optional(),
  /** The account's name at pawaPay. A member of the committee pins it, to know that its token is of the provider's account. */
  companyName: z.string().trim().min(1).optional(),
  signing: signingSchema.optional(),
  /** Where pawaPay posts the link to a statement. By default, the account's callback for deposits. */
  statementCallbackUrl: z.url({ protocol: /^https$/ }).optional(),
})
export type PawapaySettings = z.infer<typeof pawapaySchema>

const MOVES_MONEY = /^\/v2\/(payouts|deposits|refunds)(\/bulk)?$/

/** Sends requests to pawaPay. Those that move money are signed if the connection has a key. @throws NexusError `bad-config` */
export function pawaPayAsker({ ask, url, settings: { signing }, clock }: Account<PawapaySettings>): Ask {
  if (!signing) return ask
  const headersFor = requestSigner(signing, clock)
  return async (method, route, more = {}) => {
    if (method !== 'POST' || !more.body || !MOVES_MONEY.test(route)) return ask(method, route, more)
    const signed = await headersFor(`${url}${route}`, more.body)
    return ask(method, route, { ...more, headers: { ...more.headers, ...signed } })
  }
}

export const jsonBody = (value: unknown) => ({ body: new TextEncoder().encode(JSON.stringify(value)) })

const failed = z.object({ failureReason: z.object({ failureCode: z.string().regex(/^\w{1,64}$/) }) })
/** The failure code of an answer. Its message is dropped: it can quote a phone number. */
export const failureOf = (answer: Answer): string | undefined =>
  failed.safeParse(jsonOf(answer)).data?.failureReason.failureCode

/** The error of an answer that cannot be used. `provider-denies`: no request will work until the token or key is corrected. */
export function answerError(what: string, answer: Answer): NexusError {
  const { status } = answer
  const failureCode = failureOf(answer)
  if (failureCode === undefined) return unclear(what, status)
  return tryAgainError(
    status === 401 || status === 403 ? 'provider-denies' : 'bank-unclear',
    `pawaPay answered ${status} when asked for ${what}: ${failureText(failureCode)}`,
    { status, failureCode },
  )
}
