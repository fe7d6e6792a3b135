/** Text in the arguments of calls, such as the name of a new rail. The proposer wrote it. */
import { replaceInValue } from './call-data.ts'
import type { DecodedCall } from './decode.ts'

/** Replaces each text in the arguments of calls, also in nested calls. */
export const replaceTexts = (calls: readonly DecodedCall[], replace: (text: string) => string): DecodedCall[] =>
  calls.map(call => ({
    ...call,
    args: call.args.map(arg => ({ ...arg, value: replaceInValue(arg.value, replace) })),
    ...(call.reading && { reading: replace(call.reading) }),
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
