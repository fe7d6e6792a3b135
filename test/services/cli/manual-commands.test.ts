/** Checks each `nexus` command and option of the manual against the real command line. It runs none of them. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Command, Option } from 'commander'
import { commands } from '../../../services/cli/src/commands.ts'
import { LEGACY_HEADING } from '../../../services/cli/src/shared/define.ts'

/** The upgrade steps and the records of releases name the commands of their time. */
const OF_THEIR_TIME = /^(CHANGELOG\.md|docs\/released\/upgrades\.md|test\/releases\/)/
const pages = execFileSync('git', ['ls-files', '-z', '-co', '--exclude-standard', '*.md'], { encoding: 'utf8' })
  .split('\0')
  .filter(page => existsSync(page) && !OF_THEIR_TIME.test(page))

/** These pages are about earlier contracts, or about all generations. */
const MAY_BE_LEGACY = /^docs\/(released\/|reference\/(commands|invariants)\.md)|^(contracts|standards)\//
/** These pages are about the project's own scripts, whose options are not those of `nexus`. */
const FOR_CONTRIBUTORS = /^(CONTRIBUTING\.md|\.ci\/|test\/|scripts\/)/
/** Options that the manual names without their program: of npm, of Node, and of the standalone `reconstruct.mjs`. */
const FOREIGN_OPTIONS = ['--allow-git', '--book']
/** Commands that pass their remaining options to another command. */
const FORWARDING = ['node add']
const TOP_OPTIONS = ['--help', '-h', '--version', '-V', '--all']

interface Mention {
  /** What follows `nexus`. */
  words: string[]
  /** It stands in a block for the shell, so it must have all that the command requires. */
  isComplete: boolean
}

