import { Refusal } from '../refusal.ts'

export interface XmlElement {
  /** The text of its start tag behind the name, such as ` r="A1" t="s"`. */
  attributes: string
  inner: string
}

const ENTITIES: { readonly [name: string]: string } = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

/**
 * The elements of a name, one after the other; they must not hold elements of the same name. Not an XML parser: enough for what
 * spreadsheets write, and linear in the text whatever it holds. Prefixes of names are to be removed before.
 */
export function* elements(xml: string, name: string): Generator<XmlElement> {
  const [open, close] = [`<${name}`, `</${name}>`]
  for (let at = xml.indexOf(open); at >= 0; at = xml.indexOf(open, at)) {
    const afterName = at + open.length
    if (!/[\s/>]/.test(xml[afterName] ?? '')) {
      at = afterName // the beginning of a longer name
      continue
    }
    const tagEnd = xml.indexOf('>', afterName)
    if (tagEnd < 0) throw notClosed(name)
    if (xml[tagEnd - 1] === '/') {
      yield { attributes: xml.slice(afterName, tagEnd - 1), inner: '' }
      at = tagEnd
      continue
    }
    const end = xml.indexOf(close, tagEnd)
    if (end < 0) throw notClosed(name)
    yield { attributes: xml.slice(afterName, tagEnd), inner: xml.slice(tagEnd + 1, end) }
    at = end
  }
}

const notClosed = (name: string): Refusal => new Refusal('bad-workbook', `an element <${name}> does not end`)

/** The value of an attribute, null where it is absent. */
export function attribute(attributes: string, name: string): string | null {
  const start = attributes.indexOf(` ${name}="`)
  if (start < 0) return null
  const from = start + name.length + 3
  return xmlText(attributes.slice(from, attributes.indexOf('"', from)))
}

export const xmlText = (text: string): string =>
  !text.includes('&')
    ? text
    : text.replace(/&(?:#x([\da-f]{1,6})|#(\d{1,7})|(\w{2,4}));/gi, (all, hex, decimal, name) => {
        if (name !== undefined) return ENTITIES[String(name)] ?? all
        const code = hex === undefined ? Number(decimal) : Number(`0x${hex}`)
        return code <= 0x10ffff ? String.fromCodePoint(code) : all
      })
