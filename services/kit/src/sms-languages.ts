/** The languages in which people get text messages. */
export type SmsLanguage = 'en' | 'fr' | 'es' | 'pt' | 'sw' | 'ar' | 'am'

/** As spreadsheets name them, in small letters. */
const names: Readonly<Record<SmsLanguage, readonly string[]>> = {
  en: ['en', 'eng', 'english', 'anglais', 'inglés', 'inglês', 'ingles', 'kiingereza', 'الإنجليزية', 'እንግሊዝኛ'],
  fr: ['fr', 'fra', 'french', 'français', 'francais', 'francés', 'frances', 'kifaransa', 'الفرنسية'],
  es: ['es', 'spa', 'spanish', 'español', 'espanol', 'espagnol'],
  pt: ['pt', 'por', 'portuguese', 'português', 'portugues', 'portugués', 'portugais', 'kireno'],
  sw: ['sw', 'swa', 'swahili', 'kiswahili'],
  ar: ['ar', 'ara', 'arabic', 'arabe', 'árabe', 'kiarabu', 'العربية'],
  am: ['am', 'amh', 'amharic', 'amharique', 'አማርኛ'],
}

export const smsLanguages = Object.keys(names) as SmsLanguage[] // the keys of a constant

/** A language by its code, such as `sw` or `fr-SN`, or by its name. Undefined for one in which there are no messages. */
export function languageOf(text: string): SmsLanguage | undefined {
  const plain = text.trim().toLowerCase()
  return smsLanguages.find(one => names[one].includes(plain) || names[one].includes(plain.split(/[-_]/)[0] ?? ''))
}
