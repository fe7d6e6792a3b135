import { readFileSync } from 'node:fs'
import { readTranscript } from './transcript.ts'

/** The page for people who design covers: its files and commands, so that tests can run them. */
const page = readFileSync('docs/how-to/insurers.md', 'utf8') + readTranscript('backtests')

export const blocks = (language: string): string[] =>
  [...page.matchAll(/^```(\w*)\n([\s\S]*?)^```$/gm)].flatMap(([, name, text = '']) => (name === language ? [text] : []))

/** Each file stands below its name. */
export const files = [...page.matchAll(/`([\w-]+\.(?:json|csv))`:\n\n```\w+\n([\s\S]*?)^```$/gm)].map(
  ([, name = '', text = '']) => ({ name, text }),
)

/** The words after `nexus`: quotes keep spaces. */
export const commands = blocks('sh')
  .flatMap(text => text.trim().split('\n'))
  .map(line => [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '').slice(1))

const reference = readFileSync('docs/reference/cover-files.md', 'utf8')
const [ruleTable = ''] = /^### The payout rule\n[^#]*/m.exec(reference) ?? []

/** Whole payout rules in the reference's table. */
export const rules = [...ruleTable.matchAll(/^\| .* \| (`".*) \|$/gm)].flatMap(([, cell = '']) =>
  [...cell.matchAll(/`"([^"]+)"`/g)].map(([, rule = '']) => rule),
)
