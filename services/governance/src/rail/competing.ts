/** A simulation runs one proposal alone. So two proposals can both succeed in it, although the treasury can pay only one. */
import { readBalance } from '@nexus/actions/asset'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { type Address, getAddress, isAddressEqual } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../decode.ts'
import type { CallEffects, Warning } from '../effects/effect.ts'
import { withCarried } from '../effects/from-arguments.ts'
import { moneyOf, readUnit } from '../money.ts'
import { findArgument } from '../sentences/fill.ts'
import { readLoggedProposals } from './activity.ts'
import { type BudgetView, readBudget, spendsBudget } from './budget.ts'
import { isOpenState, proposalStates } from './proposal.ts'

/** Members can open any number of proposals, so only the newest are read. */
const MAX_PROPOSALS = 50

const callsOnTreasury = ({ treasury }: Rail, calls: readonly DecodedCall[]) =>
  calls.flatMap(withCarried).filter(({ to }) => isAddressEqual(to, treasury))

/** What calls on the treasury take of one token: in all, and from the budget. */
function sumSpending(calls: readonly DecodedCall[], asset: Address, budget: BudgetView | null) {
  const add = (amounts: bigint[]) => amounts.reduce((sum, assets) => sum + assets, 0n)
  const onBudget = budget && isAddressEqual(budget.asset.address, asset) ? calls.filter(spendsBudget) : []
  const ofBudget = add(onBudget.map(call => findArgument(call, 'assets') as bigint)) // each of them has it
  const paid = moneyOf(calls).filter(one => one.asset && isAddressEqual(one.asset, asset))
  return { ofBudget, total: ofBudget + add(paid.map(({ assets }) => assets)) }
}

async function readOtherProposals(network: GovernedNetwork, rail: Rail, ownId: bigint) {
  const logged = await readLoggedProposals(network, [rail])
  const unclosed = logged.filter(({ closedAs, created }) => !closedAs && created.proposalId !== ownId)
  const read = unclosed.slice(-MAX_PROPOSALS).map(async ({ created: { proposalId, calls } }) => {
    const governor = { address: rail.governor, abi: railGovernorAbi } as const
    const state = await network.client.readContract({ ...governor, functionName: 'state', args: [proposalId] })
    if (!isOpenState(proposalStates[state])) return []
    return { proposalId, calls: callsOnTreasury(rail, await decodeCalls(asRailReads(network.manifest, rail), calls)) }
  })
  return (await Promise.all(read)).flat()
}

/** Adds a warning for each token of which this proposal and the other open ones want more than the treasury or its budget has. */
export async function warnOfCompeting(
  network: GovernedNetwork,
  rail: Rail,
  own: { proposalId: bigint; calls: readonly DecodedCall[] },
  effects: CallEffects,
): Promise<CallEffects> {
  const calls = callsOnTreasury(rail, own.calls)
  if (moneyOf(calls).length === 0 && !calls.some(spendsBudget)) return effects
  const others = await readOtherProposals(network, rail, own.proposalId)
  if (others.length === 0) return effects
  const budget = await readBudget(network, rail)
  // A proposer can name any address as a token, and reading a false one would hide the proposal.
  const tokens = Object.values(network.manifest.assets).concat(budget?.asset.address ?? [])
  const found = [...new Set(tokens.map(token => getAddress(token)))].map(async (asset): Promise<Warning[]> => {
    const wanted = sumSpending(calls, asset, budget)
    const rivals = others
      .map(one => ({ ...one, ...sumSpending(one.calls, asset, budget) }))
      .filter(one => one.total > 0n)
    const [first] = rivals
    if (wanted.total === 0n || !first) return []
    const sum = (key: keyof typeof wanted) => rivals.reduce((all, one) => all + one[key], 0n)
    const [held, token] = await Promise.all([readBalance(network, asset, rail.treasury), readUnit(network, asset)])
    const isOverBudget =
      budget !== null &&
      wanted.ofBudget > 0n &&
      sum('ofBudget') > 0n &&
      wanted.ofBudget + sum('ofBudget') > budget.leftAssets
    if (wanted.total + sum('total') <= held && !isOverBudget) return []
    const available = isOverBudget && budget.leftAssets < held ? budget.leftAssets : held
    return [
      {
        kind: 'competes',
        proposal: `${first.proposalId}`,
        amount: { assets: sum('total'), token },
        available: { assets: available, token },
      },
    ]
  })
  return { ...effects, warnings: [...effects.warnings, ...(await Promise.all(found)).flat()] }
}
