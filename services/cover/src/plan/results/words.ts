/** A plan for results in plain words. */

import { amountText } from '@nexus/actions/asset'
import { WAD } from '@nexus/kit/bigint'
import { scaleDecimal } from '@nexus/kit/decimal'
import { payoutAt } from '@nexus/kit/formula'
import type { Window } from '@nexus/kit/observation'
import { formatUtcSeconds } from '@nexus/kit/time'
import { periodText } from '../../terms/offer-document.ts'
import { findExcess, listCovers, MAX_COVERS } from './covers.ts'
import { MONEY_DECIMALS, RESULT_DECIMALS } from './pays.ts'
import { payeeOf, paysByRegister, REGISTER_VERSION, type ResultsPlan, type ResultsSite } from './read.ts'

export const windowText = ({ from, to }: Window): string =>
  periodText({ from: formatUtcSeconds(from), to: formatUtcSeconds(to) })

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** What earns nothing. The public document of each period says the same. */
export const ruleSentences = ({ maxPauseMinutes, inspectionDays, lateDays, versions }: ResultsPlan): string[] => [
  `Silence earns ${paysByRegister({ versions }) ? 'no uptime' : 'nothing'}: readings must be at most ${maxPauseMinutes} minutes apart. The last ones of a period are awaited for up to ${lateDays} days.`,
  `A site earns only for ${inspectionDays} days after a passed inspection, and until its logger or sensor is replaced. A failed inspection cancels all time since the last passed one, unless that was paid already.`,
  paysByRegister({ versions })
    ? 'A register earns its rise over each day or longer gap, up to its rating and one step. What a reset or replaced meter never reported is unpaid.'
    : 'A register that falls, or rises faster than its rating, earns nothing for that stretch.',
  'What is not earned goes back to the funder.',
]

/** For all sites and periods, in millionths of the token. The expected payment is null unless every site has past results. */
export function budgetOf({ sites, periods }: ResultsPlan): { maxMicros: bigint; expectedMicros: bigint | null } {
  const total = (of: (site: ResultsSite) => bigint) =>
    BigInt(periods.length) * sites.reduce((sum, site) => sum + of(site), 0n)
  return {
    maxMicros: total(({ pays }) => pays.maxMicros),
    expectedMicros: sites.every(({ past }) => past !== null) ? total(meanPayment) : null,
  }
}

function meanPayment({ pays, past }: ResultsSite): bigint {
  // Results are rounded down, as the models do it.
  const scaled = (result: number) => scaleDecimal(result.toFixed(6).slice(0, RESULT_DECIMALS - 6), RESULT_DECIMALS)
  const shares = (past ?? []).map(result => payoutAt(pays.formula, scaled(result)).payoutWad)
  return (shares.reduce((sum, share) => sum + share) * pays.maxMicros) / WAD / BigInt(shares.length)
}

export function resultsPlanText(plan: ResultsPlan): string[] {
  const { name, place, periods, sites, token } = plan
  const money = (micros: bigint) => amountText(micros, { symbol: token, decimals: MONEY_DECIMALS })
  const { maxMicros, expectedMicros } = budgetOf(plan)
  const whole = { from: periods[0]?.from ?? 0, to: periods.at(-1)?.to ?? 0 }
  const formulas = Map.groupBy(sites, ({ pays }) => pays.text)
  const payees = Map.groupBy(sites, site => payeeOf(plan, site))
  const payee = payees.size === 1 ? [...payees.keys()].join() : counted(payees.size, 'payee')
  const excess = findExcess(plan)
  return [
    `${name} (${place}) pays ${payee} for ${counted(periods.length, 'period')}, ${windowText(whole)}.`,
    ...[...formulas].map(([text, same]) => `In each period, ${text}: ${same.map(site => site.name).join(', ')}`),
    ...(payees.size === 1
      ? []
      : [...payees].map(([account, own]) => `${account} is paid for ${own.map(site => site.name).join(', ')}`)),
    ...ruleSentences(plan),
    "Every reading is public, with its site's place and payee. It can show when people are at home.",
    excess
      ? `Warning: ${excess}`
      : `A pool holds at most ${MAX_COVERS} sites times periods, where sites that share a payee and a cover count once. This plan has ${listCovers(plan).length}.`,
    ...(paysByRegister(plan) || sites.every(({ rated }) => rated === null)
      ? []
      : [
          `Warning: these rules pay nothing for gaps or for a coarse register. Unless the plan is funded already, add ${REGISTER_VERSION}`,
        ]),
    `Maximum payment: ${money(maxMicros)}`,
    expectedMicros === null
      ? 'Expected payment: unknown. Give each site, or the plan, its "past" results'
      : `Expected payment: ${money(expectedMicros)}, if results are as in the past`,
  ]
}
