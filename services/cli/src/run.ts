import '@nexus/runtime/process/v8-flags'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { describeOldNode } from '@nexus/runtime/install'
import { version } from '@nexus/runtime/version'
import { Command, CommanderError } from 'commander'
import { releasedName, shownName } from './aliases.ts'
import { commands, jobs } from './commands.ts'
import { helpLayout } from './help.ts'
import { asksForAll, DESCRIPTION, formatOverview } from './overview.ts'
import { guidePath } from './shared/manual.ts'
import { reportError } from './shared/output.ts'

/** Errors of usage come from the parser; everything else from the command itself. */
function exitStatus(error: unknown, asText: boolean): ExitCode {
  if (!(error instanceof CommanderError)) return reportError(error, asText)
  if (error.exitCode === 0) return ExitCode.done
  // A command of commands, called alone, has printed its help.
  if (error.code === 'commander.help')
    return reportError(inputError('usage', 'no command given: choose one from the list above'), asText)
  return reportError(inputError('usage', error.message.replace(/^error: /, '')), asText)
}

/** Subcommands built elsewhere take over the way help and errors are printed here. */
function inherit(parent: Command): void {
  for (const command of parent.commands) inherit(command.copyInheritedSettings(parent))
  if (parent.commands.length > 0 && parent.registeredArguments.length === 0) refuseUnknownCommands(parent)
}

/**
 * Has a command that also runs by itself, such as `keeper`, suggest its nearest subcommand. Commander would report too many
 * arguments, and has no public way to make the suggestion.
 */
function refuseUnknownCommands(parent: Command): void {
  parent.allowExcessArguments().hook('preAction', (_, running) => {
    if (running === parent && parent.args.length > 0) Reflect.get(parent, 'unknownCommand').call(parent)
  })
}

/** A command that is not loaded. A mistyped name is corrected to either of its names. */
const standIn = (id: string, summary: string): Command =>
  new Command(shownName(id)).aliases(shownName(id) === id ? [] : [id]).description(summary)

const legacy = Object.keys(commands).filter(name => commands[name]?.job === 'legacy')

const isHelpFor = ([first, name = 'help']: readonly string[]) => first === 'help' && !/^(-|help$)/.test(name)

function normaliseHelp(words: readonly string[]): readonly string[] {
  if (asksForAll(words)) return ['--help']
  // `help pool buy` is `pool buy --help`, which loads the command. An unknown name is refused as without `help`.
  return isHelpFor(words)
    ? [...words.slice(1), ...(Object.hasOwn(commands, releasedName(`${words[1]}`)) ? ['--help'] : [])]
    : words
}

/** Runs one command line, `args` as a shell would give them; the exit status is left in `process.exitCode`. */
export async function run(words: readonly string[]): Promise<void> {
  const args = normaliseHelp(words)
  const program = new Command('nexus')
    .description(DESCRIPTION)
    .configureHelp(helpLayout)
    .helpOption('-h, --help', 'Show the help')
    .commandsGroup('Help:')
    .helpCommand('help [command]', 'Show the help of a command')
    .exitOverride()
    .configureOutput({ outputError: () => {} })
    .showHelpAfterError(false)
  const guide = `The guide: ${guidePath()}`
  if (asksForAll(words)) program.addHelpText('after', `\n${guide}\nFor earlier contracts: ${legacy.join(', ')}`)
  // Only the text is short: hidden commands would not be suggested for a mistyped name.
  else program.helpInformation = () => `${formatOverview()}${guide}\n`
  const [typed = '', ...rest] = args
  const name = releasedName(typed)
  // Only without a command: the parser would take it from `charter show --version 2` too.
  if (!Object.hasOwn(commands, name)) program.version(version, '-V, --version', 'Show the version')
  try {
    const oldNode = describeOldNode()
    if (oldNode) throw inputError('old-node', oldNode)
    // Only the command that runs is loaded: the others stay names, so that help is instant.
    for (const [id, { job, summary, load }] of Object.entries(commands)) {
      const command = id === name ? (await load(rest)).command().name(typed) : standIn(id, summary)
      if (job !== 'legacy') command.helpGroup(`${jobs[job]}:`)
      program.addCommand(command, { hidden: job === 'legacy' })
    }
    inherit(program)
    await program.parseAsync(args, { from: 'user' })
  } catch (error) {
    process.exitCode = exitStatus(error, process.stderr.isTTY === true && !args.includes('--json'))
  }
}
