/** Plans one call of the grievance contracts. The contracts own the rules, which differ between releases, so a check asks them. */

import { type ActionCall, type ActionContext, actionCall, inOrder } from '@nexus/actions/action'
import { paymentOf } from '@nexus/actions/approval'
import { say as sayCommon } from '@nexus/actions/messages'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { amountValue, type Message } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Abi, decodeErrorResult, encodeFunctionData, type Hex } from 'viem'
import { readGrievanceToken } from '../accounts.ts'
import { grievanceContracts } from '../contracts.ts'
import { say } from '../messages.ts'

/** Of errors whose last value is a time. */
const timeIn = (args: readonly string[]) => ({ time: { at: Number(args.at(-1)) } })

const explanations: readonly (readonly [RegExp, (args: readonly string[]) => Message])[] = [
  [/^(Grievance_NotParty|Orders_NotRespondent)$/, () => say('notParty')],
  [/^Panels_NotSeated$/, () => say('notSeated')],
  [/^(Grievance_(TooLate|Expired)|Panels_(Commits|Reveals)Over|Orders_Over)$/, args => say('tooLate', timeIn(args))],
  [
    /^((Grievance|Arbiters)_TooEarly|Bonds_NoticeRuns|Orders_AnswerPending|Hearings_StillWaiting)$/,
    args => say('tooEarly', timeIn(args)),
  ],
  [/^Panels_NoHash$/, () => say('noNumber')],
  [/^(Hearings_TooEarly|Panels_CommitsRun)$/, () => say('panelWorks')],
  [/^(Panels_WrongReveal|Hearings_NotCommitted)$/, () => say('otherVote')],
  [/^Grievance_WrongSignature$/, () => say('wrongSignature')],
  [/^Desk_UnknownRail$/, () => say('unknownRail')],
  [/^Desk_SameParty$/, () => say('sameParty')],
  [/^Arbiters_NotQualified$/, () => say('onlyAccredited')],
  [/^Arbiters_NotJoined$/, () => say('onlyArbiters')],
  [/^Arbiters_BondIsFull$/, () => say('stakeIsFull')],
  [/^Orders_NoRevision$/, () => say('noRevision')],
  [/^Ledger_Nothing$/, () => say('nothingOwed')],
  [/^Bonds_CommitmentOutOfRange$/, args => say('badDate', timeIn(args))],
  [
    /_(WrongState|DrawKnown|NotWaiting|NotOpen|NothingToDo|Joined|Listed|Left|NotLeft|NoNotice|NoticeGiven|NothingBonded)$/,
    () => say('wrongState'),
  ],
]

function decodeRevert({ chain }: ActionContext, data: Hex): { reason: string; args: string[] } | null {
  const abi: Abi = [
    ...Object.values(grievanceContracts(chain)).flatMap<Abi[number]>(one => one.abi),
    ...evidenceHearingsAbi,
  ]
  try {
    const { errorName, args = [] } = decodeErrorResult({ abi, data })
    return { reason: errorName, args: args.map(String) }
  } catch {
    return null // of another contract, such as a token whose approval is still to come
  }
}

/**
 * Refuses in words what the contract would refuse. Any other revert is left to the sender, which simulates each call again.
 * @throws Refusal `would-revert`, with the contract's error as `reason`
 */
export async function requireAccepted(context: ActionContext, call: ActionCall): Promise<void> {
  try {
    await context.chain.client.call({ account: context.account, to: call.address, data: encodeFunctionData(call) })
  } catch (error) {
    const data = revertDataOf(error)
    if (data === undefined) throw error
    const revert = decodeRevert(context, data)
    const explain = revert && explanations.find(([names]) => names.test(revert.reason))?.[1]
    if (revert && explain) throw refusal('would-revert', explain(revert.args), revert)
  }
}

/** The checked call, after the approval of what it takes from the account. @throws Refusal `would-revert` */
export async function planCall(
  context: ActionContext,
  sentence: Message,
  request: Parameters<typeof actionCall>[1],
  assets = 0n,
): Promise<ActionCall[]> {
  const call = actionCall(sentence, request)
  await requireAccepted(context, call)
  return withApproval(context, call, assets)
}

/** @throws Refusal `would-revert` if the account lacks the money */
export async function withApproval(
  { chain, account, ignoresBalance }: ActionContext,
  call: ActionCall,
  assets: bigint,
): Promise<ActionCall[]> {
  if (assets === 0n) return [call]
  const { token: asset, spender } = await readGrievanceToken(chain)
  const { balance, approval } = await paymentOf(chain, account, { asset, spender, assets })
  const amount = amountValue(assets, asset)
  if (balance < assets && !ignoresBalance)
    throw refusal('would-revert', sayCommon('lacksMoney', { amount, balance: amountValue(balance, asset) }), {
      reason: 'ERC20InsufficientBalance',
      args: [account, `${balance}`, `${assets}`],
    })
  if (!approval) return [call]
  return inOrder([actionCall(sayCommon('approve', { amount, spender: { account: spender } }), approval), call])
}
