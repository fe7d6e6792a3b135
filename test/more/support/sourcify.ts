/** A server with Sourcify's API v2 (https://sourcify.dev/server/api-docs). */
import { randomUUID } from 'node:crypto'
import type { Address, PublicClient } from 'viem'
import { type Answered, type Asked, findChain, matchSubmission, type Submission, serveJson } from './verifying.ts'

export type Sourcify = Awaited<ReturnType<typeof startSourcify>>

interface Job {
  client: PublicClient
  chainId: string
  submission: Submission
  /** So many more requests to the server find it running. */
  queued: number
  isCompleted: boolean
}

const toError = (customCode: string, message: string) => ({ customCode, message, errorId: randomUUID() })

/** It compiles what it is sent, and compares the code on chain. @param rpcUrls one for each chain */
export async function startSourcify(rpcUrls: string[]) {
  /** The names of the contracts whose source compiled to the code on chain, by address in lower case. */
  const verified = new Map<string, string>()
  /** A test can change these. */
  const state = {
    /** So many of the next requests are too fast. */
    rateLimited: 0,
    /** For so many requests, a new job runs. */
    queued: 0,
    /** Requests about this address end with an internal error. */
    broken: '',
    /** Jobs end with an internal error. */
    hasNoCompiler: false,
  }
  const jobs = new Map<string, Job>()

  /** Code without a hash of its metadata can be no exact match. */
  function describeContract(chainId: string, address: Address) {
    const match = verified.has(address) ? 'match' : null
    return { match, creationMatch: null, runtimeMatch: match, chainId, address }
  }

  async function work(): Promise<void> {
    for (const job of jobs.values()) {
      if (job.isCompleted || job.queued-- > 0) continue
      const { address, identifier } = job.submission
      if (!state.hasNoCompiler && (await matchSubmission(job.client, job.submission)))
        verified.set(address, `${identifier.split(':').at(-1)}`)
      job.isCompleted = true
    }
  }

  function describeJob(verificationId: string): Answered {
    const job = jobs.get(verificationId)
    if (!job)
      return { status: 404, body: toError('job_not_found', `No verification job found for id ${verificationId}`) }
    const contract = describeContract(job.chainId, job.submission.address)
    const hasFailed = job.isCompleted && !contract.match
    const cause = state.hasNoCompiler
      ? toError('internal_error', 'Something went wrong')
      : toError('no_match', "The onchain and recompiled bytecodes don't match.")
    const error = hasFailed ? cause : undefined
    return { body: { isJobCompleted: job.isCompleted, verificationId, contract, error } }
  }

  function submit(client: PublicClient, chainId: string, address: Address, body: string): Answered {
    const { stdJsonInput: input, compilerVersion: version, contractIdentifier: identifier } = JSON.parse(body)
    if (!input?.language || !input.sources || !version || !identifier?.includes(':'))
      return { status: 400, body: toError('invalid_parameter', 'The request lacks a field.') }
    if (jobs.values().some(job => job.submission.address === address && !job.isCompleted))
      return { status: 429, body: toError('duplicate_verification_request', `${address} is already being verified.`) }
    const verificationId = randomUUID()
    const submission = { address, input, identifier, version }
    jobs.set(verificationId, { client, chainId, submission, queued: state.queued, isCompleted: false })
    return { status: 202, body: { verificationId } }
  }

  async function answer({ method, url, body }: Asked): Promise<Answered> {
    if (state.rateLimited-- > 0)
      return { status: 429, headers: { 'retry-after': '7' }, body: toError('too_many_requests', 'Too many requests') }
    await work()
    const [, route, id = '', given] = /^\/v2\/(verify|contract)\/([\w-]+)(?:\/(0x\w{40}))?$/.exec(url.pathname) ?? []
    if (!route) return { status: 404, body: toError('route_not_found', 'The requested resource was not found') }
    if (!given) return describeJob(id)
    const address = given.toLowerCase() as Address // still an address
    if (address === state.broken) return { status: 500, body: toError('internal_error', 'Something went wrong') }
    const client = await findChain(rpcUrls, id)
    if (!client) return { status: 400, body: toError('unsupported_chain', `Chain ${id} not found`) }
    if (route === 'verify' && method === 'POST') return submit(client, id, address, body)
    return { status: verified.has(address) ? 200 : 404, body: describeContract(id, address) }
  }

  return { ...(await serveJson(answer)), verified, state, countSubmissions: () => jobs.size }
}
