/**
 * Defines a command as one object. `action` is the general form; `query` (query.ts) reads a chain, and `transaction` (transaction.ts)
 * writes to it.
 */

import { inputError } from '@nexus/kit/errors'
import { looksLikeId } from '@nexus/kit/looks-like-id'
import { Argument, Command, Option, type OptionValues } from 'commander'
import { shownName } from '../aliases.ts'
import { withExample } from './example.ts'
import { type Field, type Fields, flagName, type Input } from './fields.ts'
import { type Invocation, invocation, writeNotices } from './invocation.ts'
import { withCommandWords } from './remedies.ts'
import { isPayeeOrAmount, refuseSecondValue } from './repeated-options.ts'

/** Builds the command for its place on the command line, such as `['pool', 'buy']`. */
export type Definition = (path: readonly string[]) => Command

export type NoFields = Record<never, Field>

export interface Spec<A extends Fields, O extends Fields> {
  description: string
  /** What follows the command's name in the example of its help. */
  example: string
  args?: A
  options?: O
  /** The command serves frozen contracts only. The help lists it apart. */
  legacy?: true
  /** Text at the end of the help, before the example. */
  moreHelp?: string
  commands?: Record<string, Definition>
  /** The declared actions that check and plan what the command sends. */
  actions?: readonly { name: string }[]
}

/** The names of the declared actions of each command that has some. */
export const actionsOf = new WeakMap<Command, readonly string[]>()

const shownPath = (path: readonly string[]) => path.map((name, n) => (n === 0 ? shownName(name) : name))

export const LEGACY_HEADING = 'For earlier contracts:'

