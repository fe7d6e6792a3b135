import { printable } from '@nexus/kit/printable'

/** A stranger's text with its lines and tabs. Other control characters are written out, as in commands: bidi controls could reorder it. */
export const printableLines = (text: string): string => text.replace(/\r\n/g, '\n').replace(/[^\t\n]+/g, printable)
