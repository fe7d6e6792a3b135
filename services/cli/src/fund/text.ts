import { type Asset, amountText } from '@nexus/actions/asset'
import { bar, percent } from '@nexus/funding/bars'
import type { CollusionReport, VariantCollusion } from '@nexus/funding/collusion'
import type { MatchLeaf } from '@nexus/funding/legacy/posted/post'
import { byMatch, type Matching } from '@nexus/funding/match'
import { capOf, largest } from '@nexus/funding/share'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { printable } from '@nexus/kit/printable'
import type { Row } from '../shared/output.ts'

const MAX_ROWS = 40
const BAR = 32
const NAME = 44

const nameText = (project: string): string => {
  const text = printable(project)
  return text.length > NAME ? `${text.slice(0, NAME - 1)}…` : text
}

export const plural = (count: number, what: string): string => `${count} ${what}${count === 1 ? '' : 's'}`

/** Columns side by side: the first to the left, the last as it is, numbers between them to the right. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map(row => (row[i] ?? '').length)))
  return rows.map(row =>
    row
      .map((text, i) =>
        i === 0 ? text.padEnd(widths[i] ?? 0) : i === row.length - 1 ? text : text.padStart(widths[i] ?? 0),
      )
      .join('  ')
      .trimEnd(),
  )
}

/** A matching for people: what each project was given and gets, largest first, and the two as bars on one scale. Money has `decimals`. */
export function matchText(
  { variant, budget, matched, leftover, projects }: Matching,
  capBps: number | null,
  includes: boolean,
  decimals = 0,
): string {
  const money = (amount: bigint) => unscaleDecimal(amount, decimals)
  const cap = capOf(budget, capBps)
  const shown = [...projects].sort(byMatch).slice(0, MAX_ROWS)
  const longest = largest(shown.flatMap(({ contributed, matched: own }) => [contributed, own]))
  const capped = cap === null ? 0 : projects.filter(project => project.matched === cap && cap > 0n).length
  return [
    `${variant}: ${plural(projects.length, 'project')}, ${money(matched)} of ${money(budget)} matched (${percent(matched, budget)}), ${money(leftover)} left over`,
    ...(cap === null
      ? []
      : [`cap ${money(cap)} (${percent(cap, budget)} of the budget), reached by ${plural(capped, 'project')}`]),
    '',
    ...table([
      ['project', 'donations', 'sqrtSum', 'match', 'share', ''],
      ...shown.flatMap(project => [
        [
          nameText(project.project),
          money(project.contributed),
          `${project.sqrtSum}`,
          money(project.matched),
          percent(project.matched, budget),
          bar(project.matched, longest, BAR),
        ],
        ['', '', '', '', '', '░'.repeat(bar(project.contributed, longest, BAR).length)],
      ]),
    ]),
    ...(projects.length > shown.length ? [`… and ${projects.length - shown.length} more; use --json to see all`] : []),
    '',
    `█ match${includes ? ', donations included' : ''}   ░ donations`,
  ].join('\n')
}

/** The lines of a result, the largest first, with bars. */
export function lineBars(results: readonly MatchLeaf[], asset: Asset): Row[] {
  const longest = largest(results.map(one => one.matched))
  const sorted = [...results].sort((a, b) => (a.matched < b.matched ? 1 : a.matched > b.matched ? -1 : 0))
  const shown = sorted.slice(0, MAX_ROWS)
  return shown.map(
    ({ project, matched }): Row => [
      `project ${project}`,
      `${amountText(matched, asset)} ${bar(matched, longest, BAR)}`.trimEnd(),
    ],
  )
}

/** The report for people: what so many identities draw, as a share of the budget, by variant. */
export function collusionText({ budget, capital, identities, variants }: CollusionReport, decimals = 0): string {
  const money = (amount: bigint) => unscaleDecimal(amount, decimals)
  return [
    `What a Sybil attacker, one person with many identities, could have extracted from a budget of ${money(budget)}.`,
    '',
    `Attack 1: the identities donate ${money(capital)} in equal parts to a project of the attacker.`,
    '',
    ...variants.flatMap(variant => [...ownText(variant, budget, money), '']),
    `Attack 2: profit from the projects with the largest match, if their ${identities} largest donors were one person (existing), or if ${identities} new identities donated ${money(capital)} (new).`,
    '',
    ...variants.flatMap(variant => projectsText(variant, money)),
    'Profit is what the attacker gets beyond the donated money. Variants that compare donors (pairwise, cluster) may allow better attacks than equal parts.',
  ].join('\n')
}

type Money = (amount: bigint) => string

function ownText({ variant, refused, own }: VariantCollusion, budget: bigint, money: Money): string[] {
  if (refused !== null) return [`${variant}: ${refused}`]
  const rows = own.map(({ identities, drawn }) => [
    `  ${identities}`,
    money(drawn),
    percent(drawn, budget),
    bar(drawn, budget, BAR),
  ])
  return [variant, ...table([['  identities', 'profit', 'of budget', ''], ...rows])]
}

function projectsText({ variant, refused, projects }: VariantCollusion, money: Money): string[] {
  if (refused !== null || projects.length === 0) return []
  const rows = projects.map(({ project, matched, members, joined }) => [
    `  ${nameText(project)}`,
    money(matched),
    members === null ? 'unknown' : money(members),
    money(joined),
    '',
  ])
  return [variant, ...table([['  project', 'match', 'existing', 'new', ''], ...rows]), '']
}
