/** The properties of one thing that callers can rely on. */
export interface Fact {
  /** Its type, or the kinds of values it holds. */
  is: string
  /** Callers must give it. */
  needed?: true
  /** Of a function: how many arguments it needs and takes. Of a value: its limits. */
  least?: number
  most?: number
  /** The only types of values it takes. */
  types?: readonly string[]
  /** The only values it takes. */
  values?: readonly unknown[]
  byDefault?: unknown
  /** The fields of its objects. */
  fields?: readonly string[]
}

/** By name. What belongs to something has that one's name before its own, after a space or a dot: `aep build --feed`, `keeper.chain.chainId`. */
export type Facts = Readonly<Record<string, Fact>>

/** The name of what a thing belongs to; its own name where it belongs to nothing. */
const ownerOf = (name: string): string => name.replace(/[ .][^ .]*$/, '')

/**
 * Why callers of what was recorded would fail now, one sentence a reason. New things are fine, unless callers must give them. Of a thing
 * that is gone with all that belongs to it, only its own name is told.
 */
export function objections(recorded: Facts, now: Facts): string[] {
  const isGone = (name: string) => recorded[name] !== undefined && now[name] === undefined
  const found = Object.entries(recorded).flatMap(([name, was]) => {
    const is = now[name]
    if (is !== undefined) return [...changes(was, is)].map(text => `${name} ${text}`)
    const owner = ownerOf(name)
    return owner !== name && isGone(owner) ? [] : [`${name} is gone: it was ${was.is}`]
  })
  const demanded = Object.entries(now)
    .filter(([name, { needed }]) => needed && !recorded[name] && recorded[ownerOf(name)])
    .map(([name]) => `${name} is new and must be given: make it optional`)
  return [...found, ...demanded]
}

function* changes(was: Fact, is: Fact): Generator<string> {
  // An option or an argument may become repeatable: those who give it once see no change.
  const repeatable = was.is === 'argument' ? 'arguments' : `${was.is}, repeatable`
  if (is.is !== was.is && is.is !== repeatable) yield `is ${is.is} now: it was ${was.is}`
  if (is.needed && !was.needed) yield 'must be given now: it was optional'
  if ((is.least ?? -Infinity) > (was.least ?? -Infinity)) yield `needs at least ${is.least} now: it was ${was.least}`
  if ((is.most ?? Infinity) < (was.most ?? Infinity)) yield `takes at most ${is.most} now: it was ${was.most}`
  const { types, values } = is
  const refused = types && (was.types?.filter(type => !types.includes(type)) ?? ['any type'])
  if (refused?.length) yield `does not take ${refused.join(', ')} any more`
  const lost = values && (was.values?.filter(value => !values.includes(value)) ?? ['any value'])
  if (lost?.length) yield `does not take ${lost.join(', ')} any more`
  const fields = is.fields && was.fields?.filter(field => !is.fields?.includes(field))
  if (fields?.length) yield `has no ${fields.join(', ')} any more`
  if ('byDefault' in was && JSON.stringify(is.byDefault) !== JSON.stringify(was.byDefault))
    yield `is ${JSON.stringify(is.byDefault)} by default now: it was ${JSON.stringify(was.byDefault)}`
}
