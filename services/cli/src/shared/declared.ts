/** Commands that come from declared actions. */
import { type ActionPlan, type DeclaredAction, planDeclared } from '@nexus/actions/action'
import type { ActionField, ActionFields } from '@nexus/actions/fields'
import { type Message, messageText } from '@nexus/actions/message'
import type { Definition } from './define.ts'
import { type Field, flag, oneOf, optional, optionalList, orName, required, requiredList } from './fields.ts'
import { listed, type Row, rows } from './output.ts'
import type { TransactSettings } from './transact.ts'
import { transaction } from './transaction.ts'
import type { Plan } from './write.ts'

interface DeclaredSpec<Fields extends ActionFields> extends TransactSettings {
  example: string
  /** The fields that are arguments, in their order. The others are options. */
  args?: readonly (keyof Fields & string)[]
}

const NAMED_FIELDS = ['rail', 'pool', 'facility', 'round', 'register', 'decision'] as const

function toCommandField(name: string, field: ActionField): Field {
  const notes = [field.hint && messageText(field.hint), field.type === 'reason' && 'It becomes public for ever.']
  const help = [messageText(field.label), notes.filter(Boolean).join(' ')].filter(Boolean).join('. ').replace('?.', '?')
  if (field.type === 'flag') return flag(help)
  if (field.type === 'addresses') return (field.isOptional ? optionalList : requiredList)('address', help)
  const parse = field.type === 'choice' ? oneOf(Object.keys(field.choices)) : undefined
  const plain = (field.isOptional ? optional : required)(field.type === 'code' ? name : field.type, help, parse)
  const kind = NAMED_FIELDS.find(one => one === name)
  return kind ? orName(plain, kind) : plain
}

/** What a command shows and sends. Released commands with options of their own plan their action, and call this. */
export function toCommandPlan(
  title: Message,
  { calls, warnings = [], effects = {} }: ActionPlan,
  subjects: readonly Row[] = [],
): Plan {
  const lines = [
    ...subjects,
    ...calls.map(({ sentence }, n): Row => [`call ${n + 1}`, messageText(sentence)]),
    ...warnings.map((warning): Row => ['warning', messageText(warning)]),
  ]
  // Scripts read the label of a transaction: it names the function, as in all other commands.
  const named = calls.map(call =>
    call.label === messageText(call.sentence) ? { ...call, label: call.functionName } : call,
  )
  return { calls: named, effects, text: rows(messageText(title), lines) }
}

export function declaredCommand<Fields extends ActionFields>(
  action: DeclaredAction<Fields>,
  { args = [], ...spec }: DeclaredSpec<Fields>,
): Definition {
  const fields = Object.entries(action.fields).map(([name, field]) => [name, toCommandField(name, field)] as const)
  return transaction({
    ...spec,
    description: `${messageText(action.about)} ${messageText(action.who)}`,
    args: Object.fromEntries(args.flatMap(arg => fields.filter(([name]) => name === arg))),
    options: Object.fromEntries(fields.filter(([name]) => !args.includes(name))),
    async plan(input, deps) {
      const given: Record<string, unknown> = input
      const texts = Object.fromEntries(fields.map(([name]) => [name, `${given[name] ?? ''}`]))
      const plan = await planDeclared({ chain: deps.network, account: deps.account.address }, action, texts)
      // A call's sentence has no room for a list.
      const subjects = Object.entries(action.fields).flatMap(([name, { type }]) =>
        type === 'addresses' && texts[name] ? listed(name, texts[name].split(',')) : [],
      )
      return { ...toCommandPlan(action.title, plan, subjects), after: async () => messageText(action.done) }
    },
  })
}
