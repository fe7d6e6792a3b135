/** Etherscan's API v2, which serves all its chains with one key. It has no codes for its errors, so their words are read here. */
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import type { Clock } from '@nexus/runtime/service/clock'
import { hostOf } from '@nexus/runtime/service/secrets'
import type { Hex } from 'viem'
import { z } from 'zod'
import { standardInput } from '../network/sources.ts'
import type { Target } from './targets.ts'
import { askVerifier, type Progress, type Reply, type Verifier } from './verifier.ts'

export const ETHERSCAN_URL = 'https://api.etherscan.io/v2/api'

export interface EtherscanDeps {
  clock: Clock
  /** Reads a constructor's arguments from the chain. Undefined if it does not show them. */
  readArguments(target: Target): Promise<Hex | undefined>
}

const answerSchema = z.object({ status: z.string(), message: z.string().optional(), result: z.unknown() })
const sourcesSchema = z.array(z.object({ SourceCode: z.string().optional() }))
const creationsSchema = z.array(z.object({ creationBytecode: z.string() }))

const DAILY_LIMIT = /daily.*limit/i
const RATE_LIMIT = /rate limit|too many/i
const BAD_KEY = /(invalid|missing) api ?key/i
const KNOWN = /already verified/i
const NOT_INDEXED = /unable to locate contractcode/i
const QUEUED = 'it is in the queue of the explorer'

function isRateLimit({ status, body }: Reply): boolean {
  const text = answerSchema.safeParse(body).data?.result
  return status === 429 || (typeof text === 'string' && RATE_LIMIT.test(text) && !DAILY_LIMIT.test(text))
}

export function createEtherscan({ clock, readArguments }: EtherscanDeps, baseUrl: string, apiKey: string): Verifier {
  const host = hostOf(baseUrl)
  /** The jobs that were submitted without arguments. */
  const incomplete = new Set<string>()

  /** @throws NexusError `bad-verifier`, `bad-api-key`, `verifier-quota` */
  async function ask({ chainId }: Target, action: string, query: Record<string, string>, form?: URLSearchParams) {
    const url = new URL(baseUrl)
    const fields = { chainid: `${chainId}`, module: 'contract', action, apikey: apiKey, ...query }
    for (const [name, value] of Object.entries(fields)) url.searchParams.set(name, value)
    const { status, body } = await askVerifier(clock, url, form ? { method: 'POST', body: form } : {}, isRateLimit)
    const { data } = answerSchema.safeParse(body)
    if (!data)
      throw inputError(
        'bad-verifier',
        `${host} answers with the status ${status}, and not as Etherscan's API does: give --verifier-url in the form of ${ETHERSCAN_URL}`,
      )
    const isDone = data.status === '1'
    // An answer can quote its request.
    const text = (typeof data.result === 'string' ? data.result : (data.message ?? '')).replaceAll(apiKey, '…')
    if (!isDone && BAD_KEY.test(text))
      throw inputError('bad-api-key', `${host} refuses the key in ETHERSCAN_API_KEY: ${text}`)
    if (!isDone && DAILY_LIMIT.test(text)) throw tryAgainError('verifier-quota', `${host} takes no more today: ${text}`)
    return { isDone, text, result: data.result }
  }

  /** The explorer has each contract's creation code, also where a factory ran it. Its free plan withholds that on some chains. */
  async function findArguments(target: Target): Promise<string | undefined> {
    if (!target.artifact) return ''
    const { abi, bytecode } = ownArtifact(target.artifact)
    const count = abi.find(item => item.type === 'constructor')?.inputs.length ?? 0
    if (count === 0) return ''
    const { result } = await ask(target, 'getcontractcreation', { contractaddresses: target.address })
    const creation = creationsSchema.safeParse(result).data?.[0]?.creationBytecode
    if (creation?.startsWith(bytecode)) return creation.slice(bytecode.length)
    // Built with another contract's settings, it has other creation code than its artifact. Such contracts take only addresses.
    if (creation && target.input !== target.artifact) return creation.slice(-64 * count)
    return (await readArguments(target))?.slice(2)
  }

  return {
    async isPublished(target) {
      const { result } = await ask(target, 'getsourcecode', { address: target.address })
      return Boolean(sourcesSchema.safeParse(result).data?.[0]?.SourceCode)
    },

    async submit(target): Promise<Progress> {
      const encoded = await findArguments(target)
      const form = new URLSearchParams({
        contractaddress: target.address,
        codeformat: 'solidity-standard-json-input',
        sourceCode: JSON.stringify(standardInput(target.input)),
        contractname: target.contract,
        compilerversion: target.compiler,
        constructorArguments: encoded ?? '',
        constructorArguements: encoded ?? '', // as version 1 spelt it, and explorers that copy its API still do
      })
      const { isDone, text } = await ask(target, 'verifysourcecode', {}, form)
      if (KNOWN.test(text)) return { kind: 'already-published' }
      if (NOT_INDEXED.test(text)) return { kind: 'pending', cause: 'the explorer does not know the contract yet' }
      if (!isDone) return { kind: 'refused', cause: text }
      if (encoded === undefined) incomplete.add(text)
      return { kind: 'pending', cause: QUEUED, job: text }
    },

    async check(target, job): Promise<Progress> {
      const { isDone, text } = await ask(target, 'checkverifystatus', { guid: job })
      if (/^(pending|in progress)/i.test(text)) return { kind: 'pending', cause: QUEUED, job }
      if (KNOWN.test(text)) return { kind: 'already-published' }
      if (isDone && /^pass/i.test(text)) return { kind: 'published' }
      const advice =
        ". It was sent without its constructor's arguments, which neither the explorer nor the endpoint shows: publish it to Sourcify, which needs none"
      return { kind: 'refused', cause: incomplete.has(job) ? `${text.replace(/\.$/, '')}${advice}` : text }
    },
  }
}
