/** Reads what a page of the guide tells its reader to do. */
import { readFileSync } from 'node:fs'
import { readSection } from '../../support/page-section.ts'

export type Action =
  /** Without a URL: the last invitation. */
  | { kind: 'open'; url: string | undefined }
  /** A link, a button or a checkbox; with a value, a field. */
  | { kind: 'use'; label: string; value: string | undefined }

/** A numbered line that begins with a person. `picture` is the screenshot that follows it. */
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
  /** The address of a page of the site, in the paragraph before its screenshot. */
  | { kind: 'look'; text: string; picture: string }
  /** `expected` has the lines of the `text` block that follows. */
  | { kind: 'type'; text: string; expected: string[] }
  /** `POOL=…` */
  | { kind: 'copy'; text: string; name: string }
  /** A block such as `json network.json payments.premiums`. */
  | { kind: 'edit'; text: string; file: string; place: string[] }

function parseCommand(text: string): Step {
  const [, name] = /^(\w+)=…/.exec(text) ?? []
  return name ? { kind: 'copy', text, name } : { kind: 'type', text, expected: [] }
}

const ACTION = /opens? (?:the link|`(.+?)`)|\*\*(.+?)\*\*(?: `(.+?)`| for ([A-Z]\w+ [A-Z]\w+))?/g

function parseBrowsing(text: string): Browsing {
  const actions = [...text.matchAll(ACTION)].map(
    ([, url, label, value, row]): Action =>
      label ? { kind: 'use', label: row ? `${label}: ${row}` : label, value } : { kind: 'open', url },
  )
  return { kind: 'browse', text, who: text.slice(0, text.indexOf(' ')), actions, expected: [] }
}

const PART =
  /^```(.+)\n([\s\S]*?)\n```|^\d+\. ((?:Ada|Olive|Mark|You) .+)|(?:(http:\S+#[\w/$]+).*\n\n)?^!\[.*\/(\w+\.png)\)/gm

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
  for (const [, info = '', text = '', browsing, url, picture] of rewrite(readText(page)).matchAll(PART)) {
    const [language, file, place] = info.split(' ')
    const last = steps.at(-1)
    if (browsing) steps.push(parseBrowsing(browsing))
    if (picture && url) steps.push({ kind: 'look', text: url, picture })
    else if (picture && last?.kind === 'browse') last.picture = picture
    if (language === 'sh') steps.push(...(text.match(/.+/g) ?? []).map(parseCommand))
    if (language === 'text' && last && 'expected' in last) last.expected.push(...text.split('\n'))
    if (language === 'json' && file) steps.push({ kind: 'edit', text, file, place: place?.split('.') ?? [] })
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
