import type { Argument, Command } from 'commander'
import { releasedName, shownName } from './aliases.ts'
import { commands, jobs } from './commands.ts'
import { LEGACY_HEADING } from './shared/define.ts'
import { exampleOf } from './shared/example.ts'

export interface Reference {
  /** `round show` */
  name: string
  command: Command
}

/** Every command that does something. One that only groups others has no example. */
export const leavesOf = (command: Command, name = command.name()): Reference[] => [
  ...(command.commands.length === 0 || exampleOf(command) ? [{ name, command }] : []),
  ...command.commands.flatMap(inner => leavesOf(inner, `${name} ${inner.name()}`)),
]

const argumentText = (argument: Argument): string => {
  const name = `${argument.name()}${argument.variadic ? '…' : ''}`
  return argument.required ? `<${name}>` : `[${name}]`
}
const cell = (text: string) => text.replaceAll('|', '\\|').replaceAll('\n', ' ')

const isLegacy = (command: Command | null): boolean =>
  command !== null && (command.helpGroup() === LEGACY_HEADING || isLegacy(command.parent))

function row({ name, command }: Reference): string {
  const usage = ['nexus', name, ...command.registeredArguments.map(argumentText)].join(' ')
  const [firstSentence = ''] = command.description().split(/\.(?: (?=[A-Z`])|$)/)
  return `| \`${cell(usage)}\` | ${cell(firstSentence)} |`
}

/** One section for each group of a job that has such commands. */
async function sections(isWanted: (job: string, leaf: Command) => boolean): Promise<string[]> {
  const found: string[] = []
  for (const [name, { load, job }] of Object.entries(commands)) {
    const leaves = leavesOf((await load()).command()).filter(({ command }) => isWanted(job, command))
    if (leaves.length > 0)
      found.push(
        [`### nexus ${shownName(name)}`, '| Command | What it does |', '|---|---|', ...leaves.map(row)].join('\n'),
      )
  }
  return found
}

const INTRODUCTION =
  '`nexus help COMMAND` gives the options of a command and an example. `npm run commands` writes this page from the same texts.'

/** `docs/reference/commands.md`: every command for today's contracts, by job. */
export async function reference(): Promise<string> {
  const parts = [
    '# Commands',
    `${INTRODUCTION} [Commands for earlier contracts](../released/commands.md) are listed apart.`,
  ]
  for (const [wanted, heading] of Object.entries(jobs))
    parts.push(`## ${heading}`, ...(await sections((job, leaf) => job === wanted && !isLegacy(leaf))))
  return `${parts.join('\n\n')}\n`
}

/** `docs/released/commands.md`: every command that serves frozen contracts only. */
export async function legacyReference(): Promise<string> {
  const found = await sections((job, leaf) => job === 'legacy' || isLegacy(leaf))
  return `${['# Commands for earlier contracts', INTRODUCTION, ...found].join('\n\n')}\n`
}

/** `guide-commands.ts`: the commands that the code blocks of the guide's pages run, in the order of their first use. */
export async function guideCommandsModule(pages: readonly string[]): Promise<string> {
  const blocks = pages.flatMap(page => page.match(/^ *```sh\n[\s\S]*?```/gm) ?? []).join('\n')
  const used = new Set<string>()
  for (const [, name = '', rest = ''] of blocks.matchAll(/\bnexus ([a-z-]+)((?: [a-z][a-z-]*)*)/g)) {
    const group = (await commands[releasedName(name)]?.load())?.command()
    const leaf = group && leavesOf(group).findLast(one => `${name}${rest} `.startsWith(`${one.name} `))
    if (group) used.add(leaf?.name ?? name)
  }
  const lines = [...used].map(name => `\n  '${name}',`).join('')
  return [
    '/** The help shows these commands first. `npm run commands` writes this file from the pages of the guide. */',
    `export const guideCommands: readonly string[] = [${lines && `${lines}\n`}]\n`,
  ].join('\n')
}
