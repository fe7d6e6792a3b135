/** Reads what a page of the guide tells its reader to do. */
import { readFileSync } from 'node:fs'

export type Step =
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

export function readSteps(page: string): Step[] {
  const steps: Step[] = []
  for (const [, info = '', text = ''] of readFileSync(page, 'utf8').matchAll(/^```(.+)\n([\s\S]*?)\n```/gm)) {
    const [language, file, place] = info.split(' ')
    const last = steps.at(-1)
    if (language === 'sh') steps.push(...(text.match(/.*<<END\n[\s\S]*?\nEND|.+/g) ?? []).map(parseCommand))
    if (language === 'text' && last?.kind === 'type') last.expected.push(...text.split('\n'))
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
