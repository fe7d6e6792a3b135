/** The result of a command, and what of it is promised. */
import type { nexus } from '../../support/nexus.ts'

export interface Workplace {
  run: typeof nexus
  cwd: string
  env?: NodeJS.ProcessEnv
}

/** Runs a line with `--json`. @returns its document, or an error with what it printed */
export async function runLine({ run, cwd, env }: Workplace, line: string): Promise<unknown> {
  const args = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
  const { status, stdout, stderr } = await run([...args, '--json'], {
    cwd,
    env: { PATH: process.env['PATH'], HOME: cwd, ...env },
  })
  return status === 0 && /^[{[]/.test(stdout) ? JSON.parse(stdout) : new Error(`exit ${status}: ${stderr || stdout}`)
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
const placeholder = (value: unknown) => `<${typeof value}>`

/** Keeps the values that two runs share and that are promised. Of the others, it keeps the type. */
export function promised(
  one: unknown,
  other: unknown,
  isPromised: (value: unknown, field: string) => boolean,
  field = '',
): unknown {
  const twin = (key: string | number) => (isObject(other) ? other[key] : undefined)
  if (Array.isArray(one)) return one.map((item, n) => promised(item, twin(n), isPromised, field))
  if (isObject(one))
    return Object.fromEntries(
      Object.entries(one).map(([key, value]) => [key, promised(value, twin(key), isPromised, key)]),
    )
  return one === null || (one === other && isPromised(one, field)) ? one : placeholder(one)
}

/** What a result lacks of its record. It may have more fields, other sentences, and items with an ID in another order. */
export function missing(was: unknown, now: unknown, path = ''): string[] {
  if (was === now || was === placeholder(now)) return []
  if (!isObject(was) || !isObject(now) || Array.isArray(was) !== Array.isArray(now))
    return [`${path} was ${JSON.stringify(was)?.slice(0, 80)}, and is ${JSON.stringify(now)?.slice(0, 80)}`]
  if (Array.isArray(was) && was.every(item => item === '<string>')) return []
  return Object.entries(was).flatMap(([key, value]) => {
    const changes = missing(value, now[key], `${path}.${key}`)
    const canMove = changes.length > 0 && Array.isArray(now) && isObject(value) && ('id' in value || 'check' in value)
    return canMove && now.some(item => missing(value, item).length === 0) ? [] : changes
  })
}
