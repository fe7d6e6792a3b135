/** Runs inside index.html, long before the rest has come over a slow network: shows the headline of a payout from its summary. */

import { fill } from '../words/fill.ts'
import { percent } from '../words/formats.ts'
import { type Language, localeOf, preferredLanguage, showIn } from '../words/language.ts'
import { type headlineKeys, headlineOf, type Summary, type SummaryFile, shortHash, signedText } from './summary.ts'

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

const bytesOf = (base64: string) => Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))

function element(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const made = Object.assign(document.createElement(tag), { className })
  made.append(...children)
  return made
}

/** Costs a second round trip. */
async function fetchSigned(tx: string): Promise<Summary | null> {
  const json = async (url: string) => (await fetch(url, { cache: 'no-cache' })).json()
  const [{ summary, signature }, { summaryKey, manifest }] = await Promise.all([
    json(`payouts/${tx}.json`) as Promise<SummaryFile>, // the signature vouches for it
    json('nexus.json'),
  ])
  const ecdsa = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const key = await crypto.subtle.importKey('spki', bytesOf(summaryKey), ecdsa, false, ['verify'])
  const signed = new TextEncoder().encode(signedText(manifest.genesis, tx, summary))
  return (await crypto.subtle.verify(ecdsa, key, bytesOf(signature), signed)) ? summary : null
}

async function show(tx: `0x${string}`): Promise<Early | null> {
  const newest: Record<string, Summary> = JSON.parse(document.getElementById('summaries')?.textContent ?? '{}')
  const summary = newest[shortHash(tx)] ?? (await fetchSigned(tx))
  if (!summary) return null
  const language = preferredLanguage()
  const texts = TEXTS[language]
  const locale = localeOf(language)
  const [title, lead] =
    'payoutWad' in summary
      ? [percent(locale, BigInt(summary.payoutWad)), texts['cover.paid']]
      : headlineOf((name, values) => fill(texts[name], values), locale, summary)
  const heading = element('h1', '', element('strong', '', title), ' ', lead)
  const shown = element('article', 'summary', heading, element('p', 'source', texts['summary.unchecked']))
  showIn(language)
  document.querySelector('#shell main')?.append(shown)
  return { tx, summary, element: shown }
}

const [, hash] = /^#\/payout\/0x([0-9a-f]{64})$/.exec(location.hash) ?? []
if (hash) window.nexusEarly = show(`0x${hash}`).catch(() => null) // the page reads the chain anyway
