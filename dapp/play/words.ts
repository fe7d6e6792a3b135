import { fillPlaceholders } from '@nexus/kit/placeholders'
import { useSyncExternalStore } from 'react'
import { type Language, localeOf, preferredLanguage } from '../src/words/language.ts'
import ar from './words/ar.json'
import en from './words/en.json'
import es from './words/es.json'
import fr from './words/fr.json'
import sw from './words/sw.json'

const TEXTS: Record<Language, typeof en> = { en, fr, es, sw, ar }

function watchLanguage(changed: () => void): () => void {
  const observer = new MutationObserver(changed)
  observer.observe(document.documentElement, { attributeFilter: ['lang'] })
  return () => observer.disconnect()
}

/** In the language that the pages show. */
export function usePlayWords() {
  const language = useSyncExternalStore(watchLanguage, preferredLanguage)
  return {
    locale: localeOf(language),
    say: (key: keyof typeof en, values: Record<string, string> = {}) => fillPlaceholders(TEXTS[language][key], values),
  }
}
