/** Fills a sentence with the arguments of its call. The name of a placeholder says how its value is written. */

import { amountText, type Unit } from '@nexus/actions/asset'
import { poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { fillPlaceholders, listPlaceholders } from '@nexus/kit/placeholders'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddress, isHex } from 'viem'
import type { GovernedNetwork, RailAddresses } from '../contracts.ts'
import { fieldName } from '../credentials.ts'
import type { DecodedCall } from '../decode.ts'
import { type Names, roleText } from '../effects/names.ts'
import { readUnit } from '../money.ts'
import { AMOUNT, DURATION, MAX_SECONDS, TIME } from '../name-arguments.ts'
import { componentText } from '../rail/actions/words.ts'
import { readingText } from './evidence.ts'
import { callSentences, type SentenceKey } from './texts.ts'

export interface Proposer {
  /** The rail whose timelock makes the calls. Without one, the Safe makes them. */
  rail?: RailAddresses
  /** For a decision that is over: the block in which it was opened. */
  pastBlock?: bigint | undefined
}

export interface CallContext extends Proposer {
  network: GovernedNetwork
  names: Names
  call: DecodedCall
  /** The account that makes the call. */
  payer?: Address | undefined
  /** An argument, or a field of one. Its type follows from the function. */
  arg<T = Address>(name: string): T
}

export interface Draft {
  key: SentenceKey
  /** Values that are no arguments. No stranger's text may be among them. */
  values?: Readonly<Record<string, string | number | bigint>>
  /** Of the amounts, unless the call has an `asset` or a `token`. */
  unit?: Unit
  conditions?: string[]
}

export function findArgument({ args }: DecodedCall, name: string): unknown {
  const own = args.find(one => one.name === name)
  if (own) return own.value
  const structs = args.filter(({ type }) => type === 'tuple')
  return structs.map(({ value }) => Reflect.get(Object(value), name)).find(value => value !== undefined)
}

/** There are many of each, so the name of the contract would not say which. */
const BY_ADDRESS = ['round', 'register']

const derived: Readonly<Record<string, (context: CallContext) => unknown>> = {
  contract: ({ call }) => call.to,
  payer: ({ payer }) => payer ?? 'Safe',
  target: ({ arg, call }) => arg('target') ?? call.to,
  round: ({ arg, call }) => arg('round') ?? call.to,
  project: ({ arg }) => arg('projectId'),
  pool: ({ arg }) => poolIdOf(tokenIdText(arg<bigint>('poolId') ?? arg<bigint>('id'))),
  cover: ({ arg }) => tokenIdText(arg<bigint>('coverId')),
  rail: ({ call }) => call.contract?.split(':')[1],
  field: ({ arg }) => fieldName(arg<Hex>('field')),
  operators: ({ arg }) => arg<Address[]>('operators').join(', '),
  roleId: ({ arg }) => roleText(arg<bigint>('roleId')),
  component: ({ network, arg }) => componentText(network, arg('componentId')),
  reading: ({ network, arg }) => readingText(network, arg('aepId')),
}

function plainArgument({ arg }: CallContext, name: string): unknown {
  const value = arg<unknown>(name)
  if (typeof value === 'string' && !isHex(value)) throw new Error(`{${name}} is a text of the proposer`)
  return value
}

/** @throws if a value is missing or cannot be read */
export async function fillSentence(context: CallContext, draft: Draft): Promise<DecodedCall> {
  const { network, names, call, arg } = context
  const { key, conditions } = draft
  const values: Record<string, string> = {}
  async function numberText(name: string, value: bigint): Promise<string> {
    if (AMOUNT.test(name))
      return amountText(value, draft.unit ?? (await readUnit(network, arg('asset') ?? arg('token'))))
    if (value > MAX_SECONDS) return `${value}`
    if (TIME.test(name)) return formatUtcSeconds(Number(value))
    if (!DURATION.test(name)) return `${value}`
    values[`${name}.seconds`] = `${value}` // for other languages
    return durationText(Number(value))
  }
  for (const name of listPlaceholders(callSentences[key])) {
    const value = draft.values?.[name] ?? (await derived[name]?.(context)) ?? plainArgument(context, name)
    if (typeof value === 'bigint' || typeof value === 'number') values[name] = await numberText(name, BigInt(value))
    else if (typeof value !== 'string') throw new Error(`${call.function} has no value for {${name}}`)
    else if (!BY_ADDRESS.includes(name) && isAddress(value))
      values[name] = names.party(value).name ?? names.party(value).address
    else values[name] = value
  }
  const words = fillPlaceholders(callSentences[key], values)
  return { ...call, sentence: { key, values }, words, ...(conditions && { conditions }) }
}