const BLOCK = /^ *```(\w*).*\n([\s\S]*?)^ *```/gm
/** `nexus` as a program: at the start, after a shell's operator or a variable, or as the command of `npx` or `sudo`. */
const PROGRAM =
  /(?:^ *(?:\$ )?|[(|;&] *|\b[A-Z_]+=\S* +|\b(?:npx|do|then|exec|sudo -u \w+|--) )(?:\.\/)?nexus +(?=[a-z-])/g
const WORD = /^ *((?:"[^"]*"|'[^']*'|\$\([^)]*\)|<[\w…|-]+>|[^\s|;&)<>])+)/

/** The words up to the end of a command. Quotes and `$(…)` keep their spaces. */
function splitWords(text: string): string[] {
  const [all, word] = /^ *(#|\d>)/.test(text) ? [] : (WORD.exec(text) ?? [])
  return all && word ? [word, ...splitWords(text.slice(all.length))] : []
}

const findInLine = (line: string, isComplete: boolean): Mention[] =>
  [...line.matchAll(PROGRAM)].map(({ index, 0: start }) => ({
    words: splitWords(line.slice(index + start.length)),
    isComplete,
  }))

const readSpans = (text: string) =>
  [...text.replace(BLOCK, '').matchAll(/`([^`\n]+)`/g)].map(([, span = '']) => span.replaceAll('\\|', '|'))

const groups = new Map<string, Command>()

function readMentions(text: string): Mention[] {
  const inBlocks = [...text.matchAll(BLOCK)].flatMap(([, language, code = '']) =>
    code
      .replace(/\\\n/g, ' ')
      .split('\n')
      .flatMap(line => findInLine(line, language === 'sh')),
  )
  // Prose may leave out the program, as in `pool buy --offer 2`. With an option next, `node` is Node's own.
  const isShortened = (span: string) =>
    /^(?!node -)[a-z-]+(?: [a-z-]+)* --[a-z]/.test(span) && groups.has(`${span.split(' ')[0]}`)
  return [
    ...inBlocks,
    ...readSpans(text).flatMap(span => findInLine(isShortened(span) ? `nexus ${span}` : span, false)),
  ]
}

const listChain = (command: Command | null): Command[] => (command ? [...listChain(command.parent), command] : [])
const findSubcommand = (parent: Command, name: unknown) =>
  parent.commands.find(one => [one.name(), ...one.aliases()].includes(`${name}`))
/** Commander has no public way to ask for it. */
const findDefault = (group: Command) => findSubcommand(group, Reflect.get(group, '_defaultCommandName'))
const isPlainWord = (word: string) => /^[a-z][a-z-]*$/.test(word)
const isOption = (word: string) => /^--?[a-zA-Z]/.test(word)

function checkWords(command: Command, words: readonly string[], isComplete: boolean): string | undefined {
  const options = listChain(command).flatMap(one => one.options)
  const given: Option[] = []
  const values: string[] = []
  for (let n = 0; n < words.length; n++) {
    const word = `${words[n]}`
    if (word === '--help' || word === '-h') return undefined
    if (!isOption(word)) {
      values.push(word)
      continue
    }
    const [flag, attached] = word.split('=')
    const option = options.findLast(({ long }) => long === flag)
    if (!option) return `no option ${flag}`
    given.push(option)
    if (!option.required || attached !== undefined) continue
    const value = words[++n]
    if (value === undefined) return isComplete ? `${flag} needs a value` : undefined
    if (isPlainWord(value) && option.argChoices?.includes(value) === false) return `${flag} cannot be ${value}`
    while (option.variadic && !isOption(words[n + 1] ?? '--end')) n++
  }
  const { registeredArguments: args } = command
  const refused = values.find((value, n) => isPlainWord(value) && args[n]?.argChoices?.includes(value) === false)
  if (refused) return `it does not take ${refused}`
  if (!isComplete || words.some(word => /…|^\$[A-Z@{]/.test(word) && values.includes(word))) return undefined
  if (values.length > args.length && !args.at(-1)?.variadic) return `too many arguments: ${values[args.length]}`
  const lacking = [
    ...args.slice(values.length).flatMap(arg => (arg.required ? `<${arg.name()}>` : [])),
    ...command.options
      .filter(one => one.mandatory && !one.envVar && one.defaultValue === undefined && !given.includes(one))
      .map(({ long }) => long),
  ]
  return lacking.length > 0 ? `it needs ${lacking.join(', ')}` : undefined
}

/** Returns what is wrong with a mention, if anything is. */
function findProblem({ words: [name = '', ...words], isComplete }: Mention, mayBeLegacy = false): string | undefined {
  if (isOption(name))
    return [name, ...words].find(word => isOption(word) && !TOP_OPTIONS.includes(word))?.replace(/^/, 'no option ')
  if (name === 'help')
    return isPlainWord(words[0] ?? '') ? findProblem({ words, isComplete: false }, mayBeLegacy) : undefined
  let command = groups.get(name)
  if (!command) return `no command ${name}`
  for (let next = findSubcommand(command, words[0]); next; next = findSubcommand(command, words[0])) {
    command = next
    words.shift()
  }
  const [first = ''] = words
  command = findDefault(command) ?? command
  if (command.registeredArguments.length === 0 && isPlainWord(first)) return `no subcommand ${first}`
  const chain = listChain(command)
  const isLegacy = commands[name]?.job === 'legacy' || chain.some(one => one.helpGroup() === LEGACY_HEADING)
  if (isLegacy && !mayBeLegacy) return 'it serves earlier contracts only'
  if (FORWARDING.includes(chain.map(one => one.name()).join(' '))) return undefined
  return checkWords(command, words, isComplete)
}

describe('the commands in the manual', () => {
  before(async () => {
    for (const [name, { load }] of Object.entries(commands)) {
      const group = (await load()).command()
      groups.set(name, group).set(group.name(), group)
    }
  })

  it('exist with their options, and are legacy only on the pages about earlier contracts', () => {
    const mentions = pages.flatMap(page => readMentions(readFileSync(page, 'utf8')).map(one => ({ page, ...one })))
    expect(mentions).to.have.length.above(500)
    const problems = mentions.flatMap(({ page, ...mention }) => {
      const problem = findProblem(mention, MAY_BE_LEGACY.test(page))
      return problem ? `${page}: nexus ${mention.words.join(' ')}: ${problem}` : []
    })
    expect(problems, `\n${problems.join('\n')}\n`).to.deep.equal([])
  })

  it('have each option that a sentence names alone', () => {
    const listOptions = (one: Command): unknown[] => [
      ...one.options.map(({ long }) => long),
      ...one.commands.flatMap(listOptions),
    ]
    const known = new Set([...TOP_OPTIONS, ...FOREIGN_OPTIONS, ...[...groups.values()].flatMap(listOptions)])
    const unknown = pages
      .filter(page => !FOR_CONTRIBUTORS.test(page))
      .flatMap(page =>
        readSpans(readFileSync(page, 'utf8'))
          .filter(span => span.startsWith('--'))
          .flatMap(span => span.match(/(?<!\S)--[a-z][a-z\d-]*/g) ?? [])
          .flatMap(flag => (known.has(flag) ? [] : `${page}: ${flag}`)),
      )
    expect(unknown, `\n${unknown.join('\n')}\n`).to.deep.equal([])
  })

  const block = (code: string) => `1. Run this:\n   \`\`\`sh\n   ${code}\n   \`\`\`\n`
  for (const [text, problem] of [
    ['Run `nexus pol buy`.', 'no command pol'],
    ['Run `./nexus pool purchase`.', 'no subcommand purchase'],
    ['See `nexus help pool purchase`.', 'no subcommand purchase'],
    ['Run `pool buy --ofer 2`.', 'no option --ofer'],
    ['Run `nexus pool show --offer 2`.', 'no option --offer'],
    ['Run `nexus policy`.', 'it serves earlier contracts only'],
    [block('nexus up --play \\\n     --fastest'), 'no option --fastest'],
    [block('ID=$(NEXUS_RPC=x npx nexus keys --jsn | head -1)'), 'no option --jsn'],
    [block('nexus completion csh'), 'it does not take csh'],
    [block('nexus completion'), 'it needs <shell>'],
    [block('nexus clock 2031-01-01 2032-01-01'), 'too many arguments: 2032-01-01'],
    [block('nexus completion bash > "my file" # --no-such-option'), undefined],
  ] as const)
    it(`are checked: ${problem ?? 'a right one passes'}`, () => {
      expect(readMentions(text).map(mention => findProblem(mention))).to.deep.equal([problem])
    })
})
