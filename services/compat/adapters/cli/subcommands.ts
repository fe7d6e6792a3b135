import type { Command } from 'commander'

/** Earlier releases exported a function for each subcommand. This takes the subcommand out of its group. */
export function detachSubcommand(group: Command, name: string): Command {
  const found = group.commands.find(one => [one.name(), ...one.aliases()].includes(name))
  if (!found) throw new Error(`${group.name()} has no command "${name}"`)
  found.parent = null
  return found.name(name)
}
