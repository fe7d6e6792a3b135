import { withChainErrors } from '@nexus/actions/reading'
import type { Template } from '../formats/template.ts'
import { takeInChecks } from '../people/register/checks.ts'
import { holdsVault } from '../people/register/entries.ts'
import type { PayoutDeps } from './deps.ts'
import { readRunChanges } from './runs/follow.ts'
import { readOrderChanges } from './single-orders/follow-ledger.ts'

export type { PayoutDeps }

/**
 * Makes the ledger say what the chain says of the register's orders. It also takes in those that the ledger lacks: from commands, from an earlier release,
 * or from after a backup. It only reads the vault, and is safe to repeat and to stop at any moment.
 * @returns a sentence for each run that could not be read
 */
export async function followOrders(deps: PayoutDeps, at: string, template?: Template): Promise<string[]> {
  const problems = deps.store.atomically(await readChanges(deps, at, template))
  if (!holdsVault(deps.store, deps.vault)) takeInChecks(deps.store, deps.vault.all())
  return problems
}

/** Reads the chain for `followOrders`. @returns the function that changes the ledger, to call in a transaction */
export async function readChanges(deps: PayoutDeps, at: string, template?: Template): Promise<() => string[]> {
  const nowSeconds = Number((await withChainErrors(() => deps.network.client.getBlock())).timestamp)
  const changeOrders = await readOrderChanges(deps, at, nowSeconds, template)
  const { changes, problems } = await readRunChanges(deps, { at, nowSeconds, template })
  return () => {
    for (const change of [changeOrders, ...changes]) change()
    return problems
  }
}
