/** The keeper's work on a COCM round: it posts for a teller, and raises an alarm for a post that it computes otherwise. */
import { tellerResultsAbi } from '@nexus/chain/abi/TellerResults'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, formatUtcSeconds, HOUR } from '@nexus/kit/time'
import { GAS_CAP } from '@nexus/runtime/gas/margin'
import type { ContractFunctionReturnType } from 'viem'
import { EVERY_PASS, type KeeperCall, type Plan, type View } from '../tasks/job.ts'

type Settings = ContractFunctionReturnType<typeof tellerResultsAbi, 'view', 'settings'>
type Post = ContractFunctionReturnType<typeof tellerResultsAbi, 'view', 'postOf'>

export interface TellerRound {
  round: Hex
  results: Hex
  reviewUntil: number
  /** What the keeper has computed. */
  root: Hex
  amounts: readonly bigint[]
  /** The step that adopts a final post. */
  adoption: KeeperCall
}

/** Whether `results` answers as a TellerResults, which stores every amount. It can be a stranger's contract. */
export async function storesAmounts(view: View, results: Hex): Promise<boolean> {
  const [answer] = await view.simulate([{ address: results, abi: tellerResultsAbi, functionName: 'settings' }])
  return answer?.ok === true
}

/** No event of `results` wakes the round, so it is looked at in every pass until its post is final. @param account the keeper's own */
export async function planTellerPost(view: View, told: TellerRound, account: Hex | undefined): Promise<Plan> {
  const { round, root, amounts, adoption } = told
  const now = view.head.timestamp
  const results = { address: told.results, abi: tellerResultsAbi } as const
  const [[teller, guard, postSeconds], [latestRoot, , finalAt]] = await Promise.all([
    view.read<Settings>({ ...results, functionName: 'settings' }),
    view.read<Post>({ ...results, functionName: 'postOf', args: [round] }),
  ])
  const deadline = told.reviewUntil + postSeconds
  const differs = (remedy: string) => [
    {
      code: 'post-differs',
      message: `the match that is posted for round ${round} differs from the keeper's own: see nexus round check ${round}. ${remedy}`,
      afterSeconds: 0,
    },
  ]
  if (finalAt !== 0 && now >= finalAt) {
    if (latestRoot === root) return { steps: [adoption], lookAt: now + DAY }
    const remedy = `It is final. Cancel the round with nexus round cancel, or accept the post: ${adoption.command}`
    return { overdue: differs(remedy), lookAt: now + DAY }
  }
  // If the guard has voided the keeper's own amounts, people must find out who is right.
  const isOwnDue = teller.toLowerCase() === account?.toLowerCase() && now < deadline && latestRoot !== root
  const step: KeeperCall = {
    key: `post-round:${round}:${root}:${latestRoot}:${finalAt}`,
    call: { ...results, functionName: 'post', args: [round, amounts] },
    what: `post the match of round ${round}`,
    command: `nexus round post ${round}`,
    budget: 'rounds',
    maxGas: Number(GAS_CAP), // the post of a full round needs more than other steps may use
    weight: adoption.weight ?? 0,
  }
  const plan = { steps: isOwnDue ? [step] : [], lookAt: EVERY_PASS }
  if (finalAt === 0) {
    const state = latestRoot === root ? 'the guard has voided the match that the keeper computes' : 'no post stands'
    const message = `round ${round} lapses at ${formatUtcSeconds(deadline)}, because ${state}. Its teller ${teller} must run: ${step.command}`
    return { ...plan, overdue: [{ code: 'post-late', message, afterSeconds: HOUR }] }
  }
  if (latestRoot === root) return plan
  const command = `nexus round void-post ${round} ${latestRoot} --reason TEXT`
  return { ...plan, overdue: differs(`Before ${formatUtcSeconds(finalAt)}, the guard ${guard} must run: ${command}`) }
}
