/** Columns in which publishers mark the rows that they will replace. */
export const STATUS_COLUMNS = ['version', 'status']

export const isPreliminary = (word: string): boolean => /^prelim(?:inary)?$/i.test(word.trim())
export const isForecast = (word: string): boolean => /^forecast$/i.test(word.trim())
