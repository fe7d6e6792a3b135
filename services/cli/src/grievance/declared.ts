/** The released commands of complaints take their checks and calls from the declared actions, and keep their own output. */
import type { ActionCall, ActionPlan, DeclaredAction } from '@nexus/actions/action'
import { isApproval } from '@nexus/actions/approval'
import type { ActionFields, ActionInput } from '@nexus/actions/fields'
import type { CaseContext } from '@nexus/governance/grievance/actions/call'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { zeroAddress } from 'viem'
import type { NamedCall } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import { namesKey, noKeyError, type SignerOptions } from '../shared/signer.ts'
import type { ConsentOptions, Deps } from '../shared/write.ts'
import { planOnCase } from './options.ts'

function toNamedCall({ manifest }: CommandNetwork, call: ActionCall): NamedCall {
  const { rail, panels, orders, register, respondents, ledger } = grievanceAt(manifest)
  const names = new Map<string | undefined, NamedCall['contract']>([
    [rail, 'GrievanceRail'],
    [panels, 'GrievancePanels'],
    [orders, 'GrievanceOrders'],
    [register, 'ArbiterRegister'],
    [respondents, 'RespondentBonds'],
    [ledger, 'GrievanceLedger'],
    [manifest.commons, 'CommonsFund'],
    [manifest.contracts?.['EvidenceHearings'], 'EvidenceHearings'],
  ])
  const { address, functionName, args } = call
  const contract = names.get(address)
  if (contract) return { contract, function: functionName, args }
  return { contract: isApproval(call) ? 'Asset' : 'RandomBeacon', address, function: functionName, args }
}

export async function planAction<Fields extends ActionFields, Plan extends ActionPlan>(
  deps: Deps,
  options: ConsentOptions & SignerOptions,
  action: DeclaredAction<Fields, Plan>,
  input: ActionInput<Fields>,
): Promise<Omit<Plan, 'calls'> & { calls: NamedCall[] }> {
  const { network } = deps
  // Wrong input is reported before a missing key.
  const hasKey = namesKey(options)
  const account = hasKey ? deps.account.address : zeroAddress
  const context: CaseContext = { chain: network, account, ignoresBalance: options.dryRun }
  const plan = await withChainErrors(() => action.plan(context, input)).catch(error => {
    throw !hasKey && error.code === 'would-revert' ? noKeyError() : error
  })
  return { ...plan, calls: plan.calls.map(call => toNamedCall(network, call)) }
}

/** Plans an action on one case, and shows its parties and its state. `planned` is the action's own plan. */
export async function planCaseAction<Fields extends ActionFields, Plan extends ActionPlan>(
  deps: Deps,
  options: ConsentOptions & SignerOptions & { caseId: bigint },
  title: string,
  action: DeclaredAction<Fields, Plan>,
  input: ActionInput<Fields>,
) {
  const shown = await planOnCase(deps.network, options.caseId, title)
  const planned = await planAction(deps, options, action, input)
  return { ...shown, calls: planned.calls, planned }
}
