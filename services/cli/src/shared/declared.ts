/** Commands that come from declared actions. The action checks and plans; the command only reads its input and shows the plan. */
import { type ActionCall, type ActionPlan, type DeclaredAction, planParsed } from '@nexus/actions/action'
import { type ActionField, type ActionFields, type ActionInput, parseFields, textField } from '@nexus/actions/fields'
import { say } from '@nexus/actions/messages'
import { type Message, messageText } from '@nexus/kit/message'
import { Refusal } from '@nexus/kit/refusal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, zeroAddress } from 'viem'
import type { Definition, NoFields } from './define.ts'
import {
  type Field,
  type Fields,
  flag,
  type Input,
  oneOf,
  optional,
  optionalList,
  orName,
  required,
  requiredList,
} from './fields.ts'
import { callRow, type NamedPlan } from './named-calls.ts'
import { withChainErrors } from './network.ts'
import { listed, type Row, rows } from './output.ts'
import { reasonTextOf } from './reason.ts'
import { namesKey } from './signer.ts'
import type { TransactOptions } from './transact.ts'
import { type TransactionSpec, transaction } from './transaction.ts'
import { isExport } from './unsigned.ts'
import type { Deps, Plan } from './write.ts'

type Awaitable<T> = T | Promise<T>
type FieldValue = string | number | bigint | boolean | readonly string[] | undefined

/** Values for the fields of an action. A number is the Unix seconds of a time, and a `bigint` the base units of an amount. */
export type FieldValues<F extends ActionFields> = { readonly [Name in keyof F]?: FieldValue }

/** What a command shows and does beside the action's calls. Its `effects` join those of the action. */
export type Shown = Partial<Omit<NamedPlan, 'calls' | 'lastCalls' | 'only'>>

export interface PlanSpec<F extends ActionFields, P extends ActionPlan> {
  values: FieldValues<F>
  /** The command has `roleOptions`, so `--as-calls` and a dry run without a key plan for `only`, or else for who governs. */
  hasRoleOptions?: boolean
  /** Only the hash of the field `reason` goes on chain, so the text can have any length. */
  isReasonPrivate?: boolean
  only?: ((values: ActionInput<F>) => Promise<Address | undefined>) | undefined
  /** Joins the action's context. */
  context?: object | undefined
  show?: ((planned: P, values: ActionInput<F>) => Awaitable<Shown>) | undefined
}

type CommandInput<O extends Fields> = Input<O> & TransactOptions

