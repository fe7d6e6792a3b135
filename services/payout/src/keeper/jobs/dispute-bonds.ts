import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import type { Hex } from '@nexus/kit/canonical'
import { zeroAddress } from 'viem'
import { type ContractCall, DAY, eventsOf, type Job, type Step, sourceOf, type View } from '../tasks/job.ts'
import { possible } from './possible.ts'

const KIND = 'dispute-bond'

/**
 * Pays out the bonds of disputes that have ended, and the disputer's reward, which lapses when lost bonds are divided.
 * Each dispute costs its opener a bond, so this work has no budget.
 * @param address DisputeBond
 * @param bonds EvidenceBonds, if the network has it
 */
export function createDisputeBondsJob(address: Hex, bonds: Hex | undefined): Job {
  const disputes = { address, abi: disputeBondAbi } as const
  const opened = sourceOf('dispute-bonds', address, eventsOf(disputeBondAbi, 'DisputeBonded'), ({ args }) => [
    { kind: KIND, id: args.aepId, value: args.disputer },
  ])
  const faultEvents = eventsOf(evidenceBondsAbi, 'EvidenceProvedFalse', 'DeclaredCulpable')
  const faults = bonds && sourceOf('faults', bonds, faultEvents, ({ args }) => [{ kind: KIND, id: args.aepId }])

  /** Whether the contract has yet to learn who knows false evidence. Earlier versions cannot learn it. */
  async function lacksBonds(view: View): Promise<boolean> {
    const [known] = await view.simulate<readonly Hex[]>([{ ...disputes, functionName: 'operatorBonds' }])
    return known?.ok === true && !known.result.some(one => one.toLowerCase() === bonds?.toLowerCase())
  }

  return {
    kind: KIND,
    sources: faults ? [opened, faults] : [opened],
    async plan(aepId, view) {
      if (view.values(KIND, aepId).length === 0) return {}
      const step = (call: ContractCall, what: string): Step => ({
        key: `${call.functionName}-dispute:${aepId}`,
        call,
        what: `${what} of the dispute about ${aepId}`,
        command: `nexus dispute settle ${aepId}`,
      })
      const lookAt = view.head.timestamp + DAY
      // First and alone: without it, `settle` forfeits a bond that should be kept.
      if (bonds && (await lacksBonds(view))) {
        const add = step({ ...disputes, functionName: 'addOperatorBonds', args: [bonds] }, 'protect the bond')
        const steps = await possible(view, [add])
        if (steps.length > 0) return { steps, lookAt }
      }
      const payouts = [
        step({ ...disputes, functionName: 'settle', args: [aepId] }, 'pay out the bond'),
        step({ ...disputes, functionName: 'settleHold', args: [aepId] }, 'pay out the second bond'),
      ]
      if (bonds) {
        const call = { address: bonds, abi: evidenceBondsAbi, functionName: 'rewardDisputer', args: [address, aepId] }
        payouts.push(step(call, 'pay the reward'))
      }
      const [steps, disputer] = await Promise.all([
        possible(view, payouts),
        view.read<Hex>({ ...disputes, functionName: 'disputerOf', args: [aepId] }),
      ])
      return { steps, lookAt: disputer === zeroAddress && steps.length === 0 ? undefined : lookAt }
    },
  }
}
