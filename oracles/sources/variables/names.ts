export const FALLBACK = '-fallback'

/** The part that an input belongs to: `rain` for `rain.txt`, `rain-2.page-001.txt` and `rain.at-20270601T000000Z.txt`. */
export const findInputPart = (name: string): string => name.replace(/(?:-\d+)?(?:\..*)?$/, '')
