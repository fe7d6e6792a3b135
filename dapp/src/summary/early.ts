/** Runs inside index.html, long before the rest has come over a slow network: shows the headline of a payout from its summary. */

import { fillPlaceholders } from '@nexus/kit/placeholders'
import { sizeOf } from '../ui/title-size.ts'
import { day } from '../words/formats.ts'
import { type Language, localeOf, preferredLanguage, showIn } from '../words/language.ts'
import { hasAmount, type headlineKeys, headlineOf, type Summary } from './summary.ts'

/** From the files of texts, by `dapp/scripts.ts`. */
declare const TEXTS: Record<Language, Record<(typeof headlineKeys)[number] | 'summary.unchecked', string>>

export interface Early {
  tx: `0x${string}`
  summary: Summary
  element: HTMLElement
}

declare global {
  interface Window {
    /** Null where there is no summary, or its signature is wrong. */
    nexusEarly?: Promise<Early | null>
  }
}

function element(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const made = Object.assign(document.createElement(tag), { className })
  made.append(...children)
  return made
}

async function show(tx: `0x${string}`, coming: Promise<Summary | null>): Promise<Early | null> {
  const language = preferredLanguage()
  const texts = TEXTS[language]
  const locale = localeOf(language)
  // The first date in a language takes long on a slow phone: one is made while the summary is on its way.
  day(locale, 0)
  const summary = await coming
  if (!summary || !hasAmount(summary)) return null
  const [title, lead] = headlineOf((name, values) => fillPlaceholders(texts[name] ?? '', values), locale, summary)
  const heading = element('h1', '', element('strong', sizeOf(title), title), ' ', lead)
  const shown = element('article', 'page summary', heading, element('p', 'source', texts['summary.unchecked']))
  showIn(language)
  document.querySelector('#shell main')?.append(shown)
  return { tx, summary, element: shown }
}

const signed = window.nexusSigned
if (signed) window.nexusEarly = show(signed.tx, signed.summary).catch(() => null) // the page reads the chain anyway
