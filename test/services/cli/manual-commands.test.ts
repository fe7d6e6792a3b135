import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Command } from 'commander'
import { commands } from '../../../services/cli/src/commands.ts'

const pages = [...globSync('docs/**/*.md'), 'README.md', 'dapp/README.md', 'services/cli/README.md']
/** Commands that pass their remaining options to another command. */
const FORWARDING = ['node add']

/** Each `nexus …` of a page, in a code block or in backticks, without quoted values and comments. */
function readInvocations(page: string): string[][] {
  const lines = readFileSync(page, 'utf8').matchAll(/(?:^ *|`)(?:\.\/|npx )?nexus ([a-z][^`\n]*)/gm)
  return [...lines].map(([, line = '']) => line.replace(/"[^"]*"|'[^']*'| # .*| && .*/g, '').split(/ +/))
}

/** Returns what is wrong with an invocation: an unknown command or option. */
async function findProblem([name = '', ...words]: string[]): Promise<string | undefined> {
  if (name === 'help') return undefined
  let command: Command | undefined = (await commands[name]?.load())?.command()
  if (!command) return `no command ${name}`
  const path = [name]
  for (const word of words) {
    const next: Command | undefined = command.commands.find(one => one.name() === word)
    if (!next) {
      const isGroup = command.commands.length > 0 && command.registeredArguments.length === 0
      if (isGroup && /^[a-z]/.test(word)) return `no subcommand ${word}`
      break
    }
    command = next
    path.push(word)
  }
  if (FORWARDING.includes(path.join(' '))) return undefined
  // a group can have a default subcommand
  const options = [command, ...command.commands].flatMap(one => one.options)
  const known = ['--help', ...options.map(({ long }) => long)]
  const unknown = words.find(word => /^--[a-z]/.test(word) && !known.includes(word))
  return unknown && `no option ${unknown}`
}

describe('the commands in the manual', () => {
  it('exist, with their options', async () => {
    const invocations = pages.flatMap(page => readInvocations(page).map(words => ({ page, words })))
    expect(invocations).to.have.length.above(300)
    const problems: string[] = []
    for (const { page, words } of invocations) {
      const problem = await findProblem(words)
      if (problem) problems.push(`${page}: nexus ${words.join(' ')}: ${problem}`)
    }
    expect(problems).to.deep.equal([])
  })
})
