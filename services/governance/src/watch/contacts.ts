/** Where seats and accounts are told of their duties: a table, or a JSON list with the same fields. */
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { excerpt, Refusal } from '@nexus/kit/refusal'
import type { Columns } from '@nexus/kit/tables/header'
import { hasExtraCells, openList, printWarning, tidy } from '@nexus/kit/tables/list'
import { decodeText } from '@nexus/kit/tables/text'
import { channelsSchema } from '@nexus/runtime/alerts/config'
import { type Address, getAddress, isAddress, zeroAddress } from 'viem'
import { z } from 'zod'
import { MAX_SEATS } from '../seats.ts'

/** One seat or one account, with one e-mail address or one webhook. */
export interface Contact {
  seat?: number
  account?: Address
  email?: string
  webhook?: string
  /** Signs the webhook's requests. */
  secret?: string
}

/** The names that a network file gives. An account is undefined until its key is made. */
export interface ContactNames {
  seats: readonly string[]
  accounts: ReadonlyMap<string, Address | undefined>
}

const MAX_BYTES = 5_000_000
const MAX_ROWS = 1_000
const headers = {
  seat: ['seat', 'seat number', 'seat id', 'seat no'],
  account: ['account', 'account address', 'wallet', 'wallet address', 'address'],
  email: ['email', 'e mail', 'mail', 'email address', 'e mail address', 'emails'],
  webhook: ['webhook', 'webhook url', 'web hook', 'url'],
  secret: ['secret', 'webhook secret'],
}
type Field = keyof typeof headers
type Cell = (field: Field) => string

const columns: Columns<Field | 'who' | 'where'> = {
  who: { names: [...headers.seat, ...headers.account], ifMissing: 'no column is called "seat" or "account"' },
  where: { names: [...headers.email, ...headers.webhook], ifMissing: 'no column is called "email" or "webhook"' },
  seat: { names: headers.seat },
  account: { names: headers.account },
  email: { names: headers.email },
  webhook: { names: headers.webhook },
  secret: { names: headers.secret },
}

/** Its text names no e-mail address or webhook: it may reach a log. */
const refuse = (problem: string) => new Refusal('bad-contacts', problem)

function parseSeat(text: string, { seats }: ContactNames): Contact[] {
  if (text === '') return []
  const [, digits] = /^(?:seat\s*)?(\d+)(?:[.,]0+)?$/i.exec(text) ?? []
  const seat = digits ? Number(digits) : seats.findIndex(name => name.toLowerCase() === text.toLowerCase())
  if (seat >= 0 && seat < MAX_SEATS) return [{ seat }]
  const byName = seats.length > 0 ? ', or its name in the network file' : ''
  throw refuse(`invalid seat "${excerpt(text)}": expected a number from 0 to ${MAX_SEATS - 1}${byName}`)
}

function parseAccount(text: string, { accounts }: ContactNames): Contact[] {
  if (text === '') return []
  if (accounts.has(text.toLowerCase())) {
    const account = accounts.get(text.toLowerCase())
    return account ? [{ account }] : []
  }
  const plain = /^0x[\dA-F]{40}$/i.test(text) && !/[a-f]/.test(text) ? text.toLowerCase() : text
  if (isAddress(plain) && plain !== zeroAddress) return [{ account: getAddress(plain) }]
  const byName = accounts.size > 0 ? ', or the name of one of your operators' : ''
  throw refuse(`invalid account: expected 0x and 40 hex digits with their checksum${byName}`)
}

