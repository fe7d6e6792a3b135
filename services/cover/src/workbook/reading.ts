/** What a workbook needs to know of an index, whichever model computes it. */
import type { Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import type { Node } from '../../../../oracles/models/expression/syntax.ts'
import type { Rule } from '../../../../oracles/models/expression/v2/rule.ts'
import type { Content, Table } from './book.ts'

/** The values of a variable or of another node. */
export interface Given {
  /** Null for a gap. */
  values: readonly (Content | null)[]
  /** When each begins, in unix seconds. */
  times: readonly (number | undefined)[]
  /** Positions that the source lacks, even if they have been filled. */
  gaps?: readonly number[] | undefined
}

/** One season at one station. */
export interface SeasonData {
  season: Window
  /** @param raw takes the readings that the values are made of, if there are such */
  read(node: Node, raw: () => Table): Given
  /** For each value of a call, the positions that it comes from. */
  members(call: Node): readonly (readonly number[])[]
  otherYears(call: Node): readonly SeasonData[]
}

export interface SeasonMeasurement {
  rule: Rule
  /** One for the source, or for each gauge. */
  stations: readonly SeasonData[]
  /** The index that Nexus computed, before any table or clamp, in units of its last decimal. */
  measured: bigint | null
  /** The index that the payout formula takes. Null if the season has no result. */
  x: bigint | null
  /** `gap`: the data do not give one index. `opaque`: they do, but no spreadsheet can compute it. */
  kind: 'live' | 'gap' | 'opaque'
  note: string
  /** The values follow no calendar of the rule. */
  isIrregular?: boolean
}

/** As text, since Excel has no dates before 1900. */
export const timeText = (seconds: number): string =>
  new Date(seconds * 1_000).toISOString().slice(0, 16).replace('T00:00', '').replace('T', ' ')

export const periodText = ({ from, to }: Window): string =>
  `${timeText(from)} to ${timeText(to % DAY === 0 ? to - DAY : to)}`

export const toNumber = (units: bigint, decimals: number): number => Number(`${units}e-${decimals}`)
