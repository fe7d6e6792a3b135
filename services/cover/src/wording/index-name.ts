import type { FeedSpec } from '@nexus/kit/feed'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { indexWords, withPeril } from '../sheet/feed-words.ts'
import { indexKind } from './index-kind.ts'
// The pages load one language at a time, from files of their own. A test keeps these equal to them.
import words from './index-words.json' with { type: 'json' }

const hasWords = (language: string): language is keyof typeof words => Object.hasOwn(words, language)

const PLURAL = /\{(\w+), plural,((?: \w+ \{[^}]*\})+)\}/g

function choosePlural(language: string, count: string, forms: string): string {
  const category = new Intl.PluralRules(language).select(Number(count))
  return (new RegExp(`(?:${category}|other) \\{([^}]*)`).exec(forms)?.[1] ?? '#').replace('#', count)
}

/** The name of an index, such as "Rain of the whole period". It is English in a language that has none. A short one has no steps. */
export function nameIndex(feed: FeedSpec, wanted: string, isShort = false): string {
  const language = hasWords(wanted) ? wanted : 'en'
  if (feed.params['expression'] !== undefined)
    return withPeril(feed.params, language, indexWords(feed.params, language, isShort ? 0 : undefined))
  return indexKind(
    (key, values = {}) =>
      fillPlaceholders(
        words[language][key].replace(PLURAL, (_, name, forms) => choosePlural(language, values[name] ?? '', forms)),
        name => values[name] ?? '', // a feed can lack a parameter, and a sold cover's wording keeps its bytes
      ),
    feed,
  )
}
