import { tableText } from '../../../shared/intake/table-text.ts'
import { attribute, elements, xmlText } from '../../../shared/intake/xml.ts'
import { excerpt, Refusal } from '../../../shared/refusal.ts'
import { type Condition, holds } from '../../series/conditions.ts'
import type { Row } from '../../series/rows.ts'
import { readDocument } from '../../series/v3/document.ts'
import { jsonDocument } from '../../series/v3/json.ts'
import { type Page, WHOLE } from '../../series/v3/pages.ts'

/** All texts of a field: XML can repeat one. Empty if there is no such field. */
export type Fields = (name: string) => readonly string[]

/** One entry of a list of warnings. */
export interface Entry {
  line: number
  fields: Fields
  /** The `info` blocks of a CAP message, each with the fields of the message around it. Otherwise the entry itself. */
  parts: readonly Fields[]
}

export interface ListForm {
  rows: string
  time: string
  where: readonly Condition[]
  expects: readonly Condition[]
}

/** The roots of Atom and RSS feeds, and what they call an entry. */
const FEEDS = new Map([
  ['feed', 'entry'],
  ['rss', 'item'],
  ['RDF', 'item'],
])
const MAX_REFERENCES = 1_000

/** The entries of a table, JSON or XML. A document without any must be recognisable as the empty list. @throws Refusal */
export function readEntries(bytes: Uint8Array, form: ListForm): { entries: readonly Entry[]; page: Page } {
  const text = tableText(bytes).trim()
  if (text.startsWith('<')) return { entries: xmlEntries(text, form), page: WHOLE }
  const isJson = text.startsWith('{') || text.startsWith('[')
  const needed = [form.time, ...form.where.filter(({ isNot }) => !isNot).map(({ name }) => name)]
  const { rows, page } = readDocument(bytes, { rows: form.rows, needed, isHeader: () => true })
  // without entries, the document itself must be as expected
  const about = isJson && rows.length === 0 ? jsonDocument(`[${text}]`, '').rows : rows
  for (const row of about) requireExpected(form.expects, row)
  // In GeoJSON, the fields of CAP stand beside the time: `properties.sent`.
  const prefix = form.time.slice(0, form.time.lastIndexOf('.') + 1)
  const entries = rows.map((row): Entry => {
    const fields: Fields = name => {
      const found = row.cell(name) ?? row.cell(prefix + name)
      return found !== null ? [found] : name === 'references' ? listedReferences(row, prefix) : []
    }
    return { line: row.line, fields, parts: [fields] }
  })
  return { entries, page }
}

/** References as records, written as CAP's XML has them. */
function listedReferences(row: Row, prefix: string): readonly string[] {
  const found: string[] = []
  for (let n = 0; n < MAX_REFERENCES; n++) {
    const identifier = row.cell(`${prefix}references.${n}.identifier`)
    if (identifier === null) break
    found.push(`${row.cell(`${prefix}references.${n}.sender`) ?? ''},${identifier}`)
  }
  return found
}

function requireExpected(expects: readonly Condition[], row: Row): void {
  const wrong = expects.find(condition => !holds(condition, row))
  if (wrong === undefined) return
  throw new Refusal(
    'source-changed',
    `${excerpt(wrong.name)} is "${excerpt(row.cell(wrong.name) ?? '')}", and the plan expects ${wrong.isNot ? 'anything else' : `"${excerpt(wrong.text)}"`}`,
  )
}

