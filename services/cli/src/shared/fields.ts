/** Arguments and options of commands. Each field has its placeholder, its help and its parser. The type of a command's input follows from them. */
import type { NameKind } from '@nexus/runtime/files/own-names'
import type { Command } from 'commander'

/** Parses one word of the command line. @param name the field as users know it, such as `--amount` */
export type Parser<T> = ((text: string, name: string) => T) & { choices?: readonly string[] }

/** The names that a field takes in place of an ID: the word `bridge`, or those of things that were made from this folder. */
export type Naming =
  | 'bridge'
  | {
      kinds: readonly NameKind[]
      /** Finds the field's value, if that is not the named thing itself. */
      follow?: (id: string, network: { rpc?: string; manifest?: string }) => Promise<string>
    }

export interface Field<T = unknown> {
  /** `single` takes one word, `list` several in a row, `repeated` one each time that it is given. */
  kind: 'single' | 'list' | 'repeated' | 'flag' | 'negated'
  /** Stands for the value in the help: `file` in `--list <file>`. */
  placeholder: string
  help: string
  isRequired: boolean
  parse: Parser<unknown>
  /** The word that is parsed if the user gives none. */
  default?: string
  /** The environment variable that is read if the user gives no value. */
  env?: string
  /** The key of an option that excludes this one. */
  conflicts?: string
  hidden?: true
  /** See `asPayee`. */
  isPayee?: true
  /** A `repeated` option that was not given is absent, not an empty list. */
  absentByDefault?: true
  /** Runs before any field is parsed, and may change the values of the command. */
  before?: (command: Command) => void
  /** See `orName`. */
  naming?: Naming
  /** Never set. It carries the type of the parsed value. */
  parsed?: { value: T }
}

export type Fields = Record<string, Field>

type Value<F> = F extends Field<infer T> ? T : never
type OptionalKeys<F extends Fields> = { [K in keyof F]: undefined extends Value<F[K]> ? K : never }[keyof F]

/** The parsed values of fields. A field that was not given is absent. */
export type Input<F extends Fields> = { [K in Exclude<keyof F, OptionalKeys<F>>]: Value<F[K]> } & {
  [K in OptionalKeys<F>]?: Exclude<Value<F[K]>, undefined>
}

const asText: Parser<string> = text => text

const field = <T>(
  kind: Field['kind'],
  placeholder: string,
  help: string,
  isRequired: boolean,
  parse: Parser<unknown> = asText,
): Field<T> => ({ kind, placeholder, help, isRequired, parse })

export const required = <T = string>(placeholder: string, help: string, parse?: Parser<T>): Field<NoInfer<T>> =>
  field('single', placeholder, help, true, parse)

export const optional = <T = string>(
  placeholder: string,
  help: string,
  parse?: Parser<T>,
): Field<NoInfer<T> | undefined> => field('single', placeholder, help, false, parse)

/** One or more words: `--cite A B`. */
export const requiredList = <T = string>(placeholder: string, help: string, parse?: Parser<T>): Field<NoInfer<T>[]> =>
  field('list', placeholder, help, true, parse)

export const optionalList = <T = string>(
  placeholder: string,
  help: string,
  parse?: Parser<T>,
): Field<NoInfer<T>[] | undefined> => field('list', placeholder, help, false, parse)

/** An option that may be given several times: `--set A --set B`. Without it, the list is empty. */
export const repeated = <T = string>(placeholder: string, help: string, parse?: Parser<T>): Field<NoInfer<T>[]> =>
  field('repeated', placeholder, help, false, parse)

/** As `repeated`, but absent if it is not given, for options whose help names another default. */
export const optionalRepeated = <T = string>(
  placeholder: string,
  help: string,
  parse?: Parser<T>,
): Field<NoInfer<T>[] | undefined> => ({ ...field('repeated', placeholder, help, false, parse), absentByDefault: true })

export const flag = (help: string): Field<true | undefined> => field('flag', '', help, false)

/** True unless the user turns it off: the key `recompute` gives `--no-recompute`. */
export const negated = (help: string): Field<boolean> => field('negated', '', help, false)

export function withDefault<T>({ parsed: _, ...optionalField }: Field<T | undefined>, text: string): Field<T> {
  return { ...optionalField, default: text }
}

/** Lets a field also take a name from the user's folder. Its parser and its command get the ID. */
export const orName = <T>(field: Field<T>, ...kinds: NameKind[]): Field<T> => ({
  ...field,
  help: field.help && `${field.help.replace(/\.$/, '')}. A name from this folder works too`,
  naming: { kinds },
})

/** Lets a field for an account also take the word `bridge`. */
export const orBridge = <T>(field: Field<T>): Field<T> => ({
  ...field,
  help: `${field.help}. "bridge" is that of your node`,
  naming: 'bridge',
})

/** Marks an option that names who gets money, if its name does not say so. A second value is then refused. */
export const asPayee = <T>(field: Field<T>): Field<T> => ({ ...field, isPayee: true })

/** Options that work, but that the help leaves out. */
export const hidden = <F extends Fields>(fields: F): F => ({
  ...fields,
  ...Object.fromEntries(Object.entries(fields).map(([key, one]) => [key, { ...one, hidden: true }])),
})

/** Accepts these words only. The help lists them. */
export const oneOf = <const T extends string>(choices: readonly T[]): Parser<T> =>
  Object.assign((text: string) => text as T, { choices }) // commander has compared the word with the choices

export const jsonOption = { json: flag('Print the result as one JSON document') }

export const flagName = (key: string): string => `--${key.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`
