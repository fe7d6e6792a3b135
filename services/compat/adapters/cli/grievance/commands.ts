/** Earlier releases added the commands of each file to a parent. */
import type { Command } from 'commander'
import { arbiters } from '../../../../cli/src/grievance/arbiters.ts'
import { bonds } from '../../../../cli/src/grievance/bonds.ts'
import { cases } from '../../../../cli/src/grievance/cases.ts'
import { list } from '../../../../cli/src/grievance/list.ts'
import { money } from '../../../../cli/src/grievance/money.ts'
import { orders } from '../../../../cli/src/grievance/orders.ts'
import { panel } from '../../../../cli/src/grievance/panel.ts'
import { settlement } from '../../../../cli/src/grievance/settlement.ts'
import { caseRules } from '../../../../cli/src/grievance/terms.ts'
import type { Definition } from '../../../../cli/src/shared/define.ts'

function addCommands(parent: Command, commands: Record<string, Definition>, ...path: string[]): void {
  for (const [name, define] of Object.entries(commands)) parent.addCommand(define(['grievance', ...path, name]))
}

export const arbiterCommands = (parent: Command): void => addCommands(parent, arbiters, 'arbiters')
export const bondCommands = (parent: Command): void => addCommands(parent, bonds, 'bonds')
export const caseCommands = (parent: Command): void => addCommands(parent, cases)
export const listCommand = (parent: Command): void => addCommands(parent, { list })
export const moneyCommands = (parent: Command): void => addCommands(parent, money)
export const orderCommands = (parent: Command): void => addCommands(parent, orders)
export const panelCommands = (parent: Command): void => addCommands(parent, panel)
export const settlementCommands = (parent: Command): void => addCommands(parent, settlement)
export const termsCommands = (parent: Command): void => addCommands(parent, caseRules)
