import type { AmountForm } from '@nexus/funding/amounts'
import { type FileOptions, readRoundFile } from '@nexus/funding/file'
import type { TableRead } from '@nexus/funding/input'
import type { Round } from '@nexus/funding/round'
import { printable } from '@nexus/kit/printable'
import type { ListOptions } from '@nexus/kit/tables/list'
import { plural } from './text.ts'

const QUIET_MS = 2_000

export interface ReadOptions extends ListOptions {
  amounts?: AmountForm
  /** Also say in one line what was understood. */
  isExplained?: boolean
  /** Gets the column of amounts, if the file had a choice. */
  onAmountColumn?: (name: string) => void
}

/** Reads a round; once it takes over two seconds, says how far it is, once a second. */
export function readRound(
  file: string,
  now: () => number,
  say: (line: string) => void,
  { amounts, isExplained = false, onAmountColumn, ...answers }: ReadOptions = {},
): Promise<Round> {
  let next = now() + QUIET_MS
  const onProgress: NonNullable<FileOptions['onProgress']> = (bytes, of) => {
    if (now() < next) return
    next = now() + 1_000
    say(`read ${Math.round(bytes / 1e6)} of ${Math.round(of / 1e6)} MB`)
  }
  return readRoundFile(file, {
    ...answers,
    onProgress,
    ...(amounts === undefined ? {} : { amounts }),
    onRead(table, round) {
      if (isExplained) say(understood(table, round))
      if (table.amountColumn) onAmountColumn?.(table.amountColumn)
    },
  })
}

const DELIMITERS: Readonly<Record<string, string>> = {
  ',': 'comma',
  ';': 'semicolon',
  '\t': 'tab',
  '|': 'vertical bar',
  ' ': 'space',
}

/** Such as `3 columns separated by comma, 5 donations, 2 projects, 4 people`. */
export function understood(
  { delimiter, columns, unread, rows, amountColumn }: TableRead,
  { tallies, contributions }: Round,
): string {
  const used = columns - unread.length
  const names = unread.map(name => printable(name.trim().slice(0, 40))).join(', ')
  const table = [
    unread.length === 0 ? plural(columns, 'column') : `${used} of ${plural(columns, 'column')}`,
    delimiter === null ? 'of JSON' : `separated by ${DELIMITERS[delimiter]}`,
    ...(unread.length === 0 ? [] : [`(ignored: ${names})`]),
  ].join(' ')
  const people = contributions?.contributors.length
  return [
    table,
    ...(amountColumn ? [`amounts from the column "${printable(amountColumn)}"`] : []),
    ...(people === undefined ? [] : [plural(rows, 'donation')]),
    plural(tallies.length, 'project'),
    ...(people === undefined ? [] : [people === 1 ? '1 person' : `${people} people`]),
  ].join(', ')
}
