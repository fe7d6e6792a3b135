/** A program passes values, and the fields of a declared action parse text. */
import type { DeclaredAction } from '@nexus/actions/action'
import { baseUnitsText } from '@nexus/actions/asset'
import type { ActionField, FieldTexts } from '@nexus/actions/fields'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { parseTime } from '../time.ts'

const EXPECTED: Record<ActionField['type'], string> = {
  address: 'an address',
  addresses: 'a list of addresses',
  amount: "base units as a bigint, or text such as '1.25 USDC'",
  choice: 'text',
  code: 'text, a bigint or a safe integer',
  flag: 'true or false',
  number: 'a whole number',
  reason: 'text',
  text: 'text',
  time: "unix seconds, or text such as '2027-03-02'",
}

/** Returns undefined for a value of the wrong type. A number is no amount, because it could mean tokens or base units. */
function toText({ type }: ActionField, value: unknown): string | undefined {
  if (typeof value === 'string') return value
  if (type === 'flag') return typeof value === 'boolean' ? `${value}` : undefined
  if (type === 'amount') return typeof value === 'bigint' ? baseUnitsText(value) : undefined
  if (type === 'addresses') return Array.isArray(value) ? value.map(String).join(' ') : undefined
  if (typeof value !== 'bigint' && !Number.isSafeInteger(value)) return undefined
  if (type === 'time') return formatUtcSeconds(parseTime(Number(value)))
  return type === 'code' || type === 'number' ? `${value}` : undefined
}

/** @throws NexusError `usage`, `bad-time` */
export function toFieldTexts({ name: action, fields }: DeclaredAction, args: object): FieldTexts {
  const texts: Record<string, string> = {}
  for (const [name, value] of Object.entries(args)) {
    if (value === undefined) continue
    const field = Object.hasOwn(fields, name) ? fields[name] : undefined
    if (!field) {
      const known = Object.keys(fields).join(', ') || 'none'
      throw inputError('usage', `${action} has no argument "${name}"; it takes: ${known}`, { field: name })
    }
    const text = toText(field, value)
    if (text === undefined)
      throw inputError('usage', `invalid "${name}" of ${action}: expected ${EXPECTED[field.type]}`, { field: name })
    texts[name] = text
  }
  const missing = Object.keys(fields).find(name => !fields[name]?.isOptional && !texts[name]?.trim())
  if (missing) throw inputError('usage', `${action} needs the argument "${missing}"`, { field: missing })
  return texts
}
