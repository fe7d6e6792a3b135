import { readFileSync } from 'node:fs'
import { commands } from '@nexus/cli/commands'
import { leavesOf, legacyReference, reference } from '@nexus/cli/reference'
import { exampleOf } from '@nexus/cli/shared/example'
import { expect } from 'chai'
import { readTranscript } from '../../support/transcript.ts'

/** Words as a shell splits them; quotes keep spaces. */
const words = (line: string) => [...line.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, a, b, c]) => a ?? b ?? c ?? '')

describe('the help of each command', () => {
  it('ends with an example that the command takes', async () => {
    const wrong: string[] = []
    for (const { load } of Object.values(commands))
      for (const { name, command } of leavesOf((await load()).command())) {
        const example = exampleOf(command)
        if (!example?.startsWith(name)) {
          wrong.push(
            `${name}: ${example === undefined ? 'no example' : `the example is of another command: ${example}`}`,
          )
          continue
        }
        const parsed: string[] = []
        command
          .exitOverride()
          .configureOutput({ writeErr: () => {} })
          .action(() => {
            parsed.push(name)
          })
        try {
          await command.parseAsync(words(example).slice(name.split(' ').length), { from: 'user' })
        } catch (error) {
          wrong.push(`${name}: ${(error as Error).message}`)
        }
      }
    expect(wrong, `\n${wrong.join('\n')}\n`).to.deep.equal([])
  })

  it('offers --safe wherever a key sends calls that a Safe could make', async () => {
    const lacking: string[] = []
    for (const { load } of Object.values(commands))
      for (const { name, command } of leavesOf((await load()).command())) {
        const flags = command.options.map(({ long }) => long)
        if (flags.includes('--yes') && !flags.includes('--safe')) lacking.push(name)
      }
    const deploying = ['apply', 'contracts', 'hand-over', 'hearings', 'pools', 'attestations']
    expect(lacking).to.have.members([
      ...deploying.map(name => `deploy ${name}`),
      'rail apply', // it writes the calls of an admin that is a Safe
      ...['pay approve', 'station import', 'clock'], // they send no call
    ])
  })

  it('agrees with the commands of the pages on selling covers', async () => {
    const pages = ['docs/how-to/cover.md', 'docs/released/season-pools.md']
      .map(page => readFileSync(page, 'utf8'))
      .concat(readTranscript('demo-cover'))
      .join('')
    const blocks = [...pages.matchAll(/```sh\n([\s\S]*?)```/g)].map(([, text = '']) => text)
    const lines = blocks.flatMap(text => text.split('\n')).filter(line => line.startsWith('nexus '))
    expect(lines).to.have.length.above(20)
    for (const line of lines) {
      const [, group = '', ...args] = words(line.replace(/ +[>#] .*$/, ''))
      const top = (await commands[group]?.load())?.command()
      const name = top?.commands.length ? args.shift() : undefined
      const command =
        name === undefined ? top : top?.commands.find(one => [one.name(), ...one.aliases()].includes(name))
      if (!command) throw new Error(`there is no such command: ${line}`)
      command
        .exitOverride()
        .configureOutput({ writeErr: () => {} })
        .action(() => {})
      await command.parseAsync(args, { from: 'user' }).catch(error => expect.fail(`${line}: ${error.message}`))
    }
  })

  it('is what docs/reference/commands.md says', async () => {
    expect(readFileSync('docs/reference/commands.md', 'utf8'), 'run `npm run commands`').to.equal(await reference())
    expect(readFileSync('docs/released/commands.md', 'utf8')).to.equal(await legacyReference())
  })
})
