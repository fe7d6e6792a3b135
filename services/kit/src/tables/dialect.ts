/** How the columns of a table are told apart, and where it begins. */
export interface Dialect {
  /** `' '` stands for any number of blanks and tabs. */
  delimiter: ',' | ';' | '\t' | '|' | ' '
  /** 1-based line of the header. */
  headerLine: number
}

/** Makes names of columns comparable: without outer blanks, quotes, byte order and comment marks, in small letters. */
export const plainName = (name: string): string =>
  name
    .replace(/[\s\u200b\ufeff]+/g, ' ')
    .replace(/^[ "'#]+|[ "']+$/g, '')
    .replace(/[\uff01-\uff5e]/g, wide => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .toLowerCase()
