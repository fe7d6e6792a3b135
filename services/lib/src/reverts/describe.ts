/** Puts any error of a contract into English. It needs the errors of all contracts, so load it at the first revert. */
import { revertArgumentText } from '@nexus/actions/reading'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { amountText, messageText, type Unit } from '@nexus/kit/message'
import type { Remedy } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import { findRevert, refusalWords } from '../revert-messages.ts'

const TIMES = /(At|By|from|until|earliest|latest|deadline|timestamp|expiry)$/i
const isTime = (value: string): boolean => Number(value) > 1_000_000_000 && Number(value) < 2 ** 32
/** Turns `leftAssets` into `left assets`. */
const spaced = (name: string): string => name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase()

/** Spells out an error that has no words of its own: its name, and its arguments as far as the contracts name them. */
function spellOut(name: string, args: readonly string[]): string {
  const item = eventsAndErrorsAbi.find(one => one.type === 'error' && one.name === name)
  const inputs = item?.type === 'error' ? item.inputs : []
  const given = args.map((value, n) => {
    const label = inputs[n]?.name ?? ''
    const text = TIMES.test(label) && isTime(value) ? formatUtcSeconds(Number(value)) : revertArgumentText(name, value)
    return `${spaced(label)} ${text}`.trim()
  })
  return `${spaced(name.slice(name.indexOf('_') + 1))}${given.length ? ` (${given.join(', ')})` : ''}.`
}

interface Options {
  /** The token of the error's amounts. Without it, they are stated in base units. */
  unit?: Unit | undefined
  /** Whether the text before has said that a contract rejected the call. */
  isIntroduced?: boolean
}

/** Returns a contract's error in whole sentences, with its remedies. @param args as text, in the order of the error */
export function explainRevert(
  name: string,
  args: readonly string[],
  { unit, isIntroduced }: Options = {},
): { reason: string; remedies: readonly Remedy[] } {
  const { reason, amounts, remedies = [] } = findRevert(name, args) ?? {}
  if (typeof reason === 'string') return { reason, remedies }
  const sentences = reason ? [messageText(reason)] : []
  if (!Object.hasOwn(refusalWords, name)) {
    const words = spellOut(name, args)
    sentences.unshift(
      isIntroduced ? `${words.charAt(0).toUpperCase()}${words.slice(1)}` : `The contract rejected this call: ${words}`,
    )
  }
  if (amounts) {
    const inUnit = (assets: string) => (unit ? amountText(BigInt(assets), unit) : `${assets} base units`)
    const values = Object.entries(amounts.values).map(([key, assets]) => [key, inUnit(`${assets}`)])
    sentences.push(messageText({ ...amounts, values: Object.fromEntries(values) }))
  }
  return { reason: sentences.join(' '), remedies }
}
