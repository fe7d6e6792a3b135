import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { arbiters } from './arbiters.ts'
import { bonds } from './bonds.ts'
import { cases } from './cases.ts'
import { list } from './list.ts'
import { money } from './money.ts'
import { orders } from './orders.ts'
import { panel } from './panel.ts'
import { settlement } from './settlement.ts'
import { caseRules } from './terms.ts'

export function command(): Command {
  return build(
    'complaint',
    group(
      'File and answer complaints. A panel of arbiters decides each case and can order compensation or other remedies. The respondent’s bond and then the commons pay it, as far as they reach.',
      {
        list,
        ...cases,
        ...settlement,
        ...panel,
        ...orders,
        ...money,
        ...caseRules,
        bonds: group('Manage the deposits (bonds) from which respondents pay what a case orders', bonds),
        arbiters: group('List the arbiters who can be drawn for a panel, or become one', arbiters),
      },
    ),
  )
}
