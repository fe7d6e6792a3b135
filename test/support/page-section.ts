import { readFileSync } from 'node:fs'

/** Returns one `##` section of a Markdown page, with its subsections. @throws if the page has no such section */
export function readSection(file: string, heading: string): string {
  const sections = readFileSync(file, 'utf8').split(/^(?=## )/m)
  const section = sections.find(text => text.startsWith(`## ${heading}\n`))
  if (section === undefined) throw new Error(`${file} has no section "${heading}"`)
  return section
}
