/** Compares a released type with today's. Each comparison gives the paths that would break a caller, or `never`. */

type Opaque =
  | ((...args: never) => unknown)
  | Uint8Array
  | Date
  | ReadonlyMap<unknown, unknown>
  | ReadonlySet<unknown>
  | { request: unknown }
type Keys<T> = T extends object ? keyof T : never
type Field<T, K> = T extends object ? (K extends keyof T ? T[K] : never) : never
type Item<T> = T extends readonly (infer E)[] ? E : never
type IsSame<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false

/** Fields and values, such as error codes, that are gone. It looks eight levels deep. */
export type Lost<Old, New, Path extends string = '', Depth extends 0[] = []> = Depth['length'] extends 8
  ? never
  : IsSame<Old, New> extends true
    ? never
    : Old extends Opaque | null | undefined
      ? never
      : Old extends readonly unknown[]
        ? Lost<Item<Old>, Item<New>, `${Path}[]`, [...Depth, 0]>
        : Old extends object
          ? {
              [K in keyof Old & string]: K extends Keys<New>
                ? Lost<Old[K], Field<New, K>, `${Path}.${K}`, [...Depth, 0]>
                : `${Path}.${K}`
            }[keyof Old & string]
          : Old extends New
            ? never
            : `${Path} ${Old extends string ? Old : 'has another type'}`

/** A result may get new codes and states. Its fields may not become optional, null or of another type. */
export type Readable<T> = T extends string
  ? string
  : T extends Opaque
    ? unknown
    : T extends object
      ? { [K in keyof T]: Readable<T[K]> }
      : T

export type None<Paths extends never> = Paths
export type Fits<Given extends Wanted, Wanted> = Given

/** The last two overloads of a function. */
export type Calls<F> = F extends { (...args: infer A): infer R; (...args: infer B): infer S }
  ? { args: A | B; result: Awaited<R | S> }
  : never
