import { BOOKABLE } from '@nexus/payments/accounts/chart'
import { encodingOption } from '../shared/encoding.ts'
import { flag, jsonOption, oneOf, optional, withDefault } from '../shared/fields.ts'
import { byField } from './fields.ts'

export const closeOptions = {
  config: withDefault(optional('file', "Your bridge's configuration"), 'node/payments/bridge.json'),
  preview: flag('Post the entries and show the figures, but close nothing'),
  statement: optional('file', "The month's statement, in place of asking the provider"),
  ...encodingOption,
  out: optional('folder', "Folder for the month's documents. Some have names"),
  explain: optional('id', 'Instead of closing, explain this difference with --note'),
  note: optional('text', 'What the difference is, without names'),
  account: optional('name', 'With --explain: also book the difference to this account', oneOf(BOOKABLE)),
  undo: optional('id', 'Instead of closing, take back the explanation or booking of this difference'),
  allowUnknown: flag('Close even if the statement or the chain cannot be read. Their figures stay unknown'),
  by: byField,
  ...jsonOption,
}