/** Replaces a manifest's URL by a local copy, so that commands know only files. */
async function withManifestFile(path: readonly string[], input: Invocation['input'], options: Fields) {
  const { manifest } = input
  if (typeof manifest !== 'string' || !/^https?:\/\//i.test(manifest)) return { input }
  if (path[0] === 'deploy') throw inputError('usage', '`nexus deploy` writes the manifest: name a file with --manifest')
  const { fetchManifest } = await import('./manifest-url.ts')
  // Some commands that only read take a key, to learn whose account is meant.
  const canSign = 'yes' in options || input['keyEnv'] !== undefined || input['keystore'] !== undefined
  const { file, publisher } = await fetchManifest(manifest, canSign)
  return { input: { ...input, manifest: file }, publisher }
}

export function action<A extends Fields = NoFields, O extends Fields = NoFields>(
  spec: Spec<A, O> & { run(input: Input<A> & Input<O>, command: Command): unknown },
): Definition {
  const { args = {}, options = {} }: Spec<Fields, Fields> = spec
  return path => {
    const command = group(spec.description, spec.commands ?? {})(path)
    for (const field of Object.values(args)) command.addArgument(toArgument(field))
    addOptions(command, options)
    if (spec.actions)
      actionsOf.set(
        command,
        spec.actions.map(({ name }) => name),
      )
    if (spec.legacy) command.helpGroup(LEGACY_HEADING)
    if (spec.moreHelp) command.addHelpText('after', `\n${spec.moreHelp}`)
    withExample(command, [...shownPath(path), spec.example].join(' ').trim())
    return command.action(async () => {
      const given = { ...command.opts(), ...typedForParent(command) }
      const words: Words[] = [
        ...Object.entries(args).map(([key, field], n) => ({ key, field, value: command.processedArgs[n], label: key })),
        ...Object.entries(options).map(([key, field]) => ({ key, field, value: given[key], label: flagName(key) })),
      ]
      // A name holds for one network, so it waits for the manifest.
      const { input, publisher } = await withManifestFile(path, parseAll(words.filter(one => !hasName(one))), options)
      for (const one of words.filter(hasName))
        Object.assign(input, parseAll([await withIds(one, input, 'manifest' in options)]))
      const run = (input: Invocation['input']): Promise<void> =>
        invocation.run({ path, input, options, publisher, notices: [] }, async () => {
          try {
            await spec.run(input as Input<A> & Input<O>, command) // the fields have parsed it
          } catch (error) {
            const answered = await askAboutTable(error, input, options)
            if (answered) return await run(answered)
            throw withCommandWords(error)
          } finally {
            writeNotices()
          }
        })
      await run(input)
    })
  }
}

/** On a terminal, a doubtful table is no refusal yet. A command reads its table before it writes or sends anything. */
async function askAboutTable(error: unknown, input: Invocation['input'], options: Fields) {
  if (!('excludeRows' in options) || input['json'] || input['yes'] || !process.stdin.isTTY || !process.stderr.isTTY)
    return null
  const question = (await import('@nexus/kit/tables/ask-once')).findReadingQuestion(error)
  return question && (await import('./confirm-reading.ts')).confirmReading(question, { input, options })
}

/** The parser gives an option to the parent if both have it, such as `--json` in `observatory init --json`. */
const typedForParent = ({ parent }: Command): OptionValues =>
  Object.fromEntries(
    Object.entries(parent?.opts() ?? {}).filter(([key]) => parent?.getOptionValueSource(key) === 'cli'),
  )

/** @param defaultName the subcommand that runs if the user names none */
export const group =
  (description: string, commands: Record<string, Definition>, defaultName?: string): Definition =>
  path => {
    const [name, shown] = [path.at(-1), shownPath(path).at(-1)]
    const command = new Command(shown).description(description)
    if (name && name !== shown) command.alias(name)
    const built = Object.entries(commands).map(([name, define]) => define([...path, name]))
    const isLegacy = (one: Command) => Number(one.helpGroup() === LEGACY_HEADING)
    for (const one of built.sort((a, b) => isLegacy(a) - isLegacy(b)))
      command.addCommand(one, { isDefault: one.name() === defaultName })
    return command
  }

/** Builds a subcommand of `nexus`. */
export const build = (name: string, definition: Definition): Command => definition([name])

export function addOptions(command: Command, options: Fields): Command {
  for (const [key, field] of Object.entries(options)) {
    const { before } = field
    const option = toOption(key, field)
    if (isPayeeOrAmount(key, field)) refuseSecondValue(command, option)
    command.addOption(option)
    if (before) command.hook('preAction', (_, running) => before(running))
  }
  return command
}

function toArgument(field: Field): Argument {
  const name = `${field.placeholder}${field.kind === 'list' ? '...' : ''}`
  const argument = new Argument(field.isRequired ? `<${name}>` : `[${name}]`, field.help)
  if (field.parse.choices) argument.choices(field.parse.choices)
  if (field.default !== undefined) argument.default(field.default)
  return argument
}

function toOption(key: string, field: Field): Option {
  const name = flagName(key)
  const flags = {
    single: `${name} <${field.placeholder}>`,
    repeated: `${name} <${field.placeholder}>`,
    list: `${name} <${field.placeholder}...>`,
    flag: name,
    negated: name.replace('--', '--no-'),
  }[field.kind]
  const option = new Option(flags, field.help).makeOptionMandatory(field.isRequired).hideHelp(field.hidden === true)
  if (field.kind === 'repeated') option.argParser((text: string, earlier: string[] = []) => [...earlier, text])
  if (field.kind === 'repeated' && !field.isRequired && !field.absentByDefault) option.default([], 'none')
  if (field.parse.choices) option.choices(field.parse.choices)
  if (field.default !== undefined) option.default(field.kind === 'list' ? [field.default] : field.default)
  if (field.env) option.env(field.env)
  if (field.conflicts) option.conflicts(field.conflicts)
  return option
}

/** What the user gave for one field. */
interface Words {
  key: string
  field: Field
  value: string | string[] | boolean | undefined
  /** The field as users know it. */
  label: string
}

function parse({ field, value, label }: Words): unknown {
  if (value === undefined || typeof value === 'boolean') return value
  return Array.isArray(value) ? value.map(text => field.parse(text, label)) : field.parse(value, label)
}

const parseAll = (words: readonly Words[]): Invocation['input'] =>
  Object.fromEntries(words.map(one => [one.key, parse(one)]).filter(([, value]) => value !== undefined))

const isName = (word: unknown): word is string => typeof word === 'string' && !looksLikeId(word)
const hasName = ({ field, value }: Words): boolean => field.naming !== undefined && [value].flat().some(isName)

async function withIds(words: Words, input: Invocation['input'], asksChain: boolean): Promise<Words> {
  const { field, value } = words
  const { toId } = await import('./names.ts')
  const ids: string[] = []
  for (const word of [value].flat())
    ids.push(field.naming && isName(word) ? await toId(word, field.naming, input, asksChain) : `${word}`)
  return { ...words, value: Array.isArray(value) ? ids : ids[0] }
}
