/** Puts each clause of a wording beside its rule, with the values that the chain has. */

import { canonicalJson } from '@nexus/kit/canonical'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { findRule, type Scope } from '../packs/clause-rules.ts'
import { type Clause, type Condition, listParameters, PLACEHOLDER } from '../packs/clauses.ts'
import { commonClauses, decodeWording } from './wording.ts'

/** `ppm` is millionths, and `time` unix seconds. A `text` can be a stranger's. */
export type ParameterValue = { kind: 'ppm' | 'seconds' | 'time'; value: number } | { kind: 'text'; value: string }

export interface WordingFacts {
  conditions: Partial<Record<Condition, boolean>>
  /** One value, or one for each part of a basket if they differ. None if the terms lack the parameter. */
  values(parameter: string): ParameterValue[]
}

export interface ClauseDescription {
  id: string
  title: string
  /** With its placeholders. */
  template: string
  /** With the values in English. */
  text: string
  /** It is one of standards/clauses.json, to the letter. Any other is a stranger's text, which its rule may not bear out. */
  isCommon: boolean
  /** The function that enforces it, such as `CoverPools.buy`. */
  function: string
  /** Set while the clause is not enforced: the functions that get round it. */
  bypassedBy?: string[]
  parameters: { name: string; values: ParameterValue[] }[]
}

export interface WordingDescription {
  hash: Hex
  /** `missing`: nobody has published it. `invalid`: it is not in the standard format. Both have no clauses. */
  status: 'published' | 'missing' | 'invalid'
  /** A charter's own text. */
  preamble: string | null
  clauses: ClauseDescription[]
}

/** @param bytes null if nobody has published them */
export function describeWording(
  scope: Scope,
  hash: Hex,
  bytes: Uint8Array | null,
  facts: WordingFacts,
): WordingDescription {
  const wording = bytes && decodeWording(scope, hash, bytes)
  if (!wording) return { hash, status: bytes ? 'invalid' : 'missing', preamble: null, clauses: [] }
  const clauses = wording.clauses
    .filter(({ when }) => when === undefined || facts.conditions[when])
    .map(clause => describeClause(clause, facts))
  return { hash, status: 'published', preamble: wording.preamble ?? null, clauses }
}

function describeClause(clause: Clause, facts: WordingFacts): ClauseDescription {
  const { id, title, text, enforcedBy } = clause
  return {
    id,
    title,
    template: text,
    text: text.replace(PLACEHOLDER, (_, name: string) => formatValues(facts.values(name))),
    isCommon: commonClauses.some(one => one.id === id && canonicalJson(one) === canonicalJson(clause)),
    function: findRule(enforcedBy)?.function ?? enforcedBy,
    parameters: listParameters(clause).map(name => ({ name, values: facts.values(name) })),
  }
}

export const formatValues = (values: readonly ParameterValue[]): string =>
  values.length === 0 ? '(not set)' : values.map(formatValue).join(' / ')

function formatValue({ kind, value }: ParameterValue): string {
  if (kind === 'text') return value
  if (kind === 'ppm') return `${value / 10_000} %`
  if (kind === 'time') return formatUtcSeconds(value)
  // `durationText` keeps two units, which is exact for whole hours.
  return value % 3_600 === 0 ? durationText(value) : `${value} seconds`
}