/** As mail programs copy them too: `Ana <ana@example.org>; ben@example.org`. */
function parseEmails(text: string): Contact[] {
  const words = text.replace(/(?:"[^"]*"|[^<>,;@])*<([^<>]*)>/g, ' $1 ').match(/[^\s,;]+/g) ?? []
  return words.map(word => {
    const email = word.replace(/^mailto:/i, '').replace(/@.*/, host => host.toLowerCase())
    if (z.email().safeParse(email).success) return { email }
    throw refuse('invalid e-mail address: expected one such as name@example.org')
  })
}

function parseWebhook(webhook: string, secret: string): Contact[] {
  if (webhook === '' && secret === '') return []
  const { error } = channelsSchema.shape.webhook.safeParse({ url: webhook, ...(secret && { secret }) })
  const url = URL.parse(webhook)
  if (error?.issues[0]?.path[0] === 'secret')
    throw refuse('invalid secret: expected whsec_ and at least 24 bytes in base64')
  if (error || url?.username || url?.password) throw refuse('invalid webhook: expected an http(s) URL without a login')
  return [{ webhook, ...(secret && { secret }) }]
}

function parseRow(cell: Cell, names: ContactNames, place: string): Contact[] {
  try {
    const targets = [...parseSeat(cell('seat'), names), ...parseAccount(cell('account'), names)]
    const ways = [...parseEmails(cell('email')), ...parseWebhook(cell('webhook'), cell('secret'))]
    if (ways.length > 0 && cell('seat') + cell('account') === '') throw refuse('it names no seat or account')
    return targets.flatMap(target => ways.map(way => ({ ...target, ...way })))
  } catch (error) {
    throw error instanceof Refusal ? refuse(`${place}: ${error.message}`) : error
  }
}

const text = z.union([z.string(), z.number()]).nullish()
const entrySchema = z.strictObject({ name: text, seat: text, account: text, email: text, webhook: text, secret: text })

type Take = (read: () => Contact[]) => void

function visitJson(json: string, names: ContactNames, take: Take): void {
  let entries: unknown
  try {
    entries = JSON.parse(json)
  } catch {
    throw refuse('it is not valid JSON: look for a missing or extra comma, and use straight double quotes')
  }
  if (!Array.isArray(entries) || entries.length > MAX_ROWS)
    throw refuse(`expected a list of at most ${MAX_ROWS} entries, such as [{ "seat": 0, "email": "a@example.org" }]`)
  for (const [n, entry] of entries.entries())
    take(() => {
      const { data } = entrySchema.safeParse(entry)
      if (!data)
        throw refuse(
          `entry ${n + 1}: expected texts in ${Object.keys(entrySchema.shape).join(', ')}, and no other field`,
        )
      return parseRow(field => tidy(`${data[field] ?? ''}`), names, `entry ${n + 1}`)
    })
}

function visitTable(bytes: Uint8Array, names: ContactNames, take: Take): void {
  const { header, readRows } = openList(
    bytes,
    { columns, noun: 'contacts', maxRows: MAX_ROWS, mayBeEmpty: true },
    { onDoubt: printWarning },
  )
  readRows(({ cell, fields, line }) =>
    take(() => {
      if (hasExtraCells(fields, header))
        throw refuse(`line ${line}: it has more cells than the header: put several addresses in quotes`)
      return parseRow(cell, names, `line ${line}`)
    }),
  )
}

const NO_NAMES: ContactNames = { seats: [], accounts: new Map() }

/** For a running watcher, where a bad row must stop no other. `isWhole` is false if the file itself is the problem. */
export function tryReadContacts(file: string, names = NO_NAMES) {
  const found = new Map<string, Contact>()
  const problems: string[] = []
  const take: Take = read => {
    try {
      for (const contact of read()) found.set(JSON.stringify({ ...contact, secret: undefined }), contact)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      problems.push(error.message)
    }
  }
  try {
    const bytes = readLimited(file, MAX_BYTES)
    if (/\.json$/i.test(file)) visitJson(decodeText(bytes), names, take)
    else visitTable(bytes, names, take)
    return { contacts: [...found.values()], problems, isWhole: true }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException // readers throw only errors
    return { contacts: [], problems: [code === 'ENOENT' ? 'no such file' : message], isWhole: false }
  }
}

export const badContacts = (file: string, problems: readonly string[]) =>
  inputError('bad-contacts', `${file}: ${problems.slice(0, 10).join('; ')}`, { file, problems })

/** A row without an address counts as not told. @throws NexusError `bad-contacts`, with the place of each problem */
export function readContacts(file: string, names = NO_NAMES): Contact[] {
  const { contacts, problems } = tryReadContacts(file, names)
  if (problems.length > 0) throw badContacts(file, problems)
  return contacts
}
