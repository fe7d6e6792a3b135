import { concat, type Hex, hexToBytes, stringToBytes } from 'viem'

/** Packs a side's words and their salt for a link: letters, digits, `-` and `_` only, which every messenger keeps together. */
export const packSealed = ({ text, salt }: { text: string; salt: Hex }): string =>
  Buffer.from(concat([hexToBytes(salt), stringToBytes(text)])).toString('base64url')
