import { use } from 'react'
import { formatMessage } from './format-message.ts'
import { textLoaders } from './language.ts'
import { type Language, languages, type MessageKey, useWords, type Words } from './words.tsx'

type Texts<Key extends string> = Readonly<Record<Key, string>>
type Load<Key extends string> = (language: Language) => Promise<Texts<Key>>

/** `use` waits once even for a promise that is settled. */
const ready = new WeakMap<Promise<unknown>, unknown>()

/** Loads each language of a page's texts once. */
export function pageTexts<Key extends string>(files: Record<Language, () => Promise<Texts<Key>>>): Load<Key> {
  const loaded = new Map<Language, Promise<Texts<Key>>>()
  const load: Load<Key> = language => {
    const known = loaded.get(language)
    if (known) return known
    const loading = files[language]()
    loaded.set(language, loading)
    loading.then(
      texts => ready.set(loading, texts),
      () => {},
    ) // who waits for them is told
    return loading
  }
  textLoaders.add(load)
  return load
}

/** The same for a folder with a JSON file for each language. */
export function textsIn<Key extends string>(file: (language: Language) => Promise<{ default: Texts<Key> }>): Load<Key> {
  const loaders = languages.map(({ language }) => [language, async () => (await file(language)).default])
  return pageTexts(Object.fromEntries(loaders))
}

/** Words with the texts that only one page needs: they are loaded with that page. `say` knows the shared texts too. */
export function usePageWords<Key extends string>(load: Load<Key>): Words<Key | MessageKey> {
  const words = useWords()
  const loading = load(words.language)
  const texts = (ready.get(loading) as Texts<Key> | undefined) ?? use(loading) // what this promise gave
  const isOwn = (key: string): key is Key => Object.hasOwn(texts, key)
  return {
    ...words,
    say: (key, values) => (isOwn(key) ? formatMessage(words.locale, texts[key], values) : words.say(key, values)),
  }
}
