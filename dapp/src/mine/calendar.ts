/** Deadlines as an iCalendar file (RFC 5545). */

export interface Deadline {
  /** The same ID replaces an event that was imported before. */
  id: string
  /** Unix seconds. */
  at: number
  title: string
  text: string
  url: string
}

const timeText = (seconds: number) => new Date(seconds * 1_000).toISOString().replace(/[-:]|\.\d+/g, '')
const escaped = (text: string) => text.replace(/[\\;,]/g, '\\$&').replace(/\r?\n|\r/g, '\\n')
/** A line has at most 75 bytes, and a character at most 4. */
const folded = (line: string) => (line.match(/^[ -~]{1,75}$|[\s\S]{1,18}/gu) ?? []).join('\r\n ')

/** Each event is the last hour before its deadline, with an alarm a day earlier. */
export const toCalendar = (deadlines: readonly Deadline[], now: number): string =>
  [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Nexus//Duties//EN',
    ...deadlines.flatMap(({ id, at, title, text, url }) => [
      'BEGIN:VEVENT',
      `UID:${escaped(id)}`,
      `DTSTAMP:${timeText(now)}`,
      `DTSTART:${timeText(at - 3_600)}`,
      `DTEND:${timeText(at)}`,
      `SUMMARY:${escaped(title)}`,
      `DESCRIPTION:${escaped(`${text}\n${url}`)}`,
      `URL:${url}`,
      'BEGIN:VALARM',
      'ACTION:DISPLAY',
      'TRIGGER:-P1D',
      `DESCRIPTION:${escaped(title)}`,
      'END:VALARM',
      'END:VEVENT',
    ]),
    'END:VCALENDAR',
  ]
    .map(line => `${folded(line)}\r\n`)
    .join('')
