import { addressField, optionalField, withHint } from '@nexus/actions/fields'
import { say } from './messages.ts'

/** An operator's key stays on its server, so others act for it. */
export const operatorField = optionalField(withHint(addressField(say('operatorField')), say('operatorHint')))
