/** So many characters fit across a phone in the largest size. */
const MAX_LARGE = 14

/** The class of a headline's first line. */
export const sizeOf = (title: string): string => (title.length > MAX_LARGE ? 'long' : '')
