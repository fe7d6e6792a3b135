import {
  createContext,
  type ReactNode,
  useContext,
  useEffect,
  useLayoutEffect,
  useState,
  useSyncExternalStore,
} from 'react'
import { loadedSheetWords, onSheetWords } from '../index/sheet-words.ts'
import { storage } from '../ui/storage.ts'
import { formatMessage } from './format-message.ts'
import {
  type Language,
  languages,
  loadPageTexts,
  localeOf,
  preferredLanguage,
  STORED_LANGUAGE,
  showIn,
} from './language.ts'
import type { MessageKey, Messages, Say } from './messages.ts'

export type { Language, MessageKey }
export { languages }

const loadShared = async (language: Language): Promise<Messages> => (await import(`./${language}.json`)).default

export interface Words<Key extends string = MessageKey> {
  language: Language
  /** For dates and numbers: the language as it is written where the reader lives. */
  locale: string
  choose(language: Language): void
  /** A message, with what stands in its `{places}`. Everything is text: React puts nothing of it into the page as HTML. */
  say: Say<Key>
}

const Context = createContext<Words | null>(null)

export function useWords(): Words {
  const words = useContext(Context)
  if (!words) throw new Error('useWords outside of WordsProvider')
  return words
}

/** Understood without words, because there are none. */
const Reload = () => (
  <button type="button" className="main" aria-label="Reload" onClick={() => window.location.reload()}>
    ↻
  </button>
)

export function WordsProvider({ children }: { children: ReactNode }) {
  const [language, setLanguage] = useState(preferredLanguage)
  const [loaded, setLoaded] = useState<{ language: Language; messages: Messages }>()
  useSyncExternalStore(onSheetWords, loadedSheetWords, loadedSheetWords)
  const [isLost, setLost] = useState(false)
  useEffect(() => {
    let isCurrent = true
    Promise.all([loadShared(language), loadPageTexts(language)]).then(
      ([messages]) => isCurrent && setLoaded({ language, messages }),
      () => isCurrent && setLost(true),
    )
    return () => {
      isCurrent = false
    }
  }, [language])
  useLayoutEffect(() => {
    if (!loaded) return
    showIn(loaded.language)
    document.getElementById('shell')?.remove() // what index.html shows until there are words
  }, [loaded])
  if (!loaded) return isLost ? <Reload /> : null
  const { messages } = loaded
  const words: Words = {
    language: loaded.language,
    locale: localeOf(loaded.language),
    choose(next) {
      storage.set(STORED_LANGUAGE, next)
      setLanguage(next)
    },
    say: (key, values) => formatMessage(localeOf(loaded.language), messages[key], values),
  }
  return <Context value={words}>{children}</Context>
}
