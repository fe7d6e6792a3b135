/** What stays through an upgrade, what must follow, and what cannot. */

import { amountText } from '@nexus/actions/asset'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { generationFolder } from '@nexus/chain/generations'
import { listArbiters } from '@nexus/governance/grievance/case'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { listOutdated, outdatedText } from '../../upgrade/outdated.ts'
import type { NetworkFile } from '../schema.ts'
import { type Item, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { canLinkBooks, UNLINKED } from './books.ts'
import { describeService } from './retirement.ts'

/** As in ArbiterRegister. */
const ARBITER_RELEASE_DAYS = 167

export async function listCosts(world: World, next: NetworkFile, generation: number): Promise<Item[]> {
  const { client, manifest, asset, bondAssets } = world
  const money = (assets: bigint) => amountText(assets, asset)
  const register = { address: grievanceAt(manifest).register, abi: arbiterRegisterAbi } as const
  const arbiterBond = await client.readContract({ ...register, functionName: 'bondAssets' })
  const arbiters = (await listArbiters(world)).filter(({ leftAt }) => leftAt === 0).length
  const outdated = await listOutdated(world)
  const staying = outdated.filter(one => !one.isReplaced)
  const ours = next.operators.filter(one => 'name' in one || one.sponsored).length
  const { premiums, bonds, orderBonds } = next.payments?.funding ?? {}
  const funding = [premiums, bonds, orderBonds].filter(Boolean).join(' and ') || 'no tokens'
  const costs = [
    `each operator needs a second key, port and bond of ${money(bondAssets)}. Once the roles are given, apply posts ${money(bondAssets * BigInt(ours))}, and funds the new services`,
    `${arbiters} arbiters keep their credentials, and each joins again with a second bond of ${money(arbiterBond)}: ${money(arbiterBond * BigInt(arbiters))} of their own. The first returns ${ARBITER_RELEASE_DAYS} days after they resign from the earlier register, which hears the earlier covers' cases`,
    'new cases have no panel until a week after the arbiters have joined, and need a new reserve and new bonds of sellers',
    ...staying.map(
      one =>
        `${outdatedText(one)} stays, with the risks that this plan names for it. Only a new network replaces it: new seats, rails and credentials`,
    ),
    next.payments &&
      `a second bridge sells the new pools, with its own account, desk and book (${generationFolder(generation)}/ beside the first). It gets ${funding}. Logins do not follow, each book closes its own months, and the approver signs a changed payee in each`,
    next.payments && !canLinkBooks(next) && UNLINKED,
    'capital and standing orders of facilities do not roll into new pools: investors collect, and deposit again',
    "rails' citations and the commons' milestones take only evidence of generation 1",
    outdated.some(({ name }) => name === 'RoundFactory') &&
      "a register of residents keeps the rounds that it was made with. Today's rounds need a new register, and new letters",
    "only the operators enforce a suspended model's cap on new evidence, and the constitution does not watch the new roles",
  ]
  return [
    {
      kind: 'permanent',
      text: `the upgrade: new pools use generation ${generation}. Sold covers, the Safe, seats, rails, their members and treasuries, residents, certifications, gauges and the commons stay where they are`,
    },
    wait(await describeService(world)),
    ...costs.flatMap(text => (text ? warning(`after the upgrade, ${text}`) : [])),
  ]
}
