/** Text in the arguments of calls, such as the name of a new rail. The proposer wrote it. */
import type { DecodedCall } from './decode.ts'

/** Decoded addresses and bytes are strings too. */
const HEX = /^0x[0-9a-fA-F]*$/

export function replaceInValue(value: unknown, replace: (text: string) => string): unknown {
  if (typeof value === 'string') return value === '' || HEX.test(value) ? value : replace(value)
  if (Array.isArray(value)) return value.map(item => replaceInValue(item, replace))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaceInValue(item, replace)]))
}

/** Replaces each text in the arguments of calls, also in nested calls. */
export const replaceTexts = (calls: readonly DecodedCall[], replace: (text: string) => string): DecodedCall[] =>
  calls.map(call => ({
    ...call,
    args: call.args.map(arg => ({ ...arg, value: replaceInValue(arg.value, replace) })),
    ...(call.carries && { carries: replaceTexts(call.carries, replace) }),
    ...(call.consentsTo && { consentsTo: replaceTexts(call.consentsTo, replace) }),
  }))

/** Lists each text once, in the order of the calls. */
export function listTexts(calls: readonly DecodedCall[]): string[] {
  const texts = new Set<string>()
  replaceTexts(calls, text => {
    texts.add(text)
    return text
  })
  return [...texts]
}
