/** The layout of `--help`, for `nexus` and every command below it. */
import { Command, Help, type HelpConfiguration, type Option } from 'commander'
import { guideCommands } from './guide-commands.ts'

/** `nexus pool buy` */
const fullName = (command: Command): string =>
  command.parent ? `${fullName(command.parent)} ${command.name()}` : command.name()

/** Where the guide first uses a command or one of its subcommands; -1 if it never does. */
const placeInGuide = (item: Command | Option): number =>
  item instanceof Command ? guideCommands.findIndex(used => `nexus ${used} `.startsWith(`${fullName(item)} `)) : -1

export const helpLayout: HelpConfiguration = {
  // Commander would add a command's other name to both.
  commandUsage: command => `${fullName(command)} ${command.usage()}`,
  subcommandTerm: command => command.name(),
  // Lists of commands are short; the help of each command has its whole description.
  subcommandDescription: command => command.description().split('. ')[0] ?? '',
  groupItems(all, visible, getHeading) {
    const first = visible.filter(item => placeInGuide(item) >= 0).sort((a, b) => placeInGuide(a) - placeInGuide(b))
    const others = new Help().groupItems(
      all,
      visible.filter(item => !first.includes(item)),
      item => (first.length > 0 && getHeading(item) === 'Commands:' ? 'More commands:' : getHeading(item)),
    )
    return new Map([['Main commands, in the order of the guide:', first], ...others])
  },
}