export interface DeclaredSpec<F extends ActionFields, P extends ActionPlan, O extends Fields, R>
  extends Omit<TransactionSpec<NoFields, O>, 'description' | 'args' | 'options' | 'actions' | 'plan'> {
  /** By default, the action's own words. */
  description?: string
  /** The keys of the inputs that are arguments, in their order. The others are options. */
  args?: readonly string[]
  /** The command's own arguments and options. One with the key of a field replaces the input that is made from that field. */
  inputs?: O
  /** The input of a field, if it has another key. With null, the field has none: `read` gives its value, or it stays empty. */
  keys?: { readonly [Name in keyof F]?: string | null }
  /** Gives values that no input has as they are, such as the text of a file. It runs once, and `show` gets all that it returns. */
  read?(input: CommandInput<O>, deps: Deps): Awaitable<R & FieldValues<F>>
  /** The only account that may send, if the contract itself names one. */
  only?(values: ActionInput<F>, deps: Deps): Promise<Address | undefined>
  /** Joins the action's context. */
  context?(input: CommandInput<O>, deps: Deps): Awaitable<object>
  /** Runs if the action refuses. It can throw the same refusal with advice that names commands, or give a plan without calls. */
  onRefusal?(error: Refusal, facts: { input: CommandInput<O>; read: R }, deps: Deps): Promise<Plan | undefined>
  show?(facts: { planned: P; values: ActionInput<F>; input: CommandInput<O>; read: R }, deps: Deps): Awaitable<Shown>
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

/** Scripts read the label of a transaction: it names the function, as in all other commands. */
const withFunctionLabel = (call: ActionCall): ActionCall =>
  call.label === messageText(call.sentence) ? { ...call, label: call.functionName } : call

const warningRows = (warnings: readonly Message[]) => warnings.map((one): Row => ['warning', messageText(one)])

/** Shows a plan that a command has made itself, such as that of a duty. */
export function toCommandPlan(title: Message, { calls, warnings = [], effects = {} }: ActionPlan): Plan {
  const text = rows(messageText(title), [...calls.map(callRow), ...warningRows(warnings)])
  return { calls: calls.map(withFunctionLabel), effects, text }
}

/** Each value passes through its field, so that the command refuses what the form and the SDK refuse. */
function parseValues<F extends ActionFields>(
  { network }: Deps,
  declared: F,
  { values, isReasonPrivate }: Pick<PlanSpec<F, ActionPlan>, 'values' | 'isReasonPrivate'>,
): Promise<ActionInput<F>> {
  const fields: Record<string, ActionField> = { ...declared }
  const texts: Record<string, string> = {}
  for (const [name, field] of Object.entries(declared)) {
    const value = values[name]
    texts[name] = field.type === 'time' && typeof value === 'number' ? formatUtcSeconds(value) : `${value ?? ''}`
    if (field.type === 'amount' && typeof value === 'bigint') fields[name] = { ...field, parse: () => value }
    if (name === 'reason' && isReasonPrivate) fields[name] = { ...field, parse: textField(field.label, Infinity).parse }
  }
  return withChainErrors(() => parseFields(network, fields as F, texts)) // they give the same values
}

const isPublication = ({ functionName, isOptional }: ActionCall) => functionName === 'publishDocument' && isOptional

/** Plans an action for a command. Use it in `transaction`, with `actions`, where the input chooses among several actions. */
export async function planAction<F extends ActionFields, P extends ActionPlan>(
  deps: Deps,
  options: TransactOptions,
  action: DeclaredAction<F, P>,
  spec: PlanSpec<F, P>,
): Promise<NamedPlan | Plan> {
  const { network } = deps
  const values = await parseValues(deps, action.fields, spec)
  const only = await withChainErrors(async () => spec.only?.(values))
  const isKeyless = options.dryRun && !namesKey(options) && !options.safe && !isExport(options)
  const isForHolder = spec.hasRoleOptions ? options.asCalls || isKeyless : isKeyless && only !== undefined
  const account = isForHolder ? (only ?? network.manifest.governance?.safe ?? zeroAddress) : deps.account.address
  const signer = !isForHolder && deps.account.type === 'local' ? deps.account : undefined
  const planned = await planParsed({ chain: network, account, signer, ...spec.context }, action, values)
  const shown = await withChainErrors(async () => (await spec.show?.(planned, values)) ?? {})

  const { isReasonPrivate } = spec
  const calls = planned.calls.filter(call => !(isReasonPrivate && isPublication(call))).map(withFunctionLabel)
  const warnings = (planned.warnings ?? []).filter(({ key }) => !(isReasonPrivate && key === say('cannotPublish').key))
  // A call's sentence has no room for a list.
  const subjects = Object.entries(action.fields).flatMap(([name, { type }]) =>
    type === 'addresses' ? listed(name, (values[name] ?? []) as Address[]) : [],
  )
  const { title = messageText(action.title), after = async () => messageText(action.done) } = shown
  const lines = [...(shown.rows ?? subjects), ...warningRows(warnings)]
  const effects = { ...planned.effects, ...shown.effects }
  const isLast = (call: ActionCall, n: number) => n > 0 && call.isOptional && !options.asCalls
  if (calls.length === 0)
    return { calls, effects, text: shown.text ?? rows(title, lines), json: shown.json ?? {}, notes: shown.notes }
  return {
    // Nobody has the zero address, so a payment from it would be refused.
    skipsSimulation: account === zeroAddress && !isForHolder && !shown.result,
    ...shown,
    title,
    rows: lines,
    effects,
    after,
    calls: calls.filter((call, n) => !isLast(call, n)),
    lastCalls: calls.filter(isLast),
    ...(only && { only }),
  }
}

/**
 * Builds the command of an action. An interrupted command is recognised by the keys and the parsed values of its inputs. So a command
 * that was released keeps, in `inputs`, each field that has a parser or a default.
 *
 * With the input `reasonFile`, the field `reason` can come from that file. With `publishReason`, its text is published only on request.
 */
export function declaredCommand<
  F extends ActionFields,
  P extends ActionPlan,
  O extends Fields = NoFields,
  R extends object = object,
>(action: DeclaredAction<F, P>, declared: DeclaredSpec<F, P, O, R>): Definition {
  const { args = [], inputs, keys, read, only, context, onRefusal, show, ...spec } = declared
  const sources = Object.entries(action.fields).flatMap(([name, field]) => {
    const key = keys?.[name]
    return key === null ? [] : [{ name, key: key ?? name, field }]
  })
  const all: Fields = {
    ...Object.fromEntries(sources.map(({ name, key, field }) => [key, toCommandField(name, field)])),
    ...inputs,
  }
  const entries = Object.entries(all)
  return transaction<Fields, O>({
    description: `${messageText(action.about)} ${messageText(action.who)}`,
    ...spec,
    actions: [action],
    args: Object.fromEntries(args.flatMap(arg => entries.filter(([key]) => key === arg))),
    options: Object.fromEntries(entries.filter(([key]) => !args.includes(key))) as O, // and those made from fields
    async plan(input, deps) {
      const given: Record<string, unknown> = input
      const own = (await withChainErrors(async () => read?.(input, deps))) ?? ({} as R) // without `read`, nothing reads it
      const values = { ...Object.fromEntries(sources.map(({ name, key }) => [name, given[key]])), ...own }
      const reason = 'reasonFile' in all && !('reason' in own) && action.fields['reason']
      const hasReason = reason && (!reason.isOptional || 'reason' in given || 'reasonFile' in given)
      const planning = planAction(deps, input, action, {
        values: { ...values, ...(hasReason && { reason: await reasonTextOf(given) }) } as FieldValues<F>, // the fields check them
        hasRoleOptions: spec.sender === 'role' || 'asCalls' in all,
        isReasonPrivate: 'publishReason' in all && !given['publishReason'],
        only: only && (parsed => only(parsed, deps)),
        context: await context?.(input, deps),
        show: show && ((planned, parsed) => show({ planned, values: parsed, input, read: own }, deps)),
      })
      return planning.catch(async error => {
        const plan =
          error instanceof Refusal &&
          (await withChainErrors(async () => onRefusal?.(error, { input, read: own }, deps)))
        if (!plan) throw error
        return plan
      })
    },
  })
}
