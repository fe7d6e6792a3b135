import type { Advice } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { moneyText } from '../../formats/currency.ts'
import { readRemarks } from '../../people/lists/remarks.ts'
import { readSource } from '../../people/lists/source.ts'
import { findBatch } from '../../store/batches.ts'
import { describeDoubted } from '../../store/journal/payments.ts'
import { importOf } from '../../store/ledger.ts'
import { listHeld } from '../../store/owed/held.ts'
import { type ApprovalCheck, checkApproval } from '../../transfers/approval.ts'
import { findRepeats, type Repeat } from '../../transfers/repeats.ts'
import { findNamesakes } from './namesakes.ts'
import { reviewRate } from './rate.ts'
import type { OrderedRate } from './typed-rate.ts'
import { findUnusual } from './unusual.ts'

/** All that an approver must know of a list or a batch of orders. Findings stop the approval; repeats and warnings are hers to judge. Only the remarks can name a payee. */
export interface Review extends ApprovalCheck {
  repeats: Repeat[]
  warnings: Advice[]
  /** What the file says of its rows, in its own words. */
  remarks: string[]
  /** The header of the column that gave the numbers. */
  numbersFrom: string | null
  /** At which tokens become local money. */
  exchange: string | null
  /** Null if no order is at a rate that an officer gave. */
  orderedRate: OrderedRate | null
}

const MAX_ROWS = 100

const counted = (n: number, noun: string): string => `${n.toLocaleString('en')} ${noun}${n === 1 ? '' : 's'}`

/** The one review of the desk, the commands and the SDK. It changes nothing. */
export function reviewImport(store: Store, number: number, at: string): Review {
  const { currency } = importOf(store, number)
  const source = readSource(store, number)
  const rate = reviewRate(store, number, at)
  const unusual = findUnusual(store, number)
  const held = listHeld(store).filter(row => row.import === number)
  const heldUnits = held.reduce((sum, { amount }) => sum + BigInt(amount), 0n)
  const rests = store
    .all<{ import: number }>('SELECT import FROM payments WHERE completes IS NOT NULL')
    .filter(one => one.import === number).length
  const namesakes = findNamesakes(store, number)
  const batch = findBatch(store, number)
  const warnings = [
    describeDoubted(store, number),
    rate?.warning,
    batch?.rounding,
    ...(batch?.leftOwed ?? []),
    namesakes.length > 0 &&
      `Another cooperative lists the same name as ${counted(namesakes.length, 'row')} (${namesakes.slice(0, MAX_ROWS).join(', ')}${namesakes.length > MAX_ROWS ? ', …' : ''}): check that these are other people`,
    unusual.people > 0 &&
      `${counted(unusual.people, 'unusual amount')}: the typical one is ${moneyText(unusual.median, currency)}`,
    ...(source?.otherPhones ?? []).map(header => `The column "${header}" has other phone numbers, which are not paid`),
    ...(source?.harmless ?? []).map(header => `An officer has called the column "${header}" harmless`),
    rests > 0 &&
      `${counted(rests, 'payment')} for the rest of a part: the provider must have confirmed that no more is coming`,
    held.length > 0 && `${counted(held.length, 'row')} held: ${moneyText(heldUnits, currency)} stay owed`,
  ]
  return {
    ...checkApproval(store, number, at),
    repeats: findRepeats(store, number, at),
    warnings: warnings.flatMap(one => one || []),
    remarks: [...(source?.reading ?? []), ...readRemarks(store, number)],
    numbersFrom: source?.numbers || null,
    exchange: rate?.text ?? null,
    orderedRate: rate?.ordered ?? null,
  }
}

/** Repeats, warnings and remarks, as sentences. */
export const reviewWarnings = ({ repeats, warnings, remarks }: Review): Advice[] => [
  ...repeats.map(
    ({ other, people }) =>
      `This may pay people twice: import ${other.number} ("${other.purpose}") has ${counted(people, 'payment')} with the same number and amount`,
  ),
  ...warnings,
  ...remarks,
]
