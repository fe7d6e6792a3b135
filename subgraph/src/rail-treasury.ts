import { RailBudget, RailExpense, RailPayment, RailSignature } from '../generated/schema'
import { BudgetSet, BudgetSpent, TreasuryPaid, TreasurySigned } from '../generated/templates/RailTreasury/RailTreasury'
import { logId } from './protocol'
import { railOfSource } from './rail'

export function handleTreasuryPaid(event: TreasuryPaid): void {
  const payment = new RailPayment(logId(event))
  payment.rail = railOfSource().id
  payment.token = event.params.token
  payment.to = event.params.to
  payment.assets = event.params.assets
  payment.reasonHash = event.params.reasonHash
  payment.paidAt = event.block.timestamp
  payment.tx = event.transaction.hash
  payment.save()
}

export function handleTreasurySigned(event: TreasurySigned): void {
  const signature = new RailSignature(event.address.concat(event.params.hash))
  signature.rail = railOfSource().id
  signature.hash = event.params.hash
  signature.validUntil = event.params.validUntil
  signature.changedAt = event.block.timestamp
  signature.save()
}

export function handleBudgetSet(event: BudgetSet): void {
  const budget = new RailBudget(railOfSource().id)
  budget.rail = budget.id
  budget.token = event.params.asset
  budget.assets = event.params.assets
  budget.periodSeconds = event.params.periodSeconds
  budget.setAt = event.block.timestamp
  budget.save()
}

/** An amount of 0 only names a subsidy's seller. A rail can do that without a budget. */
export function handleBudgetSpent(event: BudgetSpent): void {
  if (event.params.assets.isZero()) return
  const budget = RailBudget.load(railOfSource().id)!
  const expense = new RailExpense(logId(event))
  expense.rail = budget.rail
  expense.token = budget.token
  expense.to = event.params.to
  expense.assets = event.params.assets
  expense.leftAssets = event.params.leftAssets
  expense.spentAt = event.block.timestamp
  expense.tx = event.transaction.hash
  expense.save()
}
