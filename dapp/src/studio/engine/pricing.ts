import { openStudy } from '@nexus/cover/backtest/open-study'
import { describeIndex } from '@nexus/cover/design/describe-index'
import { RAIN, type WrittenDesign } from '@nexus/cover/design/schema'
import type { Template } from '@nexus/cover/design/template'
import { suggestPays } from '@nexus/cover/design/templates'
import { designVersions } from '@nexus/cover/design/versions'
import { subsidyOf } from '@nexus/cover/onchain/pools/shares'
import { fitToHistory } from '@nexus/cover/sheet/fit-history'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { PriceCoverReturnType } from '@nexus/lib/actions/price-cover'
import { getCatalogue } from '@nexus/lib/catalogue'
import { createPricer } from '@nexus/lib/pricer'
import { type CoverDraft, type HistoryFile, type Rule, readSettings, toDesign } from './draft.ts'

export interface Priced extends PriceCoverReturnType {
  design: WrittenDesign
  /** Of each phase, also where the draft has none. */
  rules: Rule[]
  /** The premium without the sponsor's part. */
  buyerPays: string
}

/** Prices drafts on one history. The function throws NexusError `rule-reversed`, and as `priceCover`. */
export function openHistory(history: HistoryFile) {
  const price = createPricer(history.bytes)
  let fit: { key: string; fields: Partial<WrittenDesign> } | undefined
  /** As `nexus cover new` does. A dragged trigger changes nothing here. */
  async function fitted(design: WrittenDesign, { hasGapRule, sheet, template }: CoverDraft): Promise<WrittenDesign> {
    if (!sheet && (!hasGapRule || template.pack)) return design
    const key = JSON.stringify([
      design.index,
      design.settings,
      design.variables,
      design.phases?.map(one => [one.season, one.index]),
    ])
    if (fit?.key !== key) {
      const study = await openStudy(getCatalogue(), { design, history: history.bytes })
      const { gaps, variables } = (await fitToHistory(design, study)).design
      fit = { key, fields: { ...(gaps && { gaps }), ...(variables && { variables }) } }
    }
    return { ...design, ...fit.fields }
  }
  return async (draft: CoverDraft): Promise<Priced> => {
    const { template, phases } = draft
    const model = template.index === RAIN ? null : template.index
    const { unit } = describeIndex(getCatalogue())(model, readSettings(draft, history))
    for (const { rule } of phases) if (rule) requireDirection(rule, template.side)
    // Any rule of the right direction gives the indexes of the past.
    const trial = template.side === 'less' ? { trigger: '2', exit: '1' } : { trigger: '1', exit: '2' }
    let rules = phases.map(({ rule }) => rule ?? trial)
    if (!draft.sheet && rules.includes(trial)) {
      const { backtest } = await price(withCode(toDesign(draft, history, rules, unit)))
      rules = phases.map(({ rule }, n) => rule ?? suggestRule(backtest, n, template.side))
    }
    const design = withCode(await fitted(toDesign(draft, history, rules, unit), draft))
    const priced = await price(design, draft.losses ?? undefined)
    const premium = priced.premium.minorUnits
    const subsidy = subsidyOf(premium, Number(scaleDecimal(draft.subsidy || '0', 2)))
    return { ...priced, design, rules, buyerPays: unscaleDecimal(premium - subsidy, priced.backtest.limit.decimals) }
  }
}

const withCode = (design: WrittenDesign): WrittenDesign => ({
  ...design,
  versions: designVersions(getCatalogue(), design),
})

/** Otherwise a drought cover would pay for much rain. */
function requireDirection({ trigger, exit }: Rule, side: Template['side']): void {
  if (side === 'less' ? Number(exit) < Number(trigger) : Number(exit) > Number(trigger)) return
  const where = side === 'less' ? 'below' : 'above'
  throw inputError('rule-reversed', `the exit (${exit}) must be ${where} the trigger (${trigger})`)
}

function suggestRule({ years, index }: Priced['backtest'], phase: number, side: Template['side']): Rule {
  const values = years.flatMap(year => year.phases[phase]?.index ?? [])
  const scaled = values.map(value => scaleDecimal(value, index.decimals))
  try {
    const [trigger = '', exit = ''] = Object.keys(suggestPays(scaled, index, 'ramp', side)).map(at => at.split(' ')[0])
    return { trigger, exit }
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'too-few-years') throw error
    // Only a place to start dragging from: the worst quarter of the range.
    const [min, max] = [Math.min(...scaled.map(Number)), Math.max(...scaled.map(Number))]
    const quarter = Math.max(1, Math.round((max - min) / 4))
    const text = (units: number) => trimDecimal(unscaleDecimal(BigInt(units), index.decimals))
    return side === 'less'
      ? { trigger: text(min + quarter), exit: text(min) }
      : { trigger: text(Math.max(min, max - quarter)), exit: text(Math.max(min + quarter, max)) }
  }
}
