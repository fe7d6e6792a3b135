import { readPhone } from '@nexus/kit/destination'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { isBank, paysPhones, type Template } from '../../formats/template.ts'

/** @throws NexusError `wrong-template`, `bad-option` */
export function readTypedPhone(template: Template, typed: string): string {
  if (isBank(template) || !paysPhones(template))
    throw refusal('wrong-template', 'this provider pays no phones: import a list with the account', {}, [
      { name: 'heirs', value: true, when: 'it names heirs' },
    ])
  const number = readPhone(typed, template.country)
  if ('problem' in number) throw inputError('bad-option', number.problem)
  return number.to
}
