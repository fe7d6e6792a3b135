/** Sourcify's API v2. It compares the code on chain, and finds the constructor's arguments itself. */
import { inputError, tryAgainError } from '@nexus/kit/errors'
import type { Clock } from '@nexus/runtime/service/clock'
import { hostOf } from '@nexus/runtime/service/secrets'
import { z } from 'zod'
import { standardInput } from '../network/sources.ts'
import { askVerifier, type Progress, type Reply, type Verifier } from './verifier.ts'

export const SOURCIFY_URL = 'https://sourcify.dev/server'

const errorSchema = z.object({ customCode: z.string(), message: z.string() })
const contractSchema = z.object({ match: z.string().nullable() })
const ticketSchema = z.object({ verificationId: z.string() })
const jobSchema = z.object({ isJobCompleted: z.boolean(), error: errorSchema.nullish(), contract: contractSchema })

const DUPLICATE = 'duplicate_verification_request'
const COMPILING = 'Sourcify has not finished compiling it'

/** A second request for a contract has the status of a rate limit too. */
const isRateLimit = ({ status, body }: Reply) =>
  status === 429 && errorSchema.safeParse(body).data?.customCode !== DUPLICATE

function toProgress({ customCode, message }: z.infer<typeof errorSchema>): Progress {
  if (customCode === 'already_verified') return { kind: 'already-published' }
  if (customCode === DUPLICATE || customCode === 'job_not_found') return { kind: 'pending', cause: COMPILING }
  return { kind: 'refused', cause: `${message} (${customCode})` }
}

export function createSourcify(clock: Clock, baseUrl: string): Verifier {
  function ask(path: string, json?: object): Promise<Reply> {
    const url = new URL(baseUrl)
    url.pathname = `${url.pathname.replace(/\/$/, '')}/v2/${path}`
    const headers = { 'content-type': 'application/json' }
    return askVerifier(clock, url, json ? { method: 'POST', headers, body: JSON.stringify(json) } : {}, isRateLimit)
  }
  function readError({ status, body }: Reply): Progress {
    const { data } = errorSchema.safeParse(body)
    return data
      ? toProgress(data)
      : { kind: 'refused', cause: `its answer has the status ${status}, and names no cause` }
  }

  return {
    async isPublished({ chainId, address }) {
      const { status, body } = await ask(`contract/${chainId}/${address}`)
      const { data } = contractSchema.safeParse(body)
      if (data) return data.match !== null
      if (status === 400 && errorSchema.safeParse(body).success) return false // submitting gives the cause
      throw inputError(
        'bad-verifier',
        `${hostOf(baseUrl)} answers with the status ${status}, and not as Sourcify's API v2 does: give --verifier-url in the form of ${SOURCIFY_URL}`,
      )
    },

    async submit({ chainId, address, input, contract, compiler }) {
      const reply = await ask(`verify/${chainId}/${address}`, {
        stdJsonInput: standardInput(input),
        compilerVersion: compiler.replace(/^v/, ''),
        contractIdentifier: contract,
      })
      const { data } = ticketSchema.safeParse(reply.body)
      return data ? { kind: 'pending', cause: COMPILING, job: data.verificationId } : readError(reply)
    },

    async check(_, job) {
      const reply = await ask(`verify/${encodeURIComponent(job)}`)
      const { data } = jobSchema.safeParse(reply.body)
      if (!data) return readError(reply)
      if (!data.isJobCompleted) return { kind: 'pending', cause: COMPILING, job }
      if (data.error?.customCode === 'internal_error')
        throw tryAgainError('verifier-unavailable', `${hostOf(baseUrl)} has ended the job with an error of its own`)
      if (data.error) return toProgress(data.error)
      return data.contract.match ? { kind: 'published' } : { kind: 'refused', cause: 'its job ended without a match' }
    },
  }
}
