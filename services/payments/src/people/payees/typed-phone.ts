import { readPhone } from '@nexus/kit/destination'
import { inputError } from '@nexus/kit/errors'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'

/** @throws NexusError `wrong-template`, `bad-option` */
export function readTypedPhone(template: Template, typed: string): string {
  if (isBank(template) || !paysPhones(template))
    throw inputError(
      'wrong-template',
      'this provider pays no phones: import a list with the account, and add --heirs for heirs',
    )
  const number = readPhone(typed, template.country)
  if ('problem' in number) throw inputError('bad-option', number.problem)
  return number.to
}
