import { fieldId, fieldName } from '@nexus/governance/credentials'
import { isHash } from 'viem'
import { short } from '../words/formats.ts'
import { useCredentialWords } from './words.ts'

/** Names a field, given by name or ID, in the reader's language. */
export function useFieldName(): (field: string) => string {
  const { say } = useCredentialWords()
  return field => {
    const name = fieldName(fieldId(field))
    if (name === 'arbitration' || name === 'equity' || name === 'instruments') return say(`credential.field.${name}`)
    return isHash(field) ? short(field) : field
  }
}
