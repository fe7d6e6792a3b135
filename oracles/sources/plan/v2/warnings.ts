import { thousands } from '../../../shared/intake/describe.ts'
import { plainName } from '../../../shared/intake/dialect.ts'
import { readParams } from '../../../shared/params.ts'
import type { ReadDataset } from '../../../shared/reading.ts'
import { excerpt } from '../../../shared/refusal.ts'
import type { Observation, Params } from '../../../types.ts'
import { type Condition, readConditions } from '../../series/conditions.ts'
import { readTime, readZone } from '../../series/times.ts'
import type { Page } from '../../series/v3/pages.ts'
import { type Entry, type Fields, readEntries } from './entries.ts'

/** CAP 1.2, 3.2.1: the other values of `status` and `msgType`. */
const NOT_ACTUAL = ['exercise', 'system', 'test', 'draft']
const RECEIPTS = ['ack', 'error']
/** The SAME codes of tests, which are sent with the status Actual so that receivers take them. */
const TEST_EVENTS = ['rwt', 'rmt', 'npt', 'dmo']

interface Form {
  time: string
  where: readonly Condition[]
  zone: number
}

export interface Warnings extends ReadDataset {
  /** Why an entry may be a warning of any time; null if all were understood. */
  readonly doubt: string | null
  readonly page: Page
}

/**
 * Official warnings. The value of an observation is 1 for a warning that `where` asks for, 0 for a message that only ends earlier ones,
 * and null for an entry that may be a warning. @throws Refusal
 */
export function parseWarnings(bytes: Uint8Array, options: Params): Warnings {
  const read = readParams(options, ['address', 'rows', 'time', 'where', 'expects', 'zone'])
  const form = {
    time: read.text('time'),
    where: readConditions(read.text('where', '')),
    zone: readZone(read.text('zone', '+00:00')),
  }
  const expects = readConditions(read.text('expects', ''))
  const { entries, page } = readEntries(bytes, { ...form, rows: read.text('rows', ''), expects })
  // An ID does not depend on the place in the list, which changes as the list grows.
  const found = new Map<string, Observation>()
  let doubt: string | null = null
  for (const entry of entries)
    for (const one of readEntry(entry, form))
      if (typeof one === 'string') doubt ??= `warning ${entry.line}: ${one}`
      else if (found.get(one.id)?.value !== '1') found.set(one.id, one)
  const observations = [...found.values()].sort((a, b) => (a.id < b.id ? -1 : 1))
  const count = observations.filter(({ value }) => value === '1').length
  return {
    observations,
    coverage: { from: null, to: null, generatedAt: null, truncated: false },
    understood: `${thousands(count)} of ${thousands(entries.length)} warnings count`,
    doubt,
    page,
  }
}

const first = (fields: Fields, ...names: readonly string[]): string | undefined => names.flatMap(fields)[0]
const has = (fields: Fields, name: string, texts: readonly string[]): boolean =>
  fields(name).some(text => texts.includes(plainName(text)))

/** Observations, and texts that say what could not be read. */
function readEntry({ fields, parts }: Entry, { time, where, zone }: Form): readonly (Observation | string)[] {
  const type = first(fields, 'msgType', 'messageType', 'message_type')?.toLowerCase()
  const status = first(fields, 'status')?.toLowerCase()
  if (NOT_ACTUAL.includes(status ?? '') || RECEIPTS.includes(type ?? '')) return []
  const isCap = type !== undefined && (status !== undefined || fields('identifier').length > 0)
  if (isCap && (status !== 'actual' || !['alert', 'update', 'cancel'].includes(type)))
    return [`status "${excerpt(status ?? '')}" with type "${excerpt(type)}" is not CAP`]

  const timeOf = (text: string | undefined) => readTime(text ?? '', null, zone)
  const message = `${first(fields, 'sender') ?? ''},${first(fields, 'identifier', 'id', 'guid') ?? ''}`
  const sent = timeOf(first(fields, 'sent'))?.time
  const observation = (kind: string, at: string, value: string | null, more: Observation['attributes']) => ({
    id: `${at} ${kind} ${message}`,
    time: at,
    value,
    unit: '1',
    quality: 'as-given',
    attributes: { message, sent: sent ?? null, ...more },
  })
  const notTime = (name: string, of: Fields) => `${excerpt(name)} "${excerpt(first(of, name) ?? '')}" is not a time`

  const found: (Observation | string)[] = []
  if (type === 'update' || type === 'cancel') {
    const references = fields('references')
      .flatMap(text => text.split(/\s+/))
      .filter(text => text !== '')
      // an entry of a feed may have an identifier, but no sender
      .flatMap(text => [text.split(',').slice(0, 2).join(), `,${text.split(',')[1] ?? text}`])
    const at = sent ?? timeOf(first(fields, time))?.time
    const ends = references.join(' ')
    found.push(at === undefined ? notTime('sent', fields) : observation(type, at, '0', { ends }))
    if (type === 'cancel') return found
  }
  for (const part of parts) {
    const isOver = has(part, 'responseType', ['allclear']) || has(part, 'urgency', ['past'])
    if (isOver || (isCap && isTestEvent(part))) continue
    // an empty field says as little as one that is gone
    const isLacking = ({ name, text, isNot }: Condition) =>
      text === '' || isNot ? part(name).length === 0 : part(name).every(one => one === '')
    const lacking = where.find(condition => !condition.isNot && isLacking(condition))
    const fails = (condition: Condition) =>
      !isLacking(condition) && has(part, condition.name, [plainName(condition.text)]) === condition.isNot
    if (where.some(fails)) continue
    // CAP: a warning without a start of its own is effective when it is sent
    const start = timeOf(first(part, time, ...(isCap ? ['sent'] : [])))
    const expires = first(part, 'expires') ?? ''
    const until = expires === '' ? null : timeOf(expires)?.end
    if (start === null || until === undefined) {
      found.push(notTime(start === null ? time : 'expires', part))
      continue
    }
    const kind = until === null ? 'warning' : `warning until ${until}`
    const value = lacking === undefined ? '1' : null
    found.push(observation(kind, start.time, value, { until, lacks: lacking?.name ?? null }))
  }
  return found
}

const isTestEvent = (part: Fields): boolean =>
  part('eventCode').some(code => TEST_EVENTS.includes(/<value>\s*(\w+)/.exec(code)?.[1]?.toLowerCase() ?? '')) ||
  has(part, 'eventCode.SAME.0', TEST_EVENTS)
