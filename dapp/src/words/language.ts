import { storage } from '../ui/storage.ts'

export const languages = [
  { language: 'en', name: 'English' },
  { language: 'fr', name: 'Français' },
  { language: 'es', name: 'Español' },
  { language: 'sw', name: 'Kiswahili' },
  { language: 'ar', name: 'العربية' },
] as const
export type Language = (typeof languages)[number]['language']

export const STORED_LANGUAGE = 'nexus.language'

const isLanguage = (text: string | null | undefined): text is Language =>
  languages.some(({ language }) => language === text)

/** The reader's choice, else the first language of the browser that there is. */
export const preferredLanguage = (): Language =>
  [storage.get(STORED_LANGUAGE), ...navigator.languages.map(tag => tag.split('-')[0])].find(isLanguage) ?? 'en'

/** For dates and numbers: the language as it is written where the reader lives. */
export const localeOf = (language: Language): string =>
  navigator.languages.find(tag => tag.split('-')[0] === language) ?? language

export function showIn(language: Language): void {
  document.documentElement.lang = language
  document.documentElement.dir = language === 'ar' ? 'rtl' : 'ltr'
}

/** Of the texts of each page whose code has been loaded. */
export const textLoaders = new Set<(language: Language) => Promise<unknown>>()

/** Before a page or another language is shown: a part that waits for its texts later would take the page away while people use it. */
export const loadPageTexts = (language: Language): Promise<unknown> =>
  Promise.all([...textLoaders].map(load => load(language)))
