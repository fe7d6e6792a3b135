import { amountText, assetAt, readBalance } from '@nexus/actions/asset'
import { endCalls } from '@nexus/governance/agents/begin'
import { closingRight } from '@nexus/governance/agents/rights'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { ownerCall, purseIn, readSigned, requireOwner } from './shared.ts'

/** One transaction: the agent can do nothing any more, and the money goes back to the owner. */
export async function planEnd(deps: Deps, file: string): Promise<Plan> {
  const mandate = await readSigned(file)
  const owner = requireOwner(deps, mandate)
  const purse = purseIn(mandate)
  const { asset: token } = mandate.signed
  const [asset, balance] = await Promise.all([assetAt(deps.network, token), readBalance(deps.network, token, purse)])
  const calls = endCalls(mandate.signed, owner.address, balance)
  const call = await ownerCall(deps, purse, 'end the mandate', calls, closingRight(owner.address, purse))
  return {
    calls: [call],
    effects: { purse, returnedAssets: balance },
    text: rows(`End the mandate of "${mandate.agent.name}"`, [
      ['the agent', 'can buy nothing more'],
      ['you get', amountText(balance, asset)],
    ]),
  }
}
