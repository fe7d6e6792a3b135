import { escaped } from '@nexus/kit/markup'

/** XML 1.0 has no place for other characters, not even escaped. */
const IMPOSSIBLE = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu

/** Text that stays text in XML, whatever it contains. */
export const xmlText = (text: string): string => escaped(text.replace(IMPOSSIBLE, ''))

/** An element with text in it; nothing if there is none. */
export const element = (name: string, text: string | undefined): string =>
  text === undefined ? '' : `<${name}>${xmlText(text)}</${name}>\n`

/** An element with others in it, which are XML already. */
export const parent = (name: string, ...children: readonly string[]): string =>
  `<${name}>\n${children.join('')}</${name}>\n`
