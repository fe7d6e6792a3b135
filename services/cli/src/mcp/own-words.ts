/**
 * An answer has no plain `string`. Each text is `Own`, a literal, hex, or marked as `OthersWords`; a tool with any other does not compile.
 * Only the tag `own` and the functions of wording.ts make `Own` text.
 */
import type { Hex } from 'viem'
import type { OthersWords } from './others-words.ts'

declare const IS_OWN: unique symbol

/** Text that Nexus wrote, from numbers and other such text. */
export type Own = string & { readonly [IS_OWN]: true }

type Scalar = number | bigint | boolean | null | undefined

/** True for `string` and for templates with a gap; false for literals. */
type IsPattern<T extends string> = Record<never, never> extends Record<T, true> ? true : false

/** The paths in a document where unmarked text could stand; `never` if there are none. Types that hide their fields count too. */
export type Unmarked<T, Path extends string = 'answer'> = 0 extends 1 & T
  ? Path
  : T extends Own | Hex | Scalar
    ? never
    : T extends string
      ? IsPattern<T> extends true
        ? Path
        : never
      : T extends readonly (infer Item)[]
        ? Unmarked<Item, Path>
        : [keyof T] extends [never]
          ? Path
          : string extends keyof T
            ? Path
            : {
                [Key in keyof T]-?: Key extends keyof OthersWords ? never : Unmarked<T[Key], `${Path}.${Key & string}`>
              }[keyof T]

/** A tag for sentences. With a plain `string` among its values, the result is a plain `string`. */
export function own<const Values extends readonly (string | number | bigint)[]>(
  parts: TemplateStringsArray,
  ...values: Values
): [Unmarked<Values>] extends [never] ? Own : string {
  return String.raw({ raw: parts }, ...values) as Own // the return type checks the values
}
