/** Pools and rounds return a treasury's capital only when somebody asks, and the next season needs it. */

import { amountText } from '@nexus/actions/asset'
import { listGenerations } from '@nexus/chain/generations'
import type { GovernedNetwork } from '@nexus/governance/contracts'
import { readLoggedProposals } from '@nexus/governance/rail/activity'
import { type Debtor, findDebtors, planListedFetching } from '@nexus/governance/rail/owed'
import { type Clerk, type RailChange, type RailStep, send } from '../step.ts'

export const planCollecting: RailStep = async ({ network: newest, rail }) => {
  if (!rail) return []
  const proposals = await readLoggedProposals(newest, [rail])
  const changes = new Map<string, RailChange>()
  for (const manifest of listGenerations(newest.manifest)) {
    const network = { ...newest, manifest }
    for (const debtor of await findDebtors(network, [rail], proposals)) {
      const due = await planListedFetching(network, debtor)
      if (!due) continue
      const text = `collect ${amountText(due.assets, due.asset)} for the treasury from ${debtor.source}`
      changes.set(debtor.source, { kind: 'change', text, run: clerk => collect(network, debtor, clerk) })
    }
  }
  return [...changes.values()]
}

/** A keeper may collect a part in the same moment. Then the rest is planned again. */
async function collect(network: GovernedNetwork, debtor: Debtor, clerk: Clerk): Promise<void> {
  const due = await planListedFetching(network, debtor)
  if (!due) return
  try {
    await send(clerk, due.calls)
  } catch (error) {
    const rest = await planListedFetching(network, debtor)
    if (rest && rest.assets >= due.assets) throw error
    await collect(network, debtor, clerk)
  }
}
