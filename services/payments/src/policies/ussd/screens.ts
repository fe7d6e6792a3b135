import { preferGsm, smsLength } from '@nexus/kit/sms-length'
import type { Voice } from '../../formats/sms/phrases.ts'

/** Yields screens, and gets what she types on each. */
export type Dialogue<T> = AsyncGenerator<string, T, string>

/** Phone companies keep 0, 00 and 98 for their own paging. */
const MORE = '99'

/** Networks show 160 to 182 characters of GSM, and fewer than half as many of other scripts. */
function fits(text: string): boolean {
  const { length, max } = smsLength(text)
  return length <= max
}

/** Breaks between lines, and within a line only if it fills a screen. A number with spaces stays whole. */
export function paginate(whole: string, more: string): string[] {
  const footer = `\n${MORE} ${more}`
  const pages: string[] = []
  let rest = preferGsm(whole)
  while (!fits(rest)) {
    let room = 1
    while (fits(rest.slice(0, room + 1) + footer)) room++
    const space = rest.replace(/(?<=\d) (?=\d)/g, '_').lastIndexOf(' ', room)
    const end = [rest.lastIndexOf('\n', room), space].find(at => at > 0) ?? room
    pages.push(rest.slice(0, end) + footer)
    rest = rest.slice(end).trimStart()
  }
  return [...pages, rest]
}

/** Shows all but the last page of a text. @returns the last */
export async function* lastPage(voice: Voice, text: string): Dialogue<string> {
  const pages = paginate(text, voice.say('more'))
  for (const page of pages.slice(0, -1)) yield page
  return pages.at(-1) ?? ''
}

export async function* ask(voice: Voice, question: string): Dialogue<string> {
  return yield yield* lastPage(voice, question)
}

/** She can choose only what she has seen, so nobody confirms before the end of the text. */
export async function* choose<T>(voice: Voice, text: string, choices: readonly (readonly [string, T])[]): Dialogue<T> {
  const options = choices.map(([label, value], n) => {
    const key = `${n < 97 ? n + 1 : n + 3}`
    return { key, line: `${key} ${label}`, value }
  })
  const pages = paginate([text, ...options.map(({ line }) => line)].join('\n'), voice.say('more'))
  for (let page = 0; ;) {
    const input: string = yield pages[page] ?? ''
    const chosen = options.find(({ key }) => key === input)
    const isAhead = pages.slice(page + 1).some(later => `\n${later}`.includes(`\n${input} `))
    if (chosen && !isAhead) return chosen.value
    if (input === MORE) page = (page + 1) % pages.length
  }
}
