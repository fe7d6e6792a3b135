/** Refuses a second payee or amount in one command. The parser keeps only the last value, so the first payee would go unpaid. */
import { inputError } from '@nexus/kit/errors'
import type { Command, Option } from 'commander'
import type { Field } from './fields.ts'

const PAYEE_KEYS = ['to', 'payee', 'recipient', 'beneficiary']
/** These amounts are readings of a sensor, and no money. */
const READING_KEYS = ['expected', 'measured', 'tolerance', 'flow']

export function isPayeeOrAmount(key: string, { kind, placeholder, isPayee }: Field): boolean {
  if (kind !== 'single') return false
  if (isPayee || key === 'amount') return true
  if (placeholder === 'amount') return !READING_KEYS.includes(key)
  return PAYEE_KEYS.includes(key) && /^(address|account)/.test(placeholder)
}

const normalise = (text: string): string => (/^0x/i.test(text) ? text.toLowerCase() : text.trim())

/** Call it before the option is added, so that it sees the earlier value before the parser replaces it. */
export function refuseSecondValue(command: Command, option: Option): void {
  const key = option.attributeName()
  command.on(`option:${option.name()}`, (second: string) => {
    const first = `${command.getOptionValue(key)}`
    if (command.getOptionValueSource(key) !== 'cli' || normalise(first) === normalise(second)) return
    throw inputError(
      'usage',
      `${option.long} is given twice, as "${first}" and as "${second}", but this command takes one. Run it once for each. To pay several people by one vote, give a table of payees: \`nexus nvm open --table FILE\` or \`nexus rail spend --table FILE\``,
      { option: option.long },
    )
  })
}
