/**
 * Puts a contract's error into words. A text has its error's name as key, and its parameters as placeholders.
 * Amounts stand in a second text, `NAME.amounts`, which is left out if their token is unknown.
 */
import type { Unit } from '@nexus/actions/asset'
import { type Abi, decodeErrorResult, isHex } from 'viem'
import { formatMessage, type Message } from '../../words/format-message.ts'
import * as formats from '../../words/formats.ts'
import { findRaceText } from './races.ts'
import type { ContractRefusal } from './refused.ts'

export interface DecodedError {
  name: string
  /** By the names of its parameters. */
  args: Readonly<Record<string, string>>
}

export interface ReasonDeps {
  errors: Abi
  texts: Readonly<Record<string, Message>>
  locale: string
  /** The token of the error's amounts; null if that is not known. */
  findUnit(error: DecodedError): Promise<Unit | null>
}

/** The parameters that texts show as times. */
const TIMES = ['from', 'until', 'deadline', 'startsAt', 'closesAt', 'claimsEndAt']
/** Any token can revert with a text of its own. */
const MAX_QUOTE_LENGTH = 120

/** OpenZeppelin's governor has one error for every wrong state. Only a vote expects the state Active alone, and 0 is Pending. */
const ONLY_ACTIVE = /^0x0{63}2$/
const isLateVote = ({ name, args }: DecodedError): boolean =>
  name === 'GovernorUnexpectedProposalState' && ONLY_ACTIVE.test(`${args['expectedStates']}`) && args['current'] !== '0'

function decode(errors: Abi, refusal: ContractRefusal): DecodedError | null {
  const name = (inputs: readonly { name?: string | undefined }[], values: readonly unknown[]) =>
    Object.fromEntries(values.map((value, n) => [inputs[n]?.name ?? n, `${value}`]))
  if ('name' in refusal) {
    const item = errors.find(
      one => one.type === 'error' && one.name === refusal.name && one.inputs.length === refusal.args.length,
    )
    return { name: refusal.name, args: name(item?.type === 'error' ? item.inputs : [], refusal.args) }
  }
  try {
    const { abiItem, errorName, args = [] } = decodeErrorResult({ abi: errors, data: refusal.data })
    return { name: errorName, args: name('inputs' in abiItem ? abiItem.inputs : [], args) }
  } catch {
    return null // of a contract that is not ours
  }
}

/** Keeps a value's own direction inside an Arabic sentence. */
const isolate = (text: string) => `\u2068${text}\u2069`

export async function writeReason(deps: ReasonDeps, refusal: ContractRefusal): Promise<string> {
  const { texts, locale } = deps
  const say = (key: string, values = {}) => formatMessage(locale, texts[key], values)
  const error = decode(deps.errors, refusal)
  if (!error) {
    const selector = 'data' in refusal ? refusal.data.slice(0, 10) : '0x'
    return selector === '0x' ? say('silent') : say('named', { name: isolate(selector) })
  }
  const { name, args } = error
  if (name === 'Error') {
    const text = `${Object.values(args)[0] ?? ''}`.replace(/\p{C}/gu, ' ').slice(0, MAX_QUOTE_LENGTH)
    return say('quoted', { text: isolate(text) })
  }
  // A decision fails with the error of its call.
  if (name === 'Nvm_CallFailed' && isHex(args['reason'])) return writeReason(deps, { data: args['reason'] })
  if (isLateVote(error)) return say('late-vote')
  const named = say('named', { name: isolate(name) })
  if (!Object.hasOwn(texts, name)) {
    const shared = findRaceText(name)
    return shared ? say(shared) : named
  }

  const format = (keys: readonly string[], toText: (value: string) => string) =>
    Object.fromEntries(keys.flatMap(key => (/^\d+$/.test(`${args[key]}`) ? [[key, toText(`${args[key]}`)]] : [])))
  // A time that no calendar has, such as "never", is no value.
  const times = TIMES.filter(key => Number(args[key]) < 2 ** 40)
  const reason = say(
    name,
    format(times, seconds => formats.moment(locale, Number(seconds))),
  )
  if (/\{\w+\}/.test(reason)) return named // an error of the same name with other parameters
  const unit = Object.hasOwn(texts, `${name}.amounts`) && (await deps.findUnit(error).catch(() => null))
  if (!unit) return reason
  const amounts = format(Object.keys(args), assets => formats.amount(locale, BigInt(assets), unit))
  return `${reason} ${say(`${name}.amounts`, amounts)}`
}
