import { excerpt } from '../../../shared/refusal.ts'
import type { Observation } from '../../../types.ts'
import { spanOf } from '../../series/periods.ts'
import { daysFrom } from '../../series/v2/index.ts'
import { type Judge, unknown } from './judged.ts'

const secondsOf = (time: Observation['attributes'][string] | undefined): number | null =>
  typeof time === 'string' ? spanOf(time).from : null

/**
 * Warnings and decisions. One counts if it began within `days`, or began earlier and had not expired when they began. Only messages that
 * were sent before the moment are looked at, so an answer does not change when the list grows.
 */
export function judgeEvents(
  source: string,
  observations: readonly Observation[],
  days: string,
  doubt: string | null,
): Judge {
  /** When each message was first cancelled or replaced. */
  const endings = new Map<string, number>()
  const end = (message: string, at: number) => endings.set(message, Math.min(at, endings.get(message) ?? at))
  /** Some senders repeat an identifier instead of referring to it: their newest message counts. */
  const repeats = new Map<string, number[]>()
  for (const { time, value, attributes } of observations) {
    if (value !== '0') continue
    const [at, own] = [spanOf(time).from, `${attributes['message']}`]
    for (const message of `${attributes['ends']}`.split(' ')) if (message !== own) end(message, at)
    const known = repeats.get(own)
    if (known !== undefined) known.push(at)
    else if (!own.endsWith(',')) repeats.set(own, [at])
  }
  const events = observations
    .filter(({ value }) => value !== '0')
    .map(({ id, time, value, attributes }) => {
      const from = spanOf(time).from
      const sent = secondsOf(attributes['sent'])
      const message = `${attributes['message']}`
      const endedAt = (repeats.get(message) ?? [])
        .filter(at => at > (sent ?? from))
        .reduce((min, at) => Math.min(min, at), endings.get(message) ?? Number.MAX_SAFE_INTEGER)
      return { id, value, from, sent, endedAt, until: secondsOf(attributes['until']), lacks: attributes['lacks'] }
    })
    .filter(({ from, until }) => until === null || until > from)

  return moment => {
    const window = daysFrom(days, moment)
    const inTime = events.filter(
      ({ from, until, sent, endedAt }) =>
        (sent === null || sent < moment) &&
        endedAt >= moment &&
        from < window.to &&
        (until === null ? from >= window.from : until > window.from),
    )
    const ids = inTime.filter(({ value }) => value !== null).map(({ id }) => id)
    if (ids.length > 0) return { holds: true, ids, words: `${ids.length}, holds` }
    const [unclear] = inTime
    if (unclear !== undefined) return unknown(source, `a warning has no field "${excerpt(`${unclear.lacks}`)}"`)
    return doubt === null ? { holds: false, ids, words: 'none, does not hold' } : unknown(source, doubt)
  }
}
