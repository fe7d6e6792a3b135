/** Reads what a page of the guide tells its reader to do. */
import { readFileSync } from 'node:fs'
import { readSection } from '../../support/page-section.ts'

export type Action =
  /** Without a URL: the link that a command or a page has just shown. */
  | { kind: 'open'; url: string | undefined }
  /** The link in the newest text message that has one. */
  | { kind: 'follow' }
  /** A link, a button or a checkbox; with a value, a field. */
  | { kind: 'use'; label: string; value: string | undefined }

/** A numbered line that begins with a person, who does something in her browser. `picture` is the screenshot that follows it. */
export interface Browsing {
  kind: 'browse'
  text: string
  who: string
  actions: Action[]
  expected: string[]
  picture?: string
}

export type Step =
  | Browsing
  /** `expected` has the lines of the `text` block that follows. */
  | { kind: 'type'; text: string; expected: string[] }
  /** "Press Ctrl-C in the station's terminal" */
  | { kind: 'stop'; text: string; program: string }
  /** A block such as `json network.json payments.premiums`. If the file does not exist, the block is all of it. */
  | { kind: 'edit'; text: string; file: string; place: string[] }

const ACTION = new RegExp(
  [
    /[Oo]pens? (?:the link|(?<phones>the phones page)|`(?<url>[^`]+)`)/,
    /(?<follow>Follow the link)/,
    /(?:`(?<value>[^`]+)` under )?\*\*(?<label>.+?)\*\*(?: for (?<row>[A-Z]\w+ [A-Z]\w+))?/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

const parseActions = (text: string): Action[] =>
  [...text.matchAll(ACTION)].map(({ groups: { phones, url, follow, value, label, row } = {} }) => {
    if (label) return { kind: 'use', label: row ? `${label}: ${row}` : label, value }
    return follow ? { kind: 'follow' } : { kind: 'open', url: phones ? '$PHONES' : url }
  })

function parseNumbered(text: string): Step[] {
  const [, program] = /^Press Ctrl-C in the (\w+)'s terminal/.exec(text) ?? []
  if (program) return [{ kind: 'stop', text, program }]
  const [who] = /^(?:Ada|Olive|Mark|You)\b/.exec(text) ?? []
  const actions = parseActions(text)
  return who && actions.length > 0 ? [{ kind: 'browse', text, who, actions, expected: [] }] : []
}

/** A block of code, a numbered line, or a screenshot. Blocks and screenshots can be indented below their step. */
const PART = /^ *```(.+)\n([\s\S]*?)\n *```|^\d+\. (.+)|^ *!\[.*\/(\w+\.png)\)/gm

/** A page's sections, each as `FILE#Heading`. */
export const listSections = (page: string): string[] =>
  [...readFileSync(page, 'utf8').matchAll(/^## (.+)/gm)].map(([, heading]) => `${page}#${heading}`)

function readText(page: string): string {
  const [file = '', heading] = page.split('#')
  return heading ? readSection(file, heading) : readFileSync(file, 'utf8')
}

/** @param page a file, or one of its sections. @param rewrite changes its text first */
export function readSteps(page: string, rewrite = (text: string) => text): Step[] {
  const steps: Step[] = []
  for (const [, info = '', text = '', numbered, picture] of rewrite(readText(page)).matchAll(PART)) {
    const [language, file, place] = info.split(' ')
    const lines = text.match(/\S.*/g) ?? []
    const last = steps.at(-1)
    if (numbered) steps.push(...parseNumbered(numbered))
    if (picture && last?.kind === 'browse') last.picture = picture
    if (language === 'sh') steps.push(...lines.map((line): Step => ({ kind: 'type', text: line, expected: [] })))
    if (language === 'text' && last && 'expected' in last) last.expected.push(...lines)
    if (/^(json|csv)$/.test(`${language}`) && file)
      steps.push({ kind: 'edit', text: `${lines.join('\n')}\n`, file, place: place?.split('.') ?? [] })
  }
  return steps
}

const toPattern = (line: string) =>
  new RegExp(
    line
      .trim()
      .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
      .replace(/ +/g, ' +')
      .replaceAll('…', '.*'),
  )

/** Whether the output has these lines, in this order. */
export const shows = (output: string, lines: readonly string[]): boolean =>
  new RegExp(lines.map(line => toPattern(line).source).join('[^]*')).test(output)
