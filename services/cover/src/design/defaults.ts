import { DEFAULT_CAPITAL_PERCENT } from '../pricing/settings.ts'
import { DEFAULT_OPERATORS_PERCENT, type WrittenDesign } from './schema.ts'

/** What every new design states. A stored design without these fields keeps its results. */
export const NEW_DESIGN = {
  pricing: { capitalPercent: DEFAULT_CAPITAL_PERCENT },
  operatorsPercent: DEFAULT_OPERATORS_PERCENT,
} satisfies Partial<WrittenDesign>
