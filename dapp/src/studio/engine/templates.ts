import { STORM_POOL, stormPoolSheet } from '@nexus/cover/design/storm-pool'
import { wholeTemplate } from '@nexus/cover/design/template'
import { templates } from '@nexus/cover/design/templates'
import type { OfferedTemplate } from './draft.ts'

export const builtInTemplates = Object.entries({
  ...templates,
  [STORM_POOL]: wholeTemplate('hurricanes on islands that share one limit', stormPoolSheet),
}).map(([id, template]): OfferedTemplate => ({ ...template, id, pack: null }))

/** Its payout names no unit, so that it stays valid while the index changes. */
export const ownExpression: OfferedTemplate = {
  ...wholeTemplate('your own expression', {
    limit: '200 USD',
    phases: [{ season: '03-01..05-31', index: 'sum(rain)', pays: '250: 0 %, 150: 100 %' }],
  }),
  variable: 'rain',
  id: 'expression',
  pack: null,
}
