/** English for the money and the powers that a decision or a proposal gives. Commands, MCP tools and e-mails share it. */
import { amountText } from '@nexus/cover/onchain/asset'
import type { Transfer } from './money.ts'
import type { Given } from './powers/given.ts'
import { roleName } from './powers/roles.ts'

/** The text follows the word "pays". */
export function transferText({ to, assets, token, isAllowance }: Transfer, recipient: string = to): string {
  const amount = amountText(assets, token)
  return isAllowance
    ? `an allowance of ${amount} to ${recipient}, who can take it at any time`
    : `${amount} to ${recipient}`
}

export function powerText(power: Given): string {
  if (power.kind === 'everything') return `full control to ${power.to}`
  if (power.kind === 'seat') return `a seat to ${power.to}`
  // The roles of a timelock are hashes, and have no `roleId`.
  return `${power.roleId === undefined ? 'a role' : `the role ${roleName(power.roleId)}`} to ${power.to}`
}
