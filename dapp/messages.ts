/** Parses ICU messages during the build, so that browsers load no parser. */
import { isArgumentElement, isLiteralElement, parse } from '@formatjs/icu-messageformat-parser'
import type { Plugin } from 'vite'
import type { Message } from './src/words/format-message.ts'

/** A message without plural or select stays a string, which is smaller. */
export function compileMessage(key: string, text: string): Message {
  try {
    const elements = parse(text, { ignoreTag: true })
    return elements.every(element => isLiteralElement(element) || isArgumentElement(element)) ? text : elements
  } catch (cause) {
    throw new Error(`"${key}" is not a valid ICU message: check the braces in ${JSON.stringify(text)}`, { cause })
  }
}

export const compiledMessages: Plugin = {
  name: 'compiled-messages',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^@formatjs\/icu-messageformat-parser$/ },
    handler(id, importer) {
      return this.resolve(`${id}/no-parser.js`, importer)
    },
  },
  transform: {
    filter: { id: /\/words\/(\w+\/)?[a-z]{2}\.json$/ },
    handler(code) {
      const texts = Object.entries<string>(JSON.parse(code.trimStart()))
      return JSON.stringify(Object.fromEntries(texts.map(([key, text]) => [key, compileMessage(key, text)])))
    },
  },
}
