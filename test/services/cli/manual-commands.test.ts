import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Command } from 'commander'
import { commands } from '../../../services/cli/src/commands.ts'
import { LEGACY_HEADING } from '../../../services/cli/src/shared/define.ts'

/** These pages cover all generations. */
const exclude = ['docs/reference/commands.md', 'docs/reference/invariants.md']
const pages = [...globSync('docs/**/*.md', { exclude }), 'README.md', 'dapp/README.md', 'services/cli/README.md']
/** Commands that pass their remaining options to another command. */
const FORWARDING = ['node add']

/** Each `nexus …` of a page, in a code block or in backticks, without quoted values and comments. */
function readInvocations(page: string): string[][] {
  const lines = readFileSync(page, 'utf8').matchAll(/(?:^ *|`)(?:\.\/|npx )?nexus ([a-z][^`\n]*)/gm)
  return [...lines].map(([, line = '']) => line.replace(/"[^"]*"|'[^']*'| # .*| (?:&&|\|) .*/g, '').split(/ +/))
}

/** Returns what is wrong with an invocation: an unknown command or option, or a legacy command on a page about today's product. */
async function findProblem(page: string, [name = '', ...words]: string[]): Promise<string | undefined> {
  if (name === 'help') return undefined
  let command: Command | undefined = (await commands[name]?.load())?.command()
  if (!command) return `no command ${name}`
  const path = [name]
  for (const word of words) {
    const next: Command | undefined = command.commands.find(one => [one.name(), ...one.aliases()].includes(word))
    if (!next) {
      const isGroup = command.commands.length > 0 && command.registeredArguments.length === 0
      if (isGroup && /^[a-z]/.test(word)) return `no subcommand ${word}`
      break
    }
    command = next
    path.push(word)
  }
  const isLegacy = commands[name]?.job === 'legacy' || command.helpGroup() === LEGACY_HEADING
  if (isLegacy && !page.startsWith('docs/released/')) return 'it serves earlier contracts only'
  if (FORWARDING.includes(path.join(' '))) return undefined
  // a group can have a default subcommand
  const options = [command, ...command.commands].flatMap(one => one.options)
  const known = ['--help', ...options.map(({ long }) => long)]
  const unknown = words.find(word => /^--[a-z]/.test(word) && !known.includes(word))
  return unknown && `no option ${unknown}`
}

describe('the commands in the manual', () => {
  it('exist with their options, and are legacy only on the pages about earlier contracts', async () => {
    const invocations = pages.flatMap(page => readInvocations(page).map(words => ({ page, words })))
    expect(invocations).to.have.length.above(200)
    const problems: string[] = []
    for (const { page, words } of invocations) {
      const problem = await findProblem(page, words)
      if (problem) problems.push(`${page}: nexus ${words.join(' ')}: ${problem}`)
    }
    expect(problems).to.deep.equal([])
  })
})
