import { inputError } from '@nexus/kit/errors'
import { parseEncoding } from '@nexus/kit/tables/text'
import { optional } from './fields.ts'

/** Every command that reads a person's table has this option. */
export const encodingOption = {
  encoding: optional('name', 'Encoding of a CSV file that is not UTF-8, such as windows-1252 or utf-16le', label => {
    try {
      return parseEncoding(label)
    } catch (cause) {
      throw inputError('bad-option', `--encoding: ${(cause as Error).message}`, {}, cause)
    }
  }),
}
