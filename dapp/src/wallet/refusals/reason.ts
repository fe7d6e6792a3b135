/** Puts a contract's error into the reader's language. Its amounts are left out if their token is unknown. */

import type { Unit } from '@nexus/actions/asset'
import type { MessageValue, Message as TableMessage } from '@nexus/kit/message'
import { findRevert } from '@nexus/lib/revert-messages'
import { type Abi, decodeErrorResult, isHex } from 'viem'
import { formatMessage, type Message } from '../../words/format-message.ts'
import * as formats from '../../words/formats.ts'
import type { ContractRefusal } from './refused.ts'

export interface DecodedError {
  name: string
  /** By the names of its parameters. */
  args: Readonly<Record<string, string>>
}

export interface ReasonDeps {
  errors: Abi
  /** The page's own texts, and the translations of the table's messages by their names. */
  texts: Readonly<Record<string, Message>>
  locale: string
  /** The token of the error's amounts; null if that is not known. */
  findUnit(error: DecodedError): Promise<Unit | null>
}

/** Any token can revert with a text of its own. */
const MAX_QUOTE_LENGTH = 120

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

/** The only values of the table's messages are times. */
const secondsOf = (value: MessageValue): number => (typeof value === 'object' && 'at' in value ? value.at : Number.NaN)

export async function writeReason(deps: ReasonDeps, refusal: ContractRefusal): Promise<string> {
  const { texts, locale } = deps
  const say = (key: string, values = {}) => formatMessage(locale, texts[key], values)
  const error = decode(deps.errors, refusal)
  if (!error) {
    const selector = 'data' in refusal ? refusal.data.slice(0, 10) : '0x'
    return selector === '0x' ? `${say('silent')} ${say('look-again')}` : say('named', { name: isolate(selector) })
  }
  const { name, args } = error
  if (name === 'Error') {
    const text = `${Object.values(args)[0] ?? ''}`.replace(/\p{C}/gu, ' ').slice(0, MAX_QUOTE_LENGTH)
    return say('quoted', { text: isolate(text) })
  }
  // A decision fails with the error of its call.
  if (name === 'Nvm_CallFailed' && isHex(args['reason'])) return writeReason(deps, { data: args['reason'] })
  const named = say('named', { name: isolate(name) })
  const revert = findRevert(name, Object.values(args))
  if (!revert) return named
  const message = typeof revert.reason === 'string' ? revert.translated : revert.reason
  if (!message) return locale.startsWith('en') ? `${revert.reason} ${named}` : named

  const render = ({ key, template, values }: TableMessage, toText: (value: MessageValue) => string) => {
    const shown = Object.entries(values).map(([placeholder, value]) => [placeholder, toText(value)])
    return formatMessage(locale, texts[key.slice(key.indexOf('.') + 1)] ?? template, Object.fromEntries(shown))
  }
  // A time that no calendar has, such as "never", is no value.
  if (!Object.values(message.values).every(value => secondsOf(value) < 2 ** 40)) return named
  const sentences = [render(message, value => formats.moment(locale, secondsOf(value)))]
  const { amounts, remedies = [] } = revert
  const unit = amounts && (await deps.findUnit(error).catch(() => null))
  if (amounts && unit) sentences.push(render(amounts, assets => formats.amount(locale, BigInt(`${assets}`), unit)))
  if (remedies.some(remedy => remedy.name === 'look')) sentences.push(say('look-again'))
  return sentences.join(' ')
}
