/** Refuses a history's cells that are neither numbers nor marks of a missing value. The sealed readers take a few of them for gaps. */
import { inputError, NexusError } from '@nexus/kit/errors'
import { plainNumber } from '../../../../../oracles/shared/intake/numbers.ts'
import { tableText } from '../../../../../oracles/shared/intake/table-text.ts'
import { namesCode } from '../earlier-code.ts'
import type { Study } from '../study.ts'

/** Which cells are refused: all that cannot be read, or only measurements in other digits than 0 to 9. */
export type RefusedCells = 'all' | 'other-digits' | 'none'

/** A certificate keeps its gaps. So does a design of an earlier release that names its code, unless they hide other digits. */
export function chooseRefusedCells(study: Study): RefusedCells {
  if (study.isCertified) return 'none'
  // Every new design that can fill gaps has this field, and no design of an earlier release does.
  const isRecent = study.design.written.gaps?.filledPercent !== undefined
  return study.isNew || isRecent || !namesCode(study) ? 'all' : 'other-digits'
}

const OTHER_DIGIT = /(?![0-9])\p{Nd}/u
/** Grids mark a gap by a number such as 9.96921e+36, which `plainNumber` refuses. */
const SCIENTIFIC = /^[+-]?\d+([.,]\d+)?e[+-]?\d+$/i
/** A reader names only its first impossible value, so each further one costs a reading of the table. */
const MAX_READINGS = 16

/** The impossible values that a reader's line or refusal names. */
function listImpossible(text: string): string[] {
  const [, first, all] = /impossible[^"]*, such as "(.*?)"(?: at |\. If )|\(impossible: ([^)]*)\)/.exec(text) ?? []
  return first === undefined ? (all?.split(', ') ?? []) : [first]
}

interface Reading {
  bytes: Uint8Array
  understood: string
  /** Reads the table with these further codes for a missing value. @returns the reader's line */
  readAgain(missing: readonly string[]): Promise<string>
}

/** @param name of the variable or the file @throws NexusError `bad-value` */
export async function refuseUnreadCells(name: string, refused: RefusedCells, reading: Reading): Promise<void> {
  let { understood } = reading
  let cells = listImpossible(understood)
  if (cells.length === 0 || refused === 'none') return
  if (refused === 'other-digits' && !OTHER_DIGIT.test(tableText(reading.bytes))) return
  const missing: string[] = []
  for (let readings = 0; cells.length > 0 && readings < MAX_READINGS; readings++) {
    const place = name + (/"( at [^)]*)\)/.exec(understood)?.[1] ?? '')
    for (const cell of cells) {
      const number = SCIENTIFIC.test(cell) ? cell.replace(',', '.') : (plainNumber(cell, '.') ?? plainNumber(cell, ','))
      if (OTHER_DIGIT.test(cell)) throw otherDigits(place, cell)
      if (refused === 'all' && number === null)
        throw unread(
          place,
          cell,
          `is not a number. Correct it, or name it in the setting "missing=${cell}" if it marks a gap`,
        )
      // Commas separate the codes.
      missing.push(
        cell.includes(',') && !SCIENTIFIC.test(cell) ? (plainNumber(cell, ',') ?? cell) : cell.replace(',', '.'),
      )
    }
    understood = await reading.readAgain(missing)
    cells = listImpossible(understood).filter(cell => !missing.includes(cell))
  }
}

const unread = (name: string, cell: string, problem: string): NexusError =>
  inputError('bad-value', `${name}: "${cell}" ${problem}`, { unreadCell: cell })

const otherDigits = (name: string, cell: string): NexusError =>
  unread(name, cell, 'has digits that operators cannot read. Write all values with the digits 0 to 9')

/** A reader that refuses many such cells blames their unit. @throws NexusError `bad-value` if their digits are the cause */
export function blameOtherDigits(name: string, { message }: NexusError): void {
  const cell = listImpossible(message).find(one => OTHER_DIGIT.test(one))
  if (cell !== undefined) throw otherDigits(name, cell)
}

export const isUnreadCell = (error: unknown): boolean => error instanceof NexusError && 'unreadCell' in error.details
