import { action, type Definition, type NoFields, type Spec } from './define.ts'
import type { Fields, Input } from './fields.ts'
import { type LookOptions, look, lookOptions } from './look.ts'
import type { CommandNetwork } from './network.ts'
import { emit } from './output.ts'

export interface QuerySpec<A extends Fields, O extends Fields, Result> extends Spec<A, O> {
  read(input: Input<A> & Input<O> & LookOptions, network: CommandNetwork): Promise<Result>
  /** The document of `--json`. By default it is the result. */
  json?(result: NoInfer<Result>): unknown
  text(result: NoInfer<Result>, input: Input<A> & Input<O>): string
  /** Runs after the result is printed. It throws if the command must fail. */
  verify?(result: NoInfer<Result>): void
}

/** Defines a command that reads a chain. It has `--rpc`, `--manifest`, `--dir` and `--json`. */
export function query<Result, A extends Fields = NoFields, O extends Fields = NoFields>(
  spec: QuerySpec<A, O, Result>,
): Definition {
  return action<Fields, Fields>({
    ...spec,
    options: { ...spec.options, ...lookOptions },
    async run(parsed) {
      const input = parsed as Input<A> & Input<O> & LookOptions // the fields of `spec` and `lookOptions`
      const result = await look(input, network => spec.read(input, network))
      emit(input.json === true, spec.json ? spec.json(result) : result, () => spec.text(result, input))
      spec.verify?.(result)
    },
  })
}
