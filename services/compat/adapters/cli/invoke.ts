import type { Definition } from '../../../cli/src/shared/define.ts'

/** Runs a command with the arguments and options that its released handler took. */
export async function invoke(
  definition: Definition,
  args: readonly (string | undefined)[],
  options: object,
): Promise<void> {
  const command = definition(['nexus']).exitOverride()
  for (const [key, value] of Object.entries(options))
    if (value !== undefined) command.setOptionValueWithSource(key, value, 'cli')
  await command.parseAsync(['--', ...args.filter(word => word !== undefined)], { from: 'user' })
}
