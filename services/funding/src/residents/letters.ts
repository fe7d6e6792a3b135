/** Residents' letters: pages to print, or a table for a mail merge. */
import { csvText } from '@nexus/kit/csv'
import { inputError } from '@nexus/kit/errors'
import { html, Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { encodeQR } from 'qr'
import type { ListedResident } from './list.ts'
import { codeOf, type Roll, requireEntry } from './roll.ts'

export interface Letter extends ListedResident {
  id: number
  code: string
  /** The code follows the `#`, so browsers send it to no server. */
  link: string
}

const TEXT = `You help decide which projects the city pays for. The city gives you credits, and you spread them over the projects that you want. It costs you nothing, and you need no app.

Scan the square with your phone's camera. Or open the web address below, choose the funding round, and type your code. Then confirm with your fingerprint, face or PIN.

Your code works once. Show it to nobody. If you lose this letter or your phone, or if the page says that your code was used, ask the city's clerk for a new letter.

Your choice is published without your name. The clerk can find out which choice is yours.`

const STYLE = `html{color:#000;background:#fff;font:12pt/1.5 sans-serif}@page{margin:20mm}
article{max-width:170mm;margin:auto;padding-top:25mm;break-after:page}address{font-style:normal;min-height:40mm}
svg{width:45mm}code{font-size:18pt}`

/** @throws NexusError `usage` */
export function parseSite(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url?.protocol === 'https:' || (url?.protocol === 'http:' && url.hostname === 'localhost'))
    return url.origin + url.pathname
  throw inputError('usage', `invalid site "${text}": passkeys need an address with https://, or http://localhost`)
}

/** The letters that still work, in the order of the list. @throws NexusError `not-resident` */
export const listLetters = (roll: Roll, residents: readonly ListedResident[], site: string): Letter[] =>
  residents.flatMap(resident => {
    const entry = requireEntry(roll, resident.person)
    if (entry.isLetterUsed) return []
    const code = codeOf(roll, resident.person, entry)
    return { ...resident, id: entry.id, code, link: `${site}#/resident/${roll.register.address}/${code}` }
  })

export const lettersTable = (letters: readonly Letter[]): string =>
  csvText([
    ['person', 'name', 'address', 'code', 'link'],
    ...letters.map(({ person, name, address, code, link }) => [person, name, address.join(', '), code, link]),
  ])

/** One page for each letter. It yields them one by one, since a city's letters outgrow a string. */
export function* lettersPage(letters: readonly Letter[], site: string, text = TEXT): Generator<string> {
  const shell = htmlPage({ title: 'Letters to residents', style: STYLE, isStandalone: true }, html`<main></main>`)
  const end = shell.indexOf('</main>')
  const paragraphs = text
    .trim()
    .split(/\n\s*\n/)
    .map(one => html`<p dir="auto">${one}</p>`)
  yield shell.slice(0, end)
  for (const { person, name, address, code, link } of letters) {
    const lines = [name || person, ...address].map(line => html`${line}<br>`)
    const square = new Markup(encodeQR(link, 'svg', { border: 4 }))
    yield html`<article><address dir="auto">${lines}</address>${paragraphs}${square}<p><a href="${link}">${site}#/rounds</a></p><p><code>${code}</code></p></article>\n`
      .text
  }
  yield shell.slice(end)
}
