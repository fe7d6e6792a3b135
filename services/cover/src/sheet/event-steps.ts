/** What one event pays at each step of an index that adds up steps over events. It follows from the index and the payout rule alone. */
import { WAD } from '@nexus/kit/bigint'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { payoutAt } from '@nexus/kit/formula'
import { DAY } from '@nexus/kit/time'
import { parseExact } from '../../../../oracles/models/expression/exact.ts'
import { COMPARISONS, listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import type { Report } from '../backtest/report.ts'
import { seasonDays } from '../backtest/season.ts'
import type { DesignPhase } from '../design/phase.ts'
import { partsOf } from '../terms/trigger.ts'
import { ANY_YEAR, measureOneEvent } from './event-limit.ts'
import { type Language, quantityText, sentence, WORDS } from './language.ts'
import { asSold } from './long-table.ts'
import { moneyWords } from './money-words.ts'
import { describeVariable } from './phrases.ts'
import { listTrackVariables, stormSentence } from './storm-words.ts'

const TOTALS = ['sum', 'count']
/** With these, it does not matter when an event comes. */
const TIMELESS = [...TOTALS, ...COMPARISONS, ...'+ - * / neg and or not where min max clip'.split(' ')]
/** A threshold has fewer, so one unit to each side of it reaches no other. */
const DECIMALS = 6

const SIGNS = { atLeast: '≥', above: '>', atMost: '≤', below: '<' }

const isTotal = (node: Node): boolean => node.kind === 'call' && TOTALS.includes(node.name)

/** The numbers with which the variable is compared, in ascending order. None if the index uses it in any other way. */
function listThresholds(nodes: readonly Node[], unit: string): bigint[] {
  const thresholds = new Set<bigint>()
  for (const node of nodes) {
    if (node.kind !== 'call') continue
    if (!TIMELESS.includes(node.name)) return []
    if (!node.args.some(({ kind }) => kind === 'variable')) continue
    const number = node.args.find(arg => arg.kind === 'number')
    if (!COMPARISONS.includes(node.name) || ['==', '!='].includes(node.name) || !number) return []
    if (!['', unit].includes(number.unit) || (number.text.split('.')[1] ?? '').length >= DECIMALS) return []
    thresholds.add(scaleDecimal(number.text, DECIMALS))
  }
  return [...thresholds].sort((a, b) => Number(a - b))
}

/** The steps, from the mildest event on. Null for any other index. */
function findSteps(phase: DesignPhase) {
  const { params, formula } = asSold(phase)
  const rule = readAnyRule(params)
  const [variable, second] = rule.variables.values()
  const nodes = listNodes(rule.root)
  if (variable?.calendar !== 'event' || second || !nodes.some(isTotal)) return null
  const { first, end } = seasonDays(phase.season, ANY_YEAR)
  const measure = (value: bigint) => {
    const exact = parseExact(unscaleDecimal(value, DECIMALS))
    const { low, high } = measureOneEvent(rule, variable.name, exact, { from: first * DAY, to: end * DAY })
    return low === null || low !== high ? null : { x: low, wad: payoutAt(formula, low).payoutWad }
  }
  const ascending = listThresholds(nodes, variable.unit)
  if (ascending[0] === undefined) return null
  const isFalling = measure(ascending[0] - 1n)?.wad !== 0n
  const [thresholds, further] = isFalling ? [ascending.toReversed(), -1n] : [ascending, 1n]
  const [at, beyond] = isFalling ? (['atMost', 'below'] as const) : (['atLeast', 'above'] as const)
  const mild = thresholds[0] === undefined ? null : measure(thresholds[0] - further)
  if (mild?.wad !== 0n) return null
  const steps: { phrase: typeof at | typeof beyond; threshold: bigint; wad: bigint }[] = []
  for (const threshold of thresholds)
    for (const phrase of [at, beyond]) {
      const paid = measure(phrase === at ? threshold : threshold + further)
      if (paid === null || paid.x < 0n) return null
      if (paid.wad !== (steps.at(-1)?.wad ?? 0n)) steps.push({ phrase, threshold, wad: paid.wad })
    }
  const [, slope, top, other] = partsOf(phase.formula)
  const isProportional =
    slope?.from === 0n && slope.first === 0n && slope.last > 0n && top?.first === slope.last && !other
  const addsUp = isProportional && mild.x === 0n && isTotal(rule.root) && nodes.filter(isTotal).length === 1
  return steps.length === 0 ? null : { rule, variable, steps, mostWad: addsUp ? slope.last : null }
}

/** One paragraph for each phase with such an index. Among several phases, it has its phase's number. @param isShort only the steps, with signs for words */
export function eventStepParagraphs(report: Report, language: Language, isShort = false): string[] {
  const { phases, sheet } = report.design
  if (!sheet) return []
  return phases.flatMap((phase, n) => {
    const found = findSteps(phase)
    if (!found) return []
    const { rule, variable, mostWad } = found
    const money = (wad: bigint) => moneyWords(language, (phase.limit.assets * wad) / WAD, phase.limit)
    const x = describeVariable(rule, language, variable.name)
    const steps = found.steps.map(({ phrase, threshold, wad }) => {
      const a = quantityText(language, trimDecimal(unscaleDecimal(threshold, DECIMALS)), variable.unit)
      const label = (isShort ? `${SIGNS[phrase]} {a}` : WORDS[language].indexes[phrase]).replace(
        /\{([xa])\}/g,
        (_, hole) => (hole === 'x' ? x : a),
      )
      return sentence(language, 'labelled', { label, text: money(wad) })
    })
    const number = phases.length > 1 ? [`(${n + 1})`] : []
    if (isShort) return [...number, stormSentence(language, 'shortSteps', { steps: steps.join('; ') })].join(' ')
    const isStorm = listTrackVariables(report).some(([name]) => name === variable.name)
    return [
      ...number,
      stormSentence(language, isStorm ? 'oneStorm' : 'oneEvent', { steps: steps.join('; ') }),
      mostWad === null
        ? stormSentence(language, 'byIndex')
        : stormSentence(language, 'addUp', { most: money(mostWad) }),
    ].join(' ')
  })
}
