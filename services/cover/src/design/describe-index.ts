import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { unitOfIndex } from '@nexus/kit/index-unit'
import { TOTAL_DECIMALS } from '../backtest/season-total.ts'
import type { DesignIndex } from './phase.ts'
import { RAIN } from './schema.ts'

/** Title, unit and decimals of a model's index. The model `null` is the rain of the season. @throws NexusError `unknown-model` */
export const describeIndex =
  (catalogue: Catalogue) =>
  (model: string | null, settings: Readonly<Record<string, unknown>> = {}): Omit<DesignIndex, 'model'> => {
    if (model === null) return { title: 'Rain of the season', unit: 'mm', decimals: TOTAL_DECIMALS }
    const known = [RAIN, ...new Set(catalogue.models().map(({ id }) => id))]
    if (!known.includes(model))
      throw inputError('unknown-model', `unknown model "${model}"; use one of: ${known.join(', ')}`, { known })
    const { title, unit, decimals } = catalogue.model(model)
    const asked = Number(settings['decimals'] ?? decimals)
    return { title, unit: unitOfIndex(unit, settings), decimals: Number.isInteger(asked) ? asked : decimals }
  }