function xmlEntries(text: string, form: ListForm): readonly Entry[] {
  if (form.rows === '')
    throw new Refusal('missing-param', 'rows= is needed: the name of the element that is one warning')
  const xml = plainXml(text)
  const root = /^<([\w.-]+)/.exec(xml)?.[1] ?? ''
  const isClosed = xml.replace(/\s+>$/, '>').endsWith(`</${root}>`) || /^<[^<>]*\/>$/.test(xml)
  if (root === '' || !isClosed) throw new Refusal('bad-xml', 'the list of warnings is cut off, or is not XML')
  if (/^(?:html|errors?|fault)$|exception/i.test(root))
    throw new Refusal('no-rows', `the answer is <${excerpt(root)}>, not a list of warnings`)
  const all = fieldsIn(xml, '')
  requireExpected(form.expects, { line: 1, names: [], cell: name => all(name)[0] ?? null })
  // Status and type stand in the message, whichever part of it the plan calls a row.
  const rows = ['info', 'area'].includes(form.rows) && /<alert[\s>]/.test(xml) ? 'alert' : form.rows
  const entries = [...elements(xml, rows)].map(({ attributes, inner }, n): Entry => {
    const infos = [...elements(inner, 'info')]
    const around = infos.length === 0 ? inner : without(inner, '<info', '</info>')
    const fields = fieldsIn(around, attributes)
    const parts = infos.map((info): Fields => {
      const own = fieldsIn(info.inner, '')
      return name => (own(name).length > 0 ? own(name) : fields(name))
    })
    return { line: n + 1, fields, parts: parts.length > 0 ? parts : [fields] }
  })
  if (entries.length === 0 && !isEmptyList(xml, root, form))
    throw new Refusal(
      'no-rows',
      `<${excerpt(root)}> has no element <${excerpt(rows)}>. If this is how the list looks without warnings, name one of its fields with expects=`,
    )
  return entries
}

/** The list is empty if its envelope is known, and no other element in it looks like a warning. */
function isEmptyList(xml: string, root: string, { rows, time, expects }: ListForm): boolean {
  const inner = xml.endsWith('/>') ? '' : xml.slice(xml.indexOf('>') + 1, xml.lastIndexOf('<'))
  if (inner.trim() === '') return true
  if (FEEDS.get(root) !== rows && !expects.some(({ isNot }) => !isNot)) return false
  // The envelope may have a time of its own. One that lies deeper is that of an entry.
  let depth = root === 'rss' ? -1 : 0
  for (const [, closes, name = '', rest = ''] of inner.matchAll(/<(\/?)([\w.-]+)(?![\w.-])([^<>]*)>/g)) {
    if (closes === '/') depth -= 1
    else if ((name === time && depth > 0) || attribute(rest, time) !== null) return false
    else if (!rest.endsWith('/')) depth += 1
  }
  return true
}

function fieldsIn(inner: string, attributes: string): Fields {
  const tag = attributes.replace(/\s+/g, ' ')
  return name => {
    const said = attribute(tag, name)
    return said !== null ? [said.trim()] : [...elements(inner, name)].map(child => xmlText(child.inner).trim())
  }
}

/** Without declarations, comments and prefixes of names, and with character data as plain text. */
function plainXml(text: string): string {
  const ends: { readonly [start: string]: string } = { '<![CDATA[': ']]>', '<!--': '-->', '<?': '?>', '<!DOCTYPE': '>' }
  const pieces: string[] = []
  let at = 0
  for (const { 0: start, index } of text.matchAll(/<!\[CDATA\[|<!--|<\?|<!DOCTYPE/g)) {
    if (index < at) continue
    const ending = ends[start] ?? '>'
    const end = text.indexOf(ending, index + start.length)
    if (end < 0) throw new Refusal('bad-xml', 'the list of warnings is cut off')
    const data = start === '<![CDATA[' ? text.slice(index + start.length, end) : ''
    pieces.push(text.slice(at, index), data.replaceAll('&', '&amp;').replaceAll('<', '&lt;'))
    at = end + ending.length
  }
  return [...pieces, text.slice(at)]
    .join('')
    .replace(/(<\/?)[\w.-]+:(?=[\w.-])/g, '$1')
    .trim()
}

/** The text around the blocks between two marks. */
function without(text: string, open: string, close: string): string {
  const [first, last] = [text.indexOf(open), text.lastIndexOf(close)]
  return first < 0 || last < first ? text : text.slice(0, first) + text.slice(last + close.length)
}
