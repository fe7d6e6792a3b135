import { inputError } from '@nexus/kit/errors'
import { jsonOption, optional, withDefault } from '../shared/fields.ts'

/** For commands about one operator's relayer. */
export const configOptions = {
  config: withDefault(optional('file', 'Configuration of the relayer'), 'operator/relayer.json'),
  ...jsonOption,
}

export function parseWholeNumber(text: string, name: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number`)
}
