/** Finds the titles and heading rows that exclude the rows below them, such as "Waiting list". */
import type { ListHeader } from './header.ts'
import { recordAt } from './records.ts'
import { isDepartureRemark, isHeld, saysStop } from './status-words.ts'
import { plainWords, wordSet } from './words.ts'

/** These leave the meaning to the other words, as in "List of rejected applicants". */
const isFiller = wordSet(
  'the, these, following, below, list, of, are, applicants, applications, beneficiaries, members, farmers, households, people, persons, payees, cases',
  'liste, des, les, bénéficiaires, membres, ménages, candidats, lista, de, beneficiarios, miembros, membros, candidatos',
)
const isWaiting = wordSet("waiting, waitlist, waitlisted, reserve list, liste d'attente, lista de espera, not selected")
const isAdmitted = wordSet(
  'approved, accepted, selected, eligible, active, to pay, to be paid, approuvé, aprobado, aprovado',
)
/** "Do not pay before May" is an instruction about everybody. */
const CONDITION = /\b(before|until|without|unless|if|twice|more|anyone|anybody|avant|sans|antes|sin|sem)\b/

/** Each part with and without its fillers and its plural. Of "Rejected: 3", only what follows the colon counts. */
function listPhrases(heading: string): string[] {
  return heading.split(/\s[-–—]\s|[(),;]/).flatMap(part => {
    const words = plainWords(part.replace(/^.*:(?=.*[\p{L}\p{N}])/u, ''))
    const core = words.split(' ').filter(word => !isFiller(word))
    return [words, core.join(' '), core.join(' ').replace(/s$/, '')]
  })
}

const excludes = (heading: string): boolean =>
  (saysStop(heading) && !CONDITION.test(plainWords(heading))) ||
  listPhrases(heading).some(phrase => isHeld(phrase) || isWaiting(phrase) || isDepartureRemark(phrase))

const isFilled = (field: string): boolean => field !== ''

/**
 * Follows one pass over a list's rows. A heading is a row with one cell. One that excludes holds until one such as "Approved".
 * @param start the list's text, at least up to its header
 * @returns a function that gives the line of the title or heading that excludes a row
 */
export function followHeadings(start: string, { delimiter, headerLine, names }: ListHeader) {
  let excludedBy: number | undefined
  function read(heading: string, line: number): void {
    if (excludes(heading)) excludedBy = line
    else if (line > headerLine && listPhrases(heading).some(isAdmitted)) excludedBy = undefined
  }
  for (const [n, text] of start.split('\n', headerLine - 1).entries()) {
    const cells = (recordAt(text, 0, delimiter) ?? [text]).filter(isFilled)
    // "Rejected,3" is a summary.
    if (!cells.some(cell => /^\d+$/.test(cell))) read(cells.join(delimiter === ' ' ? ' ' : ', '), n + 1)
  }
  return (fields: readonly string[], line: number): number | undefined => {
    const first = fields.findIndex(isFilled)
    if (names.length > 1 && first === fields.findLastIndex(isFilled)) read(fields[first] ?? '', line)
    return excludedBy === line ? undefined : excludedBy
  }
}

export const describeHeading = (line: number): string =>
  `the heading in line ${line} excludes the rows below it: remove them, or change the heading if they count`
