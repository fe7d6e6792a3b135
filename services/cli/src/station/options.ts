import { jsonOption, oneOf, optional, withDefault } from '../shared/fields.ts'

export const gatewayOptions = {
  dir: withDefault(optional('folder', 'Folder of the gateway or receiver'), 'station'),
  ...jsonOption,
}

export const datesField = optional('order', 'What comes first in 01/03/2026 or 26/03/01', oneOf(['dmy', 'mdy', 'ymd']))
