/** Operators match feeds against a pack's patterns and placeholders. These rules bound the time that this takes. */

const ATOM = /(?:\[(?:[^\]\\]|\\.)+\]|\\[dw.]|[\w ,:/-])(?:(\?)|\{(\d{1,3})(?:,(\d{1,3}))?\})?/gy
const MAX_BRANCHES = 10_000

/** Whether a regular expression has only characters and classes with bounded counts, and so cannot backtrack for long. */
export function isBoundedPattern(pattern: string): boolean {
  let [length, branches] = [0, 1]
  for (const [atom, optional, min = '1', max = min] of pattern.matchAll(ATOM)) {
    length += atom.length
    branches *= optional ? 2 : Number(max) - Number(min) + 1
  }
  return length === pattern.length && branches <= MAX_BRANCHES && compiles(pattern)
}

function compiles(pattern: string): boolean {
  try {
    return new RegExp(pattern, 'u').unicode
  } catch (error) {
    if (error instanceof SyntaxError) return false
    throw error
  }
}

/** Each pair of choices without a separator multiplies the ways to match. One is allowed, as in `{latitude},{longitude}`. */
export function hasSeparateChoices(option: string, template: string, choices: readonly string[]): boolean {
  const counts = template
    .split(option === 'address' ? /[&/?]/ : ';')
    .map(part => [...part.matchAll(/\{([a-zA-Z]+)\}/g)].filter(([, name = '']) => choices.includes(name)).length)
  return counts.reduce((pairs, count) => pairs + Math.max(0, count - 1), 0) <= 1
}
