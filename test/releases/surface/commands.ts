import { readFileSync } from 'node:fs'
import path from 'node:path'
import { commands } from '@nexus/cli/commands'
import type { Command, Option } from 'commander'
import { type Listing, needs } from './listing.ts'

/** Hundreds of commands have these flags, so they stand in the line of their command. */
const SHARED = new Set(
  'json rpc manifest full-scan dry-run passphrase keystore key-env yes from again unsigned safe safe-tx as-calls'
    .split(' ')
    .map(name => `--${name}`),
)

/** Lists every command of `nexus` with its arguments and options, and the scripts of `npm run`. */
export async function listCommands(root: string): Promise<Listing> {
  const listing: Listing = new Map()
  // A default that names a folder of the checkout goes by its place there.
  const show = (value: unknown) => JSON.stringify(value).replaceAll(`"${root}/`, '"')

  function describe(command: Command, name: string): void {
    const { options } = command
    const isShared = ({ long = '', short, argChoices, defaultValue }: Option) =>
      SHARED.has(long) && !short && !argChoices && defaultValue === undefined
    const args = command.registeredArguments
    listing.set(name, [
      needs([
        ...args.flatMap(({ required }, n) => (required ? `<${n + 1}>` : [])),
        ...options.flatMap(option => (option.mandatory ? flagOf(option) : [])),
      ]),
      ...command.aliases().map(alias => `also called ${alias}`),
      ...args.map(({ variadic }, n) => `<${n + 1}>${variadic ? '...' : ''}`),
      ...options.filter(isShared).map(option => `${flagOf(option)}${option.required ? '=' : ''}`),
    ])
    for (const option of options.filter(option => !isShared(option)))
      listing.set(`${name} ${flagOf(option)}`, [
        option.required ? 'value' : option.optional ? 'optional value' : 'flag',
        ...(option.long && option.short ? [option.short] : []),
        ...(option.hidden ? ['hidden'] : []),
        ...(isRepeatable(option) ? ['repeatable'] : []),
        ...(option.argChoices ?? []).map(show),
        ...(option.defaultValue === undefined ? [] : [`default ${show(option.defaultValue)}`]),
      ])
    for (const inner of command.commands) describe(inner, `${name} ${inner.name()}`)
  }

  for (const { load } of Object.values(commands)) {
    const command = (await load()).command()
    describe(command, `nexus ${command.name()}`)
  }
  const { scripts } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'))
  for (const name of Object.keys(scripts)) listing.set(`npm run ${name}`, ['script'])
  return listing
}

const flagOf = ({ long, short }: Option): string => long ?? short ?? ''

/** Our repeatable options collect their values in a list. */
function isRepeatable({ variadic, parseArg, defaultValue }: Option): boolean {
  if (variadic || !parseArg) return variadic
  try {
    return Array.isArray(parseArg('a=b', defaultValue))
  } catch {
    return false // it wants a number, or another form
  }
}
