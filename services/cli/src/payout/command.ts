import { type PayoutQuote, quotePayout } from '@nexus/cover/terms/payout'
import { percentOf } from '@nexus/cover/terms/percent'
import { type Phase, phasePayout } from '@nexus/cover/terms/phases'
import { plotPayout } from '@nexus/cover/terms/plot'
import { triggerOf } from '@nexus/cover/terms/trigger'
import type { WrittenTerms } from '@nexus/cover/terms/written'
import { WAD } from '@nexus/kit/bigint'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { encodingOption } from '../shared/encoding.ts'
import { jsonOption, required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { readCoverFile } from '../shared/terms-file.ts'

const quote = action({
  description: 'Calculate the payout at an index value, and show the payout curve',
  example: '--terms terms.json --value 6.4',
  options: {
    terms: required('file', 'Insurance terms (JSON), or a table with one row per phase of the season (CSV)'),
    value: required('index', 'Index value in the unit of the terms, such as 6.4'),
    ...encodingOption,
    ...jsonOption,
  },
  async run({ terms: file, value, encoding, json }) {
    const cover = await readCoverFile(file, encoding)
    if (cover.kind === 'phases') {
      const phases = cover.phases.map(phase => ({ ...phase, payout: phasePayout(phase, value) }))
      return emit(json === true, { value, phases, note: ONE_WINDOW }, () => describePhases(phases, value))
    }
    const { document } = cover
    const { formula, unit } = document
    const found = { ...quotePayout(document, value), unit, trigger: triggerOf(formula, unit) }
    emit(json === true, found, () => describe(document, found))
  },
})

export function command(): Command {
  return build('payout', group('Calculate what an insurance policy would pay at an index value', { quote }))
}

function describe({ terms, formula, unit }: WrittenTerms, quote: PayoutQuote & { trigger: string }): string {
  const [i, j] = quote.knots
  const at = (index: number) => unscaleDecimal(formula.knots[index]?.x ?? 0n, formula.xDecimals)
  const why = {
    'below-first': `below the first point of the payout curve, ${at(i)}`,
    at: `exactly at point ${i} of the payout curve, ${at(i)}`,
    between: `between points ${i} and ${j} of the payout curve, ${at(i)} and ${at(j)}`,
    'above-last': `above the last point of the payout curve, ${at(j)}`,
  }[quote.segment]
  return [
    plotPayout(formula, quote.x),
    '',
    `terms    ${quote.trigger}${unit === null ? ' (in the unit of the feed)' : ''}`,
    `index    ${quote.value}, ${why}`,
    `payout   ${percentOf(quote.payoutWad)} of the cover: ${quote.paidAssets} of ${terms.coverAssets} base units${terms.asset ? ` of the token ${terms.asset}` : ''}`,
    `exactly  ${quote.payoutWad} / ${WAD} of the cover, rounded ${formula.rounding}`,
    `formula  ${quote.formulaId}`,
  ].join('\n')
}

const ONE_WINDOW =
  'A policy covers one time window, so these phases cannot be insured with one policy: write terms for each phase, and buy a policy for each.'

function describePhases(phases: readonly (Phase & { payout: string })[], value: string): string {
  const rows = phases.map(({ name, from, to, payout, maxPayout, trigger, exit, unit }) => [
    name,
    [from, to].filter(text => text !== '').join(' to '),
    `pays ${payout} of at most ${maxPayout}`,
    `(trigger ${trigger}, exit ${exit}${unit && ` ${unit}`})`,
  ])
  const widths = [0, 1, 2].map(column => Math.max(...rows.map(row => (row[column] ?? '').length)))
  const lines = rows.map(row => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  '))
  return [`payouts at an index of ${value}${phases[0]?.unit && ` ${phases[0].unit}`}:`, ...lines, '', ONE_WINDOW].join(
    '\n',
  )
}
