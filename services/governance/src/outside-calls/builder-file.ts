/** Reads a file of Safe's Transaction Builder, and turns it into the entries of a calls file. safe-batch.ts writes such files. */

import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { parseLimitedJson } from '@nexus/kit/json-limits'
import { isAddress } from 'viem'
import { z } from 'zod'

interface Input {
  name?: string | undefined
  type: string
  components?: Input[] | undefined
}

const inputSchema: z.ZodType<Input> = z.lazy(() =>
  z.object({ name: z.string().optional(), type: z.string(), components: z.array(inputSchema).optional() }),
)
const transactionSchema = z.object({
  to: z.string(),
  value: z.union([z.string(), z.int()]).nullish(),
  data: z.string().nullish(),
  operation: z.union([z.string(), z.int()]).nullish(),
  contractMethod: z.object({ name: z.string(), inputs: z.array(inputSchema).default([]) }).nullish(),
  contractInputsValues: z.record(z.string(), z.unknown()).nullish(),
})
const fileSchema = z.object({
  chainId: z.union([z.string(), z.int()]),
  meta: z.object({ createdFromSafeAddress: z.string().nullish() }).nullish(),
  transactions: z.array(transactionSchema),
})

export const isBuilderFile = (json: unknown): boolean =>
  typeof json === 'object' && json !== null && 'transactions' in json

/** The account that will make the calls: the NVM's Safe, or a rail's timelock. */
interface Caller {
  address: string
  isSafe: boolean
}

/** @throws NexusError `bad-calls`, `wrong-chain` */
export function readBuilderFile(json: unknown, file: string, chainId: number, sender?: Caller): unknown[] {
  const parsed = fileSchema.safeParse(json)
  if (!parsed.success) throw inputError('bad-calls', `${file}: ${explainIssues(parsed.error, json)[0]}`)
  if (`${parsed.data.chainId}`.trim() === '')
    throw inputError(
      'wrong-chain',
      `${file} names no chain, and the same addresses can be other accounts on this one: build the file again on chain ${chainId}, or check its addresses and set "chainId"`,
      { chainId },
    )
  if (`${parsed.data.chainId}` !== `${chainId}`)
    throw inputError(
      'wrong-chain',
      `${file} is for chain ${Number(parsed.data.chainId)}, but this network is on chain ${chainId}. The same addresses can be other accounts here: build the file again on this chain`,
      { chainId },
    )
  if (sender) refuseOtherSafe(parsed.data, file, sender)
  return parsed.data.transactions.map((one, n) => toEntry(one, `${file}: transactions[${n}]`))
}

/**
 * Another Safe's file is meant to spend that Safe's money. A rail has no Builder, so any Safe may build its calls, unless they name that
 * Safe, say as a receiver.
 */
function refuseOtherSafe({ meta, transactions }: z.infer<typeof fileSchema>, file: string, caller: Caller): void {
  const sender = caller.address
  const safe = meta?.createdFromSafeAddress ?? ''
  if (!isAddress(safe, { strict: false }) || safe.toLowerCase() === sender.toLowerCase()) return
  if (caller.isSafe)
    throw inputError(
      'bad-calls',
      `${file} was built for the Safe ${safe}, but the Safe ${sender} would make these calls, and pay for them. Build the file in that Safe. If you do mean this, remove "meta" from the file`,
    )
  const n = transactions.findIndex(one => JSON.stringify(one).toLowerCase().includes(safe.slice(2).toLowerCase()))
  if (n >= 0)
    throw inputError(
      'bad-calls',
      `${file} was built for the Safe ${safe}, which transactions[${n}] names, but ${sender} makes these calls. Correct that address. If you do mean that Safe, remove "meta" from the file`,
    )
}

function toEntry(transaction: z.infer<typeof transactionSchema>, at: string) {
  const { to, data, operation, contractMethod: method, contractInputsValues: values } = transaction
  if (Number(operation ?? 0) !== 0)
    throw inputError('bad-calls', `${at} is a delegate call, which no decision or proposal can make`)
  const call = { to, value: `${transaction.value || 0}` }
  if (!method || (['receive', 'fallback'].includes(method.name) && method.inputs.length === 0))
    return { ...call, data: data || '0x' }
  const signature = `${method.name}(${method.inputs.map(formatInput).join(',')})`
  if (data && !values) return { ...call, data, function: signature }
  const args = method.inputs.map((input, n) => {
    const name = input.name || `${n}`
    const given = values?.[name]
    if (given === undefined) throw inputError('bad-calls', `${at} has no value for "${name}"`)
    const isList = typeof given === 'string' && /^tuple|\]$/.test(input.type)
    const place = `${at}.${name}`
    return toValue(input, isList ? parseList(given, input.type, place) : given, place, input.type.startsWith('tuple'))
  })
  return { ...call, ...(data && { data }), function: signature, args }
}

function formatInput({ name, type, components = [] }: Input): string {
  const full = type.replace(/^tuple/, () => `(${components.map(formatInput).join(',')})`)
  return name ? `${full} ${name}` : full
}

const BOOLEANS = new Map([
  ['true', true],
  ['1', true],
  ['false', false],
  ['0', false],
])

/**
 * The Builder writes every value as text. What does not fit its type stays as it is, and the calls file refuses it.
 * @param isInTuple the Builder then takes any text for true, even "false". So such a file would make another call here than there
 */
function toValue(input: Input, value: unknown, at: string, isInTuple: boolean): unknown {
  const { type, components = [] } = input
  if (Array.isArray(value)) {
    const item = { ...input, type: type.replace(/\[\d*\]$/, '') }
    const inputAt = (n: number) => (type === 'tuple' ? (components[n] ?? { type: '' }) : item)
    return value.map((one, n) => toValue(inputAt(n), one, `${at}[${n}]`, isInTuple))
  }
  const isBare = typeof value === 'object' && value !== null && BARE in value
  const given = isBare ? value[BARE] : value
  if (typeof given !== 'string' || type === 'string') return given
  const text = given.trim()
  if (type === 'bool' && isInTuple && !isBare)
    throw inputError(
      'bad-calls',
      `${at} is a boolean in quotes, which Safe's Builder reads as true whatever it says: write true or false without quotes`,
    )
  if (type === 'bool') return BOOLEANS.get(text.toLowerCase()) ?? text
  return /^u?int\d*$/.test(type) && /^0x[\da-f]+$/i.test(text) ? `${BigInt(text)}` : text
}

/** `parseList` returns a word that had no quotes as an object with this key. */
const BARE = 'bare'
/** A quote that does not end takes the rest of the text, so that no text is scanned twice. */
const WORD = /"(?:[^"\\]|\\.?)*"?|[^\s,[\]"]+/gs

/**
 * Like JSON, but addresses need no quotes, and numbers stay text, so that none is rounded. As in the Builder, single quotes are dropped,
 * unless the list has strings or tuples.
 */
function parseList(text: string, type: string, at: string): unknown {
  const unquote = (word: string) => (/^(string|tuple)/.test(type) ? word : word.replace(/^'(.*)'$/, '$1'))
  try {
    return parseLimitedJson(
      text.replace(WORD, word => (word.startsWith('"') ? word : JSON.stringify({ [BARE]: unquote(word) }))),
    )
  } catch (cause) {
    throw inputError('bad-calls', `${at} must be a list such as [1, 2]`, {}, cause)
  }
}
