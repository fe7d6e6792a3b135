import type { Command } from 'commander'

/** Earlier releases exported a function for each subcommand. This makes one from the subcommand's group and name. */
export const subcommands = (buildGroup: () => Command) => (name: string) => (): Command => {
  const found = buildGroup().commands.find(one => one.name() === name)
  if (!found) throw new Error(`the group has no command "${name}"`)
  found.parent = null
  return found
}
