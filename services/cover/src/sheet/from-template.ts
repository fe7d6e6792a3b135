/** Makes a design from a whole template. Commands and the studio share it. */
import { inputError } from '@nexus/kit/errors'
import { parseMoney } from '../backtest/money.ts'
import { parseSeason, seasonText } from '../backtest/season.ts'
import { RAIN, ruleText, type WrittenDesign } from '../design/schema.ts'
import { scaleAmount, scaleRule } from './amounts.ts'
import { readSheetIndex } from './read.ts'
import { indexText, type Sheet, type TermSheet, type Variable, variableSchema } from './schema.ts'

export interface TemplateChoices {
  /** All amounts follow it, in its currency. Default: the template's. */
  limit?: string | undefined
  /** One for all phases, or one for each. */
  seasons?: readonly string[] | undefined
  pays?: string | undefined
  /** `tmax` names the column of that variable, and `tmax.unit` sets a field of it. Any other says how the history is read. */
  settings?: Readonly<Record<string, string | number>> | undefined
}

const readIndex = ({ variables }: Pick<TermSheet, 'variables'>, phase: TermSheet['phases'][number]) =>
  readSheetIndex({ index: RAIN, settings: {}, variables }, phase)

/** Those that its phases use, with their defaults. @throws NexusError `bad-design`, `bad-expression` */
export const listSheetVariables = (sheet: TermSheet): Sheet['variables'] =>
  Object.fromEntries(sheet.phases.flatMap(phase => Object.entries(readIndex(sheet, phase).variables)))

/** @throws NexusError `usage`, `bad-amount`, `bad-expression`, `bad-season` */
export function applyTemplate(sheet: TermSheet, choices: TemplateChoices): TermSheet & Pick<WrittenDesign, 'settings'> {
  const { limit = sheet.limit, seasons = [], pays } = choices
  const count = sheet.phases.length
  if (seasons.length > 1 && seasons.length !== count)
    throw inputError(
      'usage',
      `the template has ${count} ${count === 1 ? 'phase' : 'phases'}: give one season, or one for each phase`,
    )
  if (seasons.length === 1 && new Set(sheet.phases.map(({ season }) => season)).size > 1)
    throw inputError('usage', `the template has ${count} phases with different dates: give a season for each, or none`)
  if (pays !== undefined && count > 1)
    throw inputError(
      'usage',
      `the template has ${count} phases, so one payout rule cannot fit: change them in the design's file`,
    )
  const { variables, settings } = splitSettings(sheet, choices.settings ?? {})
  const [from, to] = [parseMoney(sheet.limit, 'limit'), parseMoney(limit, 'limit')]
  const isSame = from.currency === to.currency && from.assets === to.assets && from.decimals === to.decimals
  const phases = sheet.phases.map((phase, n) => ({
    ...phase,
    season: seasonText(parseSeason(seasons[n] ?? seasons[0] ?? phase.season)),
    pays:
      pays ??
      (isSame ? phase.pays : scaleRule(ruleText(phase.pays), readIndex({ variables }, phase).ruleUnit, from, to)),
    ...(phase.limit && { limit: scaleAmount(phase.limit, from, to) }),
  }))
  return {
    ...sheet,
    limit,
    ...(Object.keys(variables).length > 0 && { variables }),
    ...(Object.keys(settings).length > 0 && { settings }),
    phases,
  }
}

function splitSettings(sheet: TermSheet, given: NonNullable<TemplateChoices['settings']>) {
  const names: string[] = sheet.phases.flatMap(({ index }) => indexText(index).match(/[A-Za-z]\w*\b(?!\s*\()/g) ?? [])
  const variables: Record<string, Variable> = { ...sheet.variables }
  const settings: Record<string, string | number> = {}
  for (const [key, value] of Object.entries(given)) {
    const [name = '', field = 'column'] = key.split('.')
    const own = variables[name]
    if (!names.includes(name)) settings[key] = value
    else if (Object.hasOwn(variableSchema.shape, field)) variables[name] = { ...own, [field]: `${value}` }
    else variables[name] = { ...own, settings: { ...own?.settings, [field]: value } }
  }
  return { variables, settings }
}
