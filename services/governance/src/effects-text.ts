/** English for the money and the powers that a decision or a proposal gives. Commands, MCP tools and e-mails share it. */
import { amountText } from '@nexus/cover/onchain/asset'
import type { Transfer } from './money.ts'
import type { Given } from './powers/given.ts'
import { roleName } from './powers/roles.ts'

export const transferText = ({ to, assets, token }: Transfer): string => `${amountText(assets, token)} to ${to}`

export function powerText(power: Given): string {
  if (power.kind === 'everything') return `full control to ${power.to}`
  if (power.kind === 'seat') return `a seat to ${power.to}`
  // The roles of a timelock are hashes, and have no `roleId`.
  return `${power.roleId === undefined ? 'a role' : `the role ${roleName(power.roleId)}`} to ${power.to}`
}
