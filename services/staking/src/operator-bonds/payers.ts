/**
 * Who has paid the bonds of a committee that is not announced yet. Anybody can post a member's bond first, and its payer can later give
 * notice, which ends the whole committee. So no committee is announced with a stranger's bond.
 */
import type { Address, Hex } from 'viem'
import type { LedgerBond } from './ledger.ts'

export interface BondPayer {
  operator: Address
  payer: Address
  isKnown: boolean
}

/**
 * Known payers are the members, whoever paid a member's last bond in an announced committee, and the accepted accounts.
 * @param bonds of the ledger, oldest first
 */
export function listBondPayers(
  bonds: readonly LedgerBond[],
  { committeeId, operators }: { committeeId: Hex | null; operators: readonly Address[] },
  accepted: readonly (Address | undefined)[],
): BondPayer[] {
  const isOf = (bond: LedgerBond, operator: Address) => bond.operator.toLowerCase() === operator.toLowerCase()
  const sponsors = operators.map(one => bonds.findLast(bond => isOf(bond, one) && bond.version !== undefined)?.payer)
  const known = new Set([...operators, ...sponsors, ...accepted].map(account => account?.toLowerCase()))
  const posted = bonds.filter(bond => bond.committeeId === committeeId && bond.state === 'posted')
  return operators.flatMap(operator => {
    const payer = posted.find(bond => isOf(bond, operator))?.payer
    return payer ? [{ operator, payer, isKnown: known.has(payer.toLowerCase()) }] : []
  })
}
