/** What stays through an upgrade, what must follow, and what cannot. */
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { generationFolder } from '@nexus/chain/generations'
import { amountText } from '@nexus/cover/onchain/asset'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import type { NetworkFile } from '../schema.ts'
import { type Item, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { describeService } from './retirement.ts'

export async function listCosts(world: World, next: NetworkFile, generation: number): Promise<Item[]> {
  const { client, manifest, asset, bondAssets } = world
  const money = (assets: bigint) => amountText(assets, asset)
  const register = { address: grievanceAt(manifest).register, abi: arbiterRegisterAbi } as const
  const arbiterBond = await client.readContract({ ...register, functionName: 'bondAssets' })
  const ours = next.operators.filter(one => 'name' in one || one.sponsored).length
  const { premiums, bonds, orderBonds } = next.payments?.funding ?? {}
  const funding = [premiums, bonds, orderBonds].filter(Boolean).join(' and ') || 'no tokens'
  const costs = [
    `each operator needs a second key, port and bond of ${money(bondAssets)}. Once the roles are given, apply posts ${money(bondAssets * BigInt(ours))}, and funds the new services`,
    `arbiters keep their credentials, and join again with a second bond of ${money(arbiterBond)}. New cases have no panel until a week after that, and need a new reserve and new bonds of sellers`,
    next.payments &&
      `a second bridge sells the new pools, with its own account, desk and book (${generationFolder(generation)}/ beside the first). It gets ${funding}. People and logins do not follow: enter a changed number in both books`,
    'capital and standing orders of facilities do not roll into new pools: investors collect, and deposit again',
    "rails' citations and the commons' milestones take only evidence of generation 1",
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
